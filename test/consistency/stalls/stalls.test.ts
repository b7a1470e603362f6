import { expect, it, onTestFinished, vi } from 'vitest'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { withResourceVersion } from '../../../packages/client/src/protocol/request-path.ts'
import { Pin } from '../../../packages/client/src/session/pin/pin.ts'
import { Call } from '../../../packages/client/src/session/call/call.ts'
import { ReadCall } from '../../../packages/client/src/session/call/read/read-call.ts'
import { ConsistentRetry } from '../../../packages/client/src/session/call/read/consistent-retry.ts'
import { CacheHealth } from '../../../packages/client/src/session/tracker/cache-health.ts'
import { ProbeQueue } from '../../../packages/client/src/session/retry/probe-queue.ts'
import { serverVersions } from '../../../packages/client/test/support/clusters/server-versions.ts'
import { violationsOf } from './judge.ts'
import { play, playOnMock } from './play.ts'
import { type Episode, type Step, programOf, withSteadyLag } from './program.ts'
import { mockServer } from './servers.ts'

const SEEDS = Array.from({ length: 4 * serverVersions.length }, (_, seed) => seed)

// `pnpm suite stalls --seeds 1 --from N` prints every read of a seed that fails.
it.each(SEEDS)('reads and writes outlast stalls with seed %d', { timeout: 60_000 }, async (seed) => {
  expect(violationsOf(await playOnMock(programOf(seed)))).toEqual([])
})

const UNPIN = { fallback: 'unpin' } as const
const neverAbandonPins = () => vi.spyOn(Pin.prototype, 'limitMs').mockReturnValue(Infinity)

// Each case plants a bug that the checker must detect. It tries the given seed first, and other seeds only if needed.
it.each([
  ['a healthy cache was bypassed', 0, () => vi.spyOn(CacheHealth.prototype, 'rejectsPins').mockReturnValue(true)],
  ['a brief pin delayed a read', 0, neverAbandonPins],
  ['a read failed although it had time', 0, neverAbandonPins],
  ['a Retry-After that fits was not', 3, () => vi.spyOn(ProbeQueue.prototype, 'waitForTurn').mockResolvedValue(false)],
  ['a Retry-After was cut short', 0, () => misreadRetryAfter(100)],
  [
    'a timeout hid the attempts',
    3,
    () => vi.spyOn(ReadCall.prototype, 'attemptsSoFar', 'get').mockReturnValue(undefined),
  ],
])('the checker finds that %s', { timeout: 120_000 }, async (rule, firstSeed, breakClient) => {
  using _ = breakClient()
  let found: string | undefined
  for (const seed of [firstSeed, ...SEEDS])
    found ??= violationsOf(await playOnMock(programOf(seed, UNPIN))).find((each) => each.startsWith(rule))
  expect(found).toBeDefined()
})

// These seeds stall the cache of 1.38, which delays the probes of held writes.
it.each([10, 34])(
  'a session without options is never worse than a plain client with seed %d',
  { timeout: 60_000 },
  async (seed) => {
    expect(violationsOf(await playOnMock(programOf(seed, {})))).toEqual([])
  },
)

it(
  'the checker finds that pinned plain reads are worse than those of a plain client',
  { timeout: 60_000 },
  async () => {
    const get: Step = { writes: ['create'], pauseMs: 0, read: 0, limit: undefined, fault: undefined, replica: 0 }
    const episodes: Episode[] = [
      { condition: { kind: 'healthy' }, isRested: false, steps: [get] },
      {
        condition: { kind: 'frozen', ms: Infinity },
        isRested: false,
        // The first GET is pinned to a write that the frozen cache has, and the second to a write that it lacks.
        steps: [
          { ...get, writes: [], hasForeignWrite: true },
          { ...get, limit: { kind: 'AbortSignal.timeout', ms: 2000 } },
        ],
      },
    ]
    const program = { ...programOf(5, UNPIN), episodes, isPerRequest: false }
    expect(violationsOf(await playOnMock(program))).toEqual([])
    using _ = neverAbandonPins()
    const pairs = await playOnMock({ ...program, options: { ...UNPIN, plainReads: 'after-write' } })
    const rules = violationsOf(pairs.map((pair) => ({ ...pair, program }))).map((each) => each.split(':')[0])
    expect(rules).toContain('a read was staler than a plain one')
    expect(rules).toContain('a read failed although a plain one was fresh')
    expect(rules).toContain('a read took longer than a plain one and its margin')
  },
)

it('the checker finds that a create was held for too long', { timeout: 60_000 }, async () => {
  const program = programOf(18, {})
  const server = mockServer(program)
  onTestFinished(() => server.close())
  using _ = vi
    .spyOn(ProbeQueue.prototype, 'waitForTurn')
    .mockImplementation(() => delay(server.clock, 100).then(() => true))
  const pairs = await server.run(play(program, server, 'mock'))
  expect(violationsOf(pairs)).toContainEqual(expect.stringContaining('a create took longer'))
})

it('the checker finds that a lagging cache fails a write if the session may not list its probe', async () => {
  const program = programOf(34, {})
  const server = mockServer(program)
  onTestFinished(() => server.close())
  const fetch: typeof server.fetch = async (input, init) =>
    (input instanceof Request ? input.url : String(input)).includes('Match=Exact')
      ? new Response(null, { status: 403 })
      : server.fetch!(input, init)
  const violations = violationsOf(await server.run(play(program, { ...server, fetch }, 'mock')))
  expect(violations).toContainEqual(expect.stringContaining('a write failed although a plain one succeeded'))
}, 60_000)

// Even seeds use Kubernetes 1.37, and odd ones 1.38. Replay a seed with `--steady-lag`.
it.each([0, 1, 2, 3, 5, 7, 10, 11])('calls outlast a steady lag with seed %d', { timeout: 60_000 }, async (seed) => {
  expect(violationsOf(await playOnMock(withSteadyLag(programOf(seed), seed)))).toEqual([])
})

it.each([
  ['a read failed although the lag and one retry fit', undefined],
  ['a read failed although the hand-written client succeeded', undefined],
  ['a consistent read missed an earlier write', '1'],
])('the checker finds that %s, if a retry has the version %s', async (rule, version) => {
  using _ = vi.spyOn(ConsistentRetry.prototype, 'apply').mockImplementation(function (
    this: ConsistentRetry<never>,
    plan,
  ) {
    return this.named ? { ...plan, url: withResourceVersion(plan.url, version) } : plan
  })
  const list: Step = { writes: [], pauseMs: 0, read: 'list', limit: undefined, fault: undefined, replica: 0 }
  const steps = [{ ...list, hasForeignCreate: true }]
  const episodes: Episode[] = [{ condition: { kind: 'steady lag', ms: 8000 }, steps, isRested: false }]
  const pairs = await playOnMock({ ...withSteadyLag(programOf(0, {}), 0), episodes })
  expect(violationsOf(pairs)).toContainEqual(expect.stringContaining(rule))
})

function delayRetries() {
  return misreadRetryAfter(20_000)
}

function misreadRetryAfter(retryAfterMs: number) {
  // oxlint-disable-next-line typescript/unbound-method -- it is applied to the spy's receiver
  const { describeFailure } = ReadCall.prototype
  return vi.spyOn(ReadCall.prototype, 'describeFailure').mockImplementation(function (this: ReadCall<never>, ...args) {
    Object.assign(args[0].outcome, { retryAfterMs })
    return describeFailure.apply(this, args)
  })
}

function countAllAttempts() {
  return vi.spyOn(ReadCall.prototype, 'describeFailure').mockImplementation(function (this: Call<never>, ...args) {
    return Call.prototype.describeFailure.apply(this, args)
  })
}

it.each([
  ['a read took longer than the lag and one retry', delayRetries],
  ["a read at the caller's version did worse", countAllAttempts],
])('in a busy session, the checker finds that %s', { timeout: 60_000 }, async (rule, breakClient) => {
  const get: Step = { writes: ['create'], pauseMs: 0, read: 0, limit: undefined, fault: undefined, replica: 0 }
  const steps = [{ ...get, isBusy: true }]
  const episodes: Episode[] = [{ condition: { kind: 'steady lag', ms: 15_000 }, steps, isRested: false }]
  const program = { ...withSteadyLag(programOf(1, {}), 1), episodes }
  expect(violationsOf(await playOnMock(program))).toEqual([])
  using _ = breakClient()
  expect(violationsOf(await playOnMock(program))).toContainEqual(expect.stringContaining(rule))
})
