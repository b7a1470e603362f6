// Connects one call to the state that it shares with others: the retry budget, the queues and the cluster's outage.
import { type Clock, monotonicNow } from '../lib/clock.ts'
import { logWarning } from '../lib/warnings.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'
import type { RetryBudget } from './budget.ts'
import type { CallTime } from './call-time.ts'
import { type AttemptResult, isUnreachable } from './classify.ts'
import { type Outage, StartUpGrace, outageOf } from './outage.ts'
import type { Classification, Pacing, Step } from './policy.ts'
import type { ProbeQueue, Turn } from './probe-queue.ts'
import { mayBeStartUpDenial } from './refusals.ts'
import { SLOW_MS } from './time-left.ts'

/** Where a request goes. */
export interface Destination {
  readonly clock: Clock
  readonly retryBudget: RetryBudget
  /** Selects the budget's bucket. */
  readonly cluster: string
  /** Selects the queue for retries that the server asked for. */
  readonly resource: string
  /** Requests of different flows take turns in a queue, as in fair queuing. */
  readonly flow?: string
  /** Asks the server whether it is still starting. */
  readonly isStarting?: (() => Promise<boolean>) | undefined
  /** The server has already allowed the same request, so a 403 needs no other sign of a restart. */
  readonly wasAllowed?: boolean | undefined
  /** Absent if an outage is not logged. */
  readonly warn?: ((message: string) => void) | undefined
}

/** A step that another attempt follows. */
export interface Delay {
  readonly ms: number
  readonly pacing?: Pacing | undefined
  readonly isDefaultRetry?: boolean
}

export class TrafficControl {
  readonly #time: CallTime
  readonly #destination: Destination
  readonly #outage: Outage
  /** How a queue has admitted the attempt in flight. The queue of another version's budget reports no turn. */
  #admission: { readonly queue: ProbeQueue; readonly turn: Turn | undefined } | undefined
  readonly #grace = new StartUpGrace()
  /** The latest attempt got a 403 from a server that has only just returned. */
  #isDeniedByStart = false

  constructor(destination: Destination, time: CallTime) {
    this.#time = time
    this.#destination = destination
    this.#outage = outageOf(destination.retryBudget, destination.cluster)
  }

  /** Returns a promise if it must first find out whether the server is starting. */
  recordAttempt(attempt: AttemptResult): Promise<void> | void {
    this.#isDeniedByStart = false
    if (attempt.isUnsent) return
    const mayWait = this.#time.budget.waitForServerMs > 0 && mayBeStartUpDenial(attempt)
    return mayWait ? this.#recordDenial(attempt) : this.recordResult(attempt)
  }

  /** The server's start explains a 403 only for a while, in case the denial is real. */
  async #recordDenial(attempt: AttemptResult): Promise<void> {
    const now = this.#now
    this.#outage.recordContact(true, now)
    const { wasAllowed, isStarting } = this.#destination
    this.#isDeniedByStart = this.#grace.covers(now) && (wasAllowed || (await this.#outage.isStarting(now, isStarting)))
    if (this.#isDeniedByStart) this.#time.endBeforeTimeout()
    this.recordResult(attempt, this.#isDeniedByStart)
  }

  /** Treats the 403 of a starting server as an outage. */
  applyStartUpRule(failure: Classification): Classification {
    return this.#isDeniedByStart ? { ...failure, outcome: { kind: 'unavailable' }, refusal: 'starting' } : failure
  }

  /** Records what an attempt or a probe shows about the server. */
  recordResult(attempt: AttemptResult, isDeniedByStart = false): void {
    const { retryBudget, cluster, resource } = this.#destination
    const outage = this.#outage
    const { status, outcome } = attempt
    const isDown = isUnreachable(attempt, outcome)
    if (status > 0 || isDown) outage.recordContact(!isDown, this.#now)
    if (isDown) this.#grace.renew()
    // A 404 or 409 also shows that the server is processing requests. A 429 shows only that its outage is over.
    const isAvailable = status > 0 && status < 500 && !isDeniedByStart
    const isProcessed = isAvailable && status !== 429
    if (isAvailable) outage.recordSuccess(resource)
    if (isProcessed) retryBudget.refill(cluster)
    if (!this.#admission) return
    const { queue, turn } = this.#admission
    this.#admission = undefined
    if (queue === outage.queue ? isAvailable : isProcessed) queue.recordSuccess(turn)
    else if (turn) queue.recordFailure(turn)
  }

  /** Records that the call is about to wait for the server, and logs an outage that lasts. */
  recordOutage(status: number): void {
    const { cluster, resource, warn, clock } = this.#destination
    if (!warn || !this.#outage.recordFailure(status ? resource : undefined, this.#now)) return
    const problem = status ? `returns ${status} for ${resource}` : 'is unreachable'
    logWarning(
      { options: { warn, clock } },
      'outage',
      `FreshRead: the API server ${withoutUserInfo(cluster)} ${problem}; calls keep trying for their "waitForServerMs"`,
    )
  }

  /** Returns the step, unless it needs a token of the retry budget and none is left. */
  charge(step: Step): Step {
    const isAllowed = step.action !== 'wait' || step.pacing !== 'retry-budget' || this.#trySpend()
    return isAllowed ? step : { action: 'give-up', reason: 'retry-budget' }
  }

  #trySpend(): boolean {
    return this.#destination.retryBudget.trySpend(this.#destination.cluster)
  }

  /** Waits in the queue that paces a retry, if it has one. Resolves to false if the call's time ends first. */
  async waitForTurn(
    { pacing, isDefaultRetry }: Delay,
    status: number,
    isFirstRetry: boolean,
    signal: AbortSignal | undefined,
  ): Promise<boolean> {
    const { maxWaitMs, timeoutMs, waitForServerMs } = this.#time.budget
    if (pacing === 'outage') {
      // Each status has its own flow, so that the writes behind a broken webhook delay no others.
      const isAdmitted = await this.#enqueue(pacing, waitForServerMs, signal, status)
      this.#time.restartAfterOutage()
      return isAdmitted || (!!isDefaultRetry && this.#trySpend())
    }
    // A call does not fail without any retry. If its turn does not come, it sends one at the last moment.
    const endMs = isFirstRetry ? Math.min(maxWaitMs, timeoutMs - SLOW_MS) : maxWaitMs
    return pacing !== 'resource' || (await this.#enqueue(pacing, endMs, signal)) || isFirstRetry
  }

  async #enqueue(pacing: Pacing, endMs: number, signal: AbortSignal | undefined, status = 0): Promise<boolean> {
    const timeoutMs = endMs - this.#time.elapsedMs
    const { retryBudget, cluster, resource, clock, flow } = this.#destination
    const queue = pacing === 'outage' ? this.#outage.queueOn(clock) : retryBudget.queueFor(cluster, resource, clock)
    let turn: Turn | undefined
    const isAdmitted = await queue.waitForTurn(timeoutMs, signal, `${flow} ${status}`, (given) => (turn = given))
    if (isAdmitted) this.#admission = { queue, turn }
    return isAdmitted
  }

  get #now(): number {
    return monotonicNow(this.#destination.clock)
  }
}
