import { monotonicNow, nextTask, startWatchdog } from '../../lib/clock.ts'
import type { FreshReadSession } from '../../session/fresh-read-session.ts'
import type { RequestEvent } from '../../session/session-events.ts'

/** The server may queue a request before it starts to count the watch's time. */
const OPENING_GRACE_MS = 30_000
/** An open watch that has outlasted its timeout is kept for as long as its events are closer together than this. */
const GRACE_MS = 5000

const ATTEMPT_EVENTS = ['try', 'retry', 'wait'] as const

/** The server should have ended the watch, so something in between has stopped forwarding it. */
export class WatchOverdue extends Error {}

/** Limits the waits of one watch. It does not count the consumer's time against events that have already arrived. */
export class WatchDeadline {
  readonly #session: FreshReadSession
  readonly #timeoutSeconds: number
  #endsAt: number | undefined

  constructor(session: FreshReadSession, timeoutSeconds: number) {
    this.#session = session
    this.#timeoutSeconds = timeoutSeconds
  }

  /** Settles like `pending`, or rejects with a {@link WatchOverdue}. The first call is for the response, the others for events. */
  readonly limit = async <T>(pending: Promise<T>): Promise<T> => {
    const session = this.#session
    const { clock } = session.options
    const timeoutMs = this.#timeoutSeconds * 1000
    let cancelTimer: (() => void) | undefined
    let expireAfter!: (ms: number) => void
    const overdue = new Promise<never>((_, reject) => {
      // After a blocked event loop or a step of a fake clock, the server's last events may still be unread.
      const expire = (): void => nextTask(() => nextTask(() => reject(new WatchOverdue())))
      expireAfter = (ms): void => {
        cancelTimer?.()
        cancelTimer = startWatchdog(clock, expire, ms)
      }
    })
    // Each attempt has the whole time, from when it is sent. Other watches with this timeout cannot be told apart.
    const inFlight = new Set<object>()
    const onAttempt = ({ request, delayMs }: RequestEvent & { readonly delayMs?: number }): void => {
      if (this.#endsAt !== undefined || Number(request.query.get('timeoutSeconds')) !== this.#timeoutSeconds) return
      if (delayMs === undefined) inFlight.add(request)
      else inFlight.delete(request)
      // A retry may stay in a queue for much longer than its delay.
      if (inFlight.size === 0) cancelTimer?.()
      else expireAfter((delayMs ?? 0) + timeoutMs + OPENING_GRACE_MS)
    }
    if (this.#endsAt === undefined) for (const event of ATTEMPT_EVENTS) session.on(event, onAttempt)
    else expireAfter(Math.max(this.#endsAt - monotonicNow(clock), 0) + GRACE_MS)
    try {
      return await Promise.race([pending, overdue])
    } finally {
      cancelTimer?.()
      for (const event of ATTEMPT_EVENTS) session.off(event, onAttempt)
      this.#endsAt ??= monotonicNow(clock) + timeoutMs
    }
  }
}
