import { toFetchResponse } from '../../adapters/http-transport.ts'
import type { KubeClient } from '../../api/kube-client.ts'
import { sendRawRequest } from '../../api/transport/connection/raw-request.ts'
import { transportOf } from '../../api/transport/transport.ts'
import { messageOf } from '../../lib/platform.ts'
import { logWarning } from '../../lib/warnings.ts'
import { FLOW_SCHEMA_HEADER } from '../../protocol/headers.ts'
import { asksForStream } from '../../protocol/request-path.ts'
import { Refusal } from './refusal.ts'

/** Only these headers are forwarded. Others could carry credentials, cookies, impersonation or the server's address. */
const REQUEST_HEADERS: readonly string[] = ['accept', 'content-type']
const RESPONSE_HEADERS: readonly string[] = ['content-type', 'retry-after', 'warning', 'audit-id', FLOW_SCHEMA_HEADER]

const FIXED_HEADERS = {
  // A response is specific to one user, so it must not be cached.
  'cache-control': 'no-store',
  'x-accel-buffering': 'no',
  // Pod logs are untrusted text served from the application's origin, so the browser must never execute them.
  'x-content-type-options': 'nosniff',
  'content-security-policy': "sandbox; default-src 'none'",
} as const

/** `no-transform` turns off compression, which would buffer a stream's events. */
const STREAM_HEADERS = { 'cache-control': 'no-store, no-transform' } as const

/** Sends a checked request once, as the client's user. Pins and retries are left to the page's session. */
export async function forward(
  client: KubeClient,
  { method, headers, signal }: Request,
  target: string,
  body: Uint8Array<ArrayBuffer> | undefined,
): Promise<Response> {
  const transport = transportOf(client)
  const { session } = transport
  const fail = (cause: string): Refusal => {
    if (!signal.aborted)
      logWarning(session, 'proxy', `createKubeProxy: ${method} ${target.split('?')[0]} failed: ${cause}`)
    return new Refusal(502, "The proxy got no usable response from the API server; see your server's log")
  }
  const request = { method, target, headers: pick(headers, REQUEST_HEADERS), body, signal, redirect: 'manual' } as const
  const response = await sendRawRequest(transport, request)
    .then(toFetchResponse)
    .catch((error: unknown) => {
      throw fail(messageOf(error))
    })
  const { status } = response
  if (status < 200 || (status >= 300 && status < 400) || status > 599) {
    response.body?.cancel().catch(() => {})
    throw fail(`the server responded with ${status}, and redirects are not followed`)
  }
  const responseHeaders = {
    ...pick(response.headers, RESPONSE_HEADERS),
    ...FIXED_HEADERS,
    ...(mayBeStream(target, response) && STREAM_HEADERS),
  }
  return new Response(response.body && relay(response.body, signal), { status, headers: responseHeaders })
}

/** Whether a response may be a stream. Returns false only for API objects, and for logs requested without `follow`. */
function mayBeStream(target: string, { headers }: Response): boolean {
  if (asksForStream(target)) return true
  return !target.split('?')[0]!.endsWith('/log') && !headers.get('content-type')?.startsWith('application/')
}

function pick(headers: Headers, names: readonly string[]): Record<string, string> {
  return Object.fromEntries([...headers].filter(([name]) => names.includes(name)))
}

/** Relays a response body with backpressure: it reads from the API server only when the web server pulls. */
function relay(body: ReadableStream<Uint8Array>, pageLeft: AbortSignal): ReadableStream<Uint8Array> {
  const reader = body.getReader()
  return new ReadableStream({
    // Send an empty chunk to flush the headers. Servers such as Next.js wait for a chunk, and a quiet watch has none.
    start: (output) => output.enqueue(new Uint8Array()),
    async pull(output) {
      const next = await reader.read().catch((error: unknown) => {
        // End the stream normally if the page has disconnected, or the web server would log an error.
        if (!pageLeft.aborted) throw error
      })
      if (!next || next.done) output.close()
      else output.enqueue(next.value)
    },
    cancel: (reason) => reader.cancel(reason).catch(() => {}),
  })
}
