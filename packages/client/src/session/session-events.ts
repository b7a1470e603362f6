import type { DeprecatedThrottleDetails } from '../compat/deprecated-members.ts'
import type { Emitter } from '../lib/emitter.ts'
import type { RequestInfo } from '../protocol/request-path.ts'
import type { Outcome } from '../retry/classify.ts'
import type { GiveUpReason, Reason } from '../retry/policy.ts'
import type { Try } from './exchange.ts'

/** The fields common to events about an attempt. */
export interface RequestEvent {
  /**
   * The same object in all events of one call, or of a request that a wait or an informer retries. Discovery and the
   * handshake of an exec emit `wait` without a `try`, and so does a write that `resilient` holds back.
   */
  readonly request: RequestInfo
  /** The number of the attempt, from 1. */
  readonly attempt: number
}

/** An attempt as it was sent. */
export interface AttemptEvent extends RequestEvent {
  readonly method: string
  readonly url: string
  /** The resource version that the session added. */
  readonly pin: string | undefined
}

/** The result of an attempt. */
export interface ResponseEvent extends AttemptEvent {
  /** The HTTP status; 0 if there was no response. */
  readonly status: number
  readonly outcome: Outcome
  /** The transport's error, if it threw one. An axios error is a copy without credentials or bodies. */
  readonly error: unknown
  /** For lists, watches and other streams, the time until the headers arrived. */
  readonly durationMs: number
}

/** The `outcome` of a `throttled` event. */
export interface ThrottledOutcome extends Outcome, DeprecatedThrottleDetails {
  /** The cause is a lagging cache rather than load. */
  readonly behind: boolean
}

/**
 * The events of a session. If a listener throws, the request does not fail. The exception is reported as an uncaught
 * error.
 */
export interface SessionEvents {
  /** A resource has a new pin. `server` and `name` are its keys in `exportPins()`. */
  pin: (event: { readonly server: string; readonly name: string; readonly resourceVersion: string }) => void
  /** A write was applied, or may have been. `resourceVersion` is empty if it is unknown. */
  write: (event: { readonly request: RequestInfo; readonly resourceVersion: string }) => void
  /** The first attempt is being sent. */
  try: (event: AttemptEvent) => void
  /** A later attempt is being sent. */
  retry: (event: AttemptEvent) => void
  /**
   * An attempt has ended, with or without a response. An abandoned attempt has the status 0. If it still supplies the result,
   * that is reported for the later attempt in flight, or else for the abandoned one again.
   */
  response: (event: ResponseEvent) => void
  /** An attempt failed, and the next follows after at least `delayMs`. That is 0 if `resilient` holds a write back. */
  wait: (event: RequestEvent & { readonly reason: Reason; readonly delayMs: number }) => void
  /** A read drops its pin and is sent as a consistent read. A watch is sent at version 0. */
  unpin: (event: RequestEvent & { readonly reason: Reason; readonly delayMs: number }) => void
  /**
   * Storage went back: a consistent read returned an older version than the session had already seen. The pins of the
   * request's API group or whole cluster were dropped.
   *
   * The whole cluster's pins are dropped only for a core resource other than Events, because other resources may have
   * their own storage. After a GET's pin times out, one LIST with `limit=1` checks for a rewind; it is not reported as
   * an attempt.
   */
  rewind: (event: {
    readonly request: RequestInfo
    readonly expected: string
    readonly found: string
    readonly scope?: 'group' | 'cluster'
  }) => void
  /** The server returned a 429 that asks the client to slow down, or a 504 for the version that such a 429 had named. */
  throttled: (event: RequestEvent & { readonly outcome: ThrottledOutcome }) => void
  /** The server returned 410. With `outcome.continueToken`, a list can continue inconsistently. */
  gone: (event: RequestEvent & { readonly outcome: Outcome }) => void
  /** A transient failure ends a call or an operation. The `reason` is `retry-budget` if the budget is empty. */
  'give-up': (
    event: RequestEvent & { readonly outcome: Outcome; readonly tries: readonly Try[]; readonly reason: GiveUpReason },
  ) => void
  /**
   * The server sent a `Warning` header, such as a deprecation notice. Emitted once per cluster and message. Without a
   * listener, the message goes to the session's `warn`.
   *
   * A session remembers the last 1,000 messages. Without a listener, a message is logged once even if you create a
   * session for each request. That holds for sessions that have the same `warn` function, and for clients that `with()`
   * derives from the same client.
   *
   * A browser hides the header from a page of another origin, unless the server exposes it.
   */
  warning: (event: { readonly request: RequestInfo; readonly message: string }) => void
}

export type SessionEmitter = Pick<Emitter<SessionEvents>, 'emit'>

/** A session's counters: one for each event, and the following. */
export interface SessionStats extends Readonly<Record<keyof SessionEvents, number>> {
  /** Attempts sent. */
  readonly sent: number
  /** Attempts that carried the session's pin. */
  readonly pinned: number
  /** Calls that joined another call's request. */
  readonly shared: number
  /** The sum of the delays scheduled between attempts. */
  readonly waitedMs: number
}

export type Counters = Record<keyof SessionStats, number>

export function createCounters(): Counters {
  return {
    sent: 0,
    pinned: 0,
    shared: 0,
    waitedMs: 0,
    pin: 0,
    write: 0,
    try: 0,
    retry: 0,
    response: 0,
    wait: 0,
    unpin: 0,
    rewind: 0,
    throttled: 0,
    gone: 0,
    'give-up': 0,
    warning: 0,
  }
}
