// A client may repeat a read whose version got a 504. The result need not include changes from after the first attempt, so
// the journal judges it by that attempt's backlog. Nothing marks a request as a retry, so it is recognized by its
// selection, its version and its time.
import type { RequestContext } from '../apiserver/request/request-context.ts'
import type { CacheBacklog, FirstAttempt } from '../apiserver/request/scope.ts'
import type { KubeResponse } from '../apiserver/wire/message.ts'
import { firstValue } from '../apiserver/wire/query.ts'
import type { RequestInfo } from '../apiserver/wire/request-info.ts'
import type { JournalEntry } from './journal.ts'

/** Many clients never send such a retry. */
const MAX_EXPECTED = 1000
/** A timer can fire slightly early. */
const EARLY_MS = 10
/** A client's jitter can lengthen a Retry-After by this factor. */
const MAX_JITTER = 1.5
/** Allows for a backoff and a busy machine. */
const LATE_MS = 3500

interface ExpectedRetry {
  readonly selection: string
  readonly first: FirstAttempt
  /** The version of the latest attempt, or `undefined` if that was consistent. */
  readonly version: number | undefined
  readonly dueAt: number
  readonly overdueAt: number
  /** After a reset, a similar read belongs to another test. */
  readonly storageReplaced: AbortSignal
}

export class RetriedReads {
  readonly #backlogOf: (info: RequestInfo) => CacheBacklog | undefined
  #expected: ExpectedRetry[] = []

  constructor(backlogOf: (info: RequestInfo) => CacheBacklog | undefined) {
    this.#backlogOf = backlogOf
  }

  /** Sets `trace.firstAttempt` if the request is a retry. Call the returned function once `entry` is complete. */
  begin(
    call: RequestContext,
    entry: JournalEntry,
    storageReplaced: AbortSignal,
  ): ((response: KubeResponse) => void) | undefined {
    if ((entry.verb !== 'get' && entry.verb !== 'list') || entry.resourceVersion === '0') return undefined
    const version = entry.resourceVersion ? Number(entry.resourceVersion) : undefined
    const candidates = this.#candidates(call, version, entry.time)
    // In doubt, assume the oldest read, so that a correct result is not marked as stale.
    const [oldest] = candidates.map(({ first }) => first).sort((a, b) => a.version - b.version)
    if (oldest) call.trace.firstAttempt = oldest
    const first = oldest ?? (version && { version, backlog: this.#backlogOf(call.info) })
    if (!first) return undefined
    return ({ status, headers }) => {
      const continues = oldest ? status === 408 || status >= 429 : status === 504
      const now = entry.time + entry.durationMs
      const retried = candidates.findLast((each) => each.version === version) ?? candidates.at(-1)
      // This read may have come from another caller. While the cache still lags, leave time for the real retry.
      const ended = new Set(candidates.filter((each) => now > each.overdueAt || (each === retried && !continues)))
      this.#expected = this.#expected.filter((each) => !ended.has(each))
      if (!continues) return
      const delayMs = 1000 * (Number(headers['retry-after']) || 0)
      const times = { dueAt: now + delayMs - EARLY_MS, overdueAt: now + MAX_JITTER * delayMs }
      this.#expected.push({ selection: selectionOf(call), first, version, storageReplaced, ...times })
      if (this.#expected.length > MAX_EXPECTED) this.#expected.shift()
    }
  }

  #candidates(call: RequestContext, version: number | undefined, now: number): ExpectedRetry[] {
    if (this.#expected.length === 0) return []
    this.#expected = this.#expected.filter((each) => !each.storageReplaced.aborted && now <= each.overdueAt + LATE_MS)
    const selection = selectionOf(call)
    const candidates = this.#expected.filter((each) => each.selection === selection)
    // A client that falls back to a consistent read does not wait first.
    if (version === undefined) return candidates
    return candidates.filter(({ first, dueAt }) => now >= dueAt && version >= first.version)
  }
}

function selectionOf({ info, context: { query } }: RequestContext): string {
  return JSON.stringify([info.path, firstValue(query, 'labelSelector'), firstValue(query, 'fieldSelector')])
}
