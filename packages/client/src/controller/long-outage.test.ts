// Calls stop waiting for an outage that is a minute old. The parts that have their own loops must outlast it.
import { beforeEach, expect, it } from 'vitest'
import { breakConnection } from '../../test/support/clusters/cluster.ts'
import { mapsOf, operatorCluster, secretsOf } from '../../test/support/clusters/operator-cluster.ts'
import { Controller, EventRecorder, Informer, LeaderElector, waitFor } from '../index.ts'

let cluster: ReturnType<typeof operatorCluster>
let process: ReturnType<typeof cluster.connect>

beforeEach(() => {
  cluster = operatorCluster()
  process = cluster.connect()
})

/** Starts `work` in an outage that has already cost its wait, and ends that outage after `ms`. */
async function outlast<T>(ms: number, work: () => Promise<T>): Promise<T> {
  process.intercept = breakConnection
  await expect(cluster.run(mapsOf(process.kube).get('a'))).rejects.toThrow('fetch failed')
  cluster.clock.setTimeout(() => (process.intercept = undefined), ms)
  return cluster.run(work())
}

it('an informer syncs', async () => {
  await cluster.create('a')
  const informer = new Informer(mapsOf(process.kube)).on('error', () => {})
  await outlast(20_000, () => informer.start().whenSynced())
  informer.stop()
  expect(informer.store.list()).toHaveLength(1)
})

it('a wait finds its object', async () => {
  await cluster.create('a')
  expect(await outlast(20_000, () => waitFor(mapsOf(process.kube), 'a', Boolean))).toMatchObject({
    metadata: { name: 'a' },
  })
})

it('a candidate becomes the leader', async () => {
  const leases = process.kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const elector = new LeaderElector(leases, { name: 'lock', identity: 'me' })
  elector.on('error', () => {})
  const { promise: led, resolve } = Promise.withResolvers<string>()
  const campaign = () => {
    void elector.run(async () => resolve('leader'), { signal: cluster.signal })
    return led
  }
  expect(await outlast(20_000, campaign)).toBe('leader')
})

it('an Event is stored', async () => {
  const object = await cluster.create('a')
  const recorder = new EventRecorder(process.kube, { component: 'test' })
  await outlast(20_000, () => {
    recorder.normal(object, 'Seen', 'It exists')
    return recorder.flush()
  })
  expect(await cluster.server.dump('events')).toMatchObject([{ reason: 'Seen' }])
})

it.each([
  ["the call's error", (error: unknown) => error],
  ['an error that wraps it', (cause: unknown) => new Error('Could not create the Secret', { cause })],
])('a controller that throws %s recovers within five seconds of a webhook', async (_, wrap) => {
  const message = 'Internal error occurred: failed calling webhook "check.example.com": EOF'
  process.intercept = ({ method }) =>
    method === 'POST' ? Response.json({ kind: 'Status', code: 500, message }, { status: 500 }) : undefined
  await cluster.create('a')
  const controller = new Controller({
    for: new Informer(mapsOf(process.kube)),
    async reconcile() {
      await secretsOf(process.kube)
        .create({ metadata: { name: 'a' } })
        .catch((error: unknown) => Promise.reject(wrap(error)))
    },
  })
  void controller.on('error', () => {}).run({ signal: cluster.signal })
  await cluster.clock.step(300_000)
  process.intercept = undefined
  await cluster.clock.step(5500)
  expect(await cluster.server.dump('secrets')).toHaveLength(1)
})

it('a key whose calls keep waiting backs off as usual, so that it does not occupy the worker', async () => {
  process.intercept = ({ url }) =>
    url.endsWith('/secrets/broken') ? Response.json({ kind: 'Status', code: 503 }, { status: 503 }) : undefined
  await cluster.create('broken')
  const startedAt: number[] = []
  const controller = new Controller({
    for: new Informer(mapsOf(process.kube)),
    baseDelayMs: 5000,
    async reconcile() {
      startedAt.push(cluster.clock.now())
      // Another object's response ends the outage of this resource.
      await secretsOf(process.kube).get('healthy', { ignoreNotFound: true })
      await secretsOf(process.kube).get('broken')
    },
  })
  void controller.on('error', () => {}).run({ signal: cluster.signal })
  await cluster.clock.step(240_000)
  expect(startedAt[3]! - startedAt[2]!).toBeGreaterThanOrEqual(60_000 + 20_000)
})
