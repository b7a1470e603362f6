import { checkOptionNames, type OptionNames } from '@freshread/core/apiserver'
import type { KubeResponse } from '../../apiserver/wire/message.ts'
import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import type { ResponseContext } from '../../apiserver/wire/response-context.ts'
import { isUnderHealthPath } from '../../apiserver/endpoints/discovery/health.ts'
import { isLongRunning } from '../../apiserver/filters/request-timeout.ts'
import { respondText } from '../../apiserver/wire/status.ts'
import { checkDelay } from '../option-checks.ts'
import { AdaptiveRetryAfter } from './adaptive-retry-after.ts'
import { moveToMatch, type FaultMatch } from './request-fault.ts'

/** Options of `Control.throttle`. */
export interface ThrottleOptions {
  /** The number of seats: how many requests the server handles at once. 0 refuses every request. */
  readonly concurrency: number
  /** How long a request holds its seat before it is served, in milliseconds on the server's clock. Default 50. */
  readonly serviceMs?: number | undefined
  /**
   * The `Retry-After` header of a refusal. Default 1.
   *
   * An `'adaptive'` value starts at 1, and changes as on a real server. It doubles, up to 32, while three or more requests
   * a second are refused. Below one refusal a second, each refusal lowers it by one. Time alone never lowers it.
   */
  readonly retryAfterSeconds?: number | 'adaptive' | undefined
  /** Selects the requests that need a seat. Default: all. */
  readonly match?: FaultMatch | undefined
}

export const THROTTLE_NAMES: OptionNames<ThrottleOptions> = {
  concurrency: true,
  serviceMs: true,
  retryAfterSeconds: true,
  match: true,
}

/** A limit on concurrent requests, like a priority level of API Priority and Fairness that has no queue. */
export class Throttle {
  readonly concurrency: number
  readonly serviceMs: number
  readonly #retryAfter: number | AdaptiveRetryAfter
  readonly #seats = new Set<symbol>()

  /** @throws TypeError if an option is invalid */
  constructor(options: ThrottleOptions) {
    checkOptionNames('throttle', options, THROTTLE_NAMES, moveToMatch)
    const { concurrency, serviceMs = 50, retryAfterSeconds = 1 } = { ...options }
    checkWholeNumber('concurrency', concurrency)
    if (retryAfterSeconds !== 'adaptive')
      checkWholeNumber('retryAfterSeconds', retryAfterSeconds, '; it can also be "adaptive"')
    checkDelay('throttle', serviceMs, 'serviceMs')
    this.concurrency = concurrency
    this.serviceMs = serviceMs
    this.#retryAfter = retryAfterSeconds === 'adaptive' ? new AdaptiveRetryAfter() : retryAfterSeconds
  }

  get isFull(): boolean {
    return this.#seats.size >= this.concurrency
  }

  /** Occupies a seat, and returns an idempotent function that frees it. */
  occupy(): () => void {
    const seat = Symbol('seat')
    this.#seats.add(seat)
    return () => this.#seats.delete(seat)
  }

  /** The response to a request without a seat (`pkg/server/filters/priority-and-fairness.go: tooManyRequests`). */
  refusal(context: ResponseContext, nowMs: number): KubeResponse {
    const retryAfter = this.#retryAfter
    const seconds = typeof retryAfter === 'number' ? retryAfter : retryAfter.recordRefusal(nowMs)
    const response = respondText(context, 429, 'Too many requests, please try again later.\n')
    return { ...response, headers: { ...response.headers, 'retry-after': String(seconds) } }
  }
}

/** Health checks and long-running requests need no seat, except that a watch needs one to open. */
export function needsSeat(info: RequestInfo): boolean {
  return !isUnderHealthPath(info.path) && (!isLongRunning(info) || info.verb === 'watch')
}

function checkWholeNumber(name: string, value: number, remedy = ''): void {
  if (Number.isSafeInteger(value) && value >= 0) return
  const given = typeof value === 'string' ? JSON.stringify(value) : String(value)
  throw new TypeError(`throttle: ${name} must be a whole number from 0, got ${given}${remedy}`)
}
