import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { INTERRUPTED, startContainer } from '../../../test/support/clusters/followed-container.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { type LogOptions, podLogs } from './pod-logs.ts'

it('ends normally only if the cut has lost nothing', async () => {
  const texts = fc.array(fc.constantFrom('same\n', '\n', 'é part '), { minLength: 1 })
  const holds = fc.property(texts, fc.nat(200), async (records, bytes) => {
    const { node, follow } = await startContainer(records)
    await node.finish()
    const log = await podLogs(node.pods, 'p', { timestamps: true })
    node.cuts.push({ bytes, how: 'end' })
    expect(await (await follow())()).toBe(bytes < Buffer.byteLength(log) ? INTERRUPTED : 'ends')
  })
  await fc.assert(holds, { numRuns: 25 })
})

const RANGES: LogOptions[] = [{}, { tailLines: 0 }, { tailLines: 1 }, { sinceSeconds: 5 }, { timestamps: true }]

describe('followPodLogs', () => {
  it.each(RANGES)('fails if the container finishes while its kubelet is down (%j)', async (options) => {
    const { node, follow } = await startContainer(['a\n', 'b\n'])
    const outcome = await follow(options)
    node.refuse = () => statusResponse(500)
    node.cutStreams('end')
    await node.clock.step(3000)
    node.write(['c\n'])
    node.refuse = undefined
    await node.finish()
    expect(await outcome()).toBe(INTERRUPTED)
  })

  it.each(RANGES)('ends after a whole log, also if it was rotated (%j)', async (options) => {
    const { node, follow } = await startContainer(['a\n', 'b\n'])
    const outcome = await follow(options)
    await node.clock.step(3000)
    node.rotate()
    node.write(['c\n'])
    await node.finish()
    expect(await outcome()).toBe('ends')
  })

  it.each([2500, 600_000, -600_000])(
    "fails for a running container whose node's clock differs by %i ms",
    async (skewMs) => {
      const { node, follow } = await startContainer([], skewMs)
      const outcome = await follow()
      node.cutStreams('end')
      expect(await outcome()).toBe(INTERRUPTED)
    },
  )

  it.each([
    ['runs', INTERRUPTED],
    ['has finished', 'ends'],
  ])('if the node cannot watch the log of a container that %s, the outcome is %s', async (state, expected) => {
    const { node, follow } = await startContainer(['a\n'])
    node.lacksWatchers = true
    if (state !== 'runs') await node.finish()
    expect(await (await follow())()).toBe(expected)
  })

  it.each([
    [false, false, 'ends'],
    [true, false, INTERRUPTED],
    [true, true, INTERRUPTED],
  ])('compares the previous log after a restart (cut: %s, finished: %s)', async (isCut, hasFinished, expected) => {
    const { node, follow } = await startContainer(['a\n'])
    const outcome = await follow()
    if (isCut) node.cutStreams('end')
    node.write(['b\n'])
    node.exit()
    node.start()
    await (hasFinished ? node.finish() : node.report())
    expect(await outcome()).toBe(expected)
  })

  it.each([
    [1, []],
    [2, [expect.stringContaining('cannot confirm')]],
  ])('ends after a whole log and %i unreported restarts', async (restarts, warnings) => {
    const { node, follow } = await startContainer(['a\n'])
    const outcome = await follow()
    for (let count = 0; count < restarts; count++) {
      node.exit()
      node.start()
      node.write(['b\n'])
    }
    node.exit()
    expect(await outcome()).toBe('ends')
    expect(node.warnings).toEqual(warnings)
  })
})
