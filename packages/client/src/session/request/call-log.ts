// Reports one call's progress as the session's events and counters, and as the history that `triesOf` returns.
import { sharedState } from '../../lib/shared-state.ts'
import { withoutCredentials } from '../../lib/without-credentials.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { TimeLimit } from '../../retry/call-time.ts'
import { type AttemptResponse, type Outcome, isVersionTooLarge, noResponse } from '../../retry/classify.ts'
import type { NextStep } from '../../retry/loop.ts'
import type { GiveUpReason } from '../../retry/policy.ts'
import type { Try } from '../history.ts'
import type { DropReason } from '../pin/next-pin.ts'
import { type Plan, pinOf } from '../pin/read-planner.ts'
import type { AttemptEvent, Counters, SessionEmitter } from '../session-events.ts'

const ABANDONED = 'The pinned read ran out of time; a consistent read follows'

/** Maps a `give-up` event to the time limit that expired, such as `maxWaitMs`. The event says only `deadline`. */
export const exhaustedLimits: WeakMap<object, TimeLimit> = /* @__PURE__ */ sharedState(
  'exhaustedLimits',
  () => new WeakMap(),
)

/** The `wait` events of held writes. */
export const holds: WeakSet<object> = /* @__PURE__ */ sharedState('holds', () => new WeakSet())

interface Outputs {
  readonly events: SessionEmitter
  readonly counters: Counters
}

/** Converts the internal reason for dropping a pin into the reason that events report. */
function reasonOf(why: DropReason): Outcome['kind'] {
  if (why === 'rejected' || why === 'needs-limit') return 'rejected'
  return why === 'unreachable' || why === 'cut-off' ? 'storage-behind' : 'behind'
}

export class CallLog {
  readonly request: RequestInfo
  /** The failed attempts so far. */
  readonly tries: Try[]
  giveUpReason: GiveUpReason | undefined
  /** Whether the latest attempt has started, but has not been added to `tries`. */
  hasOpenAttempt = false
  readonly #outputs: Outputs
  #attempt = 0
  /** The latest failure, as it was reported. */
  #outcome: Outcome | undefined

  constructor(outputs: Outputs, request: RequestInfo, tries: Try[]) {
    this.#outputs = outputs
    this.request = request
    this.tries = tries
  }

  /** Whether the latest attempt was preceded by a failure. */
  get wasRetried(): boolean {
    return this.tries.length > (this.hasOpenAttempt ? 0 : 1)
  }

  /** Returns a copy of this log that appends failed attempts to another caller's `tries`. */
  withHistory(tries: Try[]): CallLog {
    const log = new CallLog(this.#outputs, this.request, tries)
    log.#attempt = this.#attempt
    return log
  }

  /** Counts an attempt without reporting it. Returns its number. */
  started(): number {
    this.hasOpenAttempt = true
    this.giveUpReason = undefined
    return ++this.#attempt
  }

  /**
   * Emits `unpin` for the next attempt, unless `why` is `suspended`. An earlier read has already reported that case.
   */
  bypassed(why: DropReason): void {
    if (why === 'suspended') return
    const event = { request: this.request, attempt: this.#attempt + 1, reason: reasonOf(why), delayMs: 0 }
    this.#outputs.events.emit('unpin', event)
  }

  /** Emits `wait` for a write that waits for the server or for a place. `delayMs` is 0, because it is unknown. */
  held(reason: 'unavailable' | 'throttled'): void {
    const event = { request: this.request, attempt: this.#attempt + 1, reason, delayMs: 0 }
    holds.add(event)
    this.#outputs.events.emit('wait', event)
  }

  sent(method: string, plan: Plan): AttemptEvent {
    const pin = pinOf(plan)
    const { events, counters } = this.#outputs
    const event = { request: this.request, attempt: this.started(), method: method.toUpperCase(), url: plan.url, pin }
    counters.sent++
    if (isComparable(pin)) counters.pinned++
    events.emit(event.attempt === 1 ? 'try' : 'retry', event)
    return event
  }

  received(event: AttemptEvent, { status, outcome, error }: AttemptResponse, durationMs: number): void {
    const details = { status, outcome, error: withoutCredentials(error, false), durationMs }
    this.#outputs.events.emit('response', { ...details, ...event })
  }

  /** Reports an abandoned attempt as `behind` with the status 0, because listeners expect a `response` per attempt. */
  abandoned(event: AttemptEvent, plan: Plan, durationMs: number): void {
    const report = { ...noResponse(new DOMException(ABANDONED, 'TimeoutError')), outcome: { kind: 'behind' } } as const
    this.received(event, report, durationMs)
    this.failed({ ...report, plan }, { action: 'fall-back', ms: 0 })
  }

  /** Reports a 410 or a 429. */
  refused({ outcome, body }: AttemptResponse): void {
    const { events } = this.#outputs
    const event = { request: this.request, attempt: this.#attempt }
    if (outcome.kind === 'gone') events.emit('gone', { ...event, outcome })
    if (outcome.kind === 'throttled') {
      const details = { ...outcome, behind: isVersionTooLarge(body), disruptionBudget: false }
      events.emit('throttled', { ...event, outcome: details })
    }
  }

  /** Records a failed attempt, and emits `wait` or `unpin` if another follows. Pass `why` if the pin was dropped. */
  failed(
    { outcome, status, facts, plan }: AttemptResponse & { readonly plan?: Plan },
    step: NextStep,
    why?: DropReason,
  ): void {
    const { events, counters } = this.#outputs
    const event = { request: this.request, attempt: this.#attempt }
    const kind = step.action === 'wait' && step.pacing === 'outage' ? 'unavailable' : outcome.kind
    const reason = why ? reasonOf(why) : kind
    const waitedMs = 'ms' in step ? step.ms : 0
    this.#outcome = reason === outcome.kind ? outcome : { ...(facts.isThrottled && outcome), kind: reason }
    this.hasOpenAttempt = false
    this.tries.push({ resourceVersion: plan?.resourceVersion ?? '', status, outcome: reason, waitedMs })
    counters.waitedMs += waitedMs
    if ('ms' in step) events.emit(step.action === 'wait' ? 'wait' : 'unpin', { ...event, reason, delayMs: waitedMs })
  }

  /** @param isStep suppresses the `give-up` event, because the call is part of an operation that continues */
  gaveUp(reason: GiveUpReason, isStep: boolean, limits: Record<'outage' | 'other', TimeLimit>): void {
    const { tries } = this
    this.giveUpReason = reason
    if (isStep) return
    const event = { request: this.request, attempt: tries.length, outcome: this.#outcome!, tries, reason }
    const isOutage = event.outcome.kind === 'unavailable' || event.outcome.kind === 'failed'
    exhaustedLimits.set(event, isOutage ? limits.outage : limits.other)
    this.#outputs.events.emit('give-up', event)
  }
}
