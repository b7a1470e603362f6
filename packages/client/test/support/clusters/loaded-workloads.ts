// A mock server without controllers, into which a test loads the pods and Events that a real node would write.
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { deployment, pod } from '../../../../../test/support/objects.ts'
import { FreshReadSession, KubeClient, type KubeObject } from '../../../src/index.ts'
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

export function startLoadedWorkloads() {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  const startedAt = clock.now()
  const seconds = () => (clock.now() - startedAt) / 1000
  const warnings: string[] = []
  /** The optional lists, by resource. */
  const lists: { at: number; resource: string; query: URLSearchParams; signal: AbortSignal }[] = []
  const faults: { list?: ((resource: string) => Promise<Response | undefined> | Response | undefined) | undefined } = {}
  const fetch = async (url: string, init: RequestInit) => {
    const { pathname, searchParams: query } = new URL(url)
    if (!query.getAll('freshread').includes('optional')) return server.fetch(url, init)
    const resource = pathname.split('/').at(-1)!
    lists.push({ at: seconds(), resource, query, signal: init.signal! })
    return (await faults.list?.(resource)) ?? server.fetch(url, init)
  }
  const session = new FreshReadSession({
    defaults: '2027-01',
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
    /** Adds a Job with one pod for each state. */
    async addJob(name: string, states: readonly PodState[], namespace = 'default') {
      const status = { active: states.length }
      const object = await load({ ...job(name, 'true'), metadata: { name, namespace }, status })
      const pods = []
      for (const [index, state] of states.entries())
        pods.push(await addPod(`${name}-${index}`, { ...state, metadata: { namespace, ...state.metadata } }, object))
      return { object, pods }
    },
    /** Adds a Deployment, its ReplicaSet and its pods. With another `image`, the ReplicaSet is an earlier revision. */
    async addDeployment(name: string, states: readonly PodState[], spec: object = {}, image = 'web') {
      const object = await load({ ...deployment(name, 'web', spec), status: { observedGeneration: 1 } })
      const metadata = { name: `${name}-1`, labels: { app: name }, ownerReferences: ownedBy(object) }
      const set = await load({ ...deployment(name, image), kind: 'ReplicaSet', metadata })
      const pods = []
      for (const [index, state] of states.entries()) pods.push(await addPod(`${name}-1-${index}`, state, set))
      return { object, pods }
    },
    /** Each Event is later than the one before it. */
    addEvent({ kind, metadata }: KubeObject, type: 'Normal' | 'Warning', reason: string, message = '') {
      const { name, uid, namespace = 'default' } = metadata!
      const lastTimestamp = new Date(clock.now() + ++eventCount * 1000).toISOString()
      const fields = { involvedObject: { kind, name, uid, namespace }, type, reason, message, lastTimestamp }
      return load({ apiVersion: 'v1', kind: 'Event', metadata: { name: `event-${eventCount}`, namespace }, ...fields })
    },
  }
}
