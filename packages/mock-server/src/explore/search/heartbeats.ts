import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import { isLeasePath, type RequestLabels } from '../report/request-labels.ts'
import type { Heartbeats, RunResult } from '../scenario.ts'

/** After this many requests, a program that never stops sending is assumed to have finished its start-up work. */
export const STEADY_AFTER: number = 500

/**
 * Repeated writes to one path count as a heartbeat if they are at least this many milliseconds apart, regardless of
 * what triggers them.
 */
export const HEARTBEAT_MS: number = 1_000

/**
 * Returns a key that groups writes by method, resource and subresource. The key omits the object's name, so that a
 * known heartbeat is also recognized on objects that are created later.
 */
export function kindOfWrite(method: string, { apiGroup, resource, subresource }: RequestInfo): string {
  return `${method} ${apiGroup}/${resource}/${subresource}`
}

/**
 * Finds the heartbeats (endless periodic writes) in a fault-free run. A program with a heartbeat never stops sending
 * requests, so this returns undefined if the run ended before the request limit.
 */
export function findHeartbeats(
  { trace, requests, isAtRequestLimit }: RunResult,
  labels: RequestLabels,
): Heartbeats | undefined {
  if (!isAtRequestLimit) return undefined
  const writes = trace.lines.flatMap(({ request: number = 0, time, response }) => {
    const request = requests[number - 1]
    if (!request || response === undefined || request.method === 'GET' || isLeasePath(request.path)) return []
    return [{ number, time, path: request.path, kind: kindOfWrite(request.method, labels.of(request).info) }]
  })
  const paths = new Set<string>()
  const lastTimes = new Map<string, number>()
  for (const { number, time, path } of writes) {
    if (number > STEADY_AFTER && time - (lastTimes.get(path) ?? time) >= HEARTBEAT_MS) paths.add(path)
    lastTimes.set(path, time)
  }
  const kinds = new Set(writes.filter(({ path }) => paths.has(path)).map(({ kind }) => kind))
  return { kinds, afterMs: writes.findLast(({ path }) => !paths.has(path))?.time ?? 0 }
}
