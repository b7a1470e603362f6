// Checks the exception for `kube.apply()` in "When a newer write can still be lost"
// in docs/client/writes.md, and its remedy.
import { expect, onTestFinished, test } from 'vitest'
import { FreshReadSession, KubeClient } from '../../packages/client/src/index.ts'
import { FakeClock, createKubeServer } from '../../packages/mock-server/src/index.ts'

/** Starts a server that throttles the next write of the ConfigMap `first`. */
function setUp() {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  onTestFinished(() => server.close())
  const session = new FreshReadSession({ clock })
  onTestFinished(() => session.close())
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  server.control.failNext({ status: 429, retryAfterSeconds: 1, match: { verb: 'patch', name: 'first' } })

  const deploy = (release: string, names: string[]) =>
    kube.apply(
      names.map((name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { release } })),
      { fieldManager: 'shop-deploy' },
    )
  const releaseOf = async (name: string) => (await configMaps.get(name)).data?.['release']
  const throttled = new Promise((resolve) => session.on('wait', resolve))
  return { clock, session, deploy, releaseOf, throttled }
}

test('after a 429, an older deploy overwrites a newer one that overlaps it, and both succeed', async () => {
  const { clock, deploy, releaseOf, throttled } = setUp()
  const older = deploy('older', ['first', 'second'])
  await throttled

  await deploy('newer', ['second'])
  await Promise.all([older, clock.step(10_000)])

  expect(await releaseOf('second')).toBe('older')
})

test('the newer deploy wins if it starts after the older one has ended', async () => {
  const { clock, session, deploy, releaseOf } = setUp()

  const deploys = deploy('older', ['first', 'second']).then(() => deploy('newer', ['second']))
  await Promise.all([deploys, clock.step(10_000)])

  expect(session.stats().retry).toBe(1)
  expect(await releaseOf('second')).toBe('newer')
})
