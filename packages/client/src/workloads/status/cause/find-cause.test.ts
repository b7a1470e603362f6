// The reads that explain a failed wait must never replace its error, or hold it back for long.
import { describe, expect, it } from 'vitest'
import { track } from '../../../../test/support/stubs/manual-server.ts'
import { openResponse, statusResponse, stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { waitFor, waitForCondition, waitForDeletion, waitForJob, waitForRollout } from '../../wait/wait-for.ts'

type Respond = (request: Request) => Response | Promise<Response>

const limits = { timeoutMs: 10_000 }
const metadata = { name: 'a', namespace: 'default', uid: 'owner', resourceVersion: '5', generation: 1 }
const ownerReferences = [{ uid: 'owner' }]
const spec = { replicas: 1, selector: { matchLabels: { app: 'a' } }, template: {} }
const job = { kind: 'Job', metadata, spec }
const failedJob = { ...job, status: { conditions: [{ type: 'Failed', status: 'True' }] } }
const deployment = { kind: 'Deployment', metadata, spec, status: { observedGeneration: 1 } }
const TIMEOUT = 'Timed out after 10000 ms waiting for Job default/a to finish (pods: 0 active, 0 succeeded, 0 failed)'

const at = (second: number) => `2026-01-01T00:00:0${second}Z`
const pod = (name: string, reason: string, fields: object = {}) => ({
  kind: 'Pod',
  metadata: { name, namespace: 'default', uid: name, ownerReferences, creationTimestamp: at(5), ...fields },
  status: { containerStatuses: [{ name: 'c', state: { waiting: { reason } } }] },
})
const warning = (uid: string, reason: string, fields: object = {}) => ({
  involvedObject: { uid },
  type: 'Warning',
  reason,
  ...fields,
})
const list =
  (...items: object[]) =>
  () =>
    Response.json({ items })
const never = () => new Promise<Response>(() => {})

/** Serves one object, and passes the reads of other resources to `others`. */
function serve(object: object, others: Record<string, Respond> | Respond, plural = 'jobs', apiVersion = 'batch/v1') {
  const reads: Request[] = []
  const stub = stubClient(({ pathname, searchParams }, request) => {
    if (searchParams.has('watch')) return openResponse(request)
    if (pathname.endsWith('/a')) return Response.json(object)
    const name = pathname.split('/').at(-1)!
    if (name === plural) return Response.json({ metadata: { resourceVersion: '5' }, items: [object] })
    reads.push(request)
    return (typeof others === 'function' ? others : (others[name] ?? list()))(request)
  })
  const resource = stub.kube.resource<object>(apiVersion, plural, { namespace: 'default' })
  const failure = async (wait: (...args: [typeof resource, string, object]) => Promise<unknown> = waitForJob) => {
    const failed = wait(resource, 'a', limits).catch((error: unknown) => error)
    await stub.clock.step(limits.timeoutMs)
    return (await failed) as Error
  }
  return { ...stub, resource, reads, failure }
}

describe('if a read', () => {
  it.each<[string, Respond]>([
    ['is unauthorized', () => statusResponse(401)],
    ['is not found', () => statusResponse(404)],
    ['is throttled', () => statusResponse(429, { details: { retryAfterSeconds: 1 } })],
    ['is unavailable', () => statusResponse(503)],
    ['gets a sign-in page', () => new Response('<html>', { headers: { 'content-type': 'text/html' } })],
    ["gets a stub's fixed object", () => Response.json(job)],
    ["gets a stub's fixed list", list(job)],
    ['gets malformed objects', list({ metadata: { ownerReferences }, status: { conditions: 7 } })],
    ['gets nothing from a stub', () => undefined as never],
    ['is rejected by a stub', () => Promise.reject(new Error('Unexpected request'))],
  ])('%s, the error is thrown unchanged at the timeout', async (_, respond) => {
    const { failure, reads, warnings, clock } = serve(job, respond)
    expect(await failure()).toMatchObject({ name: 'TimeoutError', message: TIMEOUT })
    expect(reads).toHaveLength(2)
    expect(warnings).toEqual([])
    expect(clock.pendingTimers).toBe(0)
  })

  it('is forbidden, the message has the other results and names the permission', async () => {
    const { failure } = serve(job, { pods: list(pod('p', 'ErrImagePull')), events: () => statusResponse(403) })
    expect(await failure()).toMatchObject({
      name: 'TimeoutError',
      message: `${TIMEOUT}. Pod default/p: container c is waiting: ErrImagePull. For more detail, allow "list" on events`,
    })
  })

  it('never ends, it is aborted after two seconds, and the message has the other results', async () => {
    const { resource, clock, reads } = serve(job, { pods: list(pod('p', 'ErrImagePull')), events: never })
    const waiting = track(waitForJob(resource, 'a', limits))
    await clock.step(11_999)
    expect(waiting.state).toBe('pending')
    await clock.step(1)
    expect(waiting.state).toBe(`${TIMEOUT}. Pod default/p: container c is waiting: ErrImagePull`)
    expect(reads.find(({ url }) => url.includes('/events'))!.signal.aborted).toBe(true)
  })
})

describe.each([
  ['a timeout', job, TIMEOUT],
  ['a failed Job', failedJob, 'Job default/a failed (Failed=True)'],
])('during the reads for %s', (_, object, message) => {
  async function startReading() {
    const stub = serve(object, never)
    const controller = new AbortController()
    const waiting = track(waitForJob(stub.resource, 'a', { ...limits, signal: controller.signal }))
    await stub.clock.step(object === job ? limits.timeoutMs : 0)
    expect(stub.reads).toHaveLength(2)
    return { ...stub, controller, waiting }
  }

  it("an abort ends the wait at once, with the wait's error", async () => {
    const { controller, clock, waiting } = await startReading()
    controller.abort(new Error('Cancelled'))
    await clock.step(0)
    expect(waiting.state).toBe(message)
    expect(clock.pendingTimers).toBe(0)
  })

  it("closing the client ends the wait at once, with the wait's error", async () => {
    const { kube, clock, waiting } = await startReading()
    await kube.close()
    await clock.step(0)
    expect(waiting.state).toBe(message)
  })
})

it('explains concurrent waits separately, and an abort ends only its own', async () => {
  const responses: (() => void)[] = []
  const pods = () => new Promise<Response>((resolve) => responses.unshift(() => resolve(list(pod('p', 'Stuck'))())))
  const { resource, clock } = serve(failedJob, { pods })
  const controller = new AbortController()
  const [aborted, other] = [{ signal: controller.signal }, {}].map((each) => track(waitForJob(resource, 'a', each)))
  await clock.step(0)
  controller.abort(new Error('Cancelled'))
  for (const respond of responses) respond()
  await clock.step(0)
  expect(aborted!.state).toBe('Job default/a failed (Failed=True)')
  expect(other!.state).toBe('Job default/a failed (Failed=True). Pod default/p: container c is waiting: Stuck')
})

describe('sends no read', () => {
  it("after the caller's own timeout", async () => {
    const { resource, clock, reads } = serve(job, list())
    const controller = new AbortController()
    const reason = new DOMException('Too slow', 'TimeoutError')
    const failed = waitForJob(resource, 'a', { ...limits, signal: controller.signal }).catch((error: unknown) => error)
    await clock.step(0)
    controller.abort(reason)
    expect(await failed).toBe(reason)
    expect(reads).toEqual([])
  })

  const throwing = () => {
    throw new Error('Mine')
  }
  it.each<[string, object, string, string, Parameters<ReturnType<typeof serve>['failure']>[0]]>([
    [
      'for a success',
      { ...job, status: { conditions: [{ type: 'Complete', status: 'True' }] } },
      'jobs',
      'batch/v1',
      waitForJob,
    ],
    [
      "for a stub's object without a uid",
      { ...job, metadata: { ...metadata, uid: '' } },
      'jobs',
      'batch/v1',
      waitForJob,
    ],
    ["for a stub's object without a selector", { ...job, spec: {} }, 'jobs', 'batch/v1', waitForJob],
    ['for a custom resource of the same name', job, 'jobs', 'example.com/v1', waitForJob],
    ["for a workload's deletion", job, 'jobs', 'batch/v1', waitForDeletion],
    [
      "for a predicate's error",
      job,
      'jobs',
      'batch/v1',
      (jobs, name, options) => waitFor(jobs, name, throwing, options),
    ],
    [
      'for the OnDelete strategy',
      { ...job, spec: { ...spec, updateStrategy: { type: 'OnDelete' } } },
      'daemonsets',
      'apps/v1',
      waitForRollout,
    ],
    ['for a StatefulSet whose status is outdated', job, 'statefulsets', 'apps/v1', waitForRollout],
  ])('%s', async (_, object, plural, apiVersion, wait) => {
    const { failure, reads } = serve(object, list(), plural, apiVersion)
    await failure(wait)
    expect(reads).toEqual([])
  })
})

it('needs four reads for a Deployment, however many pods it has', async () => {
  const matchExpressions = [
    { key: 'a', operator: 'In', values: ['x', 'y'] },
    { key: 'b', operator: 'NotIn', values: ['z'] },
    { key: 'c', operator: 'Exists' },
    { key: 'd', operator: 'DoesNotExist' },
  ]
  const replicasets = list({
    metadata: { ...metadata, ownerReferences },
    spec: { ...spec, selector: { matchExpressions } },
  })
  const pods = list(...Array.from({ length: 100 }, (_, index) => pod(`p${index}`, 'Stuck')))
  const { failure, reads } = serve(deployment, { replicasets, pods }, 'deployments', 'apps/v1')
  await failure(waitForRollout)
  const common = { limit: '500', freshread: 'optional' }
  expect(reads.map(({ url }) => Object.fromEntries(new URL(url).searchParams))).toEqual([
    { ...common, labelSelector: 'app=a' },
    { ...common, labelSelector: 'a in (x,y),b notin (z),c,!d', fieldSelector: 'status.phase!=Succeeded' },
    { ...common, fieldSelector: 'involvedObject.uid=owner' },
    { ...common, fieldSelector: 'involvedObject.uid=p0' },
  ])
})

it("quotes a Deployment's own condition if it may read nothing else", async () => {
  const conditions = [{ type: 'ReplicaFailure', status: 'True', reason: 'FailedCreate', message: 'exceeded quota' }]
  const object = { ...deployment, status: { ...deployment.status, conditions } }
  const { failure } = serve(object, () => statusResponse(403), 'deployments', 'apps/v1')
  expect((await failure(waitForRollout)).message).toContain(
    '). FailedCreate: exceeded quota. For more detail, allow "list" on replicasets',
  )
})

it.each<[string, object[]]>([
  ['one that is starting', [pod('other', 'ContainerCreating'), pod('p', 'Stuck')]],
  ['an older one', [pod('other', 'Stuck', { creationTimestamp: at(1) }), pod('p', 'Stuck')]],
  ['one that is terminating', [pod('other', 'Stuck', { deletionTimestamp: at(6) }), pod('p', 'ContainerCreating')]],
  ["another owner's", [pod('other', 'Stuck', { ownerReferences: [{ uid: 'x' }] }), pod('p', 'ContainerCreating')]],
])('prefers a stuck pod to %s', async (_, pods) => {
  expect((await serve(job, { pods: list(...pods) }).failure()).message).toContain('. Pod default/p: ')
})

it.each<[string, object[], string]>([
  [
    'by its last occurrence',
    [warning('p', 'New', { lastTimestamp: at(3) }), warning('p', 'Old', { lastTimestamp: at(2) })],
    'New',
  ],
  [
    "by a scheduler's series",
    [
      warning('p', 'Old', { eventTime: at(2) }),
      warning('p', 'New', { eventTime: at(1), series: { lastObservedTime: at(3) } }),
    ],
    'New',
  ],
  [
    'by its resourceVersion within a second',
    [
      warning('p', 'Old', { metadata: { resourceVersion: '9' } }),
      warning('p', 'New', { metadata: { resourceVersion: '10' } }),
    ],
    'New',
  ],
  [
    'among other Events',
    [warning('x', 'Other'), warning('p', 'Pulled', { type: 'Normal' }), warning('p', 'New')],
    'New',
  ],
  [
    'and the probe behind a backoff',
    [warning('p', 'Unhealthy', { lastTimestamp: at(1) }), warning('p', 'BackOff', { lastTimestamp: at(2) })],
    'BackOff; earlier: Unhealthy',
  ],
])('finds the latest warning %s', async (_, events, expected) => {
  const { failure } = serve(job, { pods: list(pod('p', 'Stuck')), events: list(...events) })
  expect((await failure()).message.split('; latest warning: ')[1]).toBe(expected)
})

it.each([
  [4, false],
  [5, true],
])('with a pod from second 5, quoting a rejection from second %i is %s', async (second, isQuoted) => {
  const events = list(warning('owner', 'FailedCreate', { lastTimestamp: at(second) }))
  const { message } = await serve(job, { pods: list(pod('p', 'Stuck')), events }).failure()
  expect(message.includes('FailedCreate')).toBe(isQuoted)
})

it.each<[string, Parameters<ReturnType<typeof serve>['failure']>[0]]>([
  ['its deletion', waitForDeletion],
  ['a condition', (pods, name, options) => waitForCondition(pods, name, 'Ready', options)],
])("needs one read for a pod's Events, in a wait for %s", async (_, wait) => {
  const { failure, reads } = serve(pod('a', 'Stuck'), list(warning('a', 'FailedKillPod')), 'pods', 'v1')
  expect((await failure(wait)).message).toContain('latest warning: FailedKillPod')
  expect(reads).toHaveLength(1)
})

it.each([
  ['statefulsets', 'controller-revision-hash'],
  ['daemonsets', 'pod-template-generation'],
])('finds the current pods of %s by the label %s', async (plural, label) => {
  const workload = {
    metadata: { ...metadata, annotations: { 'deprecated.daemonset.template.generation': '2' } },
    spec,
    status: { observedGeneration: 1, updateRevision: '2', desiredNumberScheduled: 1 },
  }
  const pods = list(
    pod('old', 'Stuck', { labels: { [label]: '1' } }),
    pod('new', 'ContainerCreating', { labels: { [label]: '2' } }),
  )
  const { message } = await serve(workload, { pods }, plural, 'apps/v1').failure(waitForRollout)
  expect(message).toMatch(/\)\. Pod default\/new: container c is waiting: ContainerCreating$/)
})
