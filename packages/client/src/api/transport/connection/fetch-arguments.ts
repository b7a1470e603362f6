import { FetchRequest, type FreshRequestInit } from '../../../adapters/fetch/request.ts'
import { type RawRequest, refuseIdentityHeaders, targetBelow } from './raw-request.ts'

/** The transport sets these itself. `host` could lead a gateway to another server, and HTTP/2 forbids the others. */
const CONNECTION_HEADER =
  /^(host|(proxy-)?connection|content-length|expect|http2-settings|keep-alive|te|transfer-encoding|upgrade)$/

/**
 * Converts the arguments of `fetch`, and starts to read the body.
 *
 * @throws TypeError for a URL outside `baseURL`, or a header that authenticates or impersonates
 */
export function toRawRequest(baseURL: string, input: string | URL | Request, init?: FreshRequestInit): RawRequest {
  const given = new FetchRequest(input, init)
  const request = typeof input === 'object' && 'method' in input ? input : undefined
  const target = targetBelow(baseURL, given.url)
  const method = given.method.toUpperCase()
  const headers: Record<string, string> = { accept: '*/*' }
  for (const [name, value] of given.headers) if (!CONNECTION_HEADER.test(name)) headers[name] = value
  refuseIdentityHeaders(Object.keys(headers))
  if (given.init.dispatcher ?? given.init.agent)
    throw new TypeError('KubeClient: a request cannot choose its dispatcher; pass "ca", "cert" and "key" to connect()')

  const { body: content, redirect = request?.redirect ?? 'follow' } = given.init
  const hasBody = !/^(GET|HEAD)$/.test(method)
  if (content && !hasBody) throw new TypeError(`KubeClient: a ${method} cannot have a body; remove it, or set "method"`)
  // Firefox has no `Request.body`, so only `null` shows that there is none.
  const source = content ?? (hasBody && request?.body !== null ? request : undefined)
  const raw = { method, target, headers, signal: given.signal ?? undefined, redirect }
  if (source === undefined) return raw
  const buffered = typeof source === 'string' ? undefined : source === request ? request : new Response(content)
  headers['content-type'] ??= buffered?.headers.get('content-type') ?? 'application/json'
  return { ...raw, body: buffered ? bytesOf(buffered) : (source as string) }
}

/** Buffers a body, so that every attempt can send it. */
function bytesOf(source: Request | Response): Promise<Uint8Array<ArrayBuffer>> {
  const bytes = source.arrayBuffer().then((buffer) => new Uint8Array(buffer))
  // The attempt reports an unreadable body, but the call may end before it.
  bytes.catch(() => {})
  return bytes
}
