import { beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { DELEGATES, SENDS_NO_REQUEST, publicNames } from './exports.ts'
import {
  DENIAL,
  INTERRUPTIONS,
  type Interruption,
  LONG_OUTAGE,
  LONG_THROTTLING,
  type Settings,
  SETTINGS,
  outage,
  resolved,
} from './interruptions.ts'
import { BULK_OPERATIONS, OPERATIONS, OVERLAPPING_READS } from './operations.ts'
import { ENDS_ONCE, RULES, failsAtOnce } from './rules.ts'
import { type Operation, type Run, prepare, startsOf } from './run.ts'
import { TABLE } from './table.ts'

const IS_TRACING = !!process.env['FRESHREAD_TRACE']

// Disable stack traces, because capturing them for tens of thousands of failed attempts is slow.
beforeAll(() => {
  const { stackTraceLimit } = Error
  if (!IS_TRACING) Error.stackTraceLimit = 0
  return () => void (Error.stackTraceLimit = stackTraceLimit)
})

async function playerOf(operation: Operation) {
  const { play, close } = await prepare(operation)
  onTestFinished(close)
  return play
}

/**
 * Selects the settings to test. Long interruptions are slow, so they skip the settings that cannot change the result.
 */
function settingsFor({ kind, timeoutMs }: Operation, interruption: Interruption): readonly Settings[] {
  const hasMoreTime = timeoutMs !== undefined || kind === 'Wait' || kind === 'Stream'
  if (interruption === LONG_THROTTLING) return hasMoreTime ? SETTINGS : [{}]
  if (interruption === LONG_OUTAGE) return hasMoreTime && kind !== 'Stream' ? [{}] : []
  return SETTINGS
}

function describeRun({ interruption, start, settings, attempts }: Run): string {
  const from = 'nth' in start! ? `${start.request} #${start.nth + 1}` : `${start!.atMs} ms`
  const trace = attempts.map(({ at, request, fault }) => `\n      ${at} ms ${request} ${fault ?? 'passed'}`)
  return `${interruption!.name} from ${from} with ${JSON.stringify(settings)}${IS_TRACING ? trace.join('') : ''}`
}

it('lists every export and method exactly once, as an operation or as sending no request', async () => {
  const operations = new Set(OPERATIONS.flatMap(({ name }) => name.replace(/ \(.*/, '').split(', ')))
  expect([...operations, ...SENDS_NO_REQUEST, ...DELEGATES].toSorted()).toEqual([...(await publicNames())].toSorted())
})

it("has operations for each row of the manual's table", () => {
  expect(new Set(OPERATIONS.flatMap(({ kind, except }) => [kind, except?.[1] ?? kind]))).toEqual(new Set(TABLE.keys()))
})

describe('follows the rules', () => {
  it.for(OPERATIONS.map((each) => [each.name, each] as const))('%s', { timeout: 120_000 }, async ([, operation]) => {
    const play = await playerOf(operation)
    // This omits an exec's check of /version, which is no place to start, because not all settings send it.
    const healthy = await play({ settings: { waitForServerMs: 0 } })
    expect(healthy.error ?? healthy.result).toBe('succeeded')
    const starts = startsOf(operation, healthy)
    expect(starts).not.toEqual([])

    const violations = new Map<string, string[]>()
    const report = (rule: string, run: Run, problem: string | undefined): void => {
      if (problem) violations.set(rule, [...(violations.get(rule) ?? []), `${problem}\n    ${describeRun(run)}`])
    }
    for (const start of starts) {
      for (const interruption of [...INTERRUPTIONS, LONG_THROTTLING, LONG_OUTAGE]) {
        const runs: Run[] = []
        for (const settings of settingsFor(operation, interruption))
          runs.push(await play({ settings, interruption, start }))
        for (const run of runs) report('The checker', run, run.wasInterrupted ? undefined : 'never reached its start')
        for (const [rule, judge] of Object.entries(RULES)) {
          for (const run of runs) report(rule, run, judge(run, operation, runs))
        }
      }
      // Abort the operation and close its client in the middle of an interruption.
      for (const interruption of operation.realIo ? [] : [LONG_THROTTLING, LONG_OUTAGE]) {
        for (const settings of [{}, { fallback: 'unpin' }] as const) {
          const run = await play({ settings, interruption, start, horizonMs: 1000, drainMs: 120_000 })
          report(ENDS_ONCE, run, run.wrongEnds?.[0])
        }
      }
    }
    for (const settings of operation.kind === 'Stream' || operation.outlastsDenial ? [] : SETTINGS) {
      const run = await play({ settings, interruption: DENIAL, start: starts[0]! })
      report('C, a real 403 fails at once', run, failsAtOnce(run))
    }
    const summary = [...violations].map(
      ([rule, all]) => `${rule} (${all.length} cases)\n  ${(IS_TRACING ? all : all.slice(0, 1)).join('\n  ')}`,
    )
    if (summary.length > 0) expect.fail(summary.join('\n'))
  })
})

it.for(SETTINGS)('A, a shared read loses no result with %j', async (settings) => {
  const play = await playerOf(OVERLAPPING_READS)
  // A read's last retry comes after 2.2 s, so only the reads that start late outlast this outage.
  const interrupted = { interruption: outage(2.5), start: { request: '', atMs: 0 } }
  const alone = (await play({ ...interrupted, settings: { ...settings, share: false } })).value as boolean[]
  const { value, wrongEnds } = await play({ ...interrupted, settings })
  const shared = value as boolean[]
  expect(wrongEnds).toEqual([])
  if (!resolved(settings).waitForServerMs) expect(new Set(alone)).toEqual(new Set([false, true]))
  const lost = alone.flatMap((hasSucceeded, index) => (hasSucceeded && !shared[index] ? [index] : []))
  expect(lost, 'the gets that only succeed with share: false').toEqual([])
})

describe('an operation outlasts 502s that its client has already met', () => {
  const writes = OPERATIONS.filter(({ kind, realIo }) => kind === 'Write' && !realIo)
  it.for(writes.map((each) => [each.name, each] as const))('%s', async ([, operation]) => {
    const read = { method: 'GET', path: '/api/v1/namespaces/default' }
    const play = await playerOf({
      ...operation,
      async run(world) {
        await expect(world.kube.request(read, { maxWaitMs: 0 })).rejects.toMatchObject({ code: 502 })
        return operation.run(world)
      },
    })
    const start = { request: '', atMs: 0 }
    const run = await play({ settings: {}, interruption: outage(20, 502), start })
    const sentIntoOutage = run.attempts.filter(({ request, fault }) => fault && !/^GET |reviews|dryRun/.test(request))
    expect([run.error ?? run.result, sentIntoOutage]).toEqual(['succeeded', []])
  })
})

describe.for(['refused', 502] as const)('D, many objects wait only once for a dead cluster (%s)', (fault) => {
  it.for(BULK_OPERATIONS.map((each) => [each.name, each] as const))('%s', async ([, operation]) => {
    const play = await playerOf(operation)
    const settings = { waitForServerMs: 20_000 }
    for (const start of startsOf(operation, await play({ settings })).slice(0, 4)) {
      const run = await play({ settings, interruption: outage(Infinity, fault), start })
      const hasWaitedOnce = run.result === 'failed' && run.elapsedMs < 1.5 * settings.waitForServerMs
      expect(hasWaitedOnce ? [] : [run.result, run.elapsedMs, describeRun(run)]).toEqual([])
    }
  })
})
