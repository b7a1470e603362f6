// Chooses which combinations of operation, request, failure and settings to record. Recording all would be too slow.
import type { Interruption, Settings } from '../interruptions.ts'
import { type Case, type Operation, type Run, startsOf } from '../run.ts'
import { FAILURES } from './faults.ts'

/** Longer than every operation's timeout. */
const HORIZON_MS = 160_000
const ALL = /^/

/**
 * One operation for each retry mechanism. Its requests that match the pattern are tested with every failure and
 * setting.
 */
export const REPRESENTATIVES: Readonly<Record<string, RegExp>> = {
  'KubeClient.kind': ALL,
  'ResourceClient.get': ALL,
  'ResourceClient.list': ALL,
  'ResourceClient.watch': ALL,
  'ResourceClient.create': ALL,
  'ResourceClient.patch (idempotent)': ALL,
  'ResourceClient.deleteCollection': ALL,
  evictPod: ALL,
  'KubeClient.apply': /^PATCH/,
  'CacheView.list (access review)': ALL,
  execInPod: /^WS/,
  'waitFor (with timeoutMs)': ALL,
  waitForCondition: /\/a$/,
  'waitForJob (with timeoutMs)': /pods/,
  'EventRecorder.normal, EventRecorder.flush': ALL,
  'Informer.whenSynced': /limit/,
  'CacheView.get': ALL,
  'LeaderElector.run': /^POST/,
  followLogs: /\/a$|follow/,
  'wrapFetch, FreshReadSession.request (a read)': ALL,
  'attachFreshRead (a read)': ALL,
  'attachFreshRead (a write)': ALL,
  'freshReadInterceptor (a read)': ALL,
  'freshReadInterceptor (a write)': ALL,
  'a list after a write': ALL,
}

/** The failures that are injected into every request of every operation. */
const COMMON = new Set(['429 for 8 s once', 'lost response once', 'gateway 503 always'])

export function casesOf(operation: Operation, settings: Settings, healthy: Run): Case[] {
  const starts = startsOf(operation, healthy)
  return starts.flatMap((start, index) => {
    const isRepeated = starts.slice(0, index).some(({ request }) => request === start.request)
    const isRepresentative = !isRepeated && REPRESENTATIVES[operation.name]?.test(start.request)
    const isSelected = ({ name }: Interruption): boolean => {
      if (isRepresentative) return true
      const isBrief = name.endsWith(' once')
      // With `resilient`, inject a permanent failure only at the first request, because it causes hundreds of retries.
      if (settings.resilient) return COMMON.has(name) && (isBrief || index === 0)
      return COMMON.has(name) || (isBrief && index === 0)
    }
    return FAILURES.filter(isSelected).map((interruption) => ({ settings, interruption, start, horizonMs: HORIZON_MS }))
  })
}
