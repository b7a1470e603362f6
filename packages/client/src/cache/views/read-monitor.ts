import type { Emitter } from '../../lib/emitter.ts'
import { sharedState } from '../../lib/shared-state.ts'
import type { CacheView } from './cache-view.ts'
import type { FallbackReason, ReadTrace } from '../freshness/read-trace.ts'

/** The reads of a `KubeCache`, by outcome. A read of several namespaces counts once. */
export interface KubeCacheStats {
  /** Reads that were served from memory without waiting. */
  readonly fromMemory: number
  /** Reads that were served from memory after waiting for the watch. */
  readonly waited: number
  /** Reads that needed a request, whether it succeeded or not. */
  readonly fromServer: number
}

/**
 * The events of a `KubeCache`. A `fallback` has one of these reasons:
 *
 * - `lookup`: the session knows of a change that the watch might never confirm, such as a conflict. This also happens
 *   with a healthy watch.
 * - `timeout`: the watch did not deliver a change within the read's limit, such as `waitMs`.
 * - `stalled`: an earlier read timed out, and the watch has made no progress since.
 * - `loading`: the first load is slow or has failed.
 * - `disconnected`: the watch is down.
 * - `refused`: the server refuses the watch.
 * - `unversioned`: the API has no numeric resource versions.
 */
export interface KubeCacheEvents {
  /** A read is about to use the server. */
  fallback: (event: {
    readonly view: CacheView
    readonly reason: FallbackReason
    /** How long the read had waited for the watch. */
    readonly waitedMs: number
  }) => void
}

export interface ReadOutcome {
  readonly view: CacheView
  readonly outcome: keyof KubeCacheStats
  readonly reason?: FallbackReason | undefined
  readonly waitedMs: number
}

export type ReadTracer = Pick<ReadMonitor, 'trace'>

/** Counts the reads of one cache, and reports those that use the server. */
export class ReadMonitor {
  readonly stats: Record<keyof KubeCacheStats, number> = { fromMemory: 0, waited: 0, fromServer: 0 }
  /** Metrics listeners, each of which is called once per read. */
  readonly listeners: Set<(outcome: ReadOutcome) => void> = new Set()
  readonly #cache: Emitter<KubeCacheEvents>

  constructor(cache: Emitter<KubeCacheEvents>) {
    this.#cache = cache
    monitors().set(cache, this)
  }

  trace(view: CacheView): ReadTrace {
    let longestMs: number | undefined
    let isCounted = false
    const count = (outcome: keyof KubeCacheStats, reason?: FallbackReason): void => {
      if (isCounted) return
      isCounted = true
      const waitedMs = longestMs ?? 0
      this.stats[outcome]++
      for (const listener of this.listeners) listener({ view, outcome, reason, waitedMs })
      if (reason) this.#cache.emit('fallback', { view, reason, waitedMs })
    }
    return {
      recordWait: (waitedMs) => void (longestMs = Math.max(longestMs ?? 0, waitedMs)),
      recordFallback: (reason) => count('fromServer', reason),
      finish: () => count(longestMs === undefined ? 'fromMemory' : 'waited'),
    }
  }
}

export function findMonitor(cache: object): ReadMonitor | undefined {
  return monitors().get(cache)
}

function monitors(): WeakMap<object, ReadMonitor> {
  return sharedState('readMonitors', () => new WeakMap<object, ReadMonitor>())
}
