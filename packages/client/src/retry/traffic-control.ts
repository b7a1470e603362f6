// Connects one call to the state that it shares with others: the retry budget, the queues and the cluster's outage.
import { type Clock, monotonicNow } from '../lib/clock.ts'
import { logWarning } from '../lib/warnings.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'
import type { RetryBudget } from './budget.ts'
import { type Failure, type Outcome, isUnreachable } from './classify.ts'
import { type Outage, StartUpGrace, outageOf } from './outage.ts'
import type { Step } from './policy.ts'
import type { ProbeQueue, Turn } from './probe-queue.ts'

/** Where a request goes. */
export interface Destination {
  readonly clock: Clock
  readonly retryBudget: RetryBudget
  /** Selects the budget's bucket. */
  readonly cluster: string
  /** Selects the queue for retries that the server asked for. */
  readonly resource: string
  /** Requests with different lanes take turns in a queue. */
  readonly lane?: string
  /** Asks the server whether it is still starting. */
  readonly isStarting?: (() => Promise<boolean>) | undefined
  /** The server has already allowed the same request, so a 403 needs no other sign of a restart. */
  readonly wasAllowed?: boolean | undefined
  /** Absent if an outage is not logged. */
  readonly warn?: ((message: string) => void) | undefined
}

export class TrafficControl {
  readonly #destination: Destination
  readonly #outage: Outage
  /** How a queue has admitted the attempt in flight. The queue of another version's budget reports no turn. */
  #admission: { readonly queue: ProbeQueue; readonly turn: Turn | undefined } | undefined
  readonly #grace = new StartUpGrace()

  constructor(destination: Destination) {
    this.#destination = destination
    this.#outage = outageOf(destination.retryBudget, destination.cluster)
  }

  /** Whether the server's start explains a 403. That holds only for a while, in case the denial is real. */
  async isDeniedByStart(): Promise<boolean> {
    const now = this.#now
    this.#outage.recordContact(true, now)
    const { wasAllowed, isStarting } = this.#destination
    return this.#grace.covers(now) && (wasAllowed || this.#outage.isStarting(now, isStarting))
  }

  recordAttempt(attempt: Failure, outcome: Outcome, isDeniedByStart: boolean): void {
    const { retryBudget, cluster, resource } = this.#destination
    const outage = this.#outage
    const { status } = attempt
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
    const isAllowed = step.action !== 'wait' || step.pacing !== 'retry-budget' || this.trySpend()
    return isAllowed ? step : { action: 'give-up', reason: 'retry-budget' }
  }

  trySpend(): boolean {
    return this.#destination.retryBudget.trySpend(this.#destination.cluster)
  }

  /**
   * Resolves to false on timeout.
   *
   * @param status that of the failure. Each has its own lane, so that the writes behind a broken webhook delay no others
   */
  async waitForTurn(
    pacing: 'resource' | 'outage',
    timeoutMs: number,
    signal: AbortSignal | undefined,
    status = 0,
  ): Promise<boolean> {
    const { retryBudget, cluster, resource, clock, lane } = this.#destination
    const queue = pacing === 'outage' ? this.#outage.queueOn(clock) : retryBudget.queueFor(cluster, resource, clock)
    let turn: Turn | undefined
    const isAdmitted = await queue.waitForTurn(timeoutMs, signal, `${lane} ${status}`, (given) => (turn = given))
    if (isAdmitted) this.#admission = { queue, turn }
    return isAdmitted
  }

  get #now(): number {
    return monotonicNow(this.#destination.clock)
  }
}
