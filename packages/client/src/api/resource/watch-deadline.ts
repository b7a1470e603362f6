import { monotonicNow, nextTask, startWatchdog } from '../../lib/clock.ts'
import type { FreshReadSession, RequestEvent } from '../../session/index.ts'

/** Extra time for the response to begin, because the server may queue a watch before its timeout starts. */
const OPENING_GRACE_MS = 30_000
/** How long a watch may stay silent after its `timeoutSeconds` have passed, before the client ends it. */
const GRACE_MS = 5000

const ATTEMPT_EVENTS = ['try', 'retry', 'wait'] as const

/** Thrown if a watch stays open and silent past its `timeoutSeconds`, which suggests a stuck proxy. */
export class WatchTimeout extends Error {}

/** Enforces a watch's `timeoutSeconds` in the client. A slow consumer still receives the events that have arrived. */
export class WatchDeadline {
  readonly #session: FreshReadSession
  readonly #timeoutSeconds: number
  #endsAt: number | undefined

  constructor(session: FreshReadSession, timeoutSeconds: number) {
    this.#session = session
    this.#timeoutSeconds = timeoutSeconds
  }

  /**
   * Awaits `pending`, but rejects with a {@link WatchTimeout} at the deadline. Call it first to await the response, and
   * then for each read of events.
   */
  readonly limit = async <T>(pending: Promise<T>): Promise<T> => {
    const session = this.#session
    const { clock } = session.options
    const timeoutMs = this.#timeoutSeconds * 1000
    let cancelTimer: (() => void) | undefined
    let expireAfter!: (ms: number) => void
    const timedOut = new Promise<never>((_, reject) => {
      // Wait two event loop turns before failing, so that events that have already arrived are read first. The timer
      // can fire ahead of them if the event loop was blocked or a fake clock jumped.
      const expire = (): void => nextTask(() => nextTask(() => reject(new WatchTimeout())))
      expireAfter = (ms): void => {
        cancelTimer?.()
        cancelTimer = startWatchdog(clock, expire, ms)
      }
    })
    // Restart the timer whenever the session retries the watch. The watch is recognized only by its `timeoutSeconds`,
    // so another watch with the same value also restarts the timer.
    const inFlight = new Set<object>()
    const onAttempt = ({ request, delayMs }: RequestEvent & { readonly delayMs?: number }): void => {
      if (this.#endsAt !== undefined || Number(request.query.get('timeoutSeconds')) !== this.#timeoutSeconds) return
      if (delayMs === undefined) inFlight.add(request)
      else inFlight.delete(request)
      // Stop the timer between attempts, because a retry may be queued for much longer than its delay.
      if (inFlight.size === 0) cancelTimer?.()
      else expireAfter((delayMs ?? 0) + timeoutMs + OPENING_GRACE_MS)
    }
    if (this.#endsAt === undefined) for (const event of ATTEMPT_EVENTS) session.on(event, onAttempt)
    else expireAfter(Math.max(this.#endsAt - monotonicNow(clock), 0) + GRACE_MS)
    try {
      return await Promise.race([pending, timedOut])
    } finally {
      cancelTimer?.()
      for (const event of ATTEMPT_EVENTS) session.off(event, onAttempt)
      this.#endsAt ??= monotonicNow(clock) + timeoutMs
    }
  }
}
