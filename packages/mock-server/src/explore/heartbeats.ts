import type { KubeRequest } from '../apiserver/endpoints/wire/message.ts'
import { newRequestInfo } from '../apiserver/endpoints/wire/request-info.ts'
import type { Heartbeats, RunResult } from './scenario.ts'

/** A run that is cut off is taken to be in its steady state after this many requests. */
export const STEADY_AFTER: number = 500

/** Writes to one path that are at least this far apart are a heartbeat, whatever triggers them. */
export const HEARTBEAT_MS: number = 1_000

/** Leaves out the object's name, because an object that another client adds will have the same heartbeat. */
export function kindOfWrite({ method, path }: Pick<KubeRequest, 'method' | 'path'>): string {
  const { apiGroup, resource, subresource } = newRequestInfo(method, path, new Map())
  return `${method} ${apiGroup}/${resource}/${subresource}`
}

/** Finds the heartbeats in a fault-free run. Only a run that reaches the request limit can have any. */
export function findHeartbeats({ trace, requests, isAtRequestLimit }: RunResult): Heartbeats | undefined {
  if (!isAtRequestLimit) return undefined
  const writes = trace.lines.flatMap(({ request: number = 0, time, response }) => {
    const { method = 'GET', path = '' } = requests[number - 1] ?? {}
    const isWrite = response !== undefined && method !== 'GET' && !path.startsWith('/apis/coordination.k8s.io/')
    return isWrite ? [{ number, time, method, path }] : []
  })
  const paths = new Set<string>()
  const lastTimes = new Map<string, number>()
  for (const { number, time, path } of writes) {
    if (number > STEADY_AFTER && time - (lastTimes.get(path) ?? time) >= HEARTBEAT_MS) paths.add(path)
    lastTimes.set(path, time)
  }
  const kinds = new Set(writes.filter(({ path }) => paths.has(path)).map(kindOfWrite))
  return { kinds, afterMs: writes.findLast(({ path }) => !paths.has(path))?.time ?? 0 }
}
