import { FreshReadSession } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import { serve } from '../../hosts/http.ts'
import { createKubeServer } from '../../index.ts'
import { measure } from './measure.ts'

/** Starts a check whose login is pending. Its list is forbidden, so it needs no more time after the login. */
async function startLogin() {
  const server = createKubeServer()
  server.control.fail({ status: 403, match: { resource: 'pods' } })
  const host = await serve({ server, port: 0 })
  const clock = new FakeClock()
  const login = Promise.withResolvers<string>()
  const token = vi.fn<() => Promise<string>>(() => login.promise)
  const kube = connect({ server: host.url, token, session: new FreshReadSession({ clock }) })
  onTestFinished(async () => {
    await kube.close()
    await host.close()
    await server.close()
  })
  const onStart = vi.fn<() => void>()
  const measuring = measure({ clock, withConnection: (use) => use(kube), resources: ['pods'], startUpMs: 0, onStart })
  measuring.catch(() => {})
  await vi.waitFor(() => expect(token).toHaveBeenCalled(), WAIT_TIMEOUT_MS)
  return { clock, login, onStart, measuring }
}

it('starts the progress and the deadline after the login', async () => {
  const { clock, login, onStart, measuring } = await startLogin()
  await clock.step(100_000)
  expect(onStart).not.toHaveBeenCalled()
  login.resolve('token')
  expect(await measuring).toMatchObject({ ms: 0, caches: [{ probes: [{ kind: 'forbidden' }] }] })
  expect(onStart).toHaveBeenCalledOnce()
})

it('gives up on a login after two minutes', async () => {
  const { clock, measuring } = await startLogin()
  await clock.step(120_000)
  await expect(measuring).rejects.toThrow(/^the login did not finish within 120 s/)
})

it('reports a failed login', async () => {
  const { login, measuring } = await startLogin()
  login.reject(new Error('wrong code'))
  await expect(measuring).rejects.toThrow('wrong code')
})
