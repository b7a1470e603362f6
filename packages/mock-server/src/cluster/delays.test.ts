import { describe, expect, it } from 'vitest'
import { plainPod, startCluster } from '../../test/cluster.ts'
import { observeStates, workload } from '../../test/workloads.ts'
import { createKubeServer, type ClusterOptions } from '../index.ts'

async function setUp(options: ClusterOptions) {
  const cluster = await startCluster(options)
  const idle = () => cluster.kube.cluster.settled({ skipDelays: false })
  return {
    ...cluster,
    /** Advances the clock, and returns the state of each pod. */
    async after(ms: number) {
      await idle()
      await cluster.clock.step(ms)
      await idle()
      return (await cluster.list('pods')).map(
        ({ status }) => status.containerStatuses?.[0].state.waiting?.reason ?? status.phase,
      )
    },
  }
}

describe('delays', () => {
  it('apply to controllers, scheduling, start and termination', async () => {
    const { api, after } = await setUp({ delays: { controllers: 10, scheduling: 20, start: 30, termination: 40 } })
    await api('replicasets').create(workload('web'))
    expect([await after(9), await after(1)]).toEqual([[], ['Pending']])
    expect([await after(19), await after(1)]).toEqual([['Pending'], ['ContainerCreating']])
    expect([await after(29), await after(1)]).toEqual([['ContainerCreating'], ['Running']])
    await api('replicasets').delete('web')
    await api('pods').deleteCollection()
    expect([await after(39), await after(1)]).toEqual([['Running'], []])
  })

  it('are the same for the same seed [slow]', async () => {
    const startOrder = async (seed: number) => {
      const { api, after } = await setUp({ delays: { seed, scheduling: 0 } })
      const started = new Set<string>()
      await observeStates(api('pods'), (pods) => {
        for (const { metadata, status } of pods) if (status.phase === 'Running') started.add(metadata.name)
      })
      for (const name of 'abcde') await api('pods').create(plainPod(name))
      await after(500)
      return [...started].join('')
    }
    const order = await startOrder(1)
    expect(order).toHaveLength(5)
    expect(await startOrder(1)).toBe(order)
    expect(await startOrder(2)).not.toBe(order)
  })

  it('are skipped by settled(), which leaves the clock alone, and apply again afterwards', async () => {
    const { api, after, clock, settled } = await setUp({ delays: 'realistic' })
    const start = clock.now()
    await api('deployments').create(workload('web'))
    expect(await after(0)).toEqual([])
    await settled()
    await api('pods').create(plainPod('a'))
    expect([await after(0), clock.now()]).toEqual([['Pending', 'Running'], start])
  })

  it('make concurrent updates of new Deployments conflict, and let their retries succeed', async () => {
    const deployments = (await setUp({ delays: 'realistic' })).api('deployments')
    const scale = async (name: string) => {
      const current = await deployments.get(name)
      return deployments.update({ ...current, spec: { ...current.spec, replicas: 2 } })
    }
    await Promise.all(
      ['a', 'b', 'c'].map(async (name) => {
        await deployments.create(workload(name))
        await expect(scale(name)).rejects.toMatchObject({ code: 409 })
        expect(await scale(name).catch(() => scale(name))).toMatchObject({ spec: { replicas: 2 } })
      }),
    )
  })

  it('do not block an update behind a frozen cache', async () => {
    const { kube, api } = await setUp({ delays: 'realistic' })
    kube.control.freeze({ resource: 'pods' })
    const pod = await api('pods').create(plainPod('a'))
    expect(await api('pods').update(pod)).toEqual(pod)
  })

  it.each([
    ['real', `cluster.delays must be 'realistic' or an object, got "real"`],
    [{ stop: 1 }, 'cluster.delays: unknown option "stop"'],
    [{ start: [2, 1] }, 'cluster.delays.start must be a number of milliseconds'],
    [{ start: -1 }, 'got -1'],
    [{ seed: 0.5 }, 'cluster.delays.seed must be an integer'],
  ])('reject %j', (delays, message) => {
    expect(() => createKubeServer({ cluster: { delays: delays as never } })).toThrow(message)
  })
})

describe('holdPods()', () => {
  it('keeps matching pods in ContainerCreating until they are released or deleted', async () => {
    const { kube, api, after } = await setUp({})
    const create = (name: string, app: string) => api('pods').create(plainPod(name, {}, { labels: { app } }))
    await create('a', 'web')
    await after(0)
    await kube.cluster.holdPods({ labelSelector: 'app=web' })
    await kube.cluster.holdPods({ namespace: 'other' })
    await Promise.all([create('b', 'db'), create('c', 'web'), create('d', 'web'), create('e', 'web')])
    await after(0)
    await api('pods').delete('e')
    expect(await after(60_000)).toEqual(['Running', 'Running', 'ContainerCreating', 'ContainerCreating'])
    await kube.fetch('/_freshread/cluster/releasePods?name=c', { method: 'POST' })
    expect(await after(0)).toEqual(['Running', 'Running', 'Running', 'ContainerCreating'])
    await kube.cluster.releasePods()
    expect(await after(0)).not.toContain('ContainerCreating')
  })

  it('rejects an invalid pod filter, and no longer holds pods after reset()', async () => {
    const { kube, api, after } = await setUp({})
    for (const filter of ['web', null, { pod: 'a' }]) {
      await expect(kube.cluster.holdPods(filter as never)).rejects.toThrow('options are name, namespace, labelSelector')
    }
    for (const filter of [{ name: 1 }, { labelSelector: 'a in' }]) {
      await expect(kube.cluster.holdPods(filter as never)).rejects.toThrow('Invalid pod filter')
    }
    await kube.cluster.holdPods()
    await kube.reset()
    await api('pods').create(plainPod('a'))
    expect(await after(0)).toEqual(['Running'])
  })
})
