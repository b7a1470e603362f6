// Records what one read's attempts reveal about the health of the watch cache. `next-pin.ts` makes the decisions.
import { monotonicNow } from '../../lib/clock.ts'
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import { isComparable, isOlder } from '../../protocol/resource-version.ts'
import { type AttemptResult, isTimeout } from '../../retry/classify.ts'
import { MAYBE_STUCK_MS, SERVER_WAIT_MS, SLOW_MS } from '../../retry/time-left.ts'
import type { CacheReport } from '../tracker/cache-health.ts'
import type { Evidence } from '../tracker/cache-lag.ts'
import type { Address, ResourceScope } from '../tracker/scope-tree.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'
import { type Plan, type PlanInput, isPoll } from './read-planner.ts'

/** An attempt that has been sent. */
export interface Sent {
  readonly plan: Plan
  readonly sentAt: number
  /** When the response headers arrived. The time to download the body says nothing about the watch cache. */
  respondedAt?: number
}

export class CacheObserver {
  /** The server has reported that its cache did not reach the pin. */
  hasReceived504 = false
  readonly #input: PlanInput
  readonly #address: Address
  readonly #tracker: VersionTracker
  readonly #startedAt: number
  /** The latest pin that failed, and how long its attempt took. */
  #failed: { readonly version: string; readonly waitedMs: number } | undefined

  constructor(input: PlanInput, address: Address, tracker: VersionTracker) {
    this.#input = input
    this.#address = address
    this.#tracker = tracker
    this.#startedAt = input.calledAt.monotonic
  }

  report(version: string): CacheReport {
    const { verb, query } = this.#input.request
    return this.#tracker.health.report(this.#address, version, this.#now, verb === 'list' ? query : undefined)
  }

  record(kind: Evidence['kind'], { plan: { pin }, sentAt }: Sent, at: number = this.#now, retryAfterMs?: number): void {
    if (isComparable(pin)) this.#tracker.health.record(this.#address, { kind, version: pin, sentAt, retryAfterMs }, at)
  }

  /** Records that a pinned attempt never produced a result. `at` is the time at which the call abandoned it. */
  recordMiss(sent: Sent, at: number): void {
    const version = sent.plan.pin!
    this.#failed = { version, waitedMs: at - sent.sentAt }
    // An idle cache can fail to reach a list's version, yet still serve the session's own writes. If the cache may be
    // idle, suspend only the pins that come from lists, instead of opening the circuit breaker.
    if (this.report(version).mayBeIdle) this.#tracker.health.recordFailedPin(this.#address, version, at)
    else this.record('missed', sent, at)
  }

  recordFailure(failed: Sent & AttemptResult): void {
    const { plan, status, outcome, sentAt } = failed
    if (!isComparable(plan.pin)) return
    this.#failed = { version: plan.pin, waitedMs: this.#now - sentAt }
    if (outcome.kind !== 'behind') return
    this.hasReceived504 ||= status === 504
    this.record('missed', failed, this.#now, outcome.hintMs)
    // Record the failed pin as a sign of an idle cache, except after a 429. A 429 means that the cache is initializing.
    if (status !== 429) this.#tracker.health.recordFailedPin(this.#address, plan.pin, this.#now)
  }

  /** Whether a gateway, or the server's `timeout` parameter, has ended an attempt that was waiting for the cache. */
  isCutOff({ outcome, status, sentAt }: Sent & AttemptResult): boolean {
    if (outcome.kind !== 'unavailable' && !(outcome.kind === 'failed' && status === 504)) return false
    if (status === 504 && this.#input.request.query.has('timeout')) return true
    return this.#now - sentAt >= this.#resource.latencyMs + MAYBE_STUCK_MS
  }

  /**
   * Records that an attempt failed or was aborted before any response. Returns whether the pin is the likely cause,
   * rather than a slow server.
   *
   * Any abort after `MAYBE_STUCK_MS` is treated as a timeout, because applications often implement timeouts with a
   * plain `abort()`.
   */
  recordSilence(sent: Sent, reason: unknown): boolean {
    if (!this.waitsForCache(sent.plan) || sent.respondedAt !== undefined) return false
    const waitedMs = this.#now - sent.sentAt
    if (!isTimeout(reason) && waitedMs < MAYBE_STUCK_MS) return false
    this.record('lost', sent)
    return waitedMs > this.#resource.latencyMs
  }

  /** @param isLate whether the response arrived after the time limit for the pin */
  recordSuccess({ plan, sentAt, respondedAt = this.#now }: Sent, isLate: boolean): void {
    if (plan.isNamed) return
    const { verb, query } = this.#input.request
    const responseMs = respondedAt - sentAt
    // Do not record a very slow consistent list as the usual duration: it has probably waited for a stalled cache.
    const isUsualTime = verb === 'list' && !plan.pin && (this.#mayBeLarge || responseMs < SERVER_WAIT_MS)
    if (isUsualTime) this.#tracker.health.recordListTime(this.#address, query, responseMs)
    if (!this.waitsForCache(plan)) return
    const evidence = this.#evidenceOfSuccess(plan, responseMs)
    // Count a slow get as a failed pin if it succeeded only after the pin's time limit. The next get then bypasses the
    // cache, instead of sending both a pinned and a consistent request. Do not do this for a list, which may be even
    // slower from etcd.
    this.record(isLate && verb === 'get' && evidence === 'served-slowly' ? 'missed' : evidence, {
      plan,
      sentAt: this.#startedAt,
    })
  }

  /** Records that the server rejected the pinned read, but accepted the same read without the pin. */
  recordRejection(): void {
    this.#resource.pinRejectedAt = this.#now
    if (this.#failed) this.#tracker.health.recordFailedPin(this.#address, this.#failed.version, this.#now)
  }

  /**
   * Whether this read shows that the watch cache is idle rather than stalled. Before Kubernetes 1.31, an idle cache
   * never reaches a list's version. The sign is that such a pin fails, and the consistent list that follows is fast. On
   * a newer server, the consistent list would wait for the cache too.
   *
   * @param found the consistent list's version. A pin that is newer than this may be forged, and is ignored
   */
  showsIdleCache({ plan, sentAt, respondedAt = this.#now }: Sent, found: unknown): boolean {
    if (!this.#failed || !this.#mayBeLarge || plan.resourceVersion) return false
    const { version, waitedMs } = this.#failed
    const isRealList = this.report(version).isListVersion && !isOlder(found, version)
    return isRealList && respondedAt - sentAt < Math.min(waitedMs, SERVER_WAIT_MS) / 2
  }

  /**
   * Whether the pin makes the server delay its response. A watch's response starts at once, and a retry after a lagging
   * cache's 429 would wait even longer without its pin.
   */
  waitsForCache({ pin, isNamed }: Plan): boolean {
    return isComparable(pin) && !isNamed && this.#input.request.verb !== 'watch'
  }

  #evidenceOfSuccess({ pin }: Plan, responseMs: number): Evidence['kind'] {
    const { latencyMs } = this.#resource
    if (this.hasReceived504) return 'served-slowly'
    if (responseMs >= latencyMs + SLOW_MS) return this.#mayBeLarge ? 'served' : 'served-slowly'
    const required = this.#tracker.requiredFreshness(this.#address)
    const writtenAt = required.kind === 'at-least' && required.version === pin && required.writtenAt
    const ageMs = writtenAt ? elapsedMs(writtenAt, instantNow(this.#input.settings.clock)) : Infinity
    return ageMs < 2 * latencyMs + SLOW_MS ? 'caught-up' : 'served'
  }

  /** Whether this is a list at `resourceVersion=0`. Such a list can be slow because it is large, even without lag. */
  get #mayBeLarge(): boolean {
    return isPoll(this.#input.request)
  }

  get #resource(): ResourceScope {
    return this.#tracker.scopes.resolve(this.#address).resource
  }

  get #now(): number {
    return monotonicNow(this.#input.settings.clock)
  }
}
