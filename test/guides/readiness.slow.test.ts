// Runs the manual's recipes that use `readinessOf`.
import { expect, it, onTestFinished } from 'vitest'
import { waitForPods } from '../../examples/cluster/wait-for-pods.ts'
import { KubeCache, KubeClient } from '../../packages/client/src/index.ts'
import { createKubeServer } from '../../packages/mock-server/src/index.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'
import { allowWarning } from '../setup/warnings.ts'
import { importSample } from './sample-folder.ts'

async function recipe<F>(page: string, name: string): Promise<F> {
  const { code } = samplesOf(page).find((sample) => sample.code.includes(`function ${name}(`))!
  return (await importSample<Record<string, F>>(code))[name]!
}

function start() {
  allowWarning('is stuck')
  const server = createKubeServer({ cluster: { images: { missing: { pullError: 'not found' } } } })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', namespace: 'default', fetch: server.fetch })
  onTestFinished(() => kube.close().then(() => server.close()))
  return { server, kube }
}

const labels = { app: 'web' }
const containers = (image: string, command = ['sleep', '1000']) => [{ name: 'c', image, command }]

it('waitForPods counts only live, ready pods', async () => {
  const { server, kube } = start()
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  const create = (name: string, spec: object) => pods.create({ metadata: { name, labels }, spec } as never)
  await create('ready', { containers: containers('web') })
  await create('blocked', { containers: containers('missing') })
  await create('done', { restartPolicy: 'Never', containers: containers('busybox', ['true']) })
  await create('leaving', { containers: containers('web') })
  await server.cluster.settled()
  await pods.patch('leaving', { metadata: { finalizers: ['example.com/keep'] } }, 'merge')
  await pods.delete('leaving')

  await expect(waitForPods(kube, 'app=web', 2, AbortSignal.timeout(300))).rejects.toThrow(
    /Only 1 of 2 pods with app=web|timeout/,
  )
  const result = waitForPods(kube, 'app=web', 2, new AbortController().signal)
  await create('late', { containers: containers('web') })
  expect((await result).map(({ metadata }) => metadata?.name)).toEqual(['late', 'ready'])
})

it('listWorkloads gives the state and the cause of each Deployment', async () => {
  type ListWorkloads = (kube: KubeClient, cache: KubeCache) => Promise<{ explain(): Promise<string> }[]>
  const listWorkloads = await recipe<ListWorkloads>('docs/client/live-pages.md', 'listWorkloads')
  const { server, kube } = start()
  for (const name of ['missing', 'web']) {
    const template = { metadata: { labels: { app: name } }, spec: { containers: containers(name) } }
    const spec = { selector: { matchLabels: { app: name } }, template }
    await kube.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec }, { fieldManager: 'test' })
  }
  await server.cluster.settled()
  const cache = new KubeCache()
  onTestFinished(() => cache.close())

  const rows = await listWorkloads(kube, cache)
  expect(rows).toMatchObject([
    { name: 'missing', state: 'progressing', message: '0 of 1 replicas available' },
    { name: 'web', state: 'ready', message: '' },
  ])
  expect(await rows[0]!.explain()).toContain('Failed to pull image "missing"')
  expect(await rows[1]!.explain()).toBe('')
})
