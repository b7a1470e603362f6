import { serve } from '@freshread/mock-server/http'
import { expect, it, onTestFinished, vi } from 'vitest'
import { statusResponse, stubClient } from '../../test/support/stubs/stub-client.ts'
import { waitForCondition } from './wait/wait-for.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { KubeClient } from '../api/kube-client.ts'
import { execInPod } from './exec/pod-exec.ts'
import { followPodLogs, podLogs } from './logs/pod-logs.ts'

it.each([
  ['', 'first', 0],
  ['second', 'second', 0],
  ['missing', 'first', 3],
])('with the annotation %j, logs and exec use the %s container', async (annotation, expected, warnings) => {
  const served = await serve({ cluster: true })
  onTestFinished(() => served.close())
  const warn = vi.fn()
  const kube = new KubeClient({
    baseURL: served.url,
    session: new FreshReadSession({ warn }),
    watchTransport: 'websocket',
  })
  const pods = kube.resource('v1', 'pods').in('default')
  const containers = ['first', 'second'].map((name) => ({
    name,
    image: 'busybox',
    env: [{ name: 'NAME', value: name }],
    command: ['sh', '-c', 'echo $NAME; sleep 3600'],
  }))
  await pods.create({
    metadata: { name: 'p', annotations: { 'kubectl.kubernetes.io/default-container': annotation } },
    spec: { containers },
  })
  await waitForCondition(pods, 'p', 'Ready')
  const lines = followPodLogs(pods, 'p')
  expect((await lines.next()).value).toBe(expected)
  await lines.return()
  expect(await podLogs(pods, 'p')).toBe(`${expected}\n`)
  expect((await execInPod(pods, 'p', ['sh', '-c', 'echo $NAME'])).stdout).toBe(`${expected}\n`)
  expect(warn).toHaveBeenCalledTimes(warnings)
})

it("keeps the server's list of containers if the pod may not be read", async () => {
  const message = 'a container name must be specified for pod p, choose one of: [a b]'
  const { kube } = stubClient(({ pathname }) =>
    pathname.endsWith('/log') ? statusResponse(400, { message }) : statusResponse(403),
  )
  await expect(podLogs(kube.resource('v1', 'pods').in('n'), 'p')).rejects.toThrow(message)
})
