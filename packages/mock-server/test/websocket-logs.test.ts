import { KubeClient, followPodLogs, waitForCondition } from '@freshread/client'
import { setupServer } from 'msw/node'
import { expect, it, onTestFinished, vi } from 'vitest'
import { startStandIn } from './stand-in.ts'
import { createKubeServer } from '../src/server/kube-server.ts'
import { serve } from '../src/hosts/http.ts'
import { kubeHandlers, setupKubeServer } from '../src/hosts/msw.ts'

function closing<T extends { close(): unknown }>(resource: T): T {
  onTestFinished(async () => void (await resource.close()))
  return resource
}

it.each(['serve', 'setupKubeServer', 'kubeHandlers'])(
  'KubeClient follows a log over WebSocket with %s',
  async (host) => {
    const options = { cluster: true }
    const { url } = closing(host === 'serve' ? await serve(options) : await startStandIn())
    if (host === 'setupKubeServer') closing(await setupKubeServer(options))
    if (host === 'kubeHandlers') closing(setupServer(...kubeHandlers(closing(createKubeServer(options))))).listen()
    const http = vi.fn((target: string, init: RequestInit) => fetch(target, init))
    const pods = new KubeClient({ baseURL: url, fetch: http, watchTransport: 'websocket' })
      .resource('v1', 'pods')
      .in('default')
    const containers = [{ name: 'main', image: 'busybox', command: ['sh', '-c', 'echo ready; sleep 3600'] }]
    await pods.create({ metadata: { name: 'p' }, spec: { containers } })
    await waitForCondition(pods, 'p', 'Ready')

    const lines = followPodLogs(pods, 'p')
    expect((await lines.next()).value).toBe('ready')
    await pods.delete('p', { gracePeriodSeconds: 0 })
    expect((await lines.next()).done).toBe(true)
    expect(http.mock.calls.filter(([target]) => target.includes('/log'))).toEqual([])
    await expect(followPodLogs(pods, 'p').next()).rejects.toMatchObject({ code: 404 })
  },
)
