import { AxiosError } from 'axios'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { PAUSES } from '../../../../test/support/pausable-clock.ts'
import { OBJECT } from '../../../../test/support/stubs/scripted-session.ts'
import { BAD_GATEWAY, outcomeOf, startSwitchable } from '../../../../test/support/stubs/switchable-server.ts'
import { mayHaveBeenApplied } from '../../../index.ts'

const FORBIDDEN = 'configmaps "a" is forbidden: User "jane" cannot get resource "configmaps"'

/** Returns clients whose session has noticed an outage. */
async function duringOutage() {
  const setup = startSwitchable()
  setup.server.always = BAD_GATEWAY
  await setup.fetch(OBJECT, { method: 'PUT' })
  setup.server.writes.length = 0
  return setup
}

describe.each(PAUSES)('after a %s', (kind) => {
  it.each([0, 1500])('an expired write is never sent, if the server returns %d ms later', async (laterMs) => {
    const { clock, pause, server, fetch, http, configMaps } = await duringOutage()
    const calls = [
      fetch(OBJECT, { method: 'PATCH' }),
      http.patch(OBJECT),
      configMaps.delete('a', { idempotent: true }),
      configMaps.delete('a', { timeoutMs: 20_000 }),
    ].map(outcomeOf)
    await clock.step(3000)
    pause(kind, 105_000)
    await clock.step(laterMs)
    server.always = undefined
    await clock.step(10_000)
    expect(server.writes).toEqual([])
    for (const call of calls) expect(mayHaveBeenApplied(await call)).toBe(false)
    expect(await calls[1]).toMatchObject({ isAxiosError: true, config: { 'axios-retry': { retries: 0 } } })
  })

  it('a write within its limit is sent', async () => {
    const { clock, pause, server, fetch } = await duringOutage()
    const call = fetch(OBJECT, { method: 'PATCH' })
    await clock.step(1000)
    pause(kind, 55_000)
    server.always = undefined
    await clock.step(2000)
    expect((await call).status).toBe(200)
  })

  it('a backlog that was released in time is sent', async () => {
    const { clock, pause, server, fetch } = await duringOutage()
    for (let index = 0; index < 200; index++) void fetch(OBJECT + index, { method: 'PATCH' })
    server.always = undefined
    while (server.writes.length === 0) await clock.step(10)
    expect(server.writes.length).toBeLessThan(200)
    pause(kind, 90_000)
    await clock.step(2000)
    expect(server.writes).toHaveLength(200)
  })
})

it.each([
  ['sends a keepalive write at once in a page', true, 3],
  ['holds a keepalive write in Node', false, 0],
])('%s', async (_, isPage, sent) => {
  const { clock, server, fetch, http } = await duringOutage()
  if (isPage) vi.stubGlobal('document', {})
  onTestFinished(() => void vi.unstubAllGlobals())
  const init = { method: 'PATCH', keepalive: true }
  void fetch(OBJECT, init)
  void fetch(new Request(OBJECT, init))
  void outcomeOf(http.patch(OBJECT, undefined, { fetchOptions: { keepalive: true } }))
  await clock.step(100)
  expect(server.writes).toHaveLength(sent)
})

it('sends held writes after the clock has stepped back, as it does between tests with fake timers', async () => {
  const { clock, pause, server, fetch } = await duringOutage()
  const write = async (ms: number) => {
    let status: number | undefined
    void fetch(OBJECT, { method: 'PUT' }).then((response) => (status = response.status))
    await clock.step(ms)
    return status
  }
  expect(await write(70_000)).toBe(502)
  server.always = undefined
  expect(await write(1000)).toBe(200)
  server.always = BAD_GATEWAY
  for (const _ of ['sent', 'held']) expect(await write(70_000)).toBe(502)

  pause('freeze', -clock.now())
  server.always = undefined
  expect(await write(1000)).toBe(200)
})

it.each(['after', 'during'])('forgets a restart if the clock steps back %s its outage', async (when) => {
  const { clock, pause, server, session, fetch } = await duringOutage()
  if (when === 'after') server.always = undefined
  await clock.step(10_000)
  await Promise.all([fetch(OBJECT, { method: 'PUT' }), clock.step(70_000)])

  pause('freeze', -clock.now())
  server.always = { status: 403, body: { kind: 'Status', code: 403, reason: 'Forbidden', message: FORBIDDEN } }
  const before = session.stats().retry
  await Promise.all([fetch(OBJECT), clock.step(15_000)])
  expect(session.stats().retry).toBe(before)
})

describe('if the server stays silent beyond waitForServerMs', () => {
  async function failureOf(write: (setup: Awaited<ReturnType<typeof duringOutage>>) => Promise<unknown>) {
    const setup = await duringOutage()
    setup.server.always = { after: 1_000_000 }
    const call = outcomeOf(write(setup))
    await setup.clock.step(70_000)
    const error = await call
    expect(error).toMatchObject({ code: 'ETIMEDOUT', message: expect.stringContaining('did not respond') })
    expect(mayHaveBeenApplied(error)).toBe(false)
    expect(setup.server.writes).toEqual([])
    return error
  }

  it("a held axios write fails with an AxiosError that has the write's config", async () => {
    const error = await failureOf(({ http }) => http.patch(OBJECT))
    expect(error).toBeInstanceOf(AxiosError)
    expect(error.config).toMatchObject({ method: 'patch', url: OBJECT })
  })

  it('a held fetch write fails with a plain Error, which p-retry retries', async () => {
    expect((await failureOf(({ fetch }) => fetch(OBJECT, { method: 'PATCH' }))).constructor).toBe(Error)
  })
})
