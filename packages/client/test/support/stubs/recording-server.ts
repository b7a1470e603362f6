import { type IncomingHttpHeaders, type IncomingMessage, type ServerResponse, createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { gzipSync } from 'node:zlib'
import type { Clock } from '../../../src/lib/clock.ts'
import { FreshReadSession } from '../../../src/session/fresh-read-session.ts'
import type { SessionOptions } from '../../../src/session/options.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

export const PODS = '/api/v1/namespaces/default/pods'
export const POD: object = {
  kind: 'Pod',
  apiVersion: 'v1',
  metadata: { name: 'a', namespace: 'default', resourceVersion: '7' },
}
export const POD_LIST: object = { kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion: '7' }, items: [POD] }

export type Reply = (response: ServerResponse, request: IncomingMessage) => void

export interface RecordedRequest {
  readonly method: string
  readonly url: string
  readonly headers: IncomingHttpHeaders
  readonly body: string
}

/** A loopback server that records requests. It sends the queued replies, and after those a Pod or a PodList. */
export interface RecordingServer {
  readonly url: string
  readonly requests: RecordedRequest[]
  readonly replies: Reply[]
  close(): void
}

export function reply(status: number, body: unknown = { kind: 'Status', code: status }, headers: object = {}): Reply {
  const bytes = typeof body === 'string' || Buffer.isBuffer(body) ? body : JSON.stringify(body)
  return (response) => response.writeHead(status, { 'content-type': 'application/json', ...headers }).end(bytes)
}

export const gzipped = (body: object): Reply =>
  reply(200, gzipSync(JSON.stringify(body)), { 'content-encoding': 'gzip' })
export const throttled: Reply = reply(429, 'Too many requests', { 'retry-after': '1', 'content-type': 'text/plain' })
export const truncated: Reply = (response) => {
  response.writeHead(200, { 'content-type': 'application/json' }).write('{"kind"', () => response.destroy())
}

export async function startRecordingServer(): Promise<RecordingServer> {
  const requests: RecordedRequest[] = []
  const replies: Reply[] = []
  const server = createServer(async (request, response) => {
    const { method = '', url = '', headers } = request
    requests.push({ method, url, headers, body: await text(request).catch(() => '') })
    response.sendDate = false
    const send = replies.shift() ?? reply(200, method === 'GET' && /pods(\?|$)/.test(url) ? POD_LIST : POD)
    send(response, request)
  })
  const url = `http://127.0.0.1:${await listenOnLoopback(server)}`
  return { url, requests, replies, close: () => server.close().closeAllConnections() }
}

/**
 * A session whose waits end immediately. It lifts a `KubeClient`'s default timeout, which would end every call. The
 * timers of a held write's probes fire at once too, so a test that writes after a failure needs `waitForServerMs: 0`.
 */
export function instantSession(options: SessionOptions = {}): FreshReadSession {
  let now = 0
  const clock: Clock = {
    now: () => now,
    setTimeout: (callback, ms) => setImmediate(() => ((now += ms), callback())),
    clearTimeout: (handle) => clearImmediate(handle as NodeJS.Immediate),
  }
  return new FreshReadSession({ clock, warn: () => {}, timeoutMs: Infinity, ...options })
}

/** A session that has created the Pod, and adds the pin 7 to every read, whatever its URL. */
export async function pinnedSession(server: RecordingServer): Promise<FreshReadSession> {
  const session = instantSession({ plainReads: 'pin' })
  await session.fetch(server.url + PODS, { method: 'POST', body: '{}' })
  server.requests.length = 0
  return session
}

/**
 * Runs a call, and returns its outcome and requests. The resourceVersion that the session adds is removed from URLs.
 */
export async function record(
  server: RecordingServer,
  replies: readonly Reply[],
  call: () => Promise<unknown>,
): Promise<object> {
  server.replies.splice(0, Infinity, ...replies)
  const outcome = await call().catch(({ name, message, code }: NodeJS.ErrnoException) => ({ name, message, code }))
  const pin = /[?&]resourceVersion=7(&resourceVersionMatch=NotOlderThan)?$/
  return { outcome, requests: server.requests.splice(0).map((sent) => ({ ...sent, url: sent.url.replace(pin, '') })) }
}
