import type { Clock, FeatureName } from '@freshread/core'
import type { ResponseHeaders, WarningRecorder } from './headers.ts'
import type { Query } from './query.ts'
import { canCompress } from './compression.ts'

/** The request state that is needed to write a response. */
export interface ResponseContext {
  /** The request's headers, names in lower case. */
  readonly requestHeaders: Readonly<Record<string, string | undefined>>
  readonly query: Query
  /** The headers to send with any response to this request. */
  readonly headers: ResponseHeaders
  readonly warnings: WarningRecorder
  readonly clock: Clock
  /** Whether the client is in this process, in which case the response is not compressed and lists are not streamed. */
  readonly local?: boolean | undefined
  /** Whether a feature gate is enabled. If this function is omitted, all gates count as enabled. */
  readonly enabled?: ((gate: FeatureName) => boolean) | undefined
}

/** Merges the context's response headers, its warnings and `headers`. */
export function responseHeaders(context: ResponseContext, headers: ResponseHeaders): ResponseHeaders {
  const warnings = context.warnings.headers()
  return { ...context.headers, ...(warnings.length > 0 && { warning: warnings }), ...headers }
}

/**
 * Whether the client accepts gzip and the server has it enabled
 * (`pkg/endpoints/handlers/responsewriters: ContentEncodingSupported`).
 *
 * @param gate the feature gate that enables compression for this type of response
 */
export function acceptsGzip(
  context: ResponseContext,
  gate: 'APIResponseCompression' | 'WatchListCompression' = 'APIResponseCompression',
): boolean {
  if (!canCompress || context.local === true || context.enabled?.(gate) === false) return false
  const header = context.requestHeaders['accept-encoding'] ?? ''
  // kube-apiserver requires an exact match, so `gzip;q=1` does not count.
  return header.split(',').some((coding) => coding.trim() === 'gzip')
}
