import { KubeClient, execInPod, podLogs } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { createKubeServer } from '@freshread/mock-server'
import { serve } from '@freshread/mock-server/http'
import { changingMap, mapsOf, startPod } from './fixtures.ts'
import { MB, type Workload } from './workload.ts'

export const mockWorkloads: Readonly<Record<string, Workload>> = {
  // If updates pile up in a queue, this workload fails by exceeding the heap limit. The memory samples would miss such
  // a backlog, because the queue drains while a sample is taken.
  'mock server with large in-process updates': {
    operations: 3500,
    maxGrowthBytes: 20 * MB,
    maxRetainedBytes: 150 * MB,
    async start() {
      const server = createKubeServer()
      const kube = new KubeClient({ baseURL: 'https://kube.invalid', fetch: server.fetch })
      const change = await changingMap(kube)
      await mapsOf(kube).list().all()
      return (index) => change(String(index).padEnd(50_000))
    },
  },
  'mock server with watches, logs and shell jobs': {
    operations: 800,
    async start() {
      const { kubeconfig } = await serve({ cluster: true, journalLimit: 100 })
      const pods = await startPod(connect({ config: kubeconfig }))
      return async () => {
        await execInPod(pods, 'web', ['sh', '-c', 'true & true & nohup timeout 9 true; wait'])
        await podLogs(pods, 'web')
        for await (const _ of pods.watch()) break
      }
    },
  },
}
