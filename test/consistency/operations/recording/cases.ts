// Chooses which combinations of operation, request, failure and settings to record. Recording all would be too slow.
import type { Interruption, Settings } from '../interruptions.ts'
import { type Case, type Operation, type Run, startsOf } from '../run.ts'
import { FAILURES, HIDING_GATEWAYS, LAGS, OUTAGES } from './faults.ts'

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
  'a list at version 0 after a write': ALL,
}

/** The operations that also run under a steady lag. They cover each way of reading from the watch cache. */
export const UNDER_LAG: readonly string[] = [
  'ResourceClient.list',
  'ResourceClient.watch',
  'ResourceClient.deleteCollection',
  'waitFor (with timeoutMs)',
  'waitForJob (with timeoutMs)',
  'Informer.whenSynced',
  'CacheView.list',
  'wrapFetch, FreshReadSession.request (a read)',
  'a list after a write',
  'a list at version 0 after a write',
  'overlapping lists at version 0 after writes',
  'a fetch at version 0 after a write',
  'an apply of an updated CRD',
]

/** Programs with their own failures. Other operations already cover the usual failures of their requests. */
export const OWN_FAILURES: Readonly<Record<string, readonly Interruption[]>> = {
  'a create that is repeated while unsent': [...OUTAGES, ...HIDING_GATEWAYS],
  'an apply with the default options': [],
  'an apply of an updated CRD': [],
  'an apply of an updated CRD and an invalid object': [],
  'deleteManifests of a Job': [],
  'overlapping lists at version 0 after writes': [],
}

/** The failures that are injected into every request of every operation. */
const COMMON = new Set(['429 for 8 s once', 'lost response once', 'gateway 503 always'])

export function casesOf(operation: Operation, settings: Settings, healthy: Run): Case[] {
  const lags = UNDER_LAG.includes(operation.name) ? LAGS.map((lag) => ({ lag })) : []
  return [...interruptionsOf(operation, settings, healthy), ...lags].map((each) => ({
    ...each,
    settings,
    horizonMs: HORIZON_MS,
  }))
}

function interruptionsOf(operation: Operation, settings: Settings, healthy: Run): Partial<Case>[] {
  const starts = startsOf(operation, healthy)
  // A date retries like the three flags, which meet every failure. It differs under lag, so a sample is enough here.
  if (settings.defaults) {
    const failures = OWN_FAILURES[operation.name] ?? FAILURES.filter(({ name }) => COMMON.has(name))
    return starts.slice(0, 1).flatMap((start) => failures.map((interruption) => ({ interruption, start })))
  }
  return starts.flatMap((start, index) => {
    const isRepeated = starts.slice(0, index).some(({ request }) => request === start.request)
    const isRepresentative = !isRepeated && REPRESENTATIVES[operation.name]?.test(start.request)
    const isSelected = ({ name }: Interruption): boolean => {
      const isBrief = name.endsWith(' once')
      // With `resilient`, inject a permanent failure only at the first request, because it causes hundreds of retries.
      if (settings.resilient) return COMMON.has(name) && (isBrief || index === 0)
      return COMMON.has(name) || (isBrief && index === 0)
    }
    const failures =
      OWN_FAILURES[operation.name] ?? (isRepresentative ? [...FAILURES, ...OUTAGES] : FAILURES.filter(isSelected))
    return failures.map((interruption) => ({ interruption, start }))
  })
}
