// A wait, an informer or an election has its own retry loop, so each attempt reaches the session as a new call. The
// loop passes one `RetriedRequest` to all those calls. They are then reported as one request, with one history.
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { AttemptResponse, Outcome } from '../../failures/classify.ts'
import type { NextStep } from '../retry/decide.ts'
import { toleranceMs } from '../../failures/time-options.ts'
import type { AdapterResponse } from '../exchange.ts'
import type { Try } from '../../failures/history.ts'
import type { RequestOptions } from '../options.ts'
import { RETRIED_REQUEST, SINGLE_ATTEMPT } from '../request-marks.ts'
import type { Settings } from '../settings.ts'
import type { Attempt, AttemptInput } from './attempt.ts'
import type { CallLog, EndResult } from './call-log.ts'
import type { NamedVersion } from './read/consistent-retry.ts'

type Limits = Pick<Settings, 'clock'> & { readonly maxWaitMs?: number | undefined }

/** The session's `Call` for one attempt of the outer loop. */
interface SingleAttempt extends AttemptInput<AdapterResponse> {
  readonly log: CallLog
  readonly lastAttempt: Attempt<AdapterResponse> | undefined
  readonly consistentRetry?: { readonly named: NamedVersion<AdapterResponse> | undefined }
  readonly leader?: SingleAttempt | undefined
}

export class RetriedRequest {
  /** The options of each attempt. */
  readonly options: RequestOptions = { ...SINGLE_ATTEMPT, [RETRIED_REQUEST]: this } as RequestOptions
  /** The failed attempts since the last reset. */
  tries: Try[] = []
  readonly #settings: Limits
  /** The latest call in the current attempt. An attempt can make several calls, such as one for each page of a list. */
  #latest: SingleAttempt | undefined
  /** The failed call that the next attempt will repeat. */
  #failed: SingleAttempt | undefined

  constructor(settings: Limits) {
    this.#settings = settings
  }

  /**
   * The resource version from the message of an earlier 429, at which the read is retried. It expires after
   * `maxWaitMs`, because storage that was restored from a backup may never reach that version.
   */
  get named(): NamedVersion<AdapterResponse> | undefined {
    const { clock } = this.#settings
    const named = this.#failed?.consistentRetry?.named
    return named && elapsedMs(named.receivedAt, instantNow(clock)) <= toleranceMs(this.#settings) ? named : undefined
  }

  /** Registers a call, and returns its log. That is the existing log if the call repeats the failed request. */
  register(call: SingleAttempt, own: CallLog): CallLog {
    const failed = this.#failed
    const isRepeat = failed?.log.isRetained && requestKey(failed, failed.request) === requestKey(call, own.request)
    const log = isRepeat ? failed.log : own
    if (this.#latest?.log !== log) this.#latest?.log.release()
    this.#latest = call
    log.retain()
    return log
  }

  /** Returns the version from the earlier 429, if `log` belongs to the read that received it. */
  namedFor<A>(log: CallLog): NamedVersion<A> | undefined {
    return log === this.#failed?.log ? (this.named as NamedVersion<A> | undefined) : undefined
  }

  /**
   * Returns the outcome to pass to the retry policy. This is normally `ofError`, the outcome of the thrown error.
   *
   * A failed `ConsistentRetry` rethrows its first 429, whose Retry-After is outdated. In that case, this method returns
   * the outcome of the latest attempt instead.
   */
  outcomeOf(ofError: Outcome): Outcome {
    const attempt = this.#latest?.lastAttempt
    return attempt?.plan.source === 'named' && ofError.kind === 'throttled' ? attempt.outcome : ofError
  }

  /**
   * Logs a failed attempt and the step that follows. Returns the log.
   *
   * @param fallback the log for a failure that the session has not seen, such as that of discovery
   */
  failed(failure: AttemptResponse, step: NextStep, fallback?: CallLog): CallLog | undefined {
    const call = this.#latest
    const attempt = (call?.leader ?? call)?.lastAttempt
    // If the read joined another call's request, report the failure under that request, unless it has ended.
    const log = call?.leader?.log.isRetained ? call.leader.log.withHistory(this.tries) : (call?.log ?? fallback)
    if (this.#failed?.log !== call?.log) this.#failed?.log.release()
    log?.failed({ ...(attempt ?? failure), outcome: failure.outcome }, step)
    this.#latest = undefined
    this.#failed = call
    return log
  }

  /** Logs a stream's failed attempt, which is retried after `ms`. Without `ms`, the failure is final. */
  retryAfter(failure: AttemptResponse, ms: number | undefined): void {
    this.failed(failure, ms ? { action: 'wait', ms } : { action: 'surface' })
    if (!ms) this.reset()
  }

  /** Ends the request and clears its history, once it has succeeded, failed for good or been aborted. */
  reset(result?: EndResult): void {
    this.#failed?.log.release(result)
    this.#latest?.log.release(result)
    this.tries = []
    this.#latest = this.#failed = undefined
  }
}

/** The `RetriedRequest` in a call's settings. */
export function retriedRequestOf(settings: Settings): RetriedRequest | undefined {
  return Reflect.get(settings, RETRIED_REQUEST) as RetriedRequest | undefined
}

/** Identifies a request across attempts. It omits `timeoutSeconds`, which is random for each attempt of a watch. */
function requestKey({ exchange: { method, url } }: SingleAttempt, { cluster }: RequestInfo): string {
  return `${method} ${cluster} ${url.replace(/timeoutSeconds=\d+/, '')}`
}
