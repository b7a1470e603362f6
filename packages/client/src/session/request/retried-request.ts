// A wait, an informer or an election repeats a request in a loop of its own, and each attempt reaches the session as a new
// call. The loop passes a `RetriedRequest` in their options, so that they report one request and have one history.
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { Outcome } from '../../retry/classify.ts'
import type { NextStep } from '../../retry/loop.ts'
import type { Answered, Try } from '../exchange.ts'
import { RETRIED_REQUEST, type RequestOptions, SINGLE_ATTEMPT, type Settings } from '../options.ts'
import type { Attempt, AttemptInput, Received } from './attempt.ts'
import type { CallLog } from './call-log.ts'
import type { NamedVersion } from './consistent-retry.ts'

/** The call of one attempt. */
interface SingleAttempt extends AttemptInput<Answered> {
  readonly log: CallLog
  readonly lastAttempt: Attempt<Answered> | undefined
  readonly consistentRetry?: { readonly named: NamedVersion<Answered> | undefined }
  readonly leader?: SingleAttempt | undefined
}

export class RetriedRequest {
  /** The options of each attempt. */
  readonly options: RequestOptions = { ...SINGLE_ATTEMPT, [RETRIED_REQUEST]: this } as RequestOptions
  /** The failed attempts since the last reset. */
  tries: Try[] = []
  readonly #settings: Pick<Settings, 'clock' | 'maxWaitMs'>
  /** The latest call of the current attempt, which may have several, such as the pages of a list. */
  #latest: SingleAttempt | undefined
  /** The call whose retry is due. */
  #failed: SingleAttempt | undefined

  constructor(settings: Pick<Settings, 'clock' | 'maxWaitMs'>) {
    this.#settings = settings
  }

  /** The version at which the read will be retried. It expires, because restored storage may never reach it. */
  get named(): NamedVersion<Answered> | undefined {
    const { clock, maxWaitMs } = this.#settings
    const named = this.#failed?.consistentRetry?.named
    return named && elapsedMs(named.receivedAt, instantNow(clock)) <= maxWaitMs ? named : undefined
  }

  /** Registers a call. Returns the log to continue, if it repeats the request that has failed. */
  resume(call: SingleAttempt, request: RequestInfo): CallLog | undefined {
    const failed = this.#failed
    this.#latest = call
    return failed && requestKey(failed, failed.request) === requestKey(call, request) ? failed.log : undefined
  }

  /** The named version for the read that has this log. */
  namedFor<A>(log: CallLog): NamedVersion<A> | undefined {
    return log === this.#failed?.log ? (this.named as NamedVersion<A> | undefined) : undefined
  }

  /** Corrects the outcome of an error. At a named version, the error is the first 429, whose Retry-After is outdated. */
  outcomeOf(ofError: Outcome): Outcome {
    const attempt = this.#latest?.lastAttempt
    return attempt?.plan.isNamed && ofError.kind === 'throttled' ? attempt.outcome : ofError
  }

  /**
   * Logs a failed attempt and the step that follows. Returns the log.
   *
   * @param fallback the log for a failure that the session has not seen, such as that of discovery
   */
  failed(failure: Received<unknown>, step: NextStep, fallback?: CallLog): CallLog | undefined {
    const call = this.#latest
    const attempt = (call?.leader ?? call)?.lastAttempt
    // The events of a shared read name the request of the call that sent it.
    const log = call?.leader?.log.withHistory(this.tries) ?? call?.log ?? fallback
    log?.failed({ ...attempt, status: attempt?.status ?? failure.status, outcome: failure.outcome }, step)
    this.#latest = undefined
    this.#failed = call
    return log
  }

  /** Logs a failed attempt of a stream. Without a delay, the stream reports the error, which ends the request. */
  retryAfter(failure: Received<unknown>, ms: number | undefined): void {
    this.failed(failure, ms ? { action: 'wait', ms } : { action: 'surface' })
    if (!ms) this.reset()
  }

  /** Ends the request, after its success or its reported error. */
  reset(): void {
    this.tries = []
    this.#latest = this.#failed = undefined
  }
}

/** The `RetriedRequest` in a call's settings. */
export function retriedRequestOf(settings: Settings): RetriedRequest | undefined {
  return Reflect.get(settings, RETRIED_REQUEST) as RetriedRequest | undefined
}

/** Each attempt of a watch has a random timeout. */
function requestKey({ exchange: { method, url } }: SingleAttempt, { cluster }: RequestInfo): string {
  return `${method} ${cluster} ${url.replace(/timeoutSeconds=\d+/, '')}`
}
