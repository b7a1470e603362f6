import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { settle, startCluster } from '../../../test/cluster.ts'
import { FakeWebSocket } from '../../../test/fake-websocket.ts'
import { clientOf } from '../../../test/kube.ts'
import { track } from '../../../test/manual-server.ts'
import { openResponse, statusResponse, stubClient } from '../../../test/stub-client.ts'
import { evictPod } from './pod-eviction.ts'
import { type ExecOptions, execInPod } from './pod-exec.ts'
import { type LogOptions, followPodLogs, podLogs } from './pod-logs.ts'

describe('logs', () => {
  it("returns the text, from the client's default namespace", async () => {
    const { kube, requests } = stubClient(() => new Response('a\nb'), { namespace: 'team' })
    const options = { container: 'c&d', tailLines: 0, sinceTime: new Date(0) }
    expect(await podLogs(kube.resource('v1', 'pods'), 'p', options)).toBe('a\nb')
    expect(requests[0]!.url).toContain('/team/pods/p/log?container=c%26d&tailLines=0&sinceTime=1970-01-01T')
  })

  it('follows lines and disconnects when the loop ends', async () => {
    const { kube, requests } = stubClient((_, request) => openResponse(request, 'a\n\nb\n'))
    const lines = []
    for await (const line of followPodLogs(kube.resource('v1', 'pods').in('n'), 'p')) if (lines.push(line) === 3) break
    expect(lines).toEqual(['a', '', 'b'])
    expect([new URL(requests[0]!.url).search, requests[0]!.signal.aborted]).toEqual(['?follow=true', true])
  })

  describe('when a followed log ends', () => {
    const running = (startedAt = 0, restartCount = 0) => ({
      restartCount,
      state: { running: { startedAt: new Date(startedAt).toISOString() } },
    })
    const terminated = { state: { terminated: { exitCode: 0 } } }

    /** The pod reports the statuses in turn, and then keeps the last. A number is the code of an error. */
    async function follow(statuses: (object | number)[], openMs: number, options: LogOptions = {}) {
      const { kube, clock, warnings } = stubClient(({ pathname }) => {
        if (pathname.endsWith('/log')) return new Response('a\n')
        const status = statuses.length > 1 ? statuses.shift()! : statuses[0]!
        if (typeof status === 'number') return statusResponse(status)
        const containerStatuses = [
          { name: 'other', ...running() },
          { name: 'c', ...status },
        ]
        return Response.json({ spec: { containers: [{ name: 'c' }] }, status: { containerStatuses } })
      })
      await clock.step(1000)
      const lines = followPodLogs(kube.resource('v1', 'pods').in('n'), 'p', options)
      expect((await lines.next()).value).toBe('a')
      await clock.step(openMs)
      const outcome = await settle(clock, lines.next()).then(
        ({ done }) => done && 'ends',
        ({ code }) => code,
      )
      return { outcome, warnings }
    }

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
    ])('and the container %s', async (_, statuses, openMs, outcome, options) => {
      expect(await follow(statuses, openMs, options)).toEqual({ outcome, warnings: [] })
    })

    it.each([
      ['stays open', '', 5000],
      ['has new lines', 'b\n', 5000],
      ['ends again', undefined, 30_000],
    ])('and a second stream %s, fails after the status has had its time', async (_, text, expectedMs) => {
      const { kube, clock, requests } = stubClient(({ pathname, searchParams }, request) => {
        const status = { containerStatuses: [{ name: 'c', ...running() }] }
        if (!pathname.endsWith('/log')) return Response.json({ status })
        return searchParams.get('tailLines') === '0' && text !== undefined
          ? openResponse(request, text)
          : new Response('')
      })
      const ended = track(followPodLogs(kube.resource('v1', 'pods').in('n'), 'p', { container: 'c' }).next())
      await clock.step(expectedMs - 1)
      expect(ended.state).toBe('pending')
      await clock.step(1)
      expect(ended.state).toContain('ended while its container is running')
      expect(requests.findLast(({ url }) => url.includes('/log'))?.signal.aborted).toBe(true)
    })

    it('warns if the pod may not be read', async () => {
      expect(await follow([403], 0)).toEqual({ outcome: 'ends', warnings: [expect.stringContaining('allow "get"')] })
    })
  })

  it('times out on a body that never ends', async () => {
    const { kube, clock } = stubClient((_, request) => openResponse(request))
    const logs = podLogs(kube.resource('v1', 'pods').in('n'), 'p', { timeoutMs: 300 })
    await expect(settle(clock, logs)).rejects.toThrow('waiting for the log of Pod n/p')
  })
})

describe('exec', () => {
  async function exec(options: ExecOptions = {}, protocol = 'v5.channel.k8s.io') {
    const socket = new FakeWebSocket()
    const webSocket = vi.fn((_url: string) => socket)
    const stub = stubClient(() => statusResponse(400, { message: 'container x is not valid' }), { webSocket })
    const result = execInPod(stub.kube.resource('v1', 'pods').in('n'), 'p', ['echo', '', 'a&tty=1'], options)
    result.catch(() => {})
    await stub.clock.step(0)
    if (protocol) socket.accept(protocol)
    await stub.clock.step(0)
    const write = (channel: number, text: string) => socket.deliver(Uint8Array.of(channel, ...Buffer.from(text)))
    const exit = (status: object) => (write(3, JSON.stringify(status)), socket.close())
    return { ...stub, socket, result, write, exit, url: new URL(webSocket.mock.calls[0]![0]) }
  }

  it('sends arguments and stdin, and returns output and exit code', async () => {
    const { socket, result, write, exit, url } = await exec({ stdin: 'x'.repeat(40_000) })
    expect(url.search).toBe('?command=echo&command=&command=a%26tty%3D1&stdin=true&stdout=true&stderr=true')
    expect(socket.sent.map((frame) => [frame[0], frame.length])).toEqual([
      [0, 32_769],
      [0, 7233],
      [255, 2],
    ])
    for (const byte of Buffer.from('é')) socket.deliver(Uint8Array.of(1, byte))
    write(2, 'oops')
    exit({ reason: 'NonZeroExitCode', details: { causes: [{ reason: 'ExitCode', message: '3' }] } })
    expect(await result).toEqual({ exitCode: 3, stdout: 'é', stderr: 'oops' })
  })

  it('streams output, and warns if the server cannot close stdin', async () => {
    const onStdout = vi.fn()
    const { socket, result, write, exit, warnings } = await exec({ onStdout, stdin: '' }, 'v4.channel.k8s.io')
    write(1, 'a')
    exit({ status: 'Success' })
    expect(await result).toEqual({ exitCode: 0, stdout: '', stderr: '' })
    expect(onStdout.mock.calls).toEqual([[Uint8Array.of(97)]])
    expect([socket.sent, warnings]).toEqual([[], [expect.stringContaining('cannot close stdin')]])
  })

  it('rejects if the command cannot start', async () => {
    const { result, exit } = await exec()
    exit({ status: 'Failure', message: 'executable file not found' })
    await expect(result).rejects.toThrow('executable file not found')
  })

  it.each([
    ['', 'container x is not valid'],
    ['v5.channel.k8s.io', 'closed before "echo" in Pod n/p reported an exit code'],
  ])('rejects if the connection closes early (protocol %j)', async (protocol, message) => {
    const { socket, result } = await exec({}, protocol)
    socket.close()
    await expect(result).rejects.toThrow(message)
  })

  it.each([
    [{ timeoutMs: 200 }, 'Timed out after 200 ms waiting for "echo" in Pod n/p'],
    [{ stdin: new ReadableStream({ pull: (stream) => stream.error(new Error('disk')) }) }, 'disk'],
  ])('closes the socket on failure (%#)', async (options, message) => {
    const { socket, result, clock } = await exec(options)
    await expect(settle(clock, result)).rejects.toThrow(message)
    expect(socket.closed).toBe(true)
  })
})

it('evicts a pod unless a budget forbids it, and names a missing namespace', async () => {
  const cluster = await startCluster()
  onTestFinished(() => cluster.close())
  const run = <T>(promise: Promise<T>) => settle(cluster.clock, promise)
  const kube = clientOf(cluster)
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  const budgets = kube.resource('policy/v1', 'poddisruptionbudgets', { namespace: 'default' })
  const metadata = { name: 'a' }
  await run(pods.create({ metadata, spec: { containers: [{ name: 'c', image: 'i' }] } } as never))
  await run(pods.status.patch('a', { status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] } }))
  await run(budgets.create({ metadata, spec: { minAvailable: 1, selector: {} } } as never))
  await expect(run(evictPod(pods, 'a'))).rejects.toMatchObject({ code: 429 })
  await run(budgets.delete('a'))
  await run(evictPod(pods, 'a', { dryRun: 'All' }))
  await run(evictPod(pods, 'a'))
  await expect(run(evictPod(pods, 'a'))).rejects.toThrow('pods "a" not found')

  await expect(run(podLogs(pods.in('typo'), 'a'))).rejects.toThrow('namespaces "typo" not found')
  const all = pods.in('')
  for (const call of [
    () => podLogs(all, 'a'),
    () => all.get('a'),
    () => all.create({ metadata }),
    () => all.delete('a'),
  ]) {
    await expect(run<unknown>(call())).rejects.toThrow('A namespace is required for pods')
  }
})
