// What a wait says about its obstacle, while it goes on and in its final error.
import { describe, expect, it } from 'vitest'
import { crd } from '../../../../../test/support/objects.ts'
import {
  CREATING,
  type PodState,
  startLoadedWorkloads,
  unschedulable,
  waiting,
} from '../../../test/support/clusters/loaded-workloads.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import {
  explainReadiness,
  followLogs,
  waitFor,
  waitForCondition,
  waitForJob,
  waitForManifests,
  waitForRollout,
} from '../../index.ts'

type EventRow = readonly [type: 'Normal' | 'Warning', reason: string, message?: string]
type Cluster = ReturnType<typeof startLoadedWorkloads>

/** Waits for the Deployment `a` for 400 seconds. Returns its warning, if any, and its error's message. */
async function reportsOf({ deployments, run, warnings }: Cluster) {
  const { message } = await run(waitForRollout(deployments, 'a', { timeoutMs: 400_000 })).catch((error) => error)
  return { warning: warnings[0], message: message as string }
}

describe('a pod that is being created', () => {
  const SCHEDULING: EventRow = ['Warning', 'FailedScheduling', 'Insufficient cpu']
  const MOUNT: EventRow = ['Warning', 'FailedMount', 'timed out']
  const PULLING: EventRow = ['Normal', 'Pulling', 'Pulling image "large"']

  it.each<[string, EventRow[], RegExp, boolean]>([
    [
      'a pull after a lack of nodes',
      [PULLING, SCHEDULING],
      /Creating; latest Event: Pulling: Pulling image "large"$/,
      false,
    ],
    ['a pull after a failed mount', [MOUNT, PULLING], /Creating; latest Event: Pulling: [^;]*$/, false],
    [
      'an image that is present after a failed mount',
      [MOUNT, ['Normal', 'Pulled']],
      /Creating; latest Event: Pulled$/,
      false,
    ],
    [
      'a volume that was attached at last',
      [
        ['Warning', 'FailedAttachVolume', 'Multi-Attach'],
        ['Normal', 'SuccessfulAttachVolume'],
      ],
      /Creating; latest Event: SuccessfulAttachVolume$/,
      false,
    ],
    ['only a lack of nodes', [SCHEDULING], /ContainerCreating$/, false],
    ['a failed mount', [SCHEDULING, MOUNT], /latest warning: FailedMount: timed out$/, true],
  ])('is rated and described by the same Events: %s', async (_, events, text, isBlocked) => {
    const cluster = startLoadedWorkloads()
    const { pods } = await cluster.addDeployment('a', [CREATING])
    for (const event of events) await cluster.addEvent(pods[0]!, ...event)
    const { warning, message } = await reportsOf(cluster)
    expect(message).toMatch(text)
    expect(warning).toEqual(isBlocked ? expect.stringMatching(text) : undefined)
  })

  it.each([true, false])("does not warn from another wait's earlier scan (the Secret arrives: %s)", async (arrives) => {
    const { addJob, addEvent, jobs, stepTo, warnings } = startLoadedWorkloads()
    for (const name of ['x', 'y']) {
      await addJob(name, [CREATING])
      track(waitForJob(jobs, name))
    }
    await stepTo(55)
    const { pods } = await addJob('a', [CREATING])
    await addEvent(pods[0]!, 'Warning', 'FailedMount', 'secret "db" not found')
    track(waitForJob(jobs, 'a'))
    await stepTo(75)
    if (arrives) await addEvent(pods[0]!, ...PULLING)
    await stepTo(210)
    expect(warnings).toEqual(arrives ? [] : [expect.stringContaining('secret "db" not found')])
  })

  it('counts an obstacle that only an Event shows from the last progress', async () => {
    const { addJob, addEvent, jobs, stepTo, warnings } = startLoadedWorkloads()
    const { pods } = await addJob('a', [CREATING])
    track(waitForJob(jobs, 'a'))
    await stepTo(300)
    await addEvent(pods[0]!, ...MOUNT)
    await stepTo(390)
    expect(warnings).toEqual([expect.stringContaining('FailedMount')])
  })
})

describe('a pod that waits for a claim', () => {
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }]
  const BINDING: PodState = { spec: { volumes }, status: { phase: 'Pending' } }
  const UNBOUND: PodState = { ...unschedulable('pod has unbound immediate PersistentVolumeClaims'), spec: { volumes } }
  const claimOf = (name: string) => ({ kind: 'PersistentVolumeClaim', metadata: { name, uid: name } })
  const NO_DRIVER: EventRow = ['Normal', 'ExternalProvisioning', 'Waiting for ebs.csi.aws.com']
  const FAILED: EventRow = ['Warning', 'ProvisioningFailed', 'quota exceeded']

  it.each<[string, PodState, EventRow[], RegExp, boolean]>([
    [
      'a missing class',
      UNBOUND,
      [['Normal', 'FailedBinding', 'no storage class']],
      /data: latest Event: FailedBinding/,
      true,
    ],
    [
      'a missing driver',
      BINDING,
      [NO_DRIVER],
      /Claim default\/data: latest Event: ExternalProvisioning: Waiting/,
      false,
    ],
    ['a failure between attempts', BINDING, [FAILED, NO_DRIVER], /ProvisioningFailed.*ExternalProvisioning/, true],
    ['a failure that is over', BINDING, [FAILED, ['Normal', 'ProvisioningSucceeded']], /a-1-0: Pending$/, false],
  ])("quotes the claim's Events for %s", async (_, state, events, text, isBlocked) => {
    const cluster = startLoadedWorkloads()
    await cluster.addDeployment('a', [state])
    await cluster.addEvent(claimOf('other'), 'Warning', 'Unrelated')
    for (const event of events) await cluster.addEvent(claimOf('data'), ...event)
    const { warning, message } = await reportsOf(cluster)
    expect(message).toMatch(text)
    expect(message).not.toContain('Unrelated')
    expect(warning).toEqual(isBlocked ? expect.stringMatching(text) : undefined)
  })

  it('does not quote the Events of a claim that has been recreated', async () => {
    const { addPod, addEvent, pods } = startLoadedWorkloads()
    const pod = await addPod('a', BINDING)
    await addEvent({ ...claimOf('data'), metadata: { name: 'data', uid: 'deleted' } }, ...FAILED)
    await addEvent(claimOf('data'), ...NO_DRIVER)
    expect(await explainReadiness(pods, pod)).toMatch(/data: latest Event: ExternalProvisioning/)
  })

  it("quotes the pod's own warning if its claims have no Events", async () => {
    const { addPod, addEvent, pods } = startLoadedWorkloads()
    const pod = await addPod('a', BINDING)
    await addEvent(pod, 'Warning', 'QueueFull')
    expect(await explainReadiness(pods, pod)).toContain('QueueFull')
  })

  it('follows an ephemeral volume to its claim', async () => {
    const { addPod, addEvent, pods } = startLoadedWorkloads()
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1' } } }
    const ephemeral = { name: 'scratch', ephemeral: { volumeClaimTemplate: { spec } } }
    const pod = await addPod('a', { ...UNBOUND, spec: { volumes: [...volumes, ephemeral] } })
    await addEvent(claimOf('a-scratch'), ...NO_DRIVER)
    expect(await explainReadiness(pods, pod)).toMatch(/unbound immediate.*default\/a-scratch: latest Event/)
  })

  it('is named for a claim that waits for its first consumer, without an early warning', async () => {
    const { load, addEvent, kube, run, warnings } = startLoadedWorkloads()
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1' } } }
    const claim = await load({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec })
    await addEvent(claim, 'Normal', 'WaitForFirstConsumer')
    await expect(run(waitForManifests(kube, claim, { timeoutMs: 400_000 }))).rejects.toThrow('WaitForFirstConsumer')
    expect(warnings).toEqual([])
  })
})

describe('an old pod that does not go away', () => {
  const running = { spec: { nodeName: 'dead-node' }, status: { phase: 'Running' } }

  it('is named with its node if a Deployment is recreated', async () => {
    const cluster = startLoadedWorkloads()
    await cluster.addDeployment('a', [running], { strategy: { type: 'Recreate' } }, 'old')
    await cluster.pods.delete('a-1-0')
    const { warning, message } = await reportsOf(cluster)
    expect(message).toMatch(/Pod default\/a-1-0: still terminating on node dead-node$/)
    expect(warning).toBeUndefined()
  })

  it.each(['Running', 'Succeeded'])(
    "is named in the phase %s, beside a StatefulSet's pod that has restarted once",
    async (phase) => {
      const { load, addPod, kube, pods } = startLoadedWorkloads()
      const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'app', image: 'new' }] } }
      const spec = { replicas: 2, selector: { matchLabels: { app: 'a' } }, template }
      const status = { observedGeneration: 1, updateRevision: 'new', replicas: 2 }
      const set = await load({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'a' }, spec, status })
      const containerStatuses = [{ name: 'app', ready: true, restartCount: 1, state: { running: {} } }]
      const metadata = { labels: { app: 'a', 'controller-revision-hash': 'new' } }
      await addPod('a-0', { ...running, metadata: { finalizers: ['example.com/keep'] }, status: { phase } }, set)
      await addPod('a-1', { ...running, metadata, status: { phase: 'Running', containerStatuses } }, set)
      await pods.delete('a-0')
      expect(await explainReadiness(kube.resource('apps/v1', 'statefulsets'), set)).toMatch(
        /a-0: .* on node dead-node$/,
      )
    },
  )
})

describe('pods that a quota rejects', () => {
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'app', image: 'new' }] } }
  const selector = { matchLabels: { app: 'a' } }
  const unready = {
    spec: { nodeName: 'n' },
    status: { phase: 'Running', containerStatuses: [{ name: 'app', state: { running: {} } }] },
  }

  it.each([
    ['StatefulSet', { replicas: 3, podManagementPolicy: 'Parallel' }, { replicas: 1 }, true],
    ['StatefulSet', { replicas: 3 }, { replicas: 1 }, false],
    ['DaemonSet', {}, { desiredNumberScheduled: 1, currentNumberScheduled: 1, updatedNumberScheduled: 0 }, true],
  ])('are looked for beside the pod of a %s with %j and %j: %s', async (kind, spec, counts, isMissing) => {
    const { load, addPod, addEvent, kube, stepTo, warnings, scans } = startLoadedWorkloads()
    const status = { observedGeneration: 1, ...counts }
    const set = await load({
      apiVersion: 'apps/v1',
      kind,
      metadata: { name: 'a' },
      spec: { selector, template, ...spec },
      status,
    })
    await addPod('a-0', unready, set)
    await addEvent(set, 'Warning', 'FailedCreate', 'exceeded quota')
    track(waitForManifests(kube, set))
    await stepTo(390)
    expect(scans().length > 0).toBe(isMissing)
    expect(warnings).toEqual(isMissing ? [expect.stringContaining('exceeded quota')] : [])
  })
})

it('the warning for a failed Job needs no scan', async () => {
  const { addJob, jobs, stepTo, warnings, scans } = startLoadedWorkloads()
  const containerStatuses = [{ name: 'app', state: { terminated: { exitCode: 3 } } }]
  await addJob('a', [{ status: { phase: 'Failed', containerStatuses } }])
  const conditions = ['FailureTarget', 'Failed'].map((type) => ({ type, status: 'True' }))
  await jobs.status.patch('a', { status: { conditions, active: 0, startTime: '2027-01-01T00:00:00Z' } })
  track(waitForCondition(jobs, 'a', 'Complete'))
  await stepTo(15)
  expect(warnings).toEqual([expect.stringMatching(/will never have Complete=True.*exited with code 3/)])
  expect(scans()).toEqual([])
})

it("a timeout quotes the last check's cause if its own lists fail", async () => {
  const { addDeployment, deployments, faults, stepTo, run } = startLoadedWorkloads()
  await addDeployment('a', [waiting('ErrImagePull')])
  const failed = waitForRollout(deployments, 'a', { timeoutMs: 45_000 }).catch((error: Error) => error.message)
  await stepTo(40)
  faults.list = () => new Promise(() => {})
  expect(await run(failed)).toMatch(/^Timed out .*\. At the last check: Pod .*ErrImagePull$/)
})

describe('a wait without timeoutMs', () => {
  const STILL_PENDING = /is still pending after ten minutes/

  async function startWithCustomResource() {
    const cluster = startLoadedWorkloads()
    await cluster.run(cluster.server.load(crd('App', { versions: [{ subresources: { status: {} } }] })))
    const status = { conditions: [{ type: 'Ready', status: 'False', reason: 'Creating' }] }
    const spec = { suspend: true }
    const app = await cluster.run(
      cluster.load({ apiVersion: 'example.com/v1', kind: 'App', metadata: { name: 'a' }, spec, status }),
    )
    return { ...cluster, app, apps: cluster.kube.resource('example.com/v1', 'apps', { namespace: 'default' }) }
  }

  it('warns once of any kind, after ten minutes', async () => {
    const { kube, app, apps, clock, warnings, lists } = await startWithCustomResource()
    track(waitForManifests(kube, app))
    track(waitForCondition(apps, 'a', 'Ready'))
    await clock.step(599_000)
    expect(warnings).toEqual([])
    await clock.step(1_000_000)
    expect(warnings).toEqual(
      Array(2).fill(expect.stringMatching(/App default\/a is still pending .*Ready=False: Creating/)),
    )
    expect(lists).toEqual([])
  })

  it('does not warn with timeoutMs, onProgress or a predicate', async () => {
    const { kube, app, apps, clock, warnings } = await startWithCustomResource()
    for (const timeoutMs of [3_600_000, Infinity]) track(waitForCondition(apps, 'a', 'Ready', { timeoutMs }))
    track(waitForManifests(kube, app, { onProgress() {} }))
    track(waitFor(apps, 'a', () => false))
    await clock.step(1_000_000)
    expect(warnings).toEqual([])
  })

  it.each([
    (step: string) => ({ phase: step }),
    (step: string) => ({ conditions: [{ type: 'Ready', status: 'False', reason: step }] }),
  ])("counts a custom resource's new phase or reason as progress (%#)", async (statusAt) => {
    const { apps, run, stepTo, warnings } = await startWithCustomResource()
    track(waitForCondition(apps, 'a', 'Ready'))
    await stepTo(400)
    await run(apps.status.patch('a', { status: statusAt('Restoring') }))
    await stepTo(990)
    expect(warnings).toEqual([])
    await stepTo(1200)
    expect(warnings).toEqual([expect.stringMatching(STILL_PENDING)])
  })

  it('does not warn of a Job whose init container runs', async () => {
    const { addJob, jobs, stepTo, warnings } = startLoadedWorkloads()
    const { spec, status } = waiting('PodInitializing')
    await addJob('a', [
      { spec: spec!, status: { ...status, initContainerStatuses: [{ name: 'i', state: { running: {} } }] } },
    ])
    track(waitForJob(jobs, 'a'))
    await stepTo(1500)
    expect(warnings).toEqual([])
  })

  it('warns of an object that never appears', async () => {
    const { pods, stepTo, warnings } = startLoadedWorkloads()
    track(waitForCondition(pods, 'typo', 'Ready'))
    await stepTo(630)
    expect(warnings).toEqual([expect.stringMatching(/still pending .*\(not found\)/)])
  })

  it.each([403, 503])('warns although its lists get %i', async (status) => {
    const { addDeployment, deployments, faults, stepTo, warnings } = startLoadedWorkloads()
    await addDeployment('a', [waiting('ErrImagePull')])
    faults.list = () => statusResponse(status)
    track(waitForRollout(deployments, 'a'))
    await stepTo(630)
    expect(warnings).toEqual([expect.stringMatching(STILL_PENDING)])
  })

  it('names a missing permission', async () => {
    const { addDeployment, deployments, faults, stepTo, warnings } = startLoadedWorkloads()
    await addDeployment('a', [CREATING])
    faults.list = () => statusResponse(403)
    track(waitForRollout(deployments, 'a'))
    await stepTo(630)
    expect(warnings).toEqual([expect.stringContaining('allow "list" on replicasets')])
  })

  it('still names an obstacle that follows', async () => {
    const { addJob, jobs, pods, stepTo, warnings } = startLoadedWorkloads()
    await addJob('a', [CREATING])
    track(waitForJob(jobs, 'a'))
    await stepTo(800)
    await pods.status.patch('a-0', { status: waiting('ErrImagePull').status })
    await stepTo(1500)
    expect(warnings).toEqual([expect.stringMatching(STILL_PENDING), expect.stringMatching(/is blocked.*ErrImagePull/)])
  })

  it('counts from the last progress, and names a cause that is no obstacle', async () => {
    const { addJob, addEvent, jobs, stepTo, warnings } = startLoadedWorkloads()
    const { pods } = await addJob('a', [CREATING])
    await addEvent(pods[0]!, 'Normal', 'Pulling')
    track(waitForJob(jobs, 'a'))
    await stepTo(200)
    await jobs.status.patch('a', { status: { succeeded: 1 } })
    await stepTo(869)
    expect(warnings).toEqual([])
    await stepTo(870)
    expect(warnings).toEqual([expect.stringMatching(/still pending .*latest Event: Pulling/)])
  })

  it.each([
    ['running', { status: { active: 1, ready: 1 } }],
    ['partly running', { status: { active: 2, ready: 1 } }],
    ['suspended', { spec: { suspend: true } }],
  ])('does not count the time in which a Job is %s', async (_, patch) => {
    const { addJob, jobs, stepTo, warnings } = startLoadedWorkloads()
    await addJob('a', [CREATING])
    await jobs.status.patch('a', { status: { ready: 0 } })
    track(waitForJob(jobs, 'a'))
    await stepTo(5)
    await ('spec' in patch ? jobs : jobs.status).patch('a', patch)
    await stepTo(1000)
    await jobs.status.patch('a', { status: { active: 1, ready: 0 } })
    await stepTo(1500)
    expect(warnings).toEqual([])
  })
})

describe('output', () => {
  const terminated = { exitCode: 1, reason: 'Error', message: 'postgres://app:hunter2@db' }
  const restarted = { restartCount: 1, lastState: { terminated } }

  it.each<[string, PodState, EventRow?]>([
    ['a container', waiting('CrashLoopBackOff', undefined, restarted)],
    [
      'an init container',
      { status: { phase: 'Pending', initContainerStatuses: [{ name: 'i', state: { terminated } }] } },
    ],
    ['a hook', waiting('PostStartHookError', 'hunter2')],
    ["a hook's Event", CREATING, ['Warning', 'FailedPostStartHook', 'hunter2']],
    ["a probe's Event", CREATING, ['Warning', 'Unhealthy', 'hunter2']],
  ])('of %s appears only in the final error', async (_, state, event) => {
    const cluster = startLoadedWorkloads()
    const { kube, pods, deployments, warnings } = cluster
    const {
      object,
      pods: [pod],
    } = await cluster.addDeployment('a', [state])
    if (event) await cluster.addEvent(pod!, ...event)
    const messages: string[] = []
    track(
      waitForManifests(kube, [object, pod!], {
        onProgress: ({ pending }) => messages.push(...pending.map(({ message }) => message)),
      }),
    )
    track(waitForCondition(pods, pod!.metadata!.name!, 'Ready'))
    track(waitForRollout(deployments, 'a'))
    await cluster.stepTo(640)

    expect(warnings).toHaveLength(2)
    expect([...messages, ...warnings].join()).not.toContain('hunter2')
    expect((await reportsOf(cluster)).message).toContain('hunter2')
  })

  it('is not in the warning for a finished pod, or for a log that cannot start', async () => {
    const { addPod, pods, stepTo, warnings } = startLoadedWorkloads()
    await addPod('failed', { status: { phase: 'Failed', containerStatuses: [{ name: 'app', state: { terminated } }] } })
    const initContainerStatuses = [{ name: 'i', state: { waiting: { reason: 'CrashLoopBackOff' } }, ...restarted }]
    const { spec, status } = waiting('PodInitializing')
    await addPod('blocked', { spec: spec!, status: { ...status, initContainerStatuses } })
    track(waitForCondition(pods, 'failed', 'Ready'))
    track(followLogs(pods, 'blocked', { container: 'app' })[Symbol.asyncIterator]().next())
    await stepTo(15)
    expect(warnings).toEqual(Array(2).fill(expect.stringContaining('exited with code 1')))
    expect(warnings.join()).not.toContain('hunter2')
  })

  it("does not include the runtime's own message, which stays", async () => {
    const cluster = startLoadedWorkloads()
    const lastState = { terminated: { exitCode: 128, reason: 'StartError', message: 'executable file not found' } }
    await cluster.addDeployment('a', [waiting('CrashLoopBackOff', undefined, { restartCount: 1, lastState })])
    expect((await reportsOf(cluster)).warning).toContain('executable file not found')
  })

  it("cannot give a command to GitHub's runner or a terminal", async () => {
    const cluster = startLoadedWorkloads()
    const { object } = await cluster.addDeployment('a', [waiting('ErrImagePull', 'x ###[error]forged \u202e\x1b[2J')])
    const texts: string[] = []
    track(waitForManifests(cluster.kube, object, { onProgress: ({ pending }) => texts.push(pending[0]!.message) }))
    const { warning, message } = await reportsOf(cluster)
    for (const text of [texts.at(-1), warning, message]) {
      expect(text).toContain('forged')
      expect(text).not.toMatch(/##\[|[^ -~]/)
    }
  })
})
