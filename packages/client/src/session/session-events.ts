import type { Outcome } from '../retry/classify.ts'
import type { Try } from './exchange.ts'
import type { Reason } from '../retry/policy.ts'
import type { RequestInfo } from '../protocol/request-path.ts'

/** What every event says about its request. */
export interface RequestEvent {
  readonly request: RequestInfo
  /** Number of the try it is about, from 1. */
  readonly attempt: number
}

/** Events of a session and what they carry. */
export interface SessionEvents {
  /** A resource has a new pin. `name` is `resource.group`. */
  pin: (event: { readonly server: string; readonly name: string; readonly resourceVersion: string }) => void
  /** Something was written or deleted, or may have been. `resourceVersion`: what reflects it, `''` where no answer told. */
  write: (event: { readonly request: RequestInfo; readonly resourceVersion: string }) => void
  /** A try was answered "not yet", "slow down" or not at all; the next follows in `delayMs`. */
  wait: (event: RequestEvent & { readonly reason: Reason; readonly delayMs: number }) => void
  /** A request is sent, and sent again; with the `pin` that was put on it. */
  try: (event: RequestEvent & { readonly pin: string | undefined }) => void
  retry: (event: RequestEvent & { readonly pin: string | undefined }) => void
  /** The pin is given up for one read: after its tries, or because the storage itself is behind the pin. */
  unpin: (event: RequestEvent & { readonly reason: Reason; readonly delayMs: number }) => void
  /** The server went back in time; everything known about it is dropped. */
  rewind: (event: { readonly request: RequestInfo; readonly expected: string; readonly found: string }) => void
  /** A 429 that asks to slow down. */
  throttled: (event: RequestEvent & { readonly outcome: Outcome }) => void
  /** A 410. With a `continueToken` in its outcome, a list may go on, inconsistently. */
  gone: (event: RequestEvent & { readonly outcome: Outcome }) => void
  /** An answer is surfaced that is not what was asked for. */
  'give-up': (event: RequestEvent & { readonly outcome: Outcome; readonly tries: readonly Try[] }) => void
}

/** Counters of a session: of its events, by name, and of these. */
export interface SessionStats extends Readonly<Record<keyof SessionEvents, number>> {
  /** Tries sent. */
  readonly sent: number
  /** Tries that carried the session's pin. */
  readonly pinned: number
  /** Calls answered by another call's request. */
  readonly shared: number
  /** Milliseconds waited between tries. */
  readonly waitedMs: number
}
