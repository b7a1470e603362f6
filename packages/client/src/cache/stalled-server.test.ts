import { describe, expect, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { clientOf } from '../../test/support/kube.ts'
import { Controller } from '../controller/controller.ts'
import { KubeCache } from './views/kube-cache.ts'
import { waitFor, waitForDeletion } from '../workloads/wait/wait-for.ts'

const timeoutMs = 5000
const theme = { metadata: { name: 'theme' } }

async function start(emulatedVersion: string, { waitMs = 1000 } = {}) {
  const cluster = await startCluster({ emulatedVersion })
  const cache = new KubeCache({ waitMs })
  onTestFinished(async () => {
    await cache.close()
    await cluster.close()
  })
  const maps = clientOf(cluster, { warn() {} }).resource('v1', 'configmaps', { namespace: 'default' })
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  const freezeAndWrite = () => (cluster.kube.control.freeze(), run(maps.create(theme)))
  return { cluster, cache, maps, view: cache.of(maps), run, freezeAndWrite }
}

describe.each(['1.29', '1.37', '1.38'])('with a frozen cache and five seconds on Kubernetes %s', (version) => {
  describe.each([true, false])('a view (loaded: %s)', (isLoaded) => {
    it('gets the written object', async () => {
      const { view, run, freezeAndWrite } = await start(version)
      if (isLoaded) await run(view.list())
      await freezeAndWrite()
      expect(await run(view.get('theme', { timeoutMs }))).toMatchObject(theme)
    })

    it('lists the written object', async () => {
      const { view, run, freezeAndWrite } = await start(version)
      if (isLoaded) await run(view.list())
      await freezeAndWrite()
      expect(await run(view.list({ timeoutMs }))).toMatchObject([theme])
    })
  })

  it('waitFor sees the written object', async () => {
    const { maps, run, freezeAndWrite } = await start(version)
    await freezeAndWrite()
    expect(await run(waitFor(maps, 'theme', (object) => object !== undefined, { timeoutMs }))).toMatchObject(theme)
  })

  it('waitForDeletion sees the delete', async () => {
    const { maps, run, freezeAndWrite } = await start(version)
    await freezeAndWrite()
    await run(maps.delete('theme'))
    await expect(run(waitForDeletion(maps, 'theme', { timeoutMs }))).resolves.toBeUndefined()
  })

  it('a reconcile lists its own write', async () => {
    const { maps, view, run, freezeAndWrite } = await start(version)
    await run(maps.create({ metadata: { name: 'trigger' } }))
    const stop = new AbortController()
    onTestFinished(() => stop.abort())
    const listed = new Promise((resolve, reject) => {
      const reconcile = async (_: unknown, { signal }: { signal: AbortSignal }) => {
        await freezeAndWrite()
        await maps
          .list({ signal })
          .all()
          .then(({ items }) => resolve(items), reject)
      }
      void new Controller({ for: view, timeoutMs: 6000, reconcile }).run({ signal: stop.signal })
    })
    expect(await run(listed)).toContainEqual(
      expect.objectContaining({ metadata: expect.objectContaining(theme.metadata) }),
    )
  })
})

it("one read's short deadline does not send other reads of the view to the server", async () => {
  const { cluster, maps, view, run } = await start('1.37', { waitMs: 2000 })
  await run(view.list())
  cluster.kube.control.lag(600)
  await run(maps.create(theme))
  cluster.sent.length = 0
  await run(Promise.all([view.get('theme', { timeoutMs: 3500 }), view.list()]))
  expect(cluster.sent).toEqual([expect.stringMatching(/theme$/)])
})

describe('with a frozen cache', () => {
  it.each([
    [1000, 3500],
    [2500, 5000],
    [60_000, 10_000],
  ])('a view with a waitMs of %d lists within %d ms', async (waitMs, limit) => {
    const { view, run, freezeAndWrite } = await start('1.37', { waitMs })
    await run(view.list())
    await freezeAndWrite()
    expect(await run(view.list({ timeoutMs: limit }))).toMatchObject([theme])
  })

  it('a view that also lists Namespaces has time for both lists', async () => {
    const { cache, maps, run, freezeAndWrite } = await start('1.37')
    await freezeAndWrite()
    const view = cache.of(maps.in(''), { namespaceSelector: 'kubernetes.io/metadata.name=default' })
    expect(await run(view.list({ timeoutMs: 8000 }))).toMatchObject([theme])
  })

  it('waitFor() without a timeout resolves within 3.5 seconds', async () => {
    const { cluster, maps, run, freezeAndWrite } = await start('1.37')
    await freezeAndWrite()
    const startedAt = cluster.clock.now()
    await run(waitFor(maps, 'theme', (object) => object !== undefined))
    expect(cluster.clock.now() - startedAt).toBeLessThan(3500)
  })
})
