import type { ReadTrace } from '@freshread/core'
import type { KubeResponse } from './message.ts'

/**
 * Returns a `Server-Timing` value that describes how a read was served, or `undefined` if the trace is empty.
 *
 * - `cache` or `storage`: the source of the result.
 * - `wait;dur=812`: the milliseconds spent waiting for the cache to catch up.
 * - `fallback`: the cache did not catch up in time, so storage served the read. With `desc="skipped"`, the read
 *   returned a 429 instead.
 * - `index`: the read used an index.
 */
export function serverTiming(trace: ReadTrace): string | undefined {
  const metrics: string[] = []
  if (trace.source !== undefined) metrics.push(trace.source)
  if (trace.waitedMs !== undefined) metrics.push(`wait;dur=${Math.round(trace.waitedMs * 10) / 10}`)
  if (trace.fallback === 'true') metrics.push('fallback')
  else if (trace.fallback === 'skipped') metrics.push('fallback;desc="skipped"')
  if (trace.index !== undefined && trace.index !== '') metrics.push(`index;desc="${trace.index.replace(/["\\]/g, '')}"`)
  return metrics.length === 0 ? undefined : metrics.join(', ')
}

/**
 * Adds the `Server-Timing` header unless the trace is empty. On an error response, the header shows how long the read
 * waited.
 */
export function withServerTiming(response: KubeResponse, trace: ReadTrace): KubeResponse {
  const timing = serverTiming(trace)
  return timing === undefined ? response : { ...response, headers: { ...response.headers, 'server-timing': timing } }
}
