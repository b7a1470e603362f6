// A mock server without controllers, into which a test loads the pods and Events that a real node would write.
import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { deployment, pod } from '../../../../../test/support/objects.ts'
import { FreshReadSession, KubeClient, type KubeObject, type ResourceClient } from '../../../src/index.ts'
import { job } from '../manifests.ts'
import { BASE, settle } from './cluster.ts'

type Loaded = KubeObject & { readonly spec?: { readonly selector?: { readonly matchLabels: object } } }

export interface PodState {
  readonly metadata?: object
  readonly spec?: object
  readonly status?: object
}

export const waiting = (reason: string, message?: string, fields: object = {}): PodState => ({
  spec: { nodeName: 'node-1' },
  status: {
    phase: 'Pending',
    containerStatuses: [{ name: 'app', state: { waiting: { reason, message } }, ...fields }],
  },
})
export const CREATING: PodState = waiting('ContainerCreating')
export const unschedulable = (message: string, reason = 'Unschedulable'): PodState => ({
  status: { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason, message }] },
})

interface Workload {
  readonly object: Loaded
  readonly pods: readonly Loaded[]
}

interface OptionalList {
  /** Seconds since the start. */
  readonly at: number
  readonly resource: string
  readonly query: URLSearchParams
  readonly signal: AbortSignal
}

export interface LoadedWorkloads {
  readonly clock: FakeClock
  readonly server: KubeServer
  readonly kube: KubeClient
  readonly jobs: ResourceClient
  readonly deployments: ResourceClient
  readonly pods: ResourceClient
  readonly warnings: string[]
  readonly lists: OptionalList[]
  /** `list` can respond to an optional list in place of the server. */
  readonly faults: { list?: (resource: string) => Promise<Response | undefined> | Response | undefined }
  /** The optional lists of Events. */
  readonly scans: () => OptionalList[]
  readonly run: <T>(promise: Promise<T>) => Promise<T>
  readonly stepTo: (second: number) => Promise<void>
  readonly load: (object: object) => Promise<Loaded>
  readonly addPod: (name: string, state: PodState, owner?: Loaded) => Promise<Loaded>
  /** Adds a Job with one pod for each state. */
  readonly addJob: (name: string, states: readonly PodState[], namespace?: string) => Promise<Workload>
  /** Adds a Deployment, its ReplicaSet and its pods. With another `image`, the ReplicaSet is an earlier revision. */
  readonly addDeployment: (
    name: string,
    states: readonly PodState[],
    spec?: object,
    image?: string,
  ) => Promise<Workload>
  /** Each Event is later than the one before it. */
  readonly addEvent: (
    object: KubeObject,
    type: 'Normal' | 'Warning',
    reason: string,
    message?: string,
  ) => Promise<Loaded>
}

export function startLoadedWorkloads(): LoadedWorkloads {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  const startedAt = clock.now()
  const seconds = () => (clock.now() - startedAt) / 1000
  const warnings: string[] = []
  const lists: OptionalList[] = []
  const faults: LoadedWorkloads['faults'] = {}
  const fetch = async (url: string, init: RequestInit) => {
    const { pathname, searchParams: query } = new URL(url)
    if (query.get('freshread') !== 'optional') return server.fetch(url, init)
    const resource = pathname.split('/').at(-1)!
    lists.push({ at: seconds(), resource, query, signal: init.signal! })
    return (await faults.list?.(resource)) ?? server.fetch(url, init)
  }
  const session = new FreshReadSession({
    clock,
    random: () => 0.5,
    warn: (text) => warnings.push(text),
  })
  const kube = new KubeClient({ baseURL: BASE, fetch, session, namespace: 'default' })
  onTestFinished(() => kube.close().then(() => server.close()))

  const load = async (object: object) => (await server.load(object as never))[0] as Loaded
  const ownedBy = ({ apiVersion, kind, metadata }: KubeObject) => [
    { apiVersion, kind, name: metadata!.name, uid: metadata!.uid },
  ]
  const addPod = (name: string, { metadata, spec, status }: PodState, owner?: Loaded) => {
    const labels = owner?.spec?.selector?.matchLabels
    const own = { labels, ownerReferences: owner && ownedBy(owner), ...metadata }
    return load({ ...pod(name, spec, own), status })
  }
  let eventCount = 0
  return {
    clock,
    server,
    kube,
    warnings,
    lists,
    faults,
    load,
    addPod,
    jobs: kube.resource('batch/v1', 'jobs', { namespace: 'default' }),
    deployments: kube.resource('apps/v1', 'deployments', { namespace: 'default' }),
    pods: kube.resource('v1', 'pods', { namespace: 'default' }),
    scans: () => lists.filter(({ resource }) => resource === 'events'),
    run: <T>(promise: Promise<T>) => settle(clock, promise),
    stepTo: (second: number) => clock.step((second - seconds()) * 1000),
    async addJob(name: string, states: readonly PodState[], namespace = 'default') {
      const status = { active: states.length }
      const object = await load({ ...job(name, 'true'), metadata: { name, namespace }, status })
      const pods = []
      for (const [index, state] of states.entries())
        pods.push(await addPod(`${name}-${index}`, { ...state, metadata: { namespace, ...state.metadata } }, object))
      return { object, pods }
    },
    async addDeployment(name: string, states: readonly PodState[], spec: object = {}, image = 'web') {
      const object = await load({ ...deployment(name, 'web', spec), status: { observedGeneration: 1 } })
      const metadata = { name: `${name}-1`, labels: { app: name }, ownerReferences: ownedBy(object) }
      const set = await load({ ...deployment(name, image), kind: 'ReplicaSet', metadata })
      const pods = []
      for (const [index, state] of states.entries()) pods.push(await addPod(`${name}-1-${index}`, state, set))
      return { object, pods }
    },
    addEvent({ kind, metadata }: KubeObject, type: 'Normal' | 'Warning', reason: string, message = '') {
      const { name, uid, namespace = 'default' } = metadata!
      const lastTimestamp = new Date(clock.now() + ++eventCount * 1000).toISOString()
      const fields = { involvedObject: { kind, name, uid, namespace }, type, reason, message, lastTimestamp }
      return load({ apiVersion: 'v1', kind: 'Event', metadata: { name: `event-${eventCount}`, namespace }, ...fields })
    },
  }
}
