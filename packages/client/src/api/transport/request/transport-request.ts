// Converts a `KubeRequest` to the request that an HTTP library receives.
import type { TransportRequest } from '../../../adapters/http-transport.ts'
import type { KubeRequest } from '../kube-request.ts'

export function toTransportRequest(
  request: KubeRequest,
  headers: Record<string, string>,
  body: string | undefined,
  signal: AbortSignal | undefined,
): TransportRequest {
  return {
    method: request.method,
    headers,
    ...(body !== undefined && { body }),
    ...(signal && { signal }),
  }
}

/** Returns a copy of the headers with `Accept`, and with `Content-Type` if there is a body. */
export function withMediaTypes(
  given: Record<string, string>,
  request: KubeRequest,
  body: string | undefined,
): Record<string, string> {
  const headers: Record<string, string> = { ...given, accept: mediaType(request.accept) }
  if (body !== undefined) headers['content-type'] = mediaType(request.contentType)
  return headers
}

/** Trims a caller's value, or throws a TypeError for an invalid one, as `fetch` does. */
function mediaType(given = 'application/json'): string {
  return /^[!-~]+$/.test(given) ? given : new Headers({ accept: given }).get('accept')!
}
