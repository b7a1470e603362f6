import { describe, expect, it } from 'vitest'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { track } from '../../../test/support/stubs/manual-server.ts'
import { openResponse, statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { type LogOptions, followPodLogs, podLogs } from './pod-logs.ts'
import { collect } from '../../../../../test/support/collect.ts'

const spec = { containers: [{ name: 'c' }, { name: 'other' }], ephemeralContainers: [{ name: 'debug' }] }
const podWith = (status: object, phase = 'Running') => ({
  spec,
  status: {
    phase,
    containerStatuses: [
      { name: 'other', state: { running: {} } },
      { name: 'c', restartCount: 0, ...status },
    ],
  },
})
const running = (startedAt = 0, restartCount = 0) =>
  podWith({ restartCount, state: { running: { startedAt: new Date(startedAt).toISOString() } } })
const waiting = (reason: string, phase = 'Pending') => podWith({ state: { waiting: { reason } } }, phase)
const terminated = podWith({ state: { terminated: { exitCode: 0 } } })
const crashLooping = podWith({ state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated: {} } })
const unscheduled = {
  spec,
  status: { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] },
}

type Log = (request: Request) => Response
const ends =
  (text: string): Log =>
  () =>
    new Response(text)
const staysOpen =
  (text = ''): Log =>
  (request) =>
    openResponse(request, text)
const noContent: Log = () => new Response(null, { status: 204 })

/** Serves the pods and the logs in turn, and then repeats the last of each. A number is the code of an error. */
function serve(states: (object | number)[], logs: Log[]) {
  const next = <T>(queue: T[]): T => (queue.length > 1 ? queue.shift()! : queue[0]!)
  const stub = stubClient(({ pathname }, request) => {
    if (pathname.endsWith('/log')) return next(logs)(request)
    if (pathname.endsWith('/namespaces/n')) return Response.json({})
    const pod = next(states)
    return typeof pod === 'number' ? statusResponse(pod) : Response.json(pod)
  })
  const logRequests = () => stub.requests.filter(({ url }) => url.includes('/log'))
  return { ...stub, logRequests, pods: stub.kube.resource('v1', 'pods').in('n') }
}

describe('when a followed log ends', () => {
  it.each<[string, (object | number)[], number, unknown, LogOptions?]>([
    ['keeps running', [running()], 0, 'ERR_STREAM_INTERRUPTED'],
    ['keeps running since an earlier restart', [running(0, 3)], 3_600_000, 'ERR_STREAM_INTERRUPTED'],
    ['has stopped', [terminated], 0, 'ends'],
    ['is reported as stopped late', [running(), running(), running(), terminated], 0, 'ends'],
    ['has been replaced', [running(8e12)], 3_600_000, 'ends'],
    ["has restarted, by a node's clock that is behind", [running(0, 1)], 0, 'ends'],
    ['has been deleted', [404], 0, 'ends'],
    ['cannot be read at the moment', [500], 0, 500],
    ['runs, but the limit was reached', [running()], 0, 'ends', { limitBytes: 2 }],
    ['runs, but the previous one was read', [running()], 0, 'ends', { previous: true }],
  ])('and the container %s', async (_, states, openMs, expected, options) => {
    const { pods, clock } = serve(states, [ends('a\n'), staysOpen()])
    await clock.step(1000)
    const lines = followPodLogs(pods, 'p', options)
    await lines.next()
    await clock.step(openMs)
    const outcome = await settle(clock, lines.next()).then(
      ({ done }) => done && 'ends',
      ({ code }) => code,
    )
    expect(outcome).toBe(expected)
  })

  it.each([
    ['a stubbed log', 'a\nb\n', ['a', 'b']],
    ['a stubbed log with its own times', '2026-01-31T12:00:00.123Z a\n42', ['2026-01-31T12:00:00.123Z a', '42']],
    ['the empty log of a loaded pod', '', []],
  ])('a second time, as %s does, the loop ends without a timer', async (_, text, expected) => {
    const { pods, warnings } = serve([running()], [ends(text)])
    expect(await collect(followPodLogs(pods, 'p'))).toEqual(expected)
    expect(warnings).toEqual([])
  })

  it.each<[string, Log, number]>([
    ['stays open', staysOpen(), 5000],
    ['has new lines', staysOpen('b\n'), 5000],
    ['fails', () => statusResponse(400), 30_000],
  ])('and a second stream %s, the loop fails after the status has had its time', async (_, second, expectedMs) => {
    const { pods, clock, logRequests } = serve([running()], [ends(''), second])
    const ended = track(followPodLogs(pods, 'p').next())
    await clock.step(expectedMs - 1)
    expect(ended.state).toBe('pending')
    await clock.step(1)
    expect(ended.state).toContain('ended while its container is running')
    expect(logRequests()[1]!.url).toContain('tailLines=0')
  })

  it('a stop closes the second stream', async () => {
    const { pods, clock, logRequests } = serve([running(), terminated], [ends(''), staysOpen()])
    await settle(clock, followPodLogs(pods, 'p').next())
    expect(logRequests()[1]!.signal.aborted).toBe(true)
  })

  it('an abort ends the check and its second stream', async () => {
    const { pods, clock, logRequests } = serve([running()], [ends(''), staysOpen()])
    const stop = new AbortController()
    const ended = followPodLogs(pods, 'p', { signal: stop.signal }).next()
    await clock.step(200)
    stop.abort(new Error('stopped'))
    await expect(ended).rejects.toThrow('stopped')
    expect(logRequests()[1]!.signal.aborted).toBe(true)
  })

  it('a pod that may not be read causes a warning', async () => {
    const { pods, warnings } = serve([403], [ends('a\n')])
    expect(await collect(followPodLogs(pods, 'p'))).toEqual(['a'])
    expect(warnings).toEqual([expect.stringContaining('allow "get"')])
  })
})

describe('an empty log', () => {
  it.each<[string, object, LogOptions?]>([
    ['has no node', unscheduled],
    ['has no node, with limitBytes', unscheduled, { limitBytes: 10 }],
    ['has been scheduled since', waiting('ContainerCreating')],
    ['has started since', running(8e12)],
  ])('causes a warning if the pod %s', async (_, pod, options) => {
    const { pods, warnings } = serve([pod], [noContent])
    expect(await collect(followPodLogs(pods, 'p', options))).toEqual([])
    expect(warnings).toEqual([
      'FreshRead: the log of Pod n/p is empty because it had not started; pass { waitForStart: true }',
    ])
  })

  it.each([
    ['has stopped', terminated],
    ['is in a crash loop', crashLooping],
    ['was loaded with only a phase', { spec, status: { phase: 'Running' } }],
  ])('causes no warning if the container %s', async (_, pod) => {
    const { pods, warnings } = serve([pod], [ends('')])
    await collect(followPodLogs(pods, 'p'))
    expect(warnings).toEqual([])
  })
})

describe('waitForStart', () => {
  const waitForStart = true

  it.each<[string, object[], string?]>([
    ['scheduling and creation', [unscheduled, waiting('ContainerCreating'), terminated]],
    ['its own container in a running pod', [waiting('ErrImagePull', 'Running'), crashLooping]],
    [
      'an ephemeral container',
      [terminated, { spec, status: { ephemeralContainerStatuses: [{ name: 'debug', state: { terminated: {} } }] } }],
      'debug',
    ],
    ['nothing if the container is unknown', [unscheduled], 'typo'],
  ])('waits for %s', async (_, states, container) => {
    const reads = states.length
    const { pods, clock, requests } = serve(states, [ends('a\n')])
    const lines = followPodLogs(pods, 'p', { waitForStart, ...(container && { container }) })
    expect(await settle(clock, collect(lines))).toEqual(['a'])
    expect(requests.findIndex(({ url }) => url.includes('/log'))).toBe(reads)
  })

  it('applies to podLogs too', async () => {
    const { pods, clock, requests } = serve([unscheduled, running()], [ends('a\n')])
    expect(await settle(clock, podLogs(pods, 'p', { waitForStart }))).toBe('a\n')
    expect(requests).toHaveLength(3)
  })

  it.each<[string, (object | number)[], string]>([
    ['is never scheduled', [unscheduled], 'waiting for Pod n/p to start (phase: Pending, Unschedulable)'],
    ['cannot pull its image', [waiting('ImagePullBackOff')], 'to start (phase: Pending, ImagePullBackOff)'],
    ['fails first', [waiting('PodInitializing', 'Failed')], 'The log of Pod n/p will never start (phase: Failed'],
    [
      'is rejected',
      [{ spec, status: { phase: 'Failed', reason: 'OutOfcpu' } }],
      'never start (phase: Failed, OutOfcpu)',
    ],
    [
      'is evicted first',
      [podWith({ state: { terminated: { reason: 'ContainerStatusUnknown' } } }, 'Failed')],
      'will never start',
    ],
    ['is deleted', [unscheduled, 404], '404'],
  ])('fails if the pod %s', async (_, states, message) => {
    const { pods, clock } = serve(states, [noContent])
    const lines = followPodLogs(pods, 'p', { waitForStart, timeoutMs: 3000 })
    await expect(settle(clock, lines.next())).rejects.toThrow(message)
  })

  it('does not apply timeoutMs to the open stream', async () => {
    const { pods, clock } = serve([unscheduled, running()], [staysOpen()])
    const next = track(followPodLogs(pods, 'p', { waitForStart, timeoutMs: 3000 }).next())
    await clock.step(60_000)
    expect(next.state).toBe('pending')
  })

  it('must be a boolean', async () => {
    const lines = followPodLogs(serve([], []).pods, 'p', { waitForStart: 5000 as never })
    await expect(lines.next()).rejects.toThrow('followPodLogs: option "waitForStart" must be a boolean, got 5000')
  })
})
