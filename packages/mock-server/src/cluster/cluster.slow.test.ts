import { mock } from 'node:test'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { plainPod, startCluster } from '../../test/cluster.ts'
import { createKubeServer, FakeClock } from '../index.ts'
import { addClusterComponents } from './components.ts'
import { ComponentManager } from './framework/manager.ts'
import { deployment as baseDeployment } from '../../../../test/support/objects.ts'

const deployment = (replicas: number) => baseDeployment('web', 'app', { replicas }, { name: 'app' })
const names = (objects: readonly { metadata: { name?: string } }[]) => objects.map(({ metadata }) => metadata.name)
const ready = (readyReplicas: number) => [{ status: { readyReplicas } }]

function create(options: object) {
  const kube = createKubeServer({ cluster: true, ...options })
  onTestFinished(() => kube.close())
  return kube
}

describe('start-up', () => {
  test('the first request finds a running cluster', async () => {
    const kube = create({})
    expect(await (await kube.fetch('/api/v1/pods')).json()).toMatchObject({ items: [{ status: { phase: 'Running' } }] })
    expect(names(await kube.dump())).toEqual(expect.arrayContaining(['node-1', 'standard', 'kube-root-ca.crt']))
    expect(await kube.dump('serviceaccounts')).toHaveLength(4)
  })

  test('does not block clients if the caches are frozen right after the server is created', async () => {
    const kube = create({ clock: new FakeClock() })
    kube.control.freeze()
    await kube.load(deployment(1))
    kube.control.thaw()
    await kube.cluster.settled()
    expect(await kube.dump('deployments.apps')).toMatchObject(ready(1))
  })

  test.each([
    ['true', 'a boolean or an object, got "true"'],
    [[], 'option cluster must be a boolean or an object, got []'],
    [{ node: 2 }, 'cluster: unknown option "node"; the options are nodes,'],
    [{ nodes: 1.5 }, /cluster.nodes must be a number from 0 to 5000.*got 1.5/],
    [{ nodes: [{ cpu: 1 }] }, 'cluster.nodes[0]: unknown option "cpu"'],
    [{ nodes: [{}, { name: 'node-1' }] }, 'distinct names'],
  ])('rejects the option %j', (cluster, message) => expect(() => create({ cluster })).toThrow(message))

  test('reports a node that the API server rejects', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    await expect(create({ cluster: { nodes: [{ name: 'No_Name' }] } }).ready()).rejects.toThrow(
      /failed to start: option cluster.nodes\[0\].*No_Name/,
    )
  })

  test('settled() suggests cluster: true if the server has no cluster', async () => {
    await expect(create({ cluster: false }).cluster.settled()).rejects.toThrow('cluster: true')
  })
})

test('a token Secret authenticates its account, and is deleted with it', async () => {
  const { kube, api, list, settled } = await startCluster()
  await api('serviceaccounts').create({ metadata: { name: 'bot' } })
  const annotations = { 'kubernetes.io/service-account.name': 'bot' }
  await api('secrets').create({ metadata: { name: 'bot', annotations }, type: 'kubernetes.io/service-account-token' })
  await settled()
  const [{ data }] = await list('secrets')
  const headers = { authorization: `Bearer ${atob(data.token)}`, 'content-type': 'application/json' }
  const review = await kube.fetch('/apis/authentication.k8s.io/v1/selfsubjectreviews', {
    method: 'POST',
    headers,
    body: '{}',
  })
  expect(await review.text()).toContain('system:serviceaccount:default:bot')
  await api('serviceaccounts').deleteCollection()
  await settled()
  expect([await list('secrets'), names(await list('serviceaccounts'))]).toEqual([[], ['default']])
})

describe('settled()', () => {
  test('resolves once the controllers have no more writes to make, without advancing the clock', async () => {
    const { kube, clock, list, settled } = await startCluster()
    const start = clock.now()
    await kube.load(deployment(25))
    await settled()
    const { revision } = kube.control.snapshot()
    expect(await list('deployments.apps')).toMatchObject(ready(25))
    expect(clock.now()).toBe(start)
    await clock.step(1000)
    expect(kube.control.snapshot().revision).toBe(revision)
  })

  test('names a frozen cache in its timeout error, and controllers create no duplicate pods meanwhile', async () => {
    const { kube, clock, list, settled } = await startCluster()
    kube.control.freeze({ resource: 'pods' })
    await kube.load(deployment(2))
    await clock.step(100)
    await expect(kube.cluster.settled({ timeoutMs: 1 })).rejects.toThrow(/watch of pods is behind.*default\/web/s)
    await clock.step(60_000)
    expect(await list('pods')).toHaveLength(2)
    kube.control.thaw()
    await settled()
    expect(await list('deployments.apps')).toMatchObject(ready(2))
    expect((await list('events')).filter(({ reason }) => reason === 'SuccessfulCreate')).toHaveLength(2)
  })

  test('does not spin while it waits', async () => {
    const { kube } = await startCluster()
    kube.control.freeze({ resource: 'pods' })
    await kube.load(plainPod('p'))
    const check = vi.spyOn(ComponentManager.prototype, 'busy')
    onTestFinished(() => check.mockRestore())
    await expect(kube.cluster.settled({ timeoutMs: 300 })).rejects.toThrow('is behind')
    expect(check.mock.calls.length).toBeLessThan(200)
  })

  test('works under fake timers', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const kube = create({})
    await kube.load(deployment(2))
    await kube.cluster.settled()
    expect(await kube.dump('deployments.apps')).toMatchObject(ready(2))
    await kube.close()
    expect(vi.getTimerCount()).toBe(0)
  })

  test("times out under node:test's fake timers", async () => {
    const { kube } = await startCluster()
    kube.control.freeze({ resource: 'pods' })
    await kube.load(plainPod('p'))
    mock.timers.enable()
    onTestFinished(() => mock.timers.reset())
    await expect(kube.cluster.settled({ timeoutMs: 20 })).rejects.toThrow('Timed out after 20 ms')
  })

  test('works over any fetch', async () => {
    const clock = new FakeClock()
    const kube = create({ cluster: false, clock })
    const manager = new ComponentManager({ baseURL: 'https://remote.test', fetch: kube.fetch, clock })
    onTestFinished(() => manager.stop())
    addClusterComponents(manager, { signer: async () => undefined })
    await manager.start()
    await kube.load(deployment(2))
    await manager.settled()
    expect(await kube.dump('deployments.apps')).toMatchObject(ready(2))
  })
})

describe('lifecycle', () => {
  test('a reset in the middle of a rollout leaves a new, working cluster', async () => {
    const { kube, api, list, settled } = await startCluster()
    await api('deployments').create(deployment(20))
    await Promise.all([kube.reset(), kube.reset()])
    expect([await list('pods'), await list('replicasets.apps'), names(await list('nodes'))]).toEqual([
      [],
      [],
      ['node-1'],
    ])
    await kube.load(deployment(1))
    await settled()
    expect(await list('deployments.apps')).toMatchObject(ready(1))
  })

  test('a restore changes no object, and work continues after it and after a restart', async () => {
    const { kube, api, list, settled } = await startCluster({ nodes: 2 })
    await api('nodes').delete('node-2')
    await kube.load(deployment(2))
    await settled()
    const [snapshot, objects] = [kube.control.snapshot(), await kube.dump()]
    await api('deployments').delete('web')
    await kube.control.restore(snapshot)
    await settled()
    expect(await kube.dump()).toEqual(objects)
    await kube.control.restart()
    await api('deployments').patch('web', { spec: { replicas: 3 } })
    await settled()
    expect(await list('deployments.apps')).toMatchObject(ready(3))
  })

  test.each(['starting', 'working'])('close() leaves no timer while %s', async (phase) => {
    const clock = new FakeClock()
    const kube = create({ clock })
    if (phase === 'working') await kube.load(deployment(10))
    await clock.step(0)
    await kube.close()
    await clock.step(0)
    expect(clock.pendingTimers).toBe(0)
  })

  test('an idle cluster uses few timers, so that tests can skip hours', async () => {
    const { clock } = await startCluster()
    const setTimeout = vi.spyOn(clock, 'setTimeout')
    await clock.step(120_000)
    expect(setTimeout.mock.calls.length).toBeLessThan(500)
  })
})

test.each([false, true])(
  'the journal and injected faults cover controller requests only with visibleTraffic (%s)',
  async (visibleTraffic) => {
    const { kube, list, step } = await startCluster({ visibleTraffic })
    kube.control.failNext({ status: 500, match: { verb: 'create', resource: 'pods' } })
    await kube.load(deployment(1))
    await step(5000)
    expect(await list('deployments.apps')).toMatchObject(ready(1))
    expect(kube.journal.entries().length > 0).toBe(visibleTraffic)
    expect((await list('events')).some(({ reason }) => reason === 'FailedCreate')).toBe(visibleTraffic)
  },
)

async function twoNodes() {
  const cluster = await startCluster({ nodes: 2 })
  await cluster.kube.load(deployment(2))
  await cluster.settled()
  const placement = async () =>
    (await cluster.list('pods'))
      .map(({ spec, metadata }) => `${spec.nodeName}${metadata.deletionTimestamp ? ' terminating' : ''}`)
      .toSorted()
  return { ...cluster, placement }
}

describe('node loss', () => {
  test('pods are unready at once, replaced after five minutes, and removed when the node returns', async () => {
    const { kube, list, step, placement } = await twoNodes()
    await kube.cluster.failNode('node-2')
    await step(299_000)
    expect(await list('deployments.apps')).toMatchObject(ready(1))
    expect(await placement()).toEqual(['node-1', 'node-2'])
    await step(1000)
    expect(await placement()).toEqual(['node-1', 'node-1', 'node-2 terminating'])
    await kube.cluster.recoverNode('node-2')
    await step(0)
    expect(await placement()).toEqual(['node-1', 'node-1'])
  })

  test('a node that recovers before the eviction timeout keeps its pods', async () => {
    const { kube, list, step, placement } = await twoNodes()
    await kube.cluster.failNode('node-2')
    await step(1000)
    await kube.cluster.recoverNode('node-2')
    await step(300_000)
    expect(await placement()).toEqual(['node-1', 'node-2'])
    expect(await list('deployments.apps')).toMatchObject(ready(2))
    await expect(kube.cluster.failNode('node-9')).rejects.toThrow('"node-9" not found')
  })

  test('failNode, crashContainer and settled are available as HTTP control routes', async () => {
    const { kube, list } = await twoNodes()
    const post = (route: string) => kube.fetch(`/_freshread/cluster/${route}`, { method: 'POST' })
    const { metadata } = (await list('pods')).find(({ spec }) => spec.nodeName === 'node-1')
    for (const route of [
      'failNode?name=node-2',
      `crashContainer?name=${metadata.name}&exitCode=7`,
      'settled?timeoutMs=9000',
    ]) {
      expect((await post(route)).status).toBe(200)
    }
    expect(JSON.stringify(await list('pods'))).toContain('"exitCode":7')
    expect(JSON.stringify(await list('nodes'))).toContain('unreachable')
    expect(await (await post('failNode')).text()).toContain('name is missing')
    expect(await (await post('settled?timeout=1')).text()).toContain('timeoutMs')
  })

  test('the pods of a deleted node are replaced after 40 seconds', async () => {
    const { api, step, placement } = await twoNodes()
    await api('nodes').delete('node-2')
    await step(40_000)
    expect(await placement()).toEqual(['node-1', 'node-1'])
  })
})
