// A log is downloaded once. The limit is what `kubectl logs --timestamps` receives, plus 10 kB.
import { describe, expect, it, onTestFinished } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { consume, startLogNode } from '../../../test/support/clusters/log-node.ts'
import { followLogs } from './follow-logs.ts'
import { followPodLogs, podLogs } from './pod-logs.ts'

const ALLOWANCE = 10_000
const TEXTS = Array.from({ length: 1000 }, (_, index) => `${String(index).padEnd(100, '.')}\n`)

async function startContainer(texts: string[], isCoarse = false) {
  const node = await startLogNode({ isCoarse })
  onTestFinished(() => node.server.close())
  node.start()
  for (const text of texts) node.write([text])
  await node.report()
  const limitOf = async (options = {}) => {
    const { length } = await podLogs(node.pods, 'p', { ...options, timestamps: true })
    node.sentBytes = 0
    return length + ALLOWANCE
  }
  return { node, clock: node.clock, limitOf }
}

describe.each([
  ['followLogs', followLogs],
  ['followPodLogs', followPodLogs],
])('%s', (_, follow) => {
  describe.each([{}, { tailLines: 5000 }, { tailLines: 10 }, { tailLines: 1 }, { tailLines: 0 }])(
    'with %j',
    (options) => {
      it.each([
        ['distinct timestamps', TEXTS, false],
        ['one timestamp', TEXTS, true],
        ['identical lines', TEXTS.map(() => TEXTS[0]!), false],
        ['no final newline', [...TEXTS, 'end'], false],
      ])('downloads a finished log with %s once', async (_title, texts, isCoarse) => {
        const { node, clock, limitOf } = await startContainer(texts, isCoarse)
        await node.finish()
        const limit = await limitOf(options)
        const lines = await settle(clock, consume<unknown>(follow(node.pods, 'p', options)).done)
        expect(lines).toHaveLength(Math.min(options.tailLines ?? Infinity, texts.length))
        expect(node.sentBytes).toBeLessThan(limit)
      })

      it("downloads a log once while the pod's status lags", async () => {
        const { node, clock, limitOf } = await startContainer(TEXTS)
        const limit = await limitOf(options)
        const { done } = consume<unknown>(follow(node.pods, 'p', options))
        await clock.step(0)
        node.exit()
        await clock.step(20_000)
        await node.report('Failed')
        expect(await settle(clock, done)).toHaveLength(Math.min(options.tailLines ?? Infinity, TEXTS.length))
        expect(node.sentBytes).toBeLessThan(limit)
        expect(node.warnings).toEqual([])
      })
    },
  )
})

it('followLogs resumes a quiet log without downloading it again', async () => {
  const { node, clock, limitOf } = await startContainer(TEXTS)
  const limit = await limitOf()
  const { values } = consume(followLogs(node.pods, 'p'))
  await clock.step(0)
  node.cutStreams('reset')
  await clock.step(1000)
  node.write(['new\n'])
  await clock.step(0)
  expect(values.slice(TEXTS.length).map(({ line }) => line)).toEqual(['new'])
  expect(node.sentBytes).toBeLessThan(limit)
})

it('followLogs downloads a log once although the status does not show a restart', async () => {
  const { node, clock, limitOf } = await startContainer(TEXTS)
  await clock.step(5000)
  const limit = await limitOf()
  const { values } = consume(followLogs(node.pods, 'p'))
  await clock.step(0)
  node.exit()
  node.start()
  await clock.step(20_000)
  expect(values).toHaveLength(TEXTS.length)
  expect(node.sentBytes).toBeLessThan(limit)
})

it("followLogs stops repeating a log that ends with a split line, while the pod's status lags", async () => {
  const { node, clock, limitOf } = await startContainer([...TEXTS, 'x'.repeat(3000), '\n'])
  const limit = await limitOf()
  const { values } = consume(followLogs(node.pods, 'p'))
  node.exit()
  await clock.step(20_000)
  expect(values).toHaveLength(TEXTS.length + 1)
  expect(node.sentBytes).toBeLessThan(2.5 * limit)
})
