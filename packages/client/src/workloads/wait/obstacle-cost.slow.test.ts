// Bounds the lists that waits send while they go on, above all those of Events, which reach etcd.
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  CREATING,
  type PodState,
  startLoadedWorkloads,
  unschedulable,
  waiting,
} from '../../../test/support/clusters/loaded-workloads.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { waitForJob, waitForManifests, waitForRollout } from '../../index.ts'
import { delay } from '../../lib/clock.ts'

const MISSING_SECRET = 'MountVolume.SetUp failed for volume "db" : secret "db" not found'
const namesOf = (count: number) => Array.from({ length: count }, (_, index) => `n${String(index).padStart(3, '0')}`)

/** Starts with Jobs whose pods are being created, and wait for a Secret. */
async function startBlocked(count: number) {
  const cluster = startLoadedWorkloads()
  for (const name of namesOf(count)) {
    const { pods } = await cluster.addJob(name, [CREATING])
    await cluster.addEvent(pods[0]!, 'Warning', 'FailedMount', MISSING_SECRET)
  }
  return cluster
}

describe('Events', () => {
  it.each<[string, PodState]>([
    ['unschedulable', unschedulable('0/3 nodes are available: 3 Insufficient cpu.')],
    ['gated', unschedulable('Scheduling is blocked', 'SchedulingGated')],
    ['not seen by a scheduler yet', { status: { phase: 'Pending' } }],
    ['without its image', waiting('ImagePullBackOff')],
    ['crashing', waiting('CrashLoopBackOff')],
  ])('are not read for 60 Jobs whose pod is %s', async (_, state) => {
    const { addJob, jobs, stepTo, scans, lists } = startLoadedWorkloads()
    for (const name of namesOf(60)) await addJob(name, [state])
    for (const name of namesOf(60)) track(waitForJob(jobs, name))
    await stepTo(85)
    expect(lists).toHaveLength(3 * 60)
    expect(scans()).toEqual([])
  })

  it('are read twice for 16 waits, after a minute without progress', async () => {
    const { jobs, stepTo, scans, warnings } = await startBlocked(16)
    for (const name of namesOf(16)) track(waitForJob(jobs, name))
    await stepTo(85)
    const [own, shared] = scans().map(({ query }) => Object.fromEntries(query))
    expect(scans().map(({ at }) => at)).toEqual([70, 70])
    expect(own!['fieldSelector']).toMatch(/^involvedObject\.uid=/)
    expect(shared).toMatchObject({ fieldSelector: expect.stringMatching(/^reason!=Scheduled,/), limit: '5000' })
    expect(warnings).toEqual(namesOf(16).map(() => expect.stringContaining('secret "db" not found')))
  })

  it('are read at once for a workload without any pod, but not for a Deployment', async () => {
    const { addJob, addDeployment, jobs, deployments, stepTo, scans } = startLoadedWorkloads()
    await addJob('a', [])
    await addDeployment('b', [])
    track(waitForJob(jobs, 'a'))
    track(waitForRollout(deployments, 'b'))
    await stepTo(85)
    expect(scans().map(({ at }) => at)).toEqual([10, 70])
  })

  it("are read for a Job's blocked pod beside one that runs", async () => {
    const { jobs, stepTo, warnings } = await startBlocked(1)
    await jobs.status.patch('n000', { status: { active: 2, ready: 1 } })
    track(waitForJob(jobs, 'n000'))
    await stepTo(70)
    expect(warnings).toEqual([expect.stringContaining('secret "db" not found')])
  })

  it('are not shared with a derived client, which may be another user', async () => {
    const { kube, stepTo, scans, warnings, faults } = await startBlocked(1)
    faults.list = (resource) => (resource === 'events' && scans().length === 2 ? statusResponse(403) : undefined)
    for (const token of ['admin', 'guest'])
      track(waitForJob(kube.with({ token }).resource('batch/v1', 'jobs').in('default'), 'n000'))
    await stepTo(85)
    expect(scans()).toHaveLength(2)
    expect(warnings).toHaveLength(1)
  })

  it('are read separately in each namespace', async () => {
    const { addJob, jobs, stepTo, scans } = startLoadedWorkloads()
    for (const namespace of ['a', 'b', 'c']) {
      await addJob('a', [CREATING], namespace)
      track(waitForJob(jobs.in(namespace), 'a'))
    }
    await stepTo(85)
    expect(scans()).toHaveLength(3)
  })

  it('serve other waits after the wait that began the list has ended, and are aborted after the last', async () => {
    const { jobs, clock, stepTo, scans, faults, warnings } = await startBlocked(3)
    faults.list = (resource) => (resource === 'events' ? delay(clock, 1000).then(() => undefined) : undefined)
    const [second, third] = [new AbortController(), new AbortController()]
    track(waitForJob(jobs, 'n000', { signal: third.signal }))
    track(waitForJob(jobs, 'n001', { signal: second.signal }))
    track(waitForJob(jobs, 'n002', { signal: third.signal }))
    await stepTo(71.5)
    second.abort()
    await stepTo(73)
    expect(warnings).toEqual([expect.stringContaining('n000'), expect.stringContaining('n002')])
    expect(scans()).toHaveLength(2)

    const last = new AbortController()
    track(waitForJob(jobs, 'n001', { signal: last.signal }))
    await stepTo(143.5)
    third.abort()
    await clock.step(0)
    expect(scans()[2]!.signal.aborted).toBe(false)
    last.abort()
    await clock.step(0)
    expect(scans()[2]!.signal.aborted).toBe(true)
  })

  it('are not read by a search whose wait ends during its list of pods', async () => {
    const { addJob, jobs, stepTo, scans, faults } = startLoadedWorkloads()
    await addJob('a', [])
    const ended = new AbortController()
    faults.list = () => new Promise(() => {})
    track(waitForJob(jobs, 'a', { signal: ended.signal }))
    await stepTo(75)
    expect(scans()).toEqual([])
    ended.abort()
    await stepTo(80)
    expect(scans()).toEqual([])
  })

  it("are read twice for a large manifest's timeout, however many pods have pulled an image", async () => {
    const { load, kube, jobs, run, scans } = await startBlocked(20)
    for (const name of namesOf(600))
      await load({
        apiVersion: 'v1',
        kind: 'Event',
        metadata: { name: `a-${name}` },
        involvedObject: { namespace: 'default' },
        reason: 'Pulling',
      })
    const { items } = await jobs.list().all()
    await expect(run(waitForManifests(kube, items, { timeoutMs: 1000 }))).rejects.toThrow('secret "db" not found')
    expect(scans()).toHaveLength(2)
  })

  it('are not read again by a wait that got 403, even from the list of another wait', async () => {
    const { jobs, stepTo, scans, faults } = await startBlocked(3)
    faults.list = (resource) => (resource === 'events' ? statusResponse(403) : undefined)
    for (const name of namesOf(3)) track(waitForJob(jobs, name))
    await stepTo(400)
    expect(scans().map(({ at }) => at)).toEqual([70, 70])
  })

  it('are read at most twice in any minute, whenever waits start and end, and whatever the lists do', async () => {
    const wait = fc.record({ job: fc.nat(3), startMs: fc.nat(150_000), durationMs: fc.nat(120_000) })
    const response = fc.record({ status: fc.constantFrom(200, 429, 503), delayMs: fc.constantFrom(0, 500, 5000) })
    const scenarios = fc.tuple(fc.array(wait, { minLength: 6, maxLength: 12 }), fc.array(response, { minLength: 1 }))
    const property = fc.property(scenarios, async ([waits, responses]) => {
      const { addJob, jobs, clock, stepTo, scans, faults, kube, server } = startLoadedWorkloads()
      for (const [index, name] of namesOf(4).entries()) await addJob(name, index % 2 ? [CREATING] : [])
      faults.list = async (resource) => {
        if (resource !== 'events') return undefined
        const { status, delayMs } = responses[scans().length % responses.length]!
        await delay(clock, delayMs)
        return status === 200 ? undefined : statusResponse(status)
      }
      for (const { job, startMs, durationMs } of waits) {
        const ended = new AbortController()
        clock.setTimeout(() => track(waitForJob(jobs, namesOf(4)[job]!, { signal: ended.signal })), startMs)
        clock.setTimeout(() => ended.abort(), startMs + durationMs)
      }
      await stepTo(280)
      const times = scans().map(({ at }) => Math.round(at * 1000))
      expect(times.filter((time, index) => time - (times[index - 2] ?? -Infinity) < 60_000)).toEqual([])
      await kube.close()
      await server.close()
    })
    await fc.assert(property, { numRuns: 25 })
  })
})

describe('pods and ReplicaSets', () => {
  it('come from a frozen cache, and are no stale reads', async () => {
    const { addDeployment, addPod, deployments, server, stepTo, lists, warnings } = startLoadedWorkloads()
    await addDeployment('a', [waiting('ErrImagePull')])
    track(waitForRollout(deployments, 'a'))
    await stepTo(15)
    server.control.freeze({ resource: 'pods' })
    await addPod('late', { metadata: { labels: { app: 'a' } } })
    await stepTo(70)
    expect(warnings).toEqual([expect.stringContaining('ErrImagePull')])
    for (const { query } of lists) {
      const expected = { resourceVersion: '1', resourceVersionMatch: 'NotOlderThan', limit: '500' }
      expect(Object.fromEntries(query)).toMatchObject(expected)
    }
    expect(server.journal.reads({ stale: true })).toEqual([])
  })

  it("do not change the session's pins", async () => {
    const { addDeployment, deployments, kube, stepTo, lists } = startLoadedWorkloads()
    await addDeployment('a', [CREATING])
    track(waitForRollout(deployments, 'a'))
    await stepTo(9)
    const token = kube.session.toToken()
    await stepTo(35)
    expect(lists).toHaveLength(4)
    expect(kube.session.toToken()).toBe(token)
  })

  it('are the only lists that the session ignores', async () => {
    const { load, kube } = startLoadedWorkloads()
    await load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } })
    const configMaps = kube.resource('v1', 'configmaps').in('default')
    await configMaps.list({ pin: false }).all()
    await configMaps.get('a', { resourceVersion: '0' })
    expect(kube.session.stats().pinned).toBe(1)
  })

  it('are read consistently for the final error', async () => {
    const { addDeployment, deployments, run, lists } = startLoadedWorkloads()
    await addDeployment('a', [CREATING])
    await expect(run(waitForRollout(deployments, 'a', { timeoutMs: 5000 }))).rejects.toThrow('ContainerCreating')
    expect(lists.map(({ query }) => query.get('resourceVersion'))).toEqual([null, null, null, null])
  })

  it('of 300 workloads with 1,500 pods need a few lists in each check, and the workloads take turns', async () => {
    const { addDeployment, kube, stepTo, lists, scans } = startLoadedWorkloads()
    const objects = []
    for (const name of namesOf(300)) objects.push((await addDeployment(name, Array(5).fill(CREATING))).object)
    track(waitForManifests(kube, objects))
    await stepTo(155)

    const own = lists.flatMap(({ query }) => query.get('labelSelector') ?? [])
    for (const second of [10, 30, 70, 150]) {
      const sent = lists.filter(({ at, resource }) => at === second && resource !== 'events')
      expect(sent.filter(({ query }) => !query.has('labelSelector'))).toHaveLength(2)
      expect(sent.length).toBeLessThanOrEqual(2 + 8)
    }
    expect(own.length).toBeGreaterThanOrEqual(4 * 7)
    expect(new Set(own).size).toBe(own.length)
    expect(scans().map(({ at }) => at)).toEqual([70, 70, 150, 150])
  })

  it('of many namespaces come from eight lists in each check', async () => {
    const { addJob, kube, stepTo, lists } = startLoadedWorkloads()
    const objects = []
    for (const namespace of namesOf(20)) objects.push((await addJob('a', [CREATING], namespace)).object)
    track(waitForManifests(kube, objects))
    await stepTo(10)
    expect(lists).toHaveLength(8)
  })
})
