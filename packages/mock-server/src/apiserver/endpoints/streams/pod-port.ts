import { messageOf } from '@freshread/core/apiserver'
import { iterateStream } from '../../../lib/iterate-stream.ts'
import type { ByteConnection, PortListener } from '../../node-runtime.ts'
import { ByteQueue, copy, untilAborted } from './byte-streams.ts'
import {
  asRequestBody,
  createRequest,
  encodeChunk,
  encodeHead,
  parseMessages,
  responseHasBody,
  type HttpMessage,
} from './http-codec.ts'

// Port-forward sends raw bytes to a pod's port, and the proxy sends HTTP requests. The port's listener may handle either
// raw connections or HTTP requests, so this file converts between the two.

type HttpListener = Extract<PortListener, { fetch: unknown }>

/** Connects to a pod's port, sends `input`, and returns the pod's output. Aborting `signal` resets the connection. */
export function connectToPort(
  listener: PortListener,
  input: ReadableStream<Uint8Array>,
  signal: AbortSignal,
): ReadableStream<Uint8Array> {
  let reset!: (error: unknown) => void
  const output = new TransformStream<Uint8Array, Uint8Array>({
    start: (controller) => void (reset = (error) => controller.error(error)),
  })
  const connection = { readable: input, writable: output.writable }
  const serve = async (): Promise<unknown> =>
    'connect' in listener ? listener.connect(connection) : serveHttp(listener, connection, signal)
  serve().catch(reset)
  return output.readable
}

/** Sends one HTTP request to a pod's port. The caller must abort `signal` after reading the response. */
export async function fetchFromPort(listener: PortListener, request: Request, signal: AbortSignal): Promise<Response> {
  if ('fetch' in listener) return untilAborted(callHandler(listener, request), signal)
  const input = new ByteQueue()
  for (const part of await encodeRequest(request)) input.push(part)
  signal.addEventListener('abort', () => input.close())
  const output = connectToPort(listener, input.readable, signal).pipeThrough(new TransformStream(), { signal })
  const responses = parseMessages('RESPONSE', output).getReader()
  for (let next = await responses.read(); !next.done; next = await responses.read()) {
    const { status, headers, body } = next.value
    if (status >= 200) return new Response(responseHasBody(request.method, status) ? body : null, { status, headers })
  }
  throw new Error('EOF')
}

async function encodeRequest(request: Request): Promise<Uint8Array[]> {
  const { host, pathname, search } = new URL(request.url)
  const body = new Uint8Array(await request.arrayBuffer())
  const headers = new Headers(request.headers)
  headers.set('host', host)
  headers.set('connection', 'close')
  headers.set('content-length', String(body.length))
  return [encodeHead(`${request.method} ${pathname}${search} HTTP/1.1`, headers), body]
}

/** Calls a container's HTTP handler. If the handler throws, returns a 500 with the message, as a web framework would. */
async function callHandler(listener: HttpListener, request: Request): Promise<Response> {
  try {
    const response = await listener.fetch(request)
    if (typeof response?.status !== 'number') throw new TypeError('The port handler must return a Response')
    return response
  } catch (error) {
    return new Response(`${messageOf(error)}\n`, { status: 500 })
  }
}

async function serveHttp(listener: HttpListener, connection: ByteConnection, signal: AbortSignal): Promise<void> {
  const writer = connection.writable.getWriter()
  try {
    for await (const message of iterateStream(parseMessages('REQUEST', connection.readable))) {
      const { method, target, headers, body } = message
      if (headers.get('expect') === '100-continue') await writer.write(encodeHead('HTTP/1.1 100 Continue'))
      const url = target.startsWith('/') ? `http://${headers.get('host') ?? 'localhost'}${target}` : target
      const request = createRequest(url, { method, headers, body: await asRequestBody(body), signal })
      const response = await callHandler(listener, request)
      if (!(await writeResponse(writer, message, response, signal))) break
    }
  } catch {
    await writer.write(encodeHead('HTTP/1.1 400 Bad Request', [['connection', 'close']]))
  }
  await writer.close()
}

/** Writes a response, and returns whether the connection can be reused for another request. */
async function writeResponse(
  writer: WritableStreamDefaultWriter<Uint8Array>,
  { method, keepAlive }: HttpMessage,
  response: Response,
  signal: AbortSignal,
): Promise<boolean> {
  const hasBody = responseHasBody(method, response.status)
  const headers = new Headers(response.headers)
  const isChunked = hasBody && keepAlive && !headers.has('content-length')
  if (isChunked) headers.set('transfer-encoding', 'chunked')
  else headers.delete('transfer-encoding')
  if (!keepAlive) headers.set('connection', 'close')
  const write = async (data: Uint8Array): Promise<void> => {
    if (data.length > 0) await writer.write(isChunked ? encodeChunk(data) : data)
  }
  const reason = response.statusText || (response.status === 200 ? 'OK' : '')
  try {
    await writer.write(encodeHead(`HTTP/1.1 ${response.status} ${reason}`, headers))
    if (hasBody && response.body !== null) await copy(response.body, write, signal)
    if (isChunked) await writer.write(encodeChunk(new Uint8Array(0)))
    return headers.get('connection') !== 'close'
  } catch {
    // Have the caller close the connection, which signals to the client that the body is incomplete.
    return false
  }
}
