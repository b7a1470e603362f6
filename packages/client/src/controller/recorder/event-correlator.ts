import { LruMap } from '../../lib/lru-map.ts'
import { digest } from '../../lib/digest.ts'

// The limits of client-go's event correlator.
const BURST = 25
const REFILL_MS = 300_000
const MAX_SIMILAR = 10
const SIMILAR_WITHIN_MS = 600_000

/** Repeated occurrences that are recorded as one Event with a count. */
export interface EventSeries {
  readonly firstTime: number
  count: number
  /** Set once the Event has been created. */
  name?: string
}

export interface EventDetails {
  readonly reason: string
  readonly message: string
  readonly fieldPath: string | undefined
  readonly time: number
}

/** Counts, combines and limits the Events of one source, object and type, as client-go does. */
export class EventCorrelator {
  readonly #series = new LruMap<EventSeries>(BURST)
  /** The recent distinct messages for each reason. They are stored as hashes, because a message can be long. */
  readonly #similar = new LruMap<{ readonly messages: Set<string>; readonly time: number }>(BURST)
  #tokens = BURST
  #refilledAt = -Infinity

  /** Returns the Event to write, or `undefined` if it is rate-limited. Either way, the series' count increases. */
  correlate(details: EventDetails): { readonly series: EventSeries; readonly message: string } | undefined {
    const { reason, message, fieldPath, time } = details
    const messageHash = digest(String(message))
    const isCombined = this.#isOneOfMany(details, messageHash)
    const key = JSON.stringify(isCombined ? [reason] : [reason, messageHash, fieldPath])
    const series = this.#series.getOrInsertComputed(key, () => ({ firstTime: time, count: 0 }))
    series.count++
    if (!this.#takeToken(time)) return undefined
    return { series, message: isCombined ? `(combined from similar events): ${message}` : message }
  }

  #isOneOfMany({ reason, time }: EventDetails, messageHash: string): boolean {
    const recent = this.#similar.get(reason)
    const messages = recent && time - recent.time <= SIMILAR_WITHIN_MS ? recent.messages : new Set<string>()
    this.#similar.set(reason, { messages: messages.add(messageHash), time })
    if (messages.size < MAX_SIMILAR) return false
    messages.delete(messages.values().next().value!)
    return true
  }

  #takeToken(time: number): boolean {
    this.#tokens = Math.min(BURST, this.#tokens + Math.max(0, time - this.#refilledAt) / REFILL_MS)
    this.#refilledAt = time
    if (this.#tokens < 1) return false
    this.#tokens--
    return true
  }
}
