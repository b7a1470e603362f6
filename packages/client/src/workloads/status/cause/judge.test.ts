import { expect, it } from 'vitest'
import { type Evidence, withoutOutput } from './evidence.ts'
import { type Verdict, judge } from './judge.ts'

const NOW = Date.parse('2027-01-01T00:10:00Z')
const at = (minute: number) => `2027-01-01T00:0${minute}:00Z`
const metadataOf = (name: string, fields?: object) => ({ name, uid: name, namespace: 'n', ...fields })

const pod = (status: object, metadata?: object, spec: object = { nodeName: 'node' }) => ({
  metadata: metadataOf('p', { creationTimestamp: at(1), ...metadata }),
  spec,
  status,
})
const container = (state: object, fields?: object) => ({ containerStatuses: [{ name: 'c', state, ...fields }] })
const waiting = (reason: string) => container({ waiting: { reason } })
const running = (fields: object) => ({ phase: 'Running', ...container({ running: { startedAt: at(1) } }, fields) })
const unscheduled = (reason: string) => ({ conditions: [{ type: 'PodScheduled', status: 'False', reason }] })
const probed = (initialDelaySeconds: number) => ({
  containers: [{ name: 'c', readinessProbe: { initialDelaySeconds } }],
})
const event = (name: string, type: string, reason: string, minute = 2, message = '', kind = 'Pod') => ({
  involvedObject: { kind, name, uid: name },
  lastTimestamp: at(minute),
  type,
  reason,
  message,
})

const ofPod = (object: object, ...events: object[]) => ({ resource: 'pods', object, events })
const workload = (resource: string, fields: object, lists: object) => ({
  resource,
  object: { metadata: metadataOf('w'), ...fields },
  ...lists,
})
const ofJob = (pods: object[], ...events: object[]) => workload('jobs', {}, { pods, events })
const failedJob = (lists: object) =>
  workload('jobs', { status: { conditions: [{ type: 'Failed', status: 'True' }] } }, lists)

const CREATING = pod(waiting('ContainerCreating'))
const EVICTED = pod({ phase: 'Failed', reason: 'Evicted' }, { name: 'evicted' })
const EXITED = pod({ phase: 'Failed', ...container({ terminated: { exitCode: 3, message: 'hunter2' } }) })
const WITH_CLAIM = pod({}, {}, { volumes: [{ persistentVolumeClaim: { claimName: 'data' } }] })
const REJECTED = { conditions: [{ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate' }] }
const OLD_POD = workload('statefulsets', { status: { updateRevision: '2' } }, { pods: [pod(waiting('ErrImagePull'))] })
const PAUSED = workload('deployments', { spec: { paused: true } }, {})

const inStatus = (minutes: number) => ({ obstacle: { warnAfterMs: minutes * 60_000, isOnlyInEvents: false } })
const inEvents = (minutes: number) => ({ obstacle: { warnAfterMs: minutes * 60_000, isOnlyInEvents: true } })
const CLEAR = { obstacle: undefined }

type Row = [title: string, evidence: object, text: string | RegExp, verdict: Partial<Verdict>]

function evidenceOf(seeks: Evidence['seeks'], fields: object): Evidence {
  return { seeks, events: [], ...fields } as unknown as Evidence
}

function expectVerdict(seeks: Evidence['seeks'], [, fields, text, expected]: Row): void {
  const verdict = judge(evidenceOf(seeks, fields), NOW)
  expect(verdict).toMatchObject({ ...expected, text: typeof text === 'string' ? text : expect.stringMatching(text) })
}

it.each<Row>([
  ['a bad image', ofPod(pod(waiting('ErrImagePull'))), 'Pod n/p: container c is waiting: ErrImagePull', inStatus(1)],
  ['a crash loop', ofPod(pod(waiting('CrashLoopBackOff'))), /CrashLoopBackOff$/, inStatus(5)],
  ['an unschedulable pod', ofPod(pod(unscheduled('Unschedulable'), {}, {})), 'Unschedulable', inStatus(5)],
  ['a gated pod', ofPod(pod(unscheduled('SchedulingGated'), {}, {})), '', CLEAR],
  ['a terminating pod', ofPod(pod(waiting('ErrImagePull'), { deletionTimestamp: at(2) })), /ErrImagePull$/, CLEAR],
  ['a failing probe', ofPod(pod(running({ started: true }), {}, probed(0))), /probe is not passing$/, inStatus(5)],
  ["a probe's initial delay", ofPod(pod(running({ started: true }), {}, probed(600))), /but not ready$/, CLEAR],
  ['a failed startup probe', ofPod(pod(running({ started: false, restartCount: 1 }))), /restarts: 1/, inStatus(5)],
  ['a restart', ofPod(pod(running({ ready: true, restartCount: 1 }))), /restarts: 1/, { ...CLEAR, hasRestarted: true }],
  [
    'a missing Secret',
    ofPod(CREATING, event('p', 'Warning', 'FailedMount', 2, 'secret "a" not found')),
    /"a" not found$/,
    inEvents(1),
  ],
  [
    'another warning',
    ofPod(CREATING, event('p', 'Warning', 'FailedMount')),
    /latest warning: FailedMount$/,
    inEvents(5),
  ],
  [
    'a pull after a warning',
    ofPod(CREATING, event('p', 'Warning', 'FailedMount'), event('p', 'Normal', 'Pulling', 3)),
    /Creating; latest Event: Pulling$/,
    CLEAR,
  ],
  ["another pod's warning", ofPod(CREATING, event('q', 'Warning', 'FailedMount')), /ContainerCreating$/, CLEAR],
  [
    "a claim's warning",
    ofPod(WITH_CLAIM, event('data', 'Warning', 'ProvisioningFailed', 2, '', 'PersistentVolumeClaim')),
    'PersistentVolumeClaim n/data: latest warning: ProvisioningFailed',
    inEvents(5),
  ],
  [
    'a claim without a consumer',
    workload('persistentvolumeclaims', {}, { events: [event('w', 'Normal', 'WaitForFirstConsumer')] }),
    /latest Event: WaitForFirstConsumer$/,
    CLEAR,
  ],
  ['a rejection in a status', workload('deployments', { status: REJECTED }, {}), 'FailedCreate', inStatus(5)],
  [
    'a rejection in an Event',
    ofJob([], event('w', 'Warning', 'FailedCreate')),
    'Job n/w: latest warning: FailedCreate',
    inEvents(5),
  ],
  [
    'a rejection before the newest pod',
    ofJob([CREATING], event('w', 'Warning', 'FailedCreate', 0)),
    /^Pod n\/p/,
    CLEAR,
  ],
  ['a paused Deployment', PAUSED, 'To resume the rollout, set spec.paused to false', inStatus(1)],
  ['a starting pod beside an evicted one', ofJob([EVICTED, CREATING]), /^Pod n\/p: /, CLEAR],
  ["a Job's running container", ofJob([pod(running({}))]), /is running/, { ...CLEAR, isJobRunning: true }],
  ["a StatefulSet's old pod", OLD_POD, /earlier revision.*ErrImagePull$/, inStatus(1)],
  ['only a missing permission', { ...ofJob([]), forbidden: new Set(['pods']) }, '', CLEAR],
  [
    'a cause and a missing permission',
    { ...ofJob([CREATING]), forbidden: new Set(['events']) },
    /allow "list" on events$/,
    CLEAR,
  ],
])('a search for an obstacle judges %s', (...row) => expectVerdict('obstacle', row))

it.each<Row>([
  ['an evicted pod beside a starting one', ofJob([EVICTED, CREATING]), 'Pod n/evicted: Evicted', { hasWarning: false }],
  ['a warning', ofJob([CREATING], event('p', 'Warning', 'FailedMount')), /FailedMount$/, { hasWarning: true }],
  ['a message that imitates a warning', ofPod(pod(waiting('latest warning: x'))), /x$/, { hasWarning: false }],
  [
    'a failed pod',
    failedJob({ pods: [EXITED] }),
    /code 3: hunter2$/,
    { failure: { pod: 'p', container: 'c', exitCode: 3 } },
  ],
  [
    'a failed pod that is gone',
    failedJob({ pods: [], removedPods: [EXITED] }),
    /^Pod n\/p: deleted; container c exited/,
    { failure: { pod: 'p', exitCode: 3 } },
  ],
  [
    'a pod that only Events name',
    failedJob({
      pods: [],
      events: [event('w', 'Normal', 'SuccessfulCreate', 1, 'Created pod: p', 'Job'), event('p', 'Normal', 'Preempted')],
    }),
    'Pod n/p: deleted; Preempted',
    { failure: { pod: 'p', reason: 'Preempted' } },
  ],
  [
    'a terminating old pod',
    { ...OLD_POD, pods: [pod({}, { deletionTimestamp: at(2) })] },
    'Pod n/p: still terminating on node node',
    {},
  ],
  ["a StatefulSet's old pod", OLD_POD, /earlier revision.*until you delete it; .*ErrImagePull$/, {}],
  ['a paused Deployment', PAUSED, '', {}],
  [
    'only missing permissions',
    { ...ofJob([]), forbidden: new Set(['pods', 'events']) },
    'For more detail, allow "list" on events and pods',
    {},
  ],
])('a search for a failure judges %s', (...row) => expectVerdict('failure', row))

it.each([
  ['a lone pod', ofPod(EXITED)],
  ["a workload's pod", ofJob([EXITED])],
  ['a removed pod', failedJob({ pods: [], removedPods: [EXITED] })],
  ["a probe's Event", ofPod(CREATING, event('p', 'Warning', 'Unhealthy', 2, 'hunter2'))],
])('withoutOutput removes the output of %s', (_, fields) => {
  const evidence = evidenceOf('failure', fields)
  expect(judge(evidence, NOW).text).toContain('hunter2')
  expect(judge(withoutOutput(evidence), NOW).text).not.toContain('hunter2')
})
