// The checker of "each line arrives once, in order". It cuts responses at any byte, while the container restarts, the
// server and the node go down, and statuses and the reader are late. For a longer search, set FRESHREAD_LOG_RUNS.
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { type Cut, consume, startLogNode } from '../../../test/support/clusters/log-node.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { delay } from '../../lib/clock.ts'
import { followLogs } from './follow-logs.ts'

const numRuns = Number(process.env['FRESHREAD_LOG_RUNS'] ?? 60)

const how = fc.constantFrom<Cut['how']>('end', 'end', 'reset', 'message', 'hang')
const texts = fc.array(fc.constantFrom('same\n', 'same\n', '\n', 'é😀 #\n', 'line #\r\n', 'part #, '), {
  minLength: 1,
  maxLength: 4,
})
const write = fc.record({ write: texts, earlierMs: fc.constantFrom(0, 0, 0, 1) })
const step = fc.oneof(
  { weight: 5, arbitrary: write },
  { weight: 3, arbitrary: fc.record({ waitMs: fc.constantFrom(0, 1, 150, 1500, 70_000) }) },
  { weight: 2, arbitrary: fc.record({ cut: how }) },
  { weight: 1, arbitrary: fc.record({ down: fc.constantFrom('server', 'node', 'nothing') }) },
)
const scenarios = fc.record({
  runs: fc.array(fc.record({ steps: fc.array(step), waits: fc.boolean(), lateMs: fc.constantFrom(0, 0, 8000) }), {
    minLength: 1,
    maxLength: 4,
  }),
  // Two responses that end normally at the same byte look like a complete log.
  cuts: fc.uniqueArray(fc.record({ bytes: fc.nat(300), how }), { selector: ({ bytes }) => bytes }),
  skewMs: fc.constantFrom(0, 2500, -300_000),
  latencyMs: fc.constantFrom(0, 40),
  readerMs: fc.constantFrom(0, 0, 300),
})
type Scenario = typeof scenarios extends fc.Arbitrary<infer T> ? T : never

/** @param isRushed restarts the container without leaving the client time to recover, so logs can be lost */
async function play(
  { runs, cuts, skewMs, latencyMs, readerMs }: Scenario,
  { isRushed = false, abortAfterMs = Infinity },
) {
  const node = Object.assign(await startLogNode({ skewMs }), { cuts: [...cuts], latencyMs })
  const { clock } = node
  const stop = new AbortController()
  const reader = consume(followLogs(node.pods, 'p', { signal: stop.signal }), () => readerMs && delay(clock, readerMs))
  const ended = track(reader.done)
  if (abortAfterMs < Infinity) clock.setTimeout(() => stop.abort(new Error('aborted')), abortAfterMs)
  await clock.step(1000)
  let endOutage: (() => void) | undefined
  const takeDown = (what: string) => {
    endOutage?.()
    endOutage = what === 'server' ? node.server.control.outage() : undefined
    node.refuse = what === 'node' ? () => statusResponse(500) : undefined
    if (what !== 'nothing') node.cutStreams(what === 'node' ? 'end' : 'reset')
  }
  const written: string[] = []
  let count = 0
  let silentRuns = 0
  let hidesRestart = false
  for (const [index, { steps, waits, lateMs }] of runs.entries()) {
    let log = ''
    const append = (records: string[], earlierMs = 0) => {
      const numbered = records.map((text) => text.replace('#', String(count++)))
      log += numbered.join('')
      node.write(numbered, earlierMs)
    }
    node.start()
    // Two empty logs look alike, so the manual allows a needless warning here. The lines must still be exact.
    hidesRestart ||= silentRuns >= 2 && lateMs > 0
    if (lateMs) append(['before the status\n'])
    takeDown('nothing')
    await clock.step(lateMs)
    await node.report()
    // The node drops the preceding run's log when this run ends.
    if (index > 0 && !isRushed) await clock.step(900_000)
    await clock.step(1)
    for (const each of steps) {
      if ('write' in each) append(each.write, each.earlierMs)
      else if ('waitMs' in each) await clock.step(each.waitMs)
      else if ('cut' in each) node.cutStreams(each.cut)
      else takeDown(each.down)
    }
    written.push(...(log.match(/[^\n]*\n|[^\n]+/g) ?? []).map((line) => line.replace('\n', '')))
    silentRuns = log ? 0 : silentRuns + 1
    const isLast = index === runs.length - 1
    node.exit({ waits: waits && !isLast })
    if (isLast || waits) {
      takeDown('nothing')
      await node.report(isLast ? 'Failed' : 'Running')
    }
  }
  for (let minutes = 0; minutes < 30 && ended.state === 'pending'; minutes++) await clock.step(60_000)
  const result = {
    written,
    read: reader.values.map(({ line }) => line),
    outcome: ended.state,
    losses: node.warnings.filter((warning) => (isRushed || !hidesRestart) && !warning.includes('keeps retrying')),
    openStreams: node.streams.size,
  }
  await node.server.close()
  return { ...result, timers: clock.pendingTimers }
}

it('delivers each line once and in order, without a warning of loss', { timeout: numRuns * 2000 }, async () => {
  const holds = fc.property(scenarios, async (scenario) => {
    const { written, ...result } = await play(scenario, {})
    expect(result).toEqual({ read: written, outcome: 'resolved', losses: [], openStreams: 0, timers: 0 })
  })
  await fc.assert(holds, { numRuns })
})

it('warns of each loss, and still repeats and reorders nothing', { timeout: numRuns * 2000 }, async () => {
  const holds = fc.property(scenarios, async (scenario) => {
    const { written, read, outcome, losses } = await play(scenario, { isRushed: true })
    const numbers = read.flatMap((line) => line.match(/\d+(?=,|\r)/g) ?? []).map(Number)
    expect(outcome).toBe('resolved')
    expect(numbers).toEqual([...new Set(numbers)].sort((a, b) => a - b))
    expect(losses.length > 0 ? written : read).toEqual(written)
  })
  await fc.assert(holds, { numRuns })
})

it('leaves no stream or timer after an abort at any time', { timeout: numRuns * 2000 }, async () => {
  const holds = fc.property(scenarios, fc.nat(12_000), async (scenario, abortAfterMs) => {
    const { written, read, ...result } = await play(scenario, { abortAfterMs })
    expect(read).toEqual(written.slice(0, read.length))
    expect(result).toEqual({
      outcome: expect.stringMatching(/^(aborted|resolved)$/),
      losses: [],
      openStreams: 0,
      timers: 0,
    })
  })
  await fc.assert(holds, { numRuns })
})

it('delivers the tail and the lines after it once', { timeout: numRuns * 2000 }, async () => {
  const tails = fc.record({
    before: fc.array(fc.oneof(write, fc.record({ waitMs: fc.constantFrom(1, 1500) }))),
    after: fc.array(step),
    tailLines: fc.nat(5),
    hasFinished: fc.boolean(),
    cuts: fc.uniqueArray(fc.record({ bytes: fc.nat(300), how }), { selector: ({ bytes }) => bytes, maxLength: 4 }),
  })
  const holds = fc.property(tails, async ({ before, after, tailLines, hasFinished, cuts }) => {
    const node = Object.assign(await startLogNode({ restartPolicy: 'Never' }), { cuts: [...cuts] })
    const written: string[] = []
    const perform = async (steps: typeof after) => {
      for (const each of steps) {
        if ('waitMs' in each) await node.clock.step(each.waitMs)
        else if ('cut' in each) node.cutStreams(each.cut)
        else if ('write' in each) {
          // For `tailLines`, each part of a long line counts.
          const lines = each.write.filter((text) => text.endsWith('\n'))
          node.write(lines, each.earlierMs)
          written.push(...lines.map((line) => line.slice(0, -1)))
        }
      }
    }
    node.start()
    await perform(before)
    await (hasFinished ? node.finish() : node.report())
    const skipped = Math.max(0, written.length - tailLines)
    const { done } = consume(followLogs(node.pods, 'p', { tailLines }))
    await node.clock.step(1_500_000)
    if (!hasFinished) await perform(after).then(() => node.finish())
    const read = await settle(node.clock, done)
    await node.server.close()
    // After a cut in its first response, a tail can begin earlier.
    const start = cuts.length > 0 ? Math.min(skipped, written.length - read.length) : skipped
    expect(read.map(({ line }) => line)).toEqual(written.slice(start))
    expect(node.warnings).toEqual([])
  })
  await fc.assert(holds, { numRuns })
})
