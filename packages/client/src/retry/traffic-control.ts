// Connects one call to the state that it shares with others: the retry budget, the queues and the cluster's state.
import { type Clock, monotonicNow } from '../lib/clock.ts'
import { logWarning } from '../lib/warnings.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'
import { type RetryBudget, waitersBucket } from './budget.ts'
import type { CallTime } from './call-time.ts'
import { type AttemptResult, isFromApiServer, isUnreachable } from './classify.ts'
import { type ClusterState, clusterStateOf } from './cluster-state.ts'
import { describeOutage } from './outage-cause.ts'
import { StartUpGrace } from './start-up.ts'
import type { Classification, Pacing, Step } from './policy.ts'
import type { ProbeQueue, Turn } from './probe-queue.ts'
import { mayBeStartUpDenial, refusesImpersonation } from './refusals.ts'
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
  readonly state: ClusterState
  readonly #time: CallTime
  readonly #destination: Destination
  /** How a queue has admitted the attempt in flight. The queue of another version's budget reports no turn. */
  #admission: { readonly queue: ProbeQueue; readonly turn: Turn | undefined } | undefined
  readonly #grace = new StartUpGrace()
  /** The latest attempt got a 403 from a server that has only just returned. */
  #isDeniedByStart = false
  /** The server has also refused the readiness check of an impersonating caller. */
  #isUnreadyForCaller = false

  constructor(destination: Destination, time: CallTime) {
    this.#time = time
    this.#destination = destination
    this.state = clusterStateOf(destination.retryBudget, destination.cluster)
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
    this.state.recordContact(true, now)
    this.#isDeniedByStart =
      this.#grace.covers(now) && (this.#destination.wasAllowed || (await this.#isStarting(attempt, now)))
    if (this.#isDeniedByStart) this.#time.endBeforeTimeout()
    this.recordResult(attempt, this.#isDeniedByStart)
  }

  async #isStarting(denial: AttemptResult, now: number): Promise<boolean> {
    const { isStarting } = this.#destination
    if (!refusesImpersonation(denial)) return this.state.isStarting(now, isStarting)
    // A ready server refuses this caller's check too, so its result says nothing about the 403s of others.
    return (await this.state.isStarting(now, undefined)) || (this.#isUnreadyForCaller ||= !!(await isStarting?.()))
  }

  /** Treats the 403 of a starting server as an outage. */
  applyStartUpRule(failure: Classification): Classification {
    return this.#isDeniedByStart ? { ...failure, outcome: { kind: 'unavailable' }, refusal: 'starting' } : failure
  }

  /** Records what an attempt or a probe shows about the server. */
  recordResult(attempt: AttemptResult, isDeniedByStart = false): void {
    const { retryBudget, cluster, resource } = this.#destination
    const { state } = this
    const { status, outcome } = attempt
    const isDown = isUnreachable(attempt, outcome)
    if (status > 0 || isDown) state.recordContact(!isDown, this.#now)
    if (isDown) this.#grace.renew()
    // A 404 or 409 also shows that the server is processing requests. A 429 shows only that its outage is over.
    const isAvailable = status > 0 && status < 500 && !isDeniedByStart
    const isProcessed = isAvailable && status !== 429
    if (isAvailable) state.recordSuccess(resource)
    if (isProcessed) retryBudget.refill(cluster)
    if (!this.#admission) return
    const { queue, turn } = this.#admission
    this.#admission = undefined
    if (queue === state.queue ? isAvailable : isProcessed) queue.recordSuccess(turn)
    else if (turn) queue.recordFailure(turn)
  }

  /** Records that the call is about to wait for the server, and logs an outage that lasts. */
  recordOutage(failed: AttemptResult): void {
    const { cluster, resource, warn, clock } = this.#destination
    if (!warn || !this.state.recordFailure(failed.status ? resource : undefined, this.#now)) return
    const problem = describeOutage(failed, resource)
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

  #trySpend(bucket = this.#destination.cluster): boolean {
    return this.#destination.retryBudget.trySpend(bucket)
  }

  /** Waits in the queue that paces a retry, if it has one. Resolves to false if the call's time ends first. */
  async waitForTurn(
    { pacing, isDefaultRetry }: Delay,
    failed: AttemptResult,
    isFirstRetry: boolean,
    signal: AbortSignal | undefined,
  ): Promise<boolean> {
    const { maxWaitMs, timeoutMs, waitForServerMs } = this.#time.budget
    if (pacing === 'outage') {
      // The server is reachable, so the calls in the queue may be waiting for something else, such as a dead pod.
      const skipsQueue =
        isDefaultRetry &&
        this.#time.hasWaitOption &&
        isFromApiServer(failed) &&
        this.#trySpend(waitersBucket(this.#destination.cluster))
      // Each status has its own flow, so that the writes behind a broken webhook delay no others.
      const isAdmitted = skipsQueue || (await this.#enqueue(pacing, waitForServerMs, signal, failed.status))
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
    const queue = pacing === 'outage' ? this.state.queueOn(clock) : retryBudget.queueFor(cluster, resource, clock)
    let turn: Turn | undefined
    const isAdmitted = await queue.waitForTurn(timeoutMs, signal, `${flow} ${status}`, (given) => (turn = given))
    if (isAdmitted) this.#admission = { queue, turn }
    return isAdmitted
  }

  get #now(): number {
    return monotonicNow(this.#destination.clock)
  }
}
