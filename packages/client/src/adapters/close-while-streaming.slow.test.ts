// The part of the behaviour matrix in which a client closes while it streams.
import { getEventListeners } from 'node:events'
import { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, vi } from 'vitest'
import { FreshReadSession, KubeClient, followPodLogs, podLogs } from '../index.ts'
import { PODS, reply, throttled } from '../../test/support/stubs/recording-server.ts'
import { startTransport } from '../../test/support/start-transport.ts'
import { openReply, startScriptedServer, transports } from '../../test/support/stubs/transports.ts'
import { collect } from '../../../../test/support/collect.ts'

const CLOSED = { code: 'ERR_CLIENT_CLOSED' }
const LOG = { method: 'GET', path: `${PODS}/a/log` }
const WATCH = { method: 'GET', path: PODS, query: { watch: true } }
const podsOf = (kube: KubeClient) => kube.resource('v1', 'pods', { namespace: 'default' })

const CALLS: Record<string, (kube: KubeClient) => Promise<unknown>> = {
  podLogs: (kube) => podLogs(podsOf(kube), 'a'),
  'podLogs with a signal': (kube) => podLogs(podsOf(kube), 'a', { signal: new AbortController().signal }),
  followPodLogs: (kube) => collect(followPodLogs(podsOf(kube), 'a')),
  'stream() of a log': async (kube) => text(await kube.stream(LOG)),
  'stream() of a watch': async (kube) => text(await kube.stream(WATCH)),
}
const CASES = Object.keys(CALLS).flatMap((call) =>
  ['the client', 'a derived client', 'the parent'].map((closed) => ({ call, closed })),
)

describe.each(transports)('through $name', (transport) => {
  it.each(CASES)('closing $closed ends $call, and its connection', async ({ call, closed }) => {
    const { kube, replies } = await startTransport(transport)
    const client = closed === 'the client' ? kube : kube.with({})
    const open = openReply('\n')
    replies.push(open.send)
    const responded = new Promise((resolve) => kube.session.once('response', resolve))
    const result = CALLS[call]!(client)
    await responded
    await setImmediate()
    await Promise.all([expect(result).rejects.toMatchObject(CLOSED), (closed === 'the parent' ? kube : client).close()])
    await open.closed
  })

  it('close() ends a stream that has no response yet, and releases a late one', async () => {
    const { kube, replies } = await startTransport(transport)
    const derived = kube.with({})
    const [received, late] = [Promise.withResolvers<() => void>(), openReply('\n')]
    replies.push((response, request) => {
      response.on('close', () => (isReleased = true))
      received.resolve(() => response.destroyed || isReleased || late.send(response, request))
    })
    let isReleased = false
    const stream = derived.stream(LOG)
    const respond = await received.promise
    await Promise.all([expect(stream).rejects.toMatchObject(CLOSED), derived.close()])
    respond()
    await vi.waitUntil(() => isReleased, 4000)
  })

  it('close() ends a stream that waits for a retry, and leaves no timer', async () => {
    const clock = new FakeClock()
    const { kube, replies } = await startTransport(transport, { session: new FreshReadSession({ clock }) })
    replies.push(throttled)
    const log = podLogs(podsOf(kube), 'a')
    await new Promise((resolve) => kube.session.once('wait', resolve))
    await Promise.all([expect(log).rejects.toMatchObject(CLOSED), kube.close()])
    expect(clock.pendingTimers).toBe(0)
  })

  it('close() ends the wait for a container, and leaves no timer', async () => {
    const clock = new FakeClock()
    const { kube, replies } = await startTransport(transport, { session: new FreshReadSession({ clock }) })
    replies.push(reply(200, { metadata: { name: 'a' }, spec: { containers: [{ name: 'c' }] } }))
    const log = podLogs(podsOf(kube), 'a', { waitForStart: true })
    await new Promise((resolve) => kube.session.once('response', resolve))
    await setImmediate()
    await Promise.all([expect(log).rejects.toMatchObject(CLOSED), kube.close()])
    expect(clock.pendingTimers).toBe(0)
  })

  it("closing a derived client leaves its parent's stream open", async () => {
    const { kube, replies } = await startTransport(transport)
    let end = (): unknown => undefined
    replies.push((response) => response.write('a', () => {}) && (end = () => response.end('b')))
    const stream = await kube.stream(LOG)
    await kube.with({}).close()
    end()
    expect(await text(stream)).toBe('ab')
  })

  it.each<[string, (stream: ReadableStream) => Promise<unknown>, Parameters<typeof reply>]>([
    ['has ended', text, [200, '\n']],
    ['was cancelled', (stream) => stream.cancel(), [200, '\n']],
    ['has no body', async () => {}, [204, '']],
    ['was refused', text, [403]],
  ])("a stream that %s leaves no listener on the caller's signal", async (_, finish, response) => {
    const { kube, replies } = await startTransport(transport)
    const { signal } = new AbortController()
    for (const request of [WATCH, LOG, { ...LOG, query: { follow: true } }]) {
      replies.push(reply(...response))
      await kube.stream(request, { signal }).then(finish as never, () => {})
    }
    expect(getEventListeners(signal, 'abort')).toEqual([])
  })
})

it.each(['podLogs', 'stream() of a log', 'stream() of a watch'])(
  "%s gives an application's fetch a signal, for the default timeout",
  async (call) => {
    const fetch = vi.fn(async (_url: string, _init: RequestInit) => new Response('\n'))
    await CALLS[call]!(new KubeClient({ baseURL: 'http://kube.test', fetch }))
    expect(fetch.mock.calls[0]![1]).toHaveProperty('signal', expect.any(AbortSignal))
  },
)

it('close() ends the Node stream that a fetch such as node-fetch returns', async () => {
  const body = new Readable({ read() {} })
  const response = { status: 200, headers: new Headers(), body } as never
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: async () => response })
  const stream = await kube.stream(LOG)
  expect(stream).toBe(body)
  await Promise.all([expect(text(stream)).rejects.toMatchObject(CLOSED), kube.close()])
})

it('close() aborts the request of the global fetch before its response begins', async () => {
  const { url: baseURL, replies } = await startScriptedServer({})
  const kube = new KubeClient({ baseURL })
  const [received, closed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  replies.push((response) => (response.on('close', closed.resolve), received.resolve()))
  const stream = kube.stream(LOG)
  await received.promise
  await Promise.all([expect(stream).rejects.toMatchObject(CLOSED), kube.close()])
  await closed.promise
})
