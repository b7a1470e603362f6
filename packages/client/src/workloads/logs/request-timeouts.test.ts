import { expect, it, onTestFinished } from 'vitest'
import { consume, startLogNode } from '../../../test/support/clusters/log-node.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { followLogs } from './follow-logs.ts'

it('followLogs keeps retrying if the pod gets 408 for minutes', async () => {
  const { kube, clock } = stubClient(() => statusResponse(408))
  onTestFinished(() => kube.close())
  const call = track(followLogs(kube.resource('v1', 'pods', { namespace: 'n' }), 'p').next())
  await clock.step(180_000)
  expect(call.state).toBe('pending')
})

it.each(['running', 'finished'])('outlasts minutes of 408s for the log of a %s pod', async (phase) => {
  const node = await startLogNode()
  onTestFinished(() => node.server.close())
  node.start()
  node.write(['a\n'])
  await node.report()
  const call = track(consume(followLogs(node.pods, 'p')).done)
  await node.clock.step(0)
  node.refuse = () => statusResponse(408)
  node.cutStreams('reset')
  if (phase === 'finished') await node.finish()
  await node.clock.step(90_000)
  expect(call.state).toBe('pending')
})
