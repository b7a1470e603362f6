import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { RetryBudget } from './budget.ts'
import { CallTime } from './call-time.ts'
import { type AttemptResponse, classified, noResponse } from '../../failures/classify.ts'
import { RetryLoop } from './loop.ts'
import { TrafficControl } from './traffic-control.ts'
import { type Verb, parseRequest } from '../../protocol/request-path.ts'

const request = parseRequest('GET', 'http://c/api/v1/pods')!
const OK = classified({ status: 200 }, 0)
const failure = (status: number) => (status ? classified({ status }, 0) : noResponse())

interface Conditions {
  readonly verb?: Verb
  readonly deadline?: number
  readonly retryBudget?: RetryBudget
  readonly signal?: AbortSignal
}

/** Runs a request whose attempts return `respond()`, and logs each attempt and decision. */
async function run(respond: () => AttemptResponse, conditions: Conditions = {}) {
  const endless = new AbortController()
  const { verb = 'get', deadline = 30_000, retryBudget = new RetryBudget(), signal = endless.signal } = conditions
  const clock = new FakeClock(0)
  const log: string[] = []
  const time = new CallTime({ clock, maxWaitMs: deadline }, signal)
  const loop = new RetryLoop<AttemptResponse>({
    settings: { clock, random: () => 0 },
    time,
    traffic: new TrafficControl({ clock, retryBudget, cluster: 'c', resource: 'pods', request }, time),
    retrySignal: signal,
    async attempt() {
      if (log.push(`send at ${clock.now()}`) > 100) endless.abort(new Error('The loop does not end'))
      return respond()
    },
    describeFailure: (_, earlier) => ({ verb, replayable: true, earlier }),
    onFailure: (_failed, { action }) => log.push(action),
    onGiveUp: (reason) => log.push(`because of ${reason}`),
  })
  const result = loop.run().catch((error: unknown) => error)
  await clock.step(deadline)
  return { result: await result, log }
}

it.each<[string, Conditions, string[]]>([
  ['policy', { verb: 'create' }, []],
  ['deadline', { deadline: 600 }, ['wait', 'send at 250']],
  ['retry-budget', { retryBudget: new RetryBudget({ capacity: 1 }) }, ['wait', 'send at 250']],
])('gives up because of the %s, and returns the last attempt', async (reason, conditions, retries) => {
  const unavailable = failure(503)
  expect(await run(() => unavailable, conditions)).toEqual({
    result: unavailable,
    log: ['send at 0', ...retries, 'give-up', `because of ${reason}`],
  })
})

it('does not report a permanent failure as giving up', async () => {
  expect((await run(() => failure(403))).log).toEqual(['send at 0', 'surface'])
})

it('does not retry an attempt that throws', async () => {
  const bug = new Error('bug')
  const respond = (): never => {
    throw bug
  }
  expect(await run(respond)).toEqual({ result: bug, log: ['send at 0'] })
})

it('returns a success that races with an abort, because the write has been applied', async () => {
  const stop = new AbortController()
  const respond = (): AttemptResponse => {
    stop.abort()
    return OK
  }
  expect((await run(respond, { verb: 'create', signal: stop.signal })).result).toBe(OK)
})

it('returns a refusal that races with an abort, because the write has had no effect', async () => {
  const stop = new AbortController()
  const conflict = failure(409)
  const respond = (): AttemptResponse => {
    stop.abort()
    return conflict
  }
  expect(await run(respond, { verb: 'create', signal: stop.signal })).toEqual({
    result: conflict,
    log: ['send at 0', 'surface'],
  })
})

it('sends nothing after an abort, and rejects with its reason', async () => {
  expect(await run(() => OK, { signal: AbortSignal.abort('before') })).toEqual({ result: 'before', log: [] })

  const stop = new AbortController()
  const respond = (): AttemptResponse => {
    stop.abort('during')
    return failure(503)
  }
  expect(await run(respond, { signal: stop.signal })).toEqual({ result: 'during', log: ['send at 0', 'wait'] })
})

it.each([
  [0, false],
  [404, true],
  [409, true],
  [429, false],
  [500, false],
])('refills the budget after the status %i: %s', async (status, isRefilled) => {
  const retryBudget = new RetryBudget({ capacity: 1, refillPerSuccess: 1 })
  retryBudget.trySpend('c')
  await run(() => failure(status), { retryBudget })
  expect(retryBudget.trySpend('c')).toBe(isRefilled)
})
