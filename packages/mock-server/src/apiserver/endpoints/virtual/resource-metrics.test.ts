import { describe, expect, it } from 'vitest'
import { startPod } from '../../../../test/pod-streams.ts'
import { createKubeServer } from '../../../index.ts'

const METRICS = '/apis/metrics.k8s.io/v1beta1'

async function start() {
  const cluster = await startPod({}, { resources: { requests: { cpu: '100m' } } })
  const get = async (path: string) => (await cluster.kube.fetch(METRICS + path)).json()
  return { ...cluster, get, podUsage: async () => (await get('/namespaces/default/pods/a')).containers[0].usage }
}

describe('metrics.k8s.io', () => {
  it("reports a pod's resource requests as its usage until setPodUsage(), and sums pod usage per node", async () => {
    const { kube, get, podUsage } = await start()
    expect(await podUsage()).toEqual({ cpu: '100m', memory: '1Mi' })
    await kube.cluster.setPodUsage('a', { cpu: 0.25 })
    await kube.cluster.setPodUsage('a', { memory: '64Mi' })
    expect(await podUsage()).toEqual({ cpu: '250m', memory: '64Mi' })
    // The pod in kube-system is idle.
    expect((await get('/nodes/node-1')).usage).toEqual({ cpu: '251m', memory: '65Mi' })
    await kube.cluster.setNodeUsage('node-1', { cpu: 8 })
    expect((await get('/nodes')).items[0].usage).toEqual({ cpu: '8', memory: '65Mi' })
  })

  it('lists only selected pods that run, and cannot be watched', async () => {
    const { api, get, settled } = await start()
    const spec = { nodeSelector: { no: 'node' }, containers: [{ name: 'c', image: 'app' }] }
    await api('pods').create({ metadata: { name: 'pending', labels: { app: 'a' } }, spec })
    await settled()
    expect(await get('/pods?labelSelector=app')).toMatchObject({
      kind: 'PodMetricsList',
      items: [{ metadata: { name: 'a' } }],
    })
    expect((await get('/namespaces/default/pods/pending')).code).toBe(404)
    expect((await get('/pods?watch=true')).code).toBe(405)
  })

  it('rejects an invalid usage value, and names the value in the error', async () => {
    const { kube, api } = await start()
    await expect(kube.cluster.setPodUsage('a', { cpu: '-1' })).rejects.toThrow('Invalid usage "cpu=-1"')
    await expect(kube.cluster.setPodUsage('a', undefined as never)).rejects.toThrow('expected an object')
    await expect(kube.cluster.setNodeUsage('node-1', 2 as never)).rejects.toThrow('must be an object')
    await expect(kube.cluster.setPodUsage('a', { container: 'x' })).rejects.toThrow('no container "x"; it has main')
    await api('pods').patch('a', { metadata: { annotations: { 'usage.freshread.dev/main': 'cpu=lots' } } })
    expect((await kube.fetch(`${METRICS}/pods`)).headers.get('warning')).toContain('cpu=lots')
    await kube.cluster.setPodUsage('a', { cpu: 1 })
    expect((await kube.fetch(`${METRICS}/pods`)).headers.get('warning')).toBeNull()
  })

  it('is not served without a cluster', async ({ onTestFinished }) => {
    const kube = createKubeServer()
    onTestFinished(() => kube.close())
    expect((await kube.fetch(`${METRICS}/pods`)).status).toBe(404)
  })
})
