import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import type * as Https from 'node:https'
import { goQuote, messageOf } from '@freshread/core/apiserver'
import { concatBytes } from '../../lib/concat-bytes.ts'
import { parseIp } from '../../lib/go/net.ts'
import { MAX_BODY_BYTES } from '../wire/message.ts'

/** Thrown if a webhook cannot be called or returns an invalid response. */
export class WebhookFailure extends Error {}

export interface HttpResponse {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly body: Uint8Array
}

export interface PostOptions {
  /** The trusted CA certificates, as PEM. Default: the system's. */
  readonly authorities: string | undefined
  /** The name that the server's certificate must match. Default: the URL's host. */
  readonly serverName: string | undefined
  readonly signal: AbortSignal
}

const MAX_REDIRECTS = 10

export const REQUEST_HEADERS: Readonly<Record<string, string>> = {
  'content-type': 'application/json',
  accept: 'application/json, */*',
}

/**
 * Posts JSON over the network, and follows only same-origin redirects. This function needs Node's HTTP client, so it
 * fails in browsers.
 *
 * @throws an Error with Go's message if the connection fails. The caller adds the URL to that message.
 *
 * @throws a {@link WebhookFailure} for an invalid redirect or response body. Its message is already complete.
 */
export async function postJson(address: URL, body: string, options: PostOptions): Promise<HttpResponse> {
  let [at, sent] = [address, body as string | undefined]
  for (let redirects = 1; ; redirects++) {
    const response = await send(at, sent, options)
    const { status, headers } = response
    const { location } = headers
    if (![301, 302, 303, 307, 308].includes(status) || location === undefined) return response
    if (status < 307) sent = undefined
    const refused = (why: string): WebhookFailure =>
      new WebhookFailure(`${sent === undefined ? 'Get' : 'Post'} ${goQuote(location)}: ${why}`)
    if (!URL.canParse(location, at)) throw refused('failed to parse Location header')
    at = new URL(location, at)
    if (at.origin !== address.origin) throw refused(`only redirects to ${address.origin} are followed`)
    if (redirects === MAX_REDIRECTS) throw refused(`stopped after ${MAX_REDIRECTS} redirects`)
  }
}

async function send(address: URL, body: string | undefined, options: PostOptions): Promise<HttpResponse> {
  const { process } = globalThis as { process?: { getBuiltinModule?: (name: string) => unknown } }
  const client = process?.getBuiltinModule?.(`node:${address.protocol.slice(0, -1)}`) as typeof Https | undefined
  if (client === undefined) throw new Error(`${address.origin} cannot be called from here`)
  const { authorities, serverName, signal } = options
  let response: IncomingMessage
  try {
    response = await new Promise((resolve, reject) => {
      const request = client.request(
        address,
        {
          method: body === undefined ? 'GET' : 'POST',
          headers: REQUEST_HEADERS,
          signal,
          ...(authorities !== undefined && { ca: authorities }),
          ...(serverName !== undefined && { servername: serverName }),
        },
        resolve,
      )
      request.on('error', reject)
      request.end(body)
    })
  } catch (error) {
    throw signal.aborted ? signal.reason : new Error(goErrorMessage(error, address, options), { cause: error })
  }
  return { status: response.statusCode ?? 0, headers: response.headers, body: await read(response, signal) }
}

async function read(response: IncomingMessage, signal: AbortSignal): Promise<Uint8Array> {
  try {
    return await readLimited(response as AsyncIterable<Uint8Array>)
  } catch (error) {
    if (error instanceof WebhookFailure) throw error
    if (signal.aborted) throw signal.reason
    const text = 'unexpected error when reading response body. Please retry. Original error: unexpected EOF'
    throw new WebhookFailure(text)
  }
}

/** Reads a response body. If the body exceeds the size limit, it stops reading and throws a {@link WebhookFailure}. */
export async function readLimited(body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Uint8Array[] = []
  let size = 0
  for await (const part of body) {
    size += part.length
    if (size > MAX_BODY_BYTES) throw new WebhookFailure(`the response has more than ${MAX_BODY_BYTES} bytes`)
    parts.push(part)
  }
  return concatBytes(parts)
}

const UNKNOWN_AUTHORITY: ReadonlySet<string> = new Set([
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
])

/** Translates a connection error into Go's message. */
function goErrorMessage(
  error: unknown,
  { hostname, port, protocol }: URL,
  { serverName = hostname }: PostOptions,
): string {
  const { code = '', cert } = error as { code?: string; cert?: { subjectaltname?: string } }
  const at = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`
  const untrusted = 'tls: failed to verify certificate: x509:'
  if (UNKNOWN_AUTHORITY.has(code)) return `${untrusted} certificate signed by unknown authority`
  switch (code) {
    case 'ECONNREFUSED':
      return `dial tcp ${at}: connect: connection refused`
    case 'ENOTFOUND':
      return `dial tcp: lookup ${hostname}: no such host`
    case 'ECONNRESET':
      return 'EOF'
    case 'CERT_HAS_EXPIRED':
      return `${untrusted} certificate has expired or is not yet valid`
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return `${untrusted} ${hostnameError(cert?.subjectaltname ?? '', serverName)}`
    default:
      return messageOf(error)
  }
}

/** Formats the error for a certificate that does not cover the host `wanted`, like Go's `crypto/x509: HostnameError`. */
function hostnameError(names: string, wanted: string): string {
  const kind = parseIp(wanted) === undefined ? 'DNS:' : 'IP Address:'
  const valid = names.split(', ').flatMap((name) => (name.startsWith(kind) ? [name.slice(kind.length)] : []))
  if (valid.length > 0) return `certificate is valid for ${valid.join(', ')}, not ${wanted}`
  return kind === 'DNS:'
    ? `certificate is not valid for any names, but wanted to match ${wanted}`
    : `cannot validate certificate for ${wanted} because it doesn't contain any IP SANs`
}
