import { expect, it, onTestFinished } from 'vitest'
import { KubeClient } from '../../src/api/kube-client.ts'
import { KubeCache } from '../../src/cache/views/kube-cache.ts'
import { Controller } from '../../src/controller/controller.ts'
import { FreshReadSession } from '../../src/session/fresh-read-session.ts'
import { BASE, settle, startCluster } from '../support/clusters/cluster.ts'

it("a reconcile's signal does not shorten the pin of its reads", async () => {
  const cluster = await startCluster()
  const session = new FreshReadSession({ clock: cluster.clock, maxWaitMs: 5000 })
  const kube = new KubeClient({ baseURL: BASE, session, fetch: (url, init) => cluster.fetch(new Request(url, init)) })
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  const [cache, stopped] = [new KubeCache(), new AbortController()]
  let onRead = () => {}
  const hasRead = new Promise<void>((resolve) => (onRead = resolve))
  onTestFinished(() => cache.close().then(cluster.close))
  await maps.create({ metadata: { name: 'owner' } })
  const controller = new Controller({
    for: cache.of(maps),
    async reconcile(_, { signal }) {
      cluster.kube.control.freeze()
      await maps.create({ metadata: { name: 'child' } })
      await maps.get('child', { signal, resourceVersion: '0' }).finally(onRead)
    },
  })
  const run = controller.run({ signal: stopped.signal })
  await settle(cluster.clock, hasRead)
  stopped.abort()
  await settle(cluster.clock, run)
  expect(cluster.sent.filter((target) => target.includes('/child?resourceVersion='))).toHaveLength(2)
})
