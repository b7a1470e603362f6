import { inspect } from 'node:util'
import { CanceledError } from 'axios'
import axiosRetry from 'axios-retry'
import { expect, it } from 'vitest'
import { LIST, OBJECT } from '../../../test/support/stubs/scripted-session.ts'
import { NOT_YET } from '../../../test/support/stubs/scripted.ts'
import { BAD_GATEWAY, THROTTLED, outcomeOf, startSwitchable } from '../../../test/support/stubs/switchable-server.ts'
import { mayHaveBeenApplied, triesOf } from '../../index.ts'

function start() {
  const setup = startSwitchable({})
  const controller = new AbortController()
  const call = (method: string, url = OBJECT) => outcomeOf(setup.http({ method, url, signal: controller.signal }))
  const abortAfter = async (ms: number, reason?: unknown) => {
    await setup.clock.step(ms)
    controller.abort(reason)
  }
  return { ...setup, call, abortAfter }
}

it.each([
  ['an outage', { broken: true }, { code: 'ERR_NETWORK' }],
  ['throttling', THROTTLED, { response: { status: 429 } }],
  ['a stall', NOT_YET, { response: { status: 504 } }],
])('a cancellation during %s has that failure as its cause', async (_, response, cause) => {
  const { server, call, abortAfter } = start()
  await call('PUT')
  server.always = response
  const reading = call('GET', `${LIST}?resourceVersion=0`)
  const reason = new Error('gone')
  await abortAfter(5500, reason)
  const error = await reading
  expect(error).toBeInstanceOf(CanceledError)
  expect(error.config.url).toBe(`${LIST}?resourceVersion=0`)
  expect(error.cause).toMatchObject(cause)
  expect(Object.keys(error)).not.toContain('cause')
  expect(inspect(error.cause, { depth: null, showHidden: true })).not.toContain('s3cret')
  expect(triesOf(error)!.length).toBeGreaterThan(1)
  expect(reason).not.toHaveProperty('cause')
})

it('a held write has a cause, and so has the write behind it', async () => {
  const { server, call, abortAfter } = start()
  server.always = BAD_GATEWAY
  await call('PUT')
  const [held, queued] = [call('PATCH'), call('DELETE')]
  await abortAfter(2000)
  expect((await held).cause.message).toContain('502')
  expect((await queued).cause.message).toMatch(/earlier write to its object.*502/)
  expect(mayHaveBeenApplied(await queued)).toBe(false)
})

it('a list in line has a cause', async () => {
  const { clock, server, call, abortAfter } = start()
  await call('PUT')
  server.always = NOT_YET
  void call('GET', `${LIST}?resourceVersion=0`)
  await clock.step(4500)
  const inLine = call('GET', `${LIST}?resourceVersion=0`)
  await abortAfter(100)
  expect((await inLine).cause.message).toContain('The watch cache is behind')
})

it.each([undefined, 'gone'])('only a write without an effect has a cause, with the reason %s', async (reason) => {
  const { clock, server, call, abortAfter } = start()
  server.next.push(THROTTLED)
  server.always = { after: 60_000 }
  const inFlight = call('PUT')
  await clock.step(3000)
  const held = call('PUT', `${LIST}/b`)
  await abortAfter(100, reason)
  expect(mayHaveBeenApplied(await inFlight)).toBe(true)
  expect((await inFlight).cause).toBeUndefined()
  expect(mayHaveBeenApplied(await held)).toBe(false)
  expect((await held).cause.message).toContain('stopped responding')
})

it("passes on the application's own CanceledError unchanged", async () => {
  const { server, call, abortAfter } = start()
  server.always = THROTTLED
  const reading = call('GET')
  const reason = new CanceledError('superseded')
  await abortAfter(500, reason)
  expect(await reading).toBe(reason)
  expect(reason.cause).toBeUndefined()
})

it('lets axios-retry repeat a cancelled read with a new signal', async () => {
  const { http, server, call, abortAfter } = start()
  axiosRetry(http, { onRetry: (_count, _error, config) => void (config.signal = new AbortController().signal) })
  server.next.push(THROTTLED, { body: {} })
  const reading = call('GET')
  await abortAfter(500)
  expect((await reading).status).toBe(200)
})
