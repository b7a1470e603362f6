// Compares `waitForManifests` with kstatus (sigs.k8s.io/cli-utils v0.37.2). Each row has the status that its `Compute`
// returned for that object. Most rows are states that the controllers of Kubernetes 1.37 wrote, without the unused fields.
import { FakeClock } from '@freshread/core/testing'
import { expect, it } from 'vitest'
import { allowWarning } from '../../../../../test/setup/warnings.ts'
import { BASE, settle } from '../../../test/support/clusters/cluster.ts'
import { FreshReadSession, KubeClient, type KubeObject } from '../../index.ts'
import { waitForManifests } from './wait-for-manifests.ts'

type Verdict = 'Current' | 'InProgress' | 'Failed' | 'Terminating'

const ofKind =
  (apiVersion: string, kind: string, defaults: object = {}) =>
  (status: object = {}, spec: object = {}, metadata: object = {}) => ({
    apiVersion,
    kind,
    metadata: { name: 'a', generation: 1, ...metadata },
    spec,
    status: { ...defaults, ...status },
  })
const OBSERVED = { observedGeneration: 1 }
const deployment = ofKind('apps/v1', 'Deployment', OBSERVED)
const statefulSet = ofKind('apps/v1', 'StatefulSet', OBSERVED)
const daemonSet = ofKind('apps/v1', 'DaemonSet', { ...OBSERVED, desiredNumberScheduled: 1, currentNumberScheduled: 1 })
const replicaSet = ofKind('apps/v1', 'ReplicaSet', OBSERVED)
const job = ofKind('batch/v1', 'Job')
const pod = ofKind('v1', 'Pod')
const claim = ofKind('v1', 'PersistentVolumeClaim')
const budget = ofKind('policy/v1', 'PodDisruptionBudget', OBSERVED)
const crd = ofKind('apiextensions.k8s.io/v1', 'CustomResourceDefinition')
const custom = ofKind('example.com/v1', 'App')

/** Each condition is written as `Type=Status` or `Type=Status Reason`. */
const having = (...conditions: string[]) => ({
  conditions: conditions.map((text) => text.split(/[= ]/)).map(([type, status, reason]) => ({ type, status, reason })),
})
const pods = (replicas: number, ready: number, updatedReplicas = replicas) => ({
  replicas,
  updatedReplicas,
  fullyLabeledReplicas: replicas,
  readyReplicas: ready,
  availableReplicas: ready,
})
const waiting = (reason: string) => ({ containerStatuses: [{ name: 'c', state: { waiting: { reason } } }] })
const ONE = { replicas: 1 }
const AVAILABLE = having('Available=True', 'Progressing=True NewReplicaSetAvailable')
const partition = (replicas: number, at: number) => ({ replicas, updateStrategy: { rollingUpdate: { partition: at } } })
const ON_DELETE = { replicas: 1, updateStrategy: { type: 'OnDelete' } }
const RUNS = { numberReady: 1, numberAvailable: 1 }
const CHANGED = { generation: 2 }
const LONG_AGO = '2020-01-01T00:00:00Z'
const outdated = (type: string, status: object = {}) =>
  custom({ ...status, conditions: [{ type, status: 'True', ...OBSERVED }] }, {}, CHANGED)

const AGREED: [string, KubeObject, Verdict][] = [
  ['an available Deployment', deployment({ ...pods(1, 1), ...AVAILABLE }, ONE), 'Current'],
  ['a Deployment without replicas', deployment(AVAILABLE, { replicas: 0 }), 'Current'],
  ['a changed Deployment', deployment({ ...pods(1, 1), ...AVAILABLE }, ONE, CHANGED), 'InProgress'],
  ['a Deployment with a bad image', deployment(pods(1, 0), ONE), 'InProgress'],
  ['a Deployment with an old pod', deployment(pods(2, 1, 1), ONE), 'InProgress'],
  ['a Deployment that scales down', deployment({ ...pods(2, 2), ...AVAILABLE }, ONE), 'InProgress'],
  ['a paused Deployment', deployment({}, { ...ONE, paused: true }), 'InProgress'],
  ['a Deployment past its deadline', deployment(having('Progressing=False ProgressDeadlineExceeded'), ONE), 'Failed'],
  ['a ready StatefulSet', statefulSet(pods(2, 2), partition(2, 0)), 'Current'],
  ['a StatefulSet with a bad image', statefulSet(pods(1, 0), partition(1, 0)), 'InProgress'],
  ['a StatefulSet with an old pod', statefulSet(pods(2, 2, 1), partition(2, 0)), 'InProgress'],
  ['a StatefulSet that has reached its partition', statefulSet(pods(2, 2, 1), partition(2, 1)), 'Current'],
  ['a StatefulSet that scales down', statefulSet(pods(2, 2), partition(1, 0)), 'InProgress'],
  ['a broken StatefulSet with OnDelete', statefulSet(pods(1, 0), ON_DELETE), 'Current'],
  ['an available DaemonSet', daemonSet({ ...RUNS, updatedNumberScheduled: 1 }), 'Current'],
  ['a new DaemonSet', ofKind('apps/v1', 'DaemonSet')({ desiredNumberScheduled: 0 }), 'InProgress'],
  ['a DaemonSet with a bad image', daemonSet({ updatedNumberScheduled: 1 }), 'InProgress'],
  ['a DaemonSet with OnDelete', daemonSet({ ...RUNS, updatedNumberScheduled: 1 }, ON_DELETE), 'Current'],
  ['a DaemonSet with OnDelete and an old pod', daemonSet(RUNS, ON_DELETE), 'InProgress'],
  ['an available ReplicaSet', replicaSet(pods(1, 1), ONE), 'Current'],
  ['a ReplicaSet with a bad image', replicaSet(pods(1, 0), ONE), 'InProgress'],
  ['a ReplicaSet with an adopted pod', replicaSet({ ...pods(1, 1), fullyLabeledReplicas: 0 }, ONE), 'InProgress'],
  ['a ReplicaSet that scales down', replicaSet(pods(2, 2), ONE), 'InProgress'],
  ['a ReplicaSet over its quota', replicaSet(having('ReplicaFailure=True FailedCreate'), ONE), 'InProgress'],
  ['a complete Job', job(having('Complete=True')), 'Current'],
  ['a suspended Job', job(having('Suspended=True')), 'InProgress'],
  ['a failed Job', job(having('Failed=True')), 'Failed'],
  ['a ready pod', pod({ phase: 'Running', ...having('Ready=True') }), 'Current'],
  ['a pod that has succeeded', pod({ phase: 'Succeeded', ...having('Ready=False') }), 'Current'],
  ['an unready pod', pod({ phase: 'Running', ...having('Ready=False') }), 'InProgress'],
  ['a pod with a bad image', pod({ phase: 'Pending', ...waiting('ImagePullBackOff') }), 'InProgress'],
  ['a pod in a crash loop', pod({ phase: 'Running', ...waiting('CrashLoopBackOff') }), 'Failed'],
  ['a bound claim', claim({ phase: 'Bound' }), 'Current'],
  ['an unbound claim', claim({ phase: 'Pending' }), 'InProgress'],
  [
    'a load balancer without an address',
    ofKind('v1', 'Service')({}, { type: 'LoadBalancer', clusterIP: '10.0.0.9' }),
    'Current',
  ],
  ['a budget that allows no disruption', budget(having('DisruptionAllowed=False')), 'Current'],
  ['a changed budget', budget({}, {}, CHANGED), 'InProgress'],
  ['a CronJob', ofKind('batch/v1', 'CronJob')(), 'Current'],
  ['a Secret', ofKind('v1', 'Secret')(), 'Current'],
  ['a ConfigMap', ofKind('v1', 'ConfigMap')(), 'Current'],
  ['a deleted ConfigMap', ofKind('v1', 'ConfigMap')({}, {}, { deletionTimestamp: LONG_AGO }), 'Terminating'],
  ['an established CRD', crd(having('NamesAccepted=True', 'Established=True')), 'Current'],
  ['a new CRD', crd(having('NamesAccepted=True', 'Established=False Installing')), 'InProgress'],
  ['a CRD with a conflict', crd(having('NamesAccepted=False', 'Established=False NotAccepted')), 'Failed'],
  ['a custom resource without a status', custom(), 'Current'],
  ['a ready custom resource', custom(having('Ready=True', 'Stalled=False', 'Reconciling=False')), 'Current'],
  ['an unready custom resource', custom(having('Ready=False')), 'InProgress'],
  ['a custom resource of unknown readiness', custom(having('Ready=Unknown')), 'InProgress'],
  ['a reconciling custom resource', custom(having('Ready=True', 'Reconciling=True')), 'InProgress'],
  ['a stalled custom resource', custom(having('Ready=False', 'Stalled=True')), 'Failed'],
  [
    'a change to a stalled custom resource',
    custom({ ...OBSERVED, ...having('Stalled=True') }, {}, CHANGED),
    'InProgress',
  ],
  ['an outdated Ready in a current status', outdated('Ready', { observedGeneration: 2 }), 'Current'],
  ['an outdated Stalled in a current status', outdated('Stalled', { observedGeneration: 2 }), 'Failed'],
  ['a custom kind that is named Job', ofKind('example.com/v1', 'Job')(), 'Current'],
]

const UNSCHEDULABLE = { phase: 'Pending', ...having('PodScheduled=False Unschedulable') }

/** The verdict of kstatus, and then ours. */
const DIFFERENT: [string, KubeObject, Verdict, Verdict][] = [
  // Helm's `--wait-for-jobs` replaces this rule too.
  ['a running Job', job({ startTime: LONG_AGO, active: 1 }), 'Current', 'InProgress'],
  // A failure must not look like a success.
  ['a failed pod', pod({ phase: 'Failed' }), 'Current', 'Failed'],
  // An autoscaler needs longer than the 15 seconds that kstatus allows.
  ['an unschedulable pod', pod(UNSCHEDULABLE, {}, { creationTimestamp: LONG_AGO }), 'Failed', 'InProgress'],
  // As in `kubectl wait`, a condition's own `observedGeneration` counts, but only if the status has none.
  ['an outdated Ready', outdated('Ready'), 'Current', 'InProgress'],
  ['an outdated Stalled', outdated('Stalled'), 'Failed', 'InProgress'],
]

async function verdictOf(object: KubeObject): Promise<Verdict> {
  allowWarning('with the strategy OnDelete')
  const clock = new FakeClock()
  const resources = [{ name: `${object.kind!.toLowerCase()}s`, kind: object.kind, namespaced: true }]
  const fetch = async (url: string): Promise<Response> =>
    url.includes('watch=true')
      ? new Response(new ReadableStream())
      : Response.json(url.endsWith('/a') ? object : { resources })
  const kube = new KubeClient({ baseURL: BASE, fetch, session: new FreshReadSession({ clock }) })
  try {
    await settle(clock, waitForManifests(kube, object, { timeoutMs: 100 }))
    return 'Current'
  } catch (error) {
    const { name, code } = error as Error & { code?: unknown }
    if (name === 'TimeoutError') return 'InProgress'
    if (code === 'ERR_OBJECT_DELETED') return 'Terminating'
    if (String(code).endsWith('_FAILED')) return 'Failed'
    throw error
  }
}

it.each(AGREED)('agrees with kstatus on %s', async (_, object, verdict) => {
  expect(await verdictOf(object)).toBe(verdict)
})

it.each(DIFFERENT)('differs from kstatus on %s', async (_, object, _theirs, ours) => {
  expect(await verdictOf(object)).toBe(ours)
})
