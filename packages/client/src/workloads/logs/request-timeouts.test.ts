import { expect, it, onTestFinished } from 'vitest'
import { consume, startLogNode } from '../../../test/support/clusters/log-node.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { followLogs } from './follow-logs.ts'

it.each([
  [{}, {}, '408'],
  [{ resilient: true }, {}, 'pending'],
  [{ waitForServerMs: 300_000 }, {}, 'pending'],
  [{}, { timeoutMs: 600_000 }, 'pending'],
])('after a minute of 408s for the pod, followLogs with %j and %j is %s', async (settings, options, state) => {
  const { kube, clock } = stubClient(() => statusResponse(408), settings)
  onTestFinished(() => kube.close())
  const call = track(followLogs(kube.resource('v1', 'pods', { namespace: 'n' }), 'p', options).next())
  await clock.step(59_000)
  expect(call.state).toBe('pending')
  await clock.step(20_000)
  expect(call.state).toContain(state)
})

it.each(['running', 'finished'])('throws only an unbroken minute of 408s for the log of a %s pod', async (phase) => {
  const node = await startLogNode()
  onTestFinished(() => node.server.close())
  node.start()
  node.write(['a\n'])
  await node.report()
  const call = track(consume(followLogs(node.pods, 'p')).done)
  await node.clock.step(0)
  let status = 408
  node.refuse = () => statusResponse(status)
  node.cutStreams('reset')
  if (phase === 'finished') await node.finish()
  for (status of [408, 503, 408]) await node.clock.step(50_000)
  expect(call.state).toBe('pending')
  await node.clock.step(25_000)
  expect(call.state).toContain('408')
})
