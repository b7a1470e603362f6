import { PassThrough } from 'node:stream'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { FakeWebSocket } from '../../../test/support/stubs/fake-websocket.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { openResponse, statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { evictPod } from '../pod-eviction.ts'
import { type ExecOptions, execInPod } from './pod-exec.ts'
import { followPodLogs, podLogs } from '../logs/pod-logs.ts'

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
    expect([new URL(requests[0]!.url).search, requests[0]!.signal.aborted]).toEqual([
      '?timestamps=true&follow=true',
      true,
    ])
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

  describe('resize', () => {
    const framesOf = ({ sent }: FakeWebSocket) => sent.map((frame) => Buffer.from(frame).toString())

    it('sends each size as it arrives, as client-go encodes it', async () => {
      const sizes = new PassThrough({ objectMode: true })
      sizes.write({ width: 80, height: 24 })
      const { socket, clock } = await exec({ tty: true, resize: sizes })
      expect(framesOf(socket)).toEqual(['\x04{"Width":80,"Height":24}\n'])
      sizes.write({ width: 132, height: 50 })
      await clock.step(0)
      expect(framesOf(socket).slice(1)).toEqual(['\x04{"Width":132,"Height":50}\n'])
    })

    it('keeps the session open after the last size', async () => {
      const { socket, result, exit } = await exec({ tty: true, resize: [{ width: 1, height: 65_535 }] })
      expect(framesOf(socket)).toEqual(['\x04{"Width":1,"Height":65535}\n'])
      exit({ status: 'Success' })
      expect((await result).exitCode).toBe(0)
    })

    it('cancels the stream when the command exits', async () => {
      const cancel = vi.fn()
      const { result, exit } = await exec({ tty: true, resize: new ReadableStream({ cancel }) })
      exit({ status: 'Success' })
      await result
      expect(cancel).toHaveBeenCalledOnce()
    })

    it.each([
      { columns: 80, rows: 24 },
      { width: 80.5, height: 24 },
      { width: 80, height: 65_536 },
      { width: -1, height: 1 },
      null,
    ])('rejects the size %j', async (size) => {
      const { result } = await exec({ tty: true, resize: [size as never] })
      await expect(result).rejects.toThrow('must be { width, height } with integers from 0 to 65535')
    })

    it.each<[ExecOptions, string]>([
      [{ resize: [] }, 'option "resize" needs a terminal; pass { tty: true }'],
      [{ tty: true, resize: { width: 80, height: 24 } as never }, 'option "resize" must be an array or a stream'],
    ])('rejects %j before it connects', async (options, message) => {
      const pods = stubClient(() => statusResponse(500))
        .kube.resource('v1', 'pods')
        .in('n')
      await expect(execInPod(pods, 'p', ['sh'], options)).rejects.toThrow(message)
    })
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
