import type { KubeClient } from '../../api/kube-client.ts'
import { sendRawRequest } from '../../api/transport/raw-request.ts'
import { transportOf } from '../../api/transport/transport.ts'
import { messageOf } from '../../lib/platform.ts'
import { logWarning } from '../../lib/warnings.ts'
import { asksForStream } from '../../protocol/request-path.ts'
import { Refusal } from './refusal.ts'

/** No other header passes, so none can carry a credential, a cookie, an impersonation or the server's address. */
const REQUEST_HEADERS: readonly string[] = ['accept', 'content-type']
const RESPONSE_HEADERS: readonly string[] = ['content-type', 'retry-after', 'warning', 'audit-id']

const FIXED_HEADERS = {
  // Each response belongs to one user.
  'cache-control': 'no-store',
  'x-accel-buffering': 'no',
  // A log is a stranger's text, served from the application's origin.
  'x-content-type-options': 'nosniff',
  'content-security-policy': "sandbox; default-src 'none'",
} as const

/** Compression would hold back a stream's events. */
const STREAM_HEADERS = { 'cache-control': 'no-store, no-transform' } as const

/** Sends a checked request once, as the client's user. Pins and retries are left to the page's session. */
export async function forward(
  client: KubeClient,
  { method, headers, signal }: Request,
  target: string,
  body: Uint8Array<ArrayBuffer> | undefined,
): Promise<Response> {
  const { session } = transportOf(client)
  const fail = (cause: string): Refusal => {
    if (!signal.aborted)
      logWarning(session, 'proxy', `createKubeProxy: ${method} ${target.split('?')[0]} failed: ${cause}`)
    return new Refusal(502, "The proxy got no usable response from the API server; see your server's log")
  }
  const request = { method, target, headers: pick(headers, REQUEST_HEADERS), body, signal }
  const response = await sendRawRequest(client, request).catch((error: unknown) => {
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

/** Only an API object or a whole log is known to end. Anything else may be a stream. */
function mayBeStream(target: string, { headers }: Response): boolean {
  if (asksForStream(target)) return true
  return !target.split('?')[0]!.endsWith('/log') && !headers.get('content-type')?.startsWith('application/')
}

function pick(headers: Headers, names: readonly string[]): Record<string, string> {
  return Object.fromEntries([...headers].filter(([name]) => names.includes(name)))
}

/** Reads from the API server only when the host asks for more. */
function relay(body: ReadableStream<Uint8Array>, pageLeft: AbortSignal): ReadableStream<Uint8Array> {
  const reader = body.getReader()
  return new ReadableStream({
    // Some hosts, such as Next.js, send the headers only with the first chunk, and a quiet watch has none.
    start: (output) => output.enqueue(new Uint8Array()),
    async pull(output) {
      const next = await reader.read().catch((error: unknown) => {
        // Hosts log a failed stream, but a page that leaves is routine.
        if (!pageLeft.aborted) throw error
      })
      if (!next || next.done) output.close()
      else output.enqueue(next.value)
    },
    cancel: (reason) => reader.cancel(reason).catch(() => {}),
  })
}
