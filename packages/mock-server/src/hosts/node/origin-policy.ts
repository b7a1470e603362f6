import { isIP } from 'node:net'
import { corsHeaders, upstreamCorsHeaders } from './cors.ts'
import { isLoopbackName, nameOf } from './loopback.ts'
import { matchesOrigin } from './origin-patterns.ts'

/** The origins and host names that are allowed in addition to loopback. */
export interface OriginPolicy {
  /** The allowed origins, such as `https://app.example`. `*` allows any origin, without credentials. */
  readonly cors: readonly string[]
  /** Patterns for the origins that get kube-apiserver's CORS headers. */
  readonly corsAllowedOrigins?: readonly string[] | undefined
  /** Allowed host names, in addition to `localhost` and IP addresses. */
  readonly hostNames: readonly string[]
}

/** The request headers that the policy reads. */
interface CorsHeaders {
  readonly host?: string | undefined
  readonly origin?: string | undefined
  readonly 'access-control-request-headers'?: string | undefined
}

const ORIGIN = /^[a-z][a-z\d+.-]*:\/\/([^/?#\s]+)$/

/** Whether a string is a serialized origin: scheme, host and non-default port. */
export function isOrigin(text: string): boolean {
  return ORIGIN.test(text) && (!/^https?:/.test(text) || (URL.canParse(text) && new URL(text).origin === text))
}

/**
 * Returns the reason to reject a request, or undefined if the request is allowed. The Origin header is checked because
 * any web page can send requests to a server that needs no credentials. The Host header is checked to prevent DNS
 * rebinding.
 */
export function rejectionReason(
  { cors, corsAllowedOrigins, hostNames }: OriginPolicy,
  { host, origin }: CorsHeaders,
): string | undefined {
  if (host !== undefined && !isAllowedHost(nameOf(host), hostNames)) {
    return `host name ${JSON.stringify(nameOf(host))} is not allowed: add it with --host-name (option hostNames)`
  }
  if (origin === undefined || isLocalOrigin(origin, host) || cors.includes(origin) || cors.includes('*')) {
    return undefined
  }
  if (matchesOrigin(corsAllowedOrigins, origin)) return undefined
  const flag = corsAllowedOrigins?.length
    ? '--cors-allowed-origins (option corsAllowedOrigins)'
    : '--cors (option cors)'
  return `origin ${JSON.stringify(origin)} is not allowed: add it with ${flag}`
}

/** The CORS response headers for an allowed request. */
export function corsHeadersFor(
  { cors, corsAllowedOrigins }: OriginPolicy,
  headers: CorsHeaders,
): Record<string, string> {
  const { host, origin, 'access-control-request-headers': requested } = headers
  if (origin === undefined) return {}
  if (matchesOrigin(corsAllowedOrigins, origin)) return upstreamCorsHeaders(origin)
  // With patterns, a local page must match too. Otherwise, a mistyped pattern would silently expose every header to it.
  if (corsAllowedOrigins?.length && !cors.includes(origin) && !cors.includes('*')) return {}
  const isNamed = isLocalOrigin(origin, host) || cors.includes(origin)
  return corsHeaders(isNamed ? origin : '*', requested)
}

/**
 * Whether the name in a Host header is allowed. Every IP address is allowed, because a DNS rebinding attack needs a
 * host name. Clients can therefore use any address of a container's published port.
 */
function isAllowedHost(name: string, hostNames: readonly string[]): boolean {
  return isIP(name.replace(/^\[|\]$/g, '')) !== 0 || isLoopbackName(name) || hostNames.includes(name)
}

function isLocalOrigin(origin: string, host: string | undefined): boolean {
  const authority = URL.parse(origin)?.host
  return authority !== undefined && (authority === host?.toLowerCase() || isLoopbackName(nameOf(authority)))
}
