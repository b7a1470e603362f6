// A library above the session, such as axios-retry or ky, sends each of its attempts as a new call. The error of the last
// must not hide that an earlier one may have been applied.
import { monotonicNow } from '../../lib/clock.ts'
import { digest } from '../../lib/digest.ts'
import { LruMap } from '../../lib/lru-map.ts'
import type { Answered } from '../exchange.ts'
import type { Call } from './call.ts'

const MAX_WRITES = 10_000
/** Longer than such a library's delays. */
const MEMORY_MS = 300_000

/** The recent writes of a session whose outcome is unknown. */
export class DoubtfulWrites {
  readonly #failedAt = new LruMap<number>(MAX_WRITES)

  /** Records a failed call. Returns whether it, or an identical one shortly before, may have been applied. */
  record({ exchange, settings }: Call<Answered>, isInDoubt: boolean): boolean {
    const { method, url, body, isOutermost } = exchange
    // A `KubeClient` sends a refused write again by itself, for example after a 401, and may edit it first.
    if (isOutermost && !settings.idempotent) return isInDoubt
    const key = digest(`${method} ${url} ${typeof body === 'string' && !isOutermost ? body : ''}`)
    const now = monotonicNow(settings.clock)
    if (!isInDoubt && now - (this.#failedAt.get(key) ?? -Infinity) > MEMORY_MS) return false
    this.#failedAt.set(key, now)
    return true
  }
}
