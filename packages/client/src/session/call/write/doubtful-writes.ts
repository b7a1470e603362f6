// A retry library above the session, such as axios-retry or ky, sends each attempt as a new call. This file links those
// calls, so that the final error still reports that an earlier attempt may have been applied.
import { digest } from '../../../lib/digest.ts'
import { LruMap } from '../../../lib/lru-map.ts'
import { jsonOf } from '../../../lib/platform.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { metadataOf } from '../../../facts/observe-stream.ts'
import type { Call } from '../call.ts'

const MAX_WRITES = 10_000
/** How long a failed write is remembered. This exceeds the delays of retry libraries. */
const MEMORY_MS = 300_000

/** The recent writes of a session whose outcome is unknown. */
export class DoubtfulWrites {
  readonly #failedAt = new LruMap<number>(MAX_WRITES)

  /** Records a failed call. Returns whether it, or an identical one shortly before, may have been applied. */
  record({ exchange, settings, time, context }: Call<AdapterResponse>, isInDoubt: boolean): boolean {
    const { method, url, body } = exchange
    const isOutermost = exchange.client !== undefined
    // Track a `KubeClient`'s write only if it is idempotent. The client never resends any other write that may have
    // been applied.
    if (isOutermost && !settings.idempotent) return isInDoubt
    // A `KubeClient` may edit the body before resending it, so only the name counts, which a create's URL lacks.
    const created = isOutermost && method === 'POST' ? metadataOf(jsonOf(body)) : undefined
    const identity = isOutermost ? created?.name || created?.generateName : body
    const key = digest(`${method} ${url} ${typeof identity === 'string' ? identity : ''}`)
    const { now } = time
    const isRecent = (each: string): boolean => now - (this.#failedAt.get(each) ?? -Infinity) <= MEMORY_MS
    if (!isInDoubt && !isRecent(key)) return false
    if (body && typeof body !== 'string' && !isOutermost) {
      // These bodies share `key`, so a second key tells the writes that `close()` has ended from those with other
      // bytes. An unread stream could equal any body, and a form's bytes differ between attempts.
      const isComparable = ArrayBuffer.isView(body) && exchange.contentType?.includes('json')
      const bytesKey = `${key} ${isComparable ? digest(new TextDecoder().decode(body)) : ''}`
      if (isInDoubt || isRecent(bytesKey) || isRecent(`${key} `)) this.#failedAt.set(bytesKey, now)
      else if (isComparable && context.closer.isClosed) return false
    }
    this.#failedAt.set(key, now)
    return true
  }
}
