import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import type { TimeOptions } from '../../failures/time-options.ts'
import { type CallDeadline, withDeadline } from '../../lib/deadline.ts'
import { CallTime, type TimeLimits, endBeforeTimeout } from './call-time.ts'

interface Situation extends TimeOptions {
  /** The deadline that the call's signal shows. */
  readonly signalMs?: number
  readonly deadline?: Pick<CallDeadline, 'timeoutMs' | 'interrupts'>
  readonly forMs?: number
  readonly outageAtMs?: number
  /** The length of a login at the start. */
  readonly loginMs?: number
}

async function timeOf({ signalMs, deadline, forMs, outageAtMs, loginMs, ...options }: Situation) {
  const clock = new FakeClock(0)
  const create = async (signal?: AbortSignal) =>
    new CallTime({ waitForServerMs: 60_000, ...options, clock }, signal, { forMs, deadline })
  const time = await withDeadline(clock, { timeoutMs: signalMs }, create)
  await clock.step(loginMs ?? 0)
  time.exclude(loginMs ?? 0)
  await clock.step(outageAtMs ?? 0)
  if (outageAtMs !== undefined) time.startOutage()
  return { time, clock }
}

const DEFAULT = { timeoutMs: 120_000, interrupts: 'attempts' } as const
const NONE = Infinity

// The limits are, in seconds: timeoutMs, maxWaitMs, failureMs and waitForServerMs.
it.each<[string, Situation, number[]]>([
  ['waits end before the last eighth', { signalMs: 120_000 }, [120, 105, 30, 60]],
  ["an adapter's default counts although its signal hides it", { deadline: DEFAULT }, [120, 105, 30, 60]],
  [
    'a deadline that interrupts nothing limits only waits',
    { deadline: { ...DEFAULT, interrupts: 'nothing' } },
    [NONE, 105, 30, 60],
  ],
  [
    'the resolved length replaces the option',
    { timeoutMs: 5000, deadline: { ...DEFAULT, interrupts: 'nothing' } },
    [NONE, 105, 30, 60],
  ],
  ['an earlier deadline of the signal wins', { deadline: DEFAULT, signalMs: 80_000 }, [80, 70, 30, 60]],
  ['a later deadline of the signal extends no wait', { signalMs: 600_000 }, [600, 105, 30, 60]],
  ['a short deadline is used in full, also in an outage', { signalMs: 10_000 }, [10, 10, 10, NONE]],
  ['the last eighth never takes the first 30 seconds', { signalMs: 32_000 }, [32, 30, 30, NONE]],
  ['a signal whose time has passed limits no wait', { signalMs: 0 }, [0, 105, 30, 60]],
  ['maxWaitMs shortens every wait', { maxWaitMs: 5000 }, [NONE, 5, 5, 5]],
  ['maxWaitMs also lengthens the retries of a 5xx', { maxWaitMs: 50_000 }, [NONE, 50, 50, 50]],
  ['a deadline that has risen for a wait does not shorten it', { maxWaitMs: 600_000 }, [NONE, 600, 600, 60]],
  ['a long waitForServerMs raises the other waits', { waitForServerMs: 600_000 }, [NONE, 600, 30, 600]],
  ['waitForServerMs: 0 keeps the retries of a 5xx', { waitForServerMs: 0 }, [NONE, 105, 30, 0]],
  ['timeoutMs: Infinity keeps the shorter allowances', { timeoutMs: NONE }, [NONE, NONE, 30, 60]],
  ['an outage has its time from its first failure', { outageAtMs: 20_000 }, [NONE, 105, 50, 80]],
  ['a late outage ends with the other waits', { outageAtMs: 90_000 }, [NONE, 105, 105, 105]],
  ["an operation's time raises every wait", { forMs: 300_000 }, [NONE, 300, 300, 300]],
  ["an operation's time lowers none", { forMs: 1000 }, [NONE, 105, 30, 60]],
  ["a login uses up only the signal's time", { signalMs: 120_000, loginMs: 40_000 }, [80, 70, 30, 60]],
  ["a login does not use up an adapter's default", { deadline: DEFAULT, loginMs: 40_000 }, [120, 105, 30, 60]],
])('%s', async (_, situation, seconds) => {
  const [timeoutMs, maxWaitMs, failureMs, waitForServerMs] = seconds.map((each) => each * 1000)
  expect((await timeOf(situation)).time.limits).toEqual({ timeoutMs, maxWaitMs, failureMs, waitForServerMs })
})

it('gives a second outage its own time only after the first has ended', async () => {
  const { time, clock } = await timeOf({ outageAtMs: 0 })
  await clock.step(10_000)
  time.startOutage()
  expect(time.limits.waitForServerMs).toBe(60_000)
  time.endOutage()
  time.startOutage()
  expect(time.limits.waitForServerMs).toBe(70_000)
})

it.each<[Situation, object]>([
  [{}, { outage: 'waitForServerMs', other: 'timeoutMs' }],
  [{ maxWaitMs: 5000 }, { outage: 'maxWaitMs', other: 'maxWaitMs' }],
  [{ signalMs: 10_000 }, { outage: 'timeoutMs', other: 'timeoutMs' }],
])('with %o, it names the options %o', async (situation, names) => {
  expect((await timeOf(situation)).time.limitNames).toEqual(names)
})

it('can end the wait for the server before the timeout', () => {
  const limits: TimeLimits = { timeoutMs: 8000, maxWaitMs: 8000, failureMs: 8000, waitForServerMs: Infinity }
  expect(endBeforeTimeout(limits).waitForServerMs).toBe(7000)
})
