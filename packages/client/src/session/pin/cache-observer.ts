// Records what one read's attempts reveal about the health of the watch cache. `next-pin.ts` makes the decisions.
import { monotonicNow } from '../../lib/clock.ts'
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import { isComparable, isOlder } from '../../protocol/resource-version.ts'
import { type AttemptResponse, isTimeout } from '../../retry/classify.ts'
import { MAYBE_STUCK_MS, SERVER_WAIT_MS, SLOW_MS } from '../../retry/time-left.ts'
import type { CacheReport } from '../tracker/cache-health.ts'
import type { Evidence } from '../tracker/cache-lag.ts'
import type { Address, ResourceScope } from '../tracker/scope-tree.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'
import { type AttemptRequest, type Plan, type PlanInput, isPoll, pinOf } from './read-planner.ts'

export class CacheObserver {
  /** The server has reported that its cache did not reach the pin, or that of a list ahead in the line. */
  hasReceived504 = false
  readonly #input: PlanInput
  readonly #address: Address
  readonly #tracker: VersionTracker
  readonly #startedAt: number
  /** A list at `resourceVersion=0` can be slow because it is large, even without lag. */
  readonly #mayBeLarge: boolean
  /** The latest pin that failed, and how long its attempt took. */
  #failed: { readonly version: string; readonly waitedMs: number } | undefined

  constructor(input: PlanInput, address: Address, tracker: VersionTracker) {
    this.#input = input
    this.#address = address
    this.#tracker = tracker
    this.#startedAt = input.calledAt.monotonic
    this.#mayBeLarge = isPoll(input.request)
  }

  report(version: string): CacheReport {
    const { verb, query } = this.#input.request
    return this.#tracker.health.report(this.#address, version, this.#now, verb === 'list' ? query : undefined)
  }

  record(kind: Evidence['kind'], plan: Plan, sentAt: number, at: number = this.#now, retryAfterMs?: number): void {
    const version = pinOf(plan)
    if (isComparable(version)) this.#tracker.health.record(this.#address, { kind, version, sentAt, retryAfterMs }, at)
  }

  /** Records that a pinned attempt never produced a result. `at` is the time at which the call abandoned it. */
  recordMiss({ plan, sentAt }: AttemptRequest, at: number): void {
    const version = plan.resourceVersion!
    this.#failed = { version, waitedMs: at - sentAt }
    // An idle cache can fail to reach a list's version, yet still serve the session's own writes. If the cache may be
    // idle, suspend only the pins that come from lists, instead of opening the circuit breaker.
    if (this.report(version).mayBeIdle) this.#tracker.health.recordFailedPin(this.#address, version, at)
    else this.record('missed', plan, sentAt, at)
  }

  recordFailure({ plan, facts, outcome, sentAt }: AttemptRequest & AttemptResponse): void {
    const version = pinOf(plan)
    if (!isComparable(version)) return
    this.#failed = { version, waitedMs: this.#now - sentAt }
    if (outcome.kind !== 'behind') return
    if (facts.isTimedOut) this.hasReceived504 = true
    this.record('missed', plan, sentAt, this.#now, outcome.hintMs)
    // Record the failed pin as a sign of an idle cache, except after a 429. A 429 means that the cache is initializing.
    if (!facts.isThrottled) this.#tracker.health.recordFailedPin(this.#address, version, this.#now)
  }

  /** Whether a gateway, or the server's `timeout` parameter, has ended an attempt that was waiting for the cache. */
  isCutOff({ outcome, facts, sentAt }: AttemptRequest & AttemptResponse): boolean {
    if (outcome.kind !== 'unavailable' && !(outcome.kind === 'failed' && facts.isTimedOut)) return false
    if (facts.isTimedOut && this.#input.request.query.has('timeout')) return true
    return this.#now - sentAt >= this.#resource.latencyMs + MAYBE_STUCK_MS
  }

  /**
   * Records that an attempt failed or was aborted before any response. Returns whether the pin is the likely cause,
   * rather than a slow server.
   *
   * Any abort after `MAYBE_STUCK_MS` is treated as a timeout, because applications often implement timeouts with a
   * plain `abort()`.
   */
  recordSilence({ plan, sentAt, respondedAt }: AttemptRequest, reason: unknown): boolean {
    if (!this.waitsForCache(plan) || respondedAt !== undefined) return false
    const waitedMs = this.#now - sentAt
    if (!isTimeout(reason) && waitedMs < MAYBE_STUCK_MS) return false
    this.record('lost', plan, sentAt)
    return waitedMs > this.#resource.latencyMs
  }

  /** @param isLate whether the response arrived after the time limit for the pin */
  recordSuccess({ plan, sentAt, respondedAt = this.#now }: AttemptRequest, isLate: boolean): void {
    if (plan.source === 'named') return
    const { verb, query } = this.#input.request
    const responseMs = respondedAt - sentAt
    // Do not record a very slow consistent list as the usual duration: it has probably waited for a stalled cache.
    const isUsualTime = verb === 'list' && !pinOf(plan) && (this.#mayBeLarge || responseMs < SERVER_WAIT_MS)
    if (isUsualTime) this.#tracker.health.recordListTime(this.#address, query, responseMs)
    if (!this.waitsForCache(plan)) return
    const evidence = this.#evidenceOfSuccess(plan, responseMs)
    // Count a slow get as a failed pin if it succeeded only after the pin's time limit. The next get then bypasses the
    // cache, instead of sending both a pinned and a consistent request. Do not do this for a list, which may be even
    // slower from etcd.
    this.record(isLate && verb === 'get' && evidence === 'served-slowly' ? 'missed' : evidence, plan, this.#startedAt)
  }

  /** Records that a consistent read replaces an overdue pin. The next read tries the cache, which may have recovered. */
  recordOverdueRead(): void {
    const resource = this.#resource
    resource.missedPin &&= { ...resource.missedPin, abandonedAt: undefined }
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
  showsIdleCache({ plan, sentAt, respondedAt = this.#now }: AttemptRequest, found: unknown): boolean {
    if (!this.#failed || !this.#mayBeLarge || plan.resourceVersion) return false
    const { version, waitedMs } = this.#failed
    const isRealList = this.report(version).isListVersion && !isOlder(found, version)
    return isRealList && respondedAt - sentAt < Math.min(waitedMs, SERVER_WAIT_MS) / 2
  }

  /** Whether the server delays its response until the cache reaches the pin. A watch's response starts at once. */
  waitsForCache({ resourceVersion, source }: Plan): boolean {
    return source === 'pin' && isComparable(resourceVersion) && this.#input.request.verb !== 'watch'
  }

  #evidenceOfSuccess({ resourceVersion: pin }: Plan, responseMs: number): Evidence['kind'] {
    const { latencyMs } = this.#resource
    if (this.hasReceived504) return 'served-slowly'
    if (responseMs >= latencyMs + SLOW_MS) return this.#mayBeLarge ? 'served' : 'served-slowly'
    const required = this.#tracker.requiredFreshness(this.#address)
    const writtenAt = required.kind === 'at-least' && required.version === pin && required.writtenAt
    const ageMs = writtenAt ? elapsedMs(writtenAt, instantNow(this.#input.settings.clock)) : Infinity
    return ageMs < 2 * latencyMs + SLOW_MS ? 'caught-up' : 'served'
  }

  get #resource(): ResourceScope {
    return this.#tracker.scopes.resolve(this.#address).resource
  }

  get #now(): number {
    return monotonicNow(this.#input.settings.clock)
  }
}
