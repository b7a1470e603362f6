// Checks that loading a pod or a node again behaves as the comment of `KubeServer.load` describes.
import { describe, expect, it, onTestFinished } from 'vitest'
import { plainPod, startCluster } from '../../test/cluster.ts'
import { createKubeServer, type ClusterOptions, type ContainerFunction } from '../index.ts'

const ZONE = 'topology.kubernetes.io/zone'
const RUNNING = { phase: 'Running', containerStatuses: [{ ready: true, restartCount: 0 }] }

const container = (name: string, fields: object = {}) => ({ name, image: 'app', ...fields })
const podWith = (spec: object = {}) => plainPod('a', { containers: [container('one')], ...spec })
const labelled = <T extends { metadata: object }>(object: T): T => ({
  ...object,
  metadata: { ...object.metadata, labels: { new: 'label' } },
})

async function setUp(options: ClusterOptions = {}) {
  /** The names of the containers that have started and stopped, in order. */
  const history: string[] = []
  const app: ContainerFunction = ({ name, signal }) => {
    history.push(`+${name}`)
    return new Promise<void>((resolve) =>
      signal.addEventListener('abort', () => {
        history.push(`-${name}`)
        resolve()
      }),
    )
  }
  const cluster = await startCluster({ images: { app }, ...options })
  const current = () => cluster.api('pods').get('a')
  /** Loads an object, and returns the pod once the cluster has settled. */
  const load = async (object: ReturnType<typeof plainPod>) => {
    await cluster.kube.load(object)
    await cluster.settled()
    return current()
  }
  return { ...cluster, history, current, load }
}

describe('a pod that is loaded again without a status', () => {
  it.each([
    ['a scheduled pod', {}],
    ['a pod that names its node', { nodeName: 'node-1' }],
    ['a pod without a token', { automountServiceAccountToken: false }],
    ['a pod with an init container', { initContainers: [{ name: 'init', image: 'other' }] }],
  ])('keeps running with a new label: %s', async (_, spec) => {
    const { load, history } = await setUp({ nodes: [{ labels: { [ZONE]: 'west' } }] })
    const before = await load(podWith(spec))
    const after = await load(labelled(podWith(spec)))
    expect(after.metadata.labels).toEqual({ new: 'label', [ZONE]: 'west' })
    expect(after.spec).toEqual(before.spec)
    expect(after.status).toEqual(before.status)
    expect(history).toEqual(['+one'])
  })

  it('restarts only a container with a new image, as an update does', async () => {
    const { load, history } = await setUp()
    await load(podWith({ containers: [container('one'), container('two', { image: 'app:1' })] }))
    const { status } = await load(podWith({ containers: [container('one'), container('two', { image: 'app:2' })] }))
    expect(status.containerStatuses).toMatchObject([{ restartCount: 0 }, { restartCount: 1, ready: true }])
    expect(history).toEqual(['+one', '+two', '-two', '+two'])
  })

  describe.each([{}, { nodeName: 'node-1' }])('with the spec %j', (spec) => {
    it.each([
      ['a renamed container', container('two')],
      ['a new variable', container('one', { env: [{ name: 'A', value: 'b' }] })],
      ['new resources', container('one', { resources: { requests: { cpu: '64' } } })],
    ])('starts again with %s', async (_, changed) => {
      const { load, history } = await setUp()
      const before = await load(
        podWith({ ...spec, containers: [container('one', { resources: { requests: { cpu: '1' } } })] }),
      )
      const after = await load(podWith({ ...spec, containers: [changed] }))
      expect(after).toMatchObject({ metadata: { uid: before.metadata.uid }, status: RUNNING })
      expect(history).toEqual(['+one', '-one', `+${changed.name}`])
    })
  })

  it('keeps a token volume that the manifest names', async () => {
    const { load } = await setUp()
    const withVolume = (name: string) => podWith({ volumes: [{ name, emptyDir: {} }] })
    await load(withVolume('kube-api-access-old'))
    expect((await load(withVolume('kube-api-access-new'))).spec.volumes).toMatchObject([
      { name: 'kube-api-access-new' },
    ])
  })

  it.each([{ nodeName: 'node-2' }, { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } }])(
    'moves to the node that %j selects',
    async (spec) => {
      const { load, api } = await setUp({ nodes: 2 })
      await load(podWith({ nodeName: 'node-1' }))
      const { status } = await load(podWith(spec))
      expect(status).toMatchObject({
        ...RUNNING,
        hostIP: (await api('nodes').get('node-2')).status.addresses[0].address,
      })
    },
  )

  it('stops, and frees its node, if it no longer fits', async () => {
    const { load, history, api } = await setUp({ nodes: [{ capacity: { cpu: 1 } }] })
    const containers = [container('one', { resources: { requests: { cpu: '1' } } })]
    await load(podWith({ containers }))
    await load(plainPod('b', { containers: [{ ...containers[0], name: 'waiting' }] }))
    const { status } = await load(podWith({ containers, nodeSelector: { no: 'node' } }))
    expect(status).toMatchObject({ phase: 'Pending', conditions: [{ reason: 'Unschedulable' }] })
    expect((await api('pods').get('b')).status).toMatchObject(RUNNING)
    expect(history).toEqual(['+one', '-one', '+waiting'])
  })

  it('keeps its spec and status while it is unschedulable', async () => {
    const { load } = await setUp()
    const pod = podWith({ nodeSelector: { no: 'node' } })
    const { spec, status } = await load(pod)
    expect(await load(labelled(pod))).toMatchObject({ metadata: { generation: 1 }, spec, status })
  })

  it.each([
    ['Always', 'Failed', 'Running'],
    ['Always', 'Succeeded', 'Running'],
    ['OnFailure', 'Failed', 'Running'],
    ['OnFailure', 'Succeeded', 'Succeeded'],
    ['Never', 'Failed', 'Failed'],
  ])('with the restart policy %s, goes from %s to %s', async (restartPolicy, phase, expected) => {
    const { load, api, settled } = await setUp()
    await load(podWith({ restartPolicy }))
    await api('pods').status.patch('a', { status: { phase } }, 'merge')
    await settled()
    expect((await load(podWith({ restartPolicy }))).status.phase).toBe(expected)
  })

  it.each([
    ['Failed', 1],
    ['Succeeded', 0],
  ])('runs a new image after it has %s', async (phase, exitCode) => {
    const runs: string[] = []
    const { load } = await setUp({ images: { old: () => exitCode, fixed: () => void runs.push('fixed') } })
    const withImage = (image: string) => podWith({ restartPolicy: 'Never', containers: [container('one', { image })] })
    expect((await load(withImage('old'))).status.phase).toBe(phase)
    expect((await load(withImage('fixed'))).status.phase).toBe('Succeeded')
    expect(runs).toEqual(['fixed'])
  })

  it('stays Failed after its deadline', async () => {
    const { load, step } = await setUp()
    await load(podWith({ activeDeadlineSeconds: 1 }))
    await step(2000)
    expect((await load(podWith({ activeDeadlineSeconds: 1 }))).status).toMatchObject({ reason: 'DeadlineExceeded' })
  })

  it('starts again if it has a uid and no node', async () => {
    const { load } = await setUp()
    const dump = { ...podWith(), metadata: { name: 'a', uid: 'fixed' } }
    await load(dump)
    expect((await load(labelled(dump))).status).toMatchObject(RUNNING)
  })

  it('starts its new containers once a frozen cache catches up', async () => {
    const { kube, load, current, settled, history } = await setUp()
    await load(podWith())
    kube.control.freeze({ resource: 'pods' })
    await kube.load(podWith({ containers: [container('two')] }))
    expect(history).toEqual(['+one'])
    kube.control.thaw()
    await settled()
    expect((await current()).status).toMatchObject(RUNNING)
    expect(history).toEqual(['+one', '-one', '+two'])
  })
})

describe('a running pod that is loaded with a status', () => {
  const statuses = [{ phase: 'Pending' }, { phase: 'Running', reason: 'Loaded' }, { phase: 'Failed' }]

  it.each(statuses)('keeps %j if it has no node', async (status) => {
    const { load } = await setUp()
    await load(podWith())
    const after = await load({ ...podWith({ containers: [container('two')] }), status })
    expect(after.spec.nodeName).toBeUndefined()
    expect(after.status).toEqual({ ...status, qosClass: 'BestEffort' })
  })

  it.each(statuses)('runs again after %j, once it is loaded without a status', async (status) => {
    const { load } = await setUp()
    await load(podWith())
    await load({ ...podWith(), status })
    expect((await load(podWith())).status).toMatchObject(RUNNING)
  })

  it('runs a renamed container if it has a node', async () => {
    const { load, history } = await setUp()
    await load(podWith())
    const renamed = podWith({ nodeName: 'node-1', containers: [container('two')] })
    expect((await load({ ...renamed, status: { phase: 'Running' } })).status).toMatchObject(RUNNING)
    expect(history).toEqual(['+one', '-one', '+two'])
  })
})

describe('a node that is loaded again without a status', () => {
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1' } }

  it('stays ready and untainted, and keeps its CIDR and its pods', async () => {
    const { kube, load, api, step, history } = await setUp()
    await load(podWith())
    const { spec, status } = await api('nodes').get('node-1')
    const [loaded] = await kube.load(labelled(node))
    expect(loaded!['spec']).toEqual(spec)
    await step(600_000)
    expect(await api('nodes').get('node-1')).toMatchObject({ metadata: { labels: { new: 'label' } }, status })
    expect(history).toEqual(['+one'])
  })

  it('gets the CIDR that the manifest sets', async () => {
    const { kube } = await setUp()
    const [loaded] = await kube.load({ ...node, spec: { podCIDR: '10.9.0.0/24' } })
    expect(loaded!['spec']).toMatchObject({ podCIDRs: ['10.9.0.0/24'] })
  })
})

it('without a cluster, a pod that is loaded again loses its node', async () => {
  const kube = createKubeServer()
  onTestFinished(() => kube.close())
  await kube.load(podWith({ nodeName: 'node-1' }))
  const [loaded] = await kube.load(podWith())
  expect(loaded!['spec']).not.toHaveProperty('nodeName')
})
