import { Controller, FreshReadSession, Informer, KubeClient } from '@freshread/client'
import { expect, onTestFinished, test } from 'vitest'
import { plainPod, startCluster } from '../../test/cluster.ts'

test("settled({ controllers }) waits while the cluster and a user's controller keep triggering each other", async () => {
  const { kube, api, list } = await startCluster({ delays: 'realistic' })
  const controller = new Controller({
    for: new Informer(api('replicasets')),
    debounceMs: 1000,
    // The controller is idle while the cluster starts the pods.
    predicate: (set) => set?.status.readyReplicas === set?.spec.replicas,
    async reconcile({ spec: { replicas }, status }) {
      if (status.readyReplicas === replicas && replicas < 4)
        await api('replicasets').patch('a', { spec: { replicas: replicas + 1 } })
    },
  })
  const controllers = [controller]
  await expect(kube.cluster.settled({ controllers, timeoutMs: 250 })).rejects.toThrow(
    'replicasets to start; call run()',
  )
  await expect(kube.cluster.settled({ controllers: ['namespace' as never] })).rejects.toThrow('array of Controller')

  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void controller.run({ signal: stop.signal })
  const labels = { app: 'a' }
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: plainPod('a').spec } }
  await api('replicasets').create({ metadata: { name: 'a' }, spec })
  await kube.cluster.settled({ controllers })
  expect(await list('replicasets')).toMatchObject([{ status: { readyReplicas: 4 } }])
})

test('settled({ controllers }) resolves even if a watch times out exactly when clock.step() ends', async () => {
  const { kube: server, clock } = await startCluster()
  // Every watch of this session expires after exactly five minutes.
  const session = new FreshReadSession({ clock, random: () => 0 })
  const client = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
  const secrets = client.resource('v1', 'secrets', { namespace: 'default' })
  const names: unknown[] = []
  const controller = new Controller({
    for: new Informer(secrets),
    reconcile: async ({ metadata }) => void names.push(metadata?.name),
  })
  const stop = new AbortController()
  onTestFinished(() => stop.abort())
  void controller.run({ signal: stop.signal })
  await controller.whenIdle()

  await clock.step(300_000)
  await server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' } })
  await server.cluster.settled({ controllers: [controller], timeoutMs: 10_000 })
  expect(names).toEqual(['a'])
})
