import { explore } from '@freshread/mock-server/explore'
import { expect, it, onTestFinished } from 'vitest'
import { KubeClient } from '../../src/api/kube-client.ts'
import { KubeCache } from '../../src/cache/views/kube-cache.ts'
import { Controller } from '../../src/controller/controller.ts'
import { FreshReadSession } from '../../src/session/fresh-read-session.ts'
import { BASE, settle, startCluster } from '../support/clusters/cluster.ts'

it("a reconcile's signal does not shorten the pin of its reads", async () => {
  const cluster = await startCluster()
  const session = new FreshReadSession({ clock: cluster.clock })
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
      await maps.get('child', { signal }).finally(onRead)
    },
  })
  const run = controller.run({ signal: stopped.signal })
  await settle(cluster.clock, hasRead)
  stopped.abort()
  await settle(cluster.clock, run)
  expect(cluster.sent.filter((target) => target.includes('/child?resourceVersion='))).toHaveLength(2)
})

it("a schedule of 0.2.0 still finds its bug in a program that reads with explore()'s signal", async () => {
  const result = explore({
    schedules: { only: 'v1: 1 stale, 6 unanswered', seed: 1 },
    async run({ fetch, signal }) {
      const maps = new KubeClient({ baseURL: BASE, fetch }).resource('v1', 'configmaps', { namespace: 'default' })
      try {
        await maps.create({ metadata: { name: 'a' } })
      } catch (error) {
        // explore() runs the program again, to check that it can recover.
        if ((error as { code?: unknown }).code === 409) return
        throw error
      }
      await maps.get('a', { signal })
      const create = () => maps.create({ metadata: { generateName: 'b-' } })
      await create().catch(create)
    },
    async always(server) {
      const objects = await server.dump('configmaps')
      if (objects.filter(({ metadata }) => metadata?.generateName).length > 1) throw new Error('duplicate')
    },
  })
  await expect(result).rejects.toThrow('duplicate')
})
