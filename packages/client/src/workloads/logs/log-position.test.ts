import { expect, it, onTestFinished } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { consume, startLogNode } from '../../../test/support/clusters/log-node.ts'
import { followLogs, podLogs } from '../../index.ts'

it('resumes after a cut although the log ends with the last received line and its timestamp', async () => {
  const node = await startLogNode({ isCoarse: true })
  onTestFinished(() => node.server.close())
  node.start()
  node.write(['first\n'], 2)
  node.write(['same\n', 'same\n'])
  const received = await node.report().then(() => podLogs(node.pods, 'p', { timestamps: true }))
  // The records of stdout and stderr can be out of order.
  node.write(['lost\n'], 1)
  node.write(['same\n'])
  await node.finish()
  node.cuts.push({ bytes: received.length, how: 'end' })
  const lines = await settle(node.clock, consume(followLogs(node.pods, 'p')).done)
  expect(lines.map(({ line }) => line)).toEqual(['first', 'same', 'same', 'lost', 'same'])
})
