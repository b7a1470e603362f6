const EXPOSED = 'Retry-After, Warning, Server-Timing, Audit-Id, Location, X-Kubernetes-PF-FlowSchema-UID'
const METHODS = 'GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS'

/** Whether a request is a CORS preflight. */
export function isPreflight(method: string, headers: Readonly<Record<string, unknown>>): boolean {
  return (
    method === 'OPTIONS' && headers['origin'] !== undefined && headers['access-control-request-method'] !== undefined
  )
}

/**
 * The CORS response headers that let pages of `origin` call the API and read headers such as Server-Timing. Empty if
 * there is no origin. The origin `*` allows any page, but without credentials.
 */
export function corsHeaders(
  origin: string | undefined,
  requestedHeaders?: string | string[] | undefined,
): Record<string, string> {
  if (origin === undefined) return {}
  return {
    'access-control-allow-origin': origin,
    ...(origin !== '*' && { 'access-control-allow-credentials': 'true' }),
    'access-control-allow-methods': METHODS,
    'access-control-allow-headers':
      requestedHeaders === undefined ? 'Content-Type, Authorization' : String(requestedHeaders),
    'access-control-expose-headers': EXPOSED,
    'access-control-max-age': '600',
    vary: 'Origin',
  }
}

/** The exact CORS headers that kube-apiserver sends to an allowed origin (`filters/cors.go`). */
export function upstreamCorsHeaders(origin: string): Record<string, string> {
  return {
    'access-control-allow-origin': origin,
    'access-control-allow-credentials': 'true',
    'access-control-allow-methods': 'POST, GET, OPTIONS, PUT, DELETE, PATCH',
    'access-control-allow-headers':
      'Content-Type, Content-Length, Accept-Encoding, X-CSRF-Token, Authorization, X-Requested-With, If-Modified-Since',
    'access-control-expose-headers': 'Date',
  }
}
