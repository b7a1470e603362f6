import { isRefusal } from '../../api/kube-error.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { failedAttempt } from '../../api/transport/retry/failed-attempt.ts'
import { pathSegment } from '../../api/transport/request/paths.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { delay } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { Emitter } from '../../lib/emitter.ts'
import { messageOf } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { type Rules, ofType, validateOptions } from '../../lib/validate.ts'
import { logWarning } from '../../lib/warnings.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { registerTerm } from '../../registries/terms.ts'
import { Backoff, BriefFailures } from '../../failures/backoff.ts'
import { retryAfterOf } from '../../failures/classify.ts'
import type { ResolvedOptions } from '../../session/index.ts'
import { DEFAULT_DURATIONS, DURATION_RULES, JITTER, checkDurations } from './durations.ts'
import { type Lease, LeaseLock, type LockHooks, isLostRace } from './lease-lock.ts'
import type { Stopwatch } from './stopwatch.ts'
import { LIMIT_RULES, validateLimits } from '../../api/transport/options/call-limits.ts'

export type { Lease } from './lease-lock.ts'

/** Options of a {@link LeaderElector}. The default durations are client-go's. */
export interface LeaderElectionOptions {
  /** The name of the Lease that the candidates share. The Lease is created if it does not exist. */
  readonly name: string
  /** This candidate's unique name, such as the pod's name. */
  readonly identity: string
  /** Milliseconds that other candidates wait after the last renewal. Default 15,000. */
  readonly leaseDurationMs?: number
  /**
   * Milliseconds for which the leader keeps trying to renew or release the Lease. A single request times out after half
   * of this time. Default 10,000.
   */
  readonly renewDeadlineMs?: number
  /** Milliseconds between attempts. Default 2,000. */
  readonly retryPeriodMs?: number
  /** Releases the lease when the work ends, so that the next leader need not wait. Default false. */
  readonly releaseOnCancel?: boolean
}

/** Events of a {@link LeaderElector}. */
export interface LeaderElectionEvents {
  /** The leader changed, possibly to this candidate. */
  'new-leader': (identity: string) => void
  /** An attempt failed. Without a listener, the session's `warn` logs the first of consecutive failures. */
  error: (error: unknown) => void
}

/** The key of an option that only `runOperator` passes. */
export const ELECTION_HOOKS: unique symbol = Symbol('election hooks')

export interface ElectionHooks extends LockHooks {
  /** Whether the lease may be released when the work ends. Otherwise it is left to expire. */
  mayRelease(): boolean
  /** Called after an attempt to acquire or renew. `error` is `undefined` on success, or if another candidate won. */
  onAttempt(error: unknown): void
  /** Replaces the delay between a candidate's attempts. */
  waitToRetry(ms: number, signal: AbortSignal | undefined): Promise<void>
}

const RELEASE_RETRY_MS = 50

const DEFAULTS = { ...DEFAULT_DURATIONS, releaseOnCancel: false }

const RULES: Rules<LeaderElectionOptions> = {
  name: ofType('string'),
  identity: ofType('string'),
  ...DURATION_RULES,
  releaseOnCancel: ofType('boolean'),
}

/**
 * A candidate in a leader election over a Lease, compatible with client-go. It measures time on a monotonic clock, so
 * clock skew and changes to the system time do not matter. The candidates' clocks must run at about the same rate.
 *
 * With the default durations, a leader that cannot renew the Lease gives up 12 seconds after it sent its last
 * successful renewal. Other candidates wait 15 seconds before they take over. If the Lease is deleted, its holder
 * creates it again. Candidates that saw the Lease before its deletion still wait 15 seconds.
 *
 * After a long process pause, your work can resume before its signal aborts. The client therefore checks that
 * leadership has not expired before each write attempt. This covers writes that use the work's signal, a reconcile's
 * signal, or a signal derived from either. Before other side effects, check {@link isLeader}.
 *
 * The API server does not reject a former leader's writes, so two leaders can still overlap in these cases:
 *
 * - A write passes the check, and is then delayed in the process, the network or the server until the Lease has
 *   expired. With the default durations, that takes at least three seconds.
 * - The work ends by aborting a write that has been sent, and the Lease is released before the server stores that
 *   write.
 * - The work ignores its signal, or writes without it.
 * - A machine is suspended, and `os.uptime()` omits that time, as in a paused virtual machine. Browsers and Deno do
 *   not use the uptime, so any sleep can have this effect there.
 * - The Lease is deleted, and a process that has just started creates it before the leader does. The leader stops at
 *   its next renewal.
 * - Something keeps deleting the Lease before any other candidate can read it.
 *
 * @example
 * ```ts
 * const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
 * const elector = new LeaderElector(leases, { name: 'my-controller', identity: crypto.randomUUID() })
 * await elector.run((leading) => controller.run({ signal: leading }), { signal })
 * ```
 */
export class LeaderElector extends Emitter<LeaderElectionEvents> {
  readonly #options: Required<LeaderElectionOptions>
  readonly #environment: Pick<ResolvedOptions, 'clock' | 'random' | 'warn' | 'maxWaitMs'>
  readonly #briefFailures: BriefFailures
  readonly #lock: LeaseLock
  readonly #hooks: ElectionHooks | undefined
  /** How long one successful write makes this candidate the leader. */
  readonly #termMs: number
  /** Measures the time since the last successful renewal was sent. It is `undefined` while not leading. */
  #sinceRenewal: Stopwatch | undefined
  #reportedLeader = ''
  #isRunning = false
  /** The error of the last attempt, if it failed. */
  #lastError: unknown
  /** After a failure, the delay to use instead of the normal retry period. */
  #retryMs: number | undefined
  #hasWarned = false

  /**
   * @param leases `kube.resource('coordination.k8s.io/v1', 'leases', { namespace })`
   * @throws TypeError for an unknown or invalid option
   */
  constructor(leases: ResourceClient<Lease>, options: LeaderElectionOptions) {
    super()
    if (leases?.name !== 'leases') {
      throw new TypeError("LeaderElector: expected kube.resource('coordination.k8s.io/v1', 'leases', { namespace })")
    }
    this.#environment = leases.client.session.options
    this.#options = resolveOptions(options)
    const { leaseDurationMs, renewDeadlineMs, retryPeriodMs } = this.#options
    // A term lasts the renew deadline plus one retry period, as in client-go, but must end before the lease expires.
    this.#termMs = renewDeadlineMs + Math.min(retryPeriodMs, (leaseDurationMs - renewDeadlineMs) / 2)
    this.#briefFailures = new BriefFailures(this.#environment)
    this.#hooks = Reflect.get(options, ELECTION_HOOKS) as ElectionHooks | undefined
    const { members, mayBeHeld, labels } = this.#hooks ?? {}
    this.#lock = new LeaseLock(leases.in(requireNamespace(leases)), {
      ...this.#options,
      requestTimeoutMs: renewDeadlineMs / 2,
      members,
      mayBeHeld,
      labels,
    })
  }

  /** The last observed holder of the lease, or `''`. */
  get leader(): string {
    return this.#lock.holder
  }

  /** Whether this candidate is the leader now. It checks the clock, so it is accurate even after a process pause. */
  get isLeader(): boolean {
    return this.#remainingTermMs() > 0
  }

  /**
   * Waits for leadership, then calls `work` with a signal that aborts when leadership is lost or `signal` aborts. The
   * lease is renewed until `work` ends. The call resolves when `work` ends, or if `signal` aborts before `work` starts.
   * It rejects if `work` throws. Call it again to rejoin the election.
   *
   * If leadership is lost, the signal's reason has the code `ERR_LEADERSHIP_LOST`, and the session's `warn` logs it. A
   * write that uses that signal, or one derived from it, checks before each attempt that leadership has not expired.
   */
  async run(work: (signal: AbortSignal) => unknown, options: { readonly signal?: AbortSignal } = {}): Promise<void> {
    const { signal } = validateLimits('LeaderElector.run', options, { signal: LIMIT_RULES.signal })
    if (typeof work !== 'function') throw new TypeError('LeaderElector.run: expected a function to run while leading')
    if (this.#isRunning) throw new TypeError('LeaderElector: already running; await the previous run() first')
    this.#isRunning = true
    try {
      await this.#acquire(signal)
      if (!signal?.aborted) await this.#lead(work, signal)
    } finally {
      this.#sinceRenewal = undefined
      this.#lock.retried.reset('aborted')
      if (this.#options.releaseOnCancel && (this.#hooks?.mayRelease() ?? true)) await this.#release()
      this.#isRunning = false
    }
  }

  async #acquire(signal: AbortSignal | undefined): Promise<void> {
    const { clock, random } = this.#environment
    const { releaseOnCancel, retryPeriodMs } = this.#options
    while (!signal?.aborted) {
      // With `releaseOnCancel`, never abort the write that acquires the Lease. The server could still store an aborted
      // write after we have tried to release the Lease, which would leave it held.
      await this.#attempt(signal, releaseOnCancel ? undefined : signal)
      if (this.isLeader) return
      const ms = this.#retryMs ?? retryPeriodMs * (1 + JITTER * random())
      const next = this.#hooks?.waitToRetry(ms, signal) ?? delay(clock, ms, signal)
      // The `waitToRetry` hook may resolve early. If the server sent a Retry-After, wait for the full delay anyway.
      const hasRetryAfter = retryAfterOf(this.#lastError, clock.now()) > 0
      await Promise.allSettled([next, hasRetryAfter && delay(clock, ms, signal)])
    }
  }

  async #lead(work: (signal: AbortSignal) => unknown, signal: AbortSignal | undefined): Promise<void> {
    const leading = new AbortController()
    const renewals = new AbortController()
    const endTerm = (cause: unknown): void => {
      this.#sinceRenewal = undefined
      const detail = this.#lastError === undefined ? '' : ` (last error: ${messageOf(this.#lastError)})`
      const message = `${this.#options.identity} is no longer the leader: ${messageOf(cause)}${detail}`
      // Log no warning if the work has already ended, or the loss has already been reported.
      if (renewals.signal.aborted) return leading.abort(new Error(message, { cause }))
      renewals.abort(cause)
      leading.abort(codedError('ERR_LEADERSHIP_LOST', message, { cause }))
      logWarning({ options: this.#environment }, 'lost Lease', `lost Lease ${this.#options.name}; ${message}`)
    }
    const removeAbortListener = onAbort(signal, () => leading.abort(signal!.reason))
    const unregisterTerm = registerTerm(() => {
      if (!this.isLeader) endTerm(this.#causeOfLoss())
    })
    const renewing = this.#keepRenewing(renewals.signal).catch(endTerm)
    try {
      await work(leading.signal)
    } catch (error) {
      if (!isCausedByAbort(error, leading.signal)) throw error
    } finally {
      removeAbortListener()
      unregisterTerm()
      renewals.abort(new Error('the work has ended'))
      await renewing
    }
  }

  /** Renews the Lease in a loop. Rejects when leadership expires, another candidate takes over, or `stop` aborts. */
  async #keepRenewing(stop: AbortSignal): Promise<never> {
    const { clock } = this.#environment
    const { name, retryPeriodMs } = this.#options
    // Check the clock for expired leadership. After a process pause, this loop can run before the timeout fires.
    const checkTerm = (): void => {
      if (!this.isLeader) throw this.#causeOfLoss()
    }
    const renew = async (signal: AbortSignal | undefined): Promise<void> => {
      // Ignore a Retry-After that outlasts the term, because waiting for it would lose the Lease.
      const retryMs = this.#retryMs ?? Infinity
      await delay(clock, retryMs < this.#remainingTermMs() ? retryMs : retryPeriodMs, signal)
      checkTerm()
      await this.#attempt(signal, signal)
      signal?.throwIfAborted()
    }
    for (;;) {
      checkTerm()
      const limits = { signal: stop, timeoutMs: Math.floor(this.#remainingTermMs()) }
      await withDeadline(clock, limits, renew, () => `a renewal of Lease ${name}`)
    }
  }

  #causeOfLoss(): Error {
    const { name, identity } = this.#options
    const isTaken = this.leader && this.leader !== identity
    return new Error(isTaken ? `${this.leader} has taken the lease` : `Lease ${name} was not renewed in time`)
  }

  /** Tries once to acquire or renew the lease, and updates the term. */
  async #attempt(signal: AbortSignal | undefined, writeSignal: AbortSignal | undefined): Promise<void> {
    try {
      this.#sinceRenewal = await this.#lock.tryAcquireOrRenew(signal, writeSignal)
      this.#hasWarned = false
      this.#retryMs = undefined
      this.#briefFailures.reset()
      this.#lock.retried.reset()
      this.#recordAttempt(undefined)
      if (this.leader !== this.#reportedLeader) {
        this.#reportedLeader = this.leader
        this.emit('new-leader', this.leader)
      }
    } catch (error) {
      if (signal?.aborted) return
      const failed = failedAttempt(error, this.#environment.clock.now())
      const outcome = this.#lock.retried.outcomeOf(failed.outcome)
      const briefMs = this.#briefFailures.next(error, outcome)
      const askedMs = outcome.retryAfterMs || undefined
      // A leader waits exactly as long as Retry-After says. `briefMs` adds jitter, so leadership could expire during
      // that delay.
      this.#retryMs = this.isLeader ? (askedMs ?? briefMs) : (briefMs ?? askedMs)
      this.#lock.retried.retryAfter({ ...failed, outcome }, briefMs && this.#retryMs)
      if (briefMs) return void (this.#lastError = error)
      this.#recordAttempt(isLostRace(error) ? undefined : error)
      this.#report(error)
    }
  }

  #recordAttempt(error: unknown): void {
    this.#lastError = error
    this.#hooks?.onAttempt(error)
  }

  /** Releases the lease, retrying for up to `renewDeadlineMs`. After that, the lease is left to expire. */
  async #release(): Promise<void> {
    const { clock } = this.#environment
    const { name, renewDeadlineMs } = this.#options
    const backoff = new Backoff({ initialMs: RELEASE_RETRY_MS }, this.#environment)
    let lastError: unknown
    const release = async (signal: AbortSignal | undefined): Promise<void> => {
      for (;;) {
        try {
          return await this.#lock.tryRelease(signal)
        } catch (error) {
          if (isRefusal(error)) throw error
          await backoff.wait((lastError = error), signal)
        }
      }
    }
    const limits = { timeoutMs: renewDeadlineMs, lastFailure: () => lastError }
    const describe = (): string => `the release of Lease ${name} (${messageOf(lastError ?? 'no response')})`
    await withDeadline(clock, limits, release, describe).catch((error) => this.#report(error))
    this.#lock.retried.reset()
  }

  #remainingTermMs(): number {
    return this.#termMs - (this.#sinceRenewal?.() ?? Infinity)
  }

  #report(error: unknown): void {
    if (this.emit('error', error) || isLostRace(error) || this.#hasWarned) return
    this.#hasWarned = true
    logWarning(
      { options: this.#environment },
      'Lease request',
      `a request for Lease ${this.#options.name} failed: ${messageOf(error)}`,
    )
  }
}

/** Whether `error` is the signal's abort reason, or wraps that reason in `cause` as Node's APIs do. */
export function isCausedByAbort(error: unknown, { aborted, reason }: AbortSignal): boolean {
  return aborted && (error === reason || fieldsOf(error).cause === reason)
}

function resolveOptions(options: LeaderElectionOptions): Required<LeaderElectionOptions> {
  const resolved = { ...DEFAULTS, ...validateOptions('LeaderElector', options, RULES) }
  const { name, identity } = resolved
  const check = (isValid: unknown, problem: string): void => {
    if (!isValid) throw new TypeError(`LeaderElector: ${problem}`)
  }
  check(name, 'option name is missing; pass the name of the Lease')
  check(identity, 'option identity is missing; pass a unique string, such as the pod name')
  pathSegment('name', name)
  checkDurations('LeaderElector', resolved)
  return resolved
}
