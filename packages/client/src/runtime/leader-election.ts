import { delay } from '../lib/clock.ts'
import { withDeadline } from '../lib/deadline.ts'
import { Emitter } from '../lib/emitter.ts'
import { isNotFound } from '../api/kube-error.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { ResourceClient } from '../api/resource-client.ts'

/** A Lease, as far as an election looks at it. */
export interface Lease extends KubeObject {
  spec?: {
    holderIdentity?: string | null
    leaseDurationSeconds?: number
    acquireTime?: string
    renewTime?: string
    leaseTransitions?: number
  }
}

/** Options of a {@link LeaderElector}. The defaults of the times are client-go's. */
export interface LeaderElectionOptions {
  /** Name of the Lease that candidates share; it is made when it does not exist. */
  readonly name: string
  /** What tells this candidate from all others: a pod's name. */
  readonly identity: string
  /** How long the others wait after the leader's last sign of life, in milliseconds. Default 15 000. */
  readonly leaseDurationMs?: number
  /** How long the leader tries to renew before it gives up, in milliseconds. Default 10 000. */
  readonly renewDeadlineMs?: number
  /** Between two tries, in milliseconds. Default 2000. */
  readonly retryPeriodMs?: number
  /** Whether to let go of the lease when told to stop, so that the next leader need not wait. Default false. */
  readonly releaseOnCancel?: boolean
}

/** Events of a {@link LeaderElector}. */
export interface LeaderElectionEvents {
  /** Somebody leads who did not before; it may be this candidate. */
  'new-leader': (identity: string) => void
  /** A try failed; the next follows. */
  error: (error: unknown) => void
}

/** Waits between tries are up to this much longer (`client-go/tools/leaderelection/leaderelection.go: JitterFactor`). */
const JITTER = 1.2

/**
 * One candidate for leadership over a Lease, as client-go elects: at most one leads, as long as the clocks of the
 * candidates run at about the same speed. It does not matter what time they show.
 */
export class LeaderElector extends Emitter<LeaderElectionEvents> {
  readonly #leases: ResourceClient<Lease>
  readonly #options: Required<LeaderElectionOptions>
  /** The Lease as last seen, and when it was first seen so. */
  #observed: Lease | undefined
  #observedAt = 0
  #reported = ''
  #running = false

  /**
   * @param leases `kube.resource('coordination.k8s.io/v1', 'leases', { namespace })`
   * @throws TypeError naming the option that is wrong
   */
  constructor(leases: ResourceClient<Lease>, options: LeaderElectionOptions) {
    super()
    if (leases?.name !== 'leases') throw new TypeError('LeaderElector: expected the leases of a namespace')
    const all = {
      leaseDurationMs: 15_000,
      renewDeadlineMs: 10_000,
      retryPeriodMs: 2000,
      releaseOnCancel: false,
      ...options,
    }
    for (const name of ['name', 'identity'] as const) {
      if (!all[name]) throw new TypeError(`LeaderElector: option ${name} is missing`)
    }
    if (!(all.leaseDurationMs > all.renewDeadlineMs))
      throw new TypeError('LeaderElector: leaseDurationMs must be greater than renewDeadlineMs')
    if (!(all.renewDeadlineMs > all.retryPeriodMs * JITTER))
      throw new TypeError(`LeaderElector: renewDeadlineMs must be greater than ${JITTER} times retryPeriodMs`)
    if (!(all.retryPeriodMs > 0)) throw new TypeError('LeaderElector: retryPeriodMs must be greater than 0')
    this.#leases = leases
    this.#options = all
  }

  /** Who leads, as far as this candidate knows; `''` for nobody. */
  get leader(): string {
    return this.#observed?.spec?.holderIdentity ?? ''
  }

  /** Whether this candidate leads. */
  get isLeader(): boolean {
    return this.leader === this.#options.identity
  }

  /**
   * Waits until this candidate leads, then does `work`. Its signal aborts when leadership is lost or `signal` aborts;
   * the lease is held until the work has ended, however long that takes. Resolves then, or when `signal` aborts
   * before; rejects with what `work` throws. Call it again to stand again.
   */
  async run(work: (signal: AbortSignal) => unknown, { signal }: { readonly signal?: AbortSignal } = {}): Promise<void> {
    if (this.#running) throw new TypeError('LeaderElector: it runs already')
    this.#running = true
    try {
      if (!(await this.#acquire(signal))) return
      const leading = new AbortController()
      const cancel = (): void => leading.abort(signal!.reason)
      signal?.addEventListener('abort', cancel, { once: true })
      if (signal?.aborted) cancel()
      const ended = new AbortController()
      const renewing = this.#renew(ended.signal).then((lost) => leading.abort(lost))
      try {
        await work(leading.signal)
      } catch (error) {
        // To end with its signal is what it was asked to do.
        if (!leading.signal.aborted || error !== leading.signal.reason) throw error
      } finally {
        signal?.removeEventListener('abort', cancel)
        ended.abort()
        await renewing
        if (this.#options.releaseOnCancel) await this.#release()
      }
    } finally {
      this.#running = false
    }
  }

  /** Tries until it leads; false when told to stop. */
  async #acquire(signal: AbortSignal | undefined): Promise<boolean> {
    const { clock, random } = this.#leases.client.session.options
    while (!signal?.aborted) {
      if (await this.#try(signal)) return true
      await delay(clock, this.#options.retryPeriodMs * (1 + JITTER * random()), signal).catch(() => {})
    }
    return false
  }

  /** Renews until that fails for too long, which it answers as an error, or until `ended`. */
  async #renew(ended: AbortSignal): Promise<unknown> {
    const { clock } = this.#leases.client.session.options
    const { renewDeadlineMs, retryPeriodMs } = this.#options
    while (!ended.aborted) {
      await delay(clock, retryPeriodMs, ended).catch(() => {})
      if (ended.aborted) return undefined
      try {
        await withDeadline(clock, { signal: ended, timeoutMs: renewDeadlineMs }, async (signal) => {
          while (!(await this.#try(signal))) {
            if (this.leader && !this.isLeader) throw new Error(`${this.leader} has taken the lease`)
            await delay(clock, retryPeriodMs, signal)
          }
        })
      } catch (cause) {
        return new Error(`${this.#options.identity} does not lead any more`, { cause })
      }
    }
    return undefined
  }

  /** One try to get or keep the lease. */
  async #try(signal: AbortSignal | undefined): Promise<boolean> {
    try {
      const held = await this.#tryAcquireOrRenew(signal)
      if (this.leader !== this.#reported) {
        this.#reported = this.leader
        this.emit('new-leader', this.leader)
      }
      return held
    } catch (error) {
      if (!signal?.aborted) this.emit('error', error)
      return false
    }
  }

  /** `client-go/tools/leaderelection/leaderelection.go: tryAcquireOrRenew`. */
  async #tryAcquireOrRenew(signal: AbortSignal | undefined): Promise<boolean> {
    const { name } = this.#options
    const call = { ...(signal && { signal }) }
    if (this.isLeader && this.#isValid()) {
      try {
        this.#observe(await this.#leases.update(this.#record(this.#observed), call))
        return true
      } catch {
        // Somebody else wrote it, or the answer was lost: what is stored tells.
        signal?.throwIfAborted()
      }
    }
    let lease: Lease
    try {
      lease = await this.#leases.get(name, { ...call, pin: false })
    } catch (error) {
      if (!isNotFound(error)) throw error
      this.#observe(await this.#leases.create(this.#record(undefined), call))
      return true
    }
    if (lease.metadata?.resourceVersion !== this.#observed?.metadata?.resourceVersion) this.#observe(lease)
    if (lease.spec?.holderIdentity && !this.isLeader && this.#isValid()) return false
    this.#observe(await this.#leases.update(this.#record(lease), call))
    return true
  }

  #observe(lease: Lease): void {
    this.#observed = lease
    this.#observedAt = this.#leases.client.session.options.clock.now()
  }

  /** Whether the leader has shown itself recently, by this candidate's own clock. */
  #isValid(): boolean {
    const { leaseDurationSeconds = 0 } = this.#observed?.spec ?? {}
    return this.#observedAt + leaseDurationSeconds * 1000 > this.#leases.client.session.options.clock.now()
  }

  /** The Lease with this candidate as its holder. */
  #record(before: Lease | undefined): Lease {
    const { name, identity, leaseDurationMs } = this.#options
    const now = this.#now()
    const { holderIdentity, acquireTime = now, leaseTransitions = 0 } = before?.spec ?? {}
    const kept = !before || holderIdentity === identity
    return {
      apiVersion: this.#leases.apiVersion,
      kind: 'Lease',
      ...before,
      metadata: before?.metadata ?? { name },
      spec: {
        ...before?.spec,
        holderIdentity: identity,
        leaseDurationSeconds: Math.ceil(leaseDurationMs / 1000),
        acquireTime: kept ? acquireTime : now,
        renewTime: now,
        leaseTransitions: kept ? leaseTransitions : leaseTransitions + 1,
      },
    }
  }

  /** Lets the next leader begin at once. */
  async #release(): Promise<void> {
    if (!this.isLeader || !this.#observed) return
    const now = this.#now()
    try {
      this.#observe(
        await this.#leases.update({
          ...this.#observed,
          spec: {
            ...this.#observed.spec,
            holderIdentity: '',
            leaseDurationSeconds: 1,
            acquireTime: now,
            renewTime: now,
          },
        }),
      )
    } catch (error) {
      // Then it runs out by itself.
      this.emit('error', error)
    }
  }

  /** A `metav1.MicroTime`. */
  #now(): string {
    return new Date(this.#leases.client.session.options.clock.now()).toISOString().replace('Z', '000Z')
  }
}
