import { KubeError, isNotFound } from '../../api/kube-error.ts'
import type { CallOptions } from '../../api/transport/kube-request.ts'
import type { ResourceClient, WriteOptions } from '../../api/resource/resource-client.ts'
import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { withDeadline } from '../../lib/deadline.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { microTime } from '../../api/values/timestamp.ts'
import { retryAfterOf } from '../../failures/classify.ts'
import { RetriedRequest } from '../../session/internal.ts'
import { type Stopwatch, startStopwatch } from './stopwatch.ts'

/** The fields of a Lease that an election uses. */
export interface Lease extends KubeObject {
  spec?: {
    holderIdentity?: string | null
    leaseDurationSeconds?: number
    acquireTime?: string
    renewTime?: string
    leaseTransitions?: number
  }
}

/** A group of processes that share one Lease and identity. Each member renews the Lease and its own annotation. */
export interface LeaseMembers {
  /** The name of this process's annotation. */
  readonly annotation: string
  /** Receives every version of the Lease that the server returns. */
  observe(lease: Lease): void
  nextChange(): MemberChange
  /** Whether another member may still be working, according to the last observed version. */
  hasOthers(): boolean
}

/** What a member's renewal does to the annotations. */
export interface MemberChange {
  /** The new value of this member's annotation. */
  readonly value: string
  /** The annotations of expired members, with their last seen values. Each is removed only if it is unchanged. */
  readonly expired: ReadonlyMap<string, string>
}

/** Internal lock options that only `runOperator` passes. */
export interface LockHooks {
  readonly members?: LeaseMembers | undefined
  /**
   * Whether another process may be leading although the Lease is missing. If so, this candidate waits for one lease
   * duration before creating the Lease.
   */
  readonly mayBeHeld?: (() => boolean) | undefined
  /** Labels to add to the Lease. Its other labels are kept. */
  readonly labels?: Readonly<Record<string, string>> | undefined
}

interface LeaseLockOptions extends LockHooks {
  readonly name: string
  readonly identity: string
  readonly leaseDurationMs: number
  readonly requestTimeoutMs: number
}

/** Whether another candidate created or changed the Lease first. */
export function isLostRace(error: unknown): boolean {
  return error instanceof KubeError && error.code === 409
}

/** Single attempts to acquire, renew and release a Lease, compatible with client-go's `leaderelection`. */
export class LeaseLock {
  /** The retry history of the Lease's requests. `LeaderElector` runs the retries and records them here. */
  readonly retried: RetriedRequest
  readonly #leases: ResourceClient<Lease>
  readonly #options: LeaseLockOptions
  readonly #clock: Clock
  #observed: Lease | undefined
  /** When this process last saw the spec change. The Lease's timestamps are ignored, as they come from other clocks. */
  #observedAt = 0
  /** True if the Lease had a holder when last seen, or if our write has since failed with a conflict. */
  #mayHaveHolder = false
  /** When a read first found the Lease missing. It is cleared once the Lease is known to exist again. */
  #missingSince: number | undefined
  /** Whether this candidate has sent a write to acquire the Lease. Even a failed write may have been stored. */
  #mayHold = false

  constructor(leases: ResourceClient<Lease>, options: LeaseLockOptions) {
    this.retried = new RetriedRequest(leases.client.session.options)
    this.#leases = leases
    this.#options = options
    this.#clock = leases.client.session.options.clock
  }

  /** The last observed holder, or `''`. */
  get holder(): string {
    return this.#observed?.spec?.holderIdentity ?? ''
  }

  /**
   * Tries once to acquire or renew the lease. On success, returns a stopwatch that started when the write was sent,
   * before any other candidate could see it. Returns `undefined` if another candidate may hold the lease.
   *
   * @param writeSignal aborts the write; `signal` only prevents it from starting
   */
  async tryAcquireOrRenew(
    signal: AbortSignal | undefined,
    writeSignal: AbortSignal | undefined,
  ): Promise<Stopwatch | undefined> {
    const { identity } = this.#options
    if (this.#isOwn()) {
      try {
        return await this.#claim(this.#observed, writeSignal)
      } catch (error) {
        // The renewal failed. If the server sent a Retry-After, send no more requests now. Otherwise read the Lease
        // below, to see whether it has changed or only our response was lost.
        if (retryAfterOf(error, this.#clock.now())) throw error
      }
    }
    const lease = await this.#read(signal)
    const isTaken = lease ? this.holder && this.holder !== identity && !this.#isExpired() : this.#mayOutliveDeletion()
    if (isTaken) return undefined
    signal?.throwIfAborted()
    return this.#claim(lease, writeSignal)
  }

  /** Clears the holder if it is this candidate. Reads first, because an interrupted write may have been stored. */
  async tryRelease(signal: AbortSignal | undefined): Promise<void> {
    this.retried.reset()
    if (!this.#mayHold) return
    const { name, identity, members } = this.#options
    let lease = await this.#read(signal)
    if (members && lease?.spec?.holderIdentity === identity) {
      const leaving = { metadata: { annotations: { [members.annotation]: null } } }
      lease = await this.#request(signal, (call) => this.#leases.patch(name, leaving, 'merge', lenient(call)))
    }
    if (lease?.spec?.holderIdentity === identity && !members?.hasOthers()) {
      const now = this.#timestamp()
      const spec = { ...lease.spec, holderIdentity: '', leaseDurationSeconds: 1, acquireTime: now, renewTime: now }
      await this.#request(signal, (call) => this.#leases.update({ ...lease, spec }, lenient(call)))
    }
    this.#mayHold = false
  }

  async #read(signal: AbortSignal | undefined): Promise<Lease | undefined> {
    signal?.throwIfAborted()
    try {
      return await this.#request(signal, (call) => this.#leases.get(this.#options.name, { ...call, consistent: true }))
    } catch (error) {
      if (!isNotFound(error)) throw error
      this.#missingSince ??= monotonicNow(this.#clock)
      return undefined
    }
  }

  async #claim(current: Lease | undefined, signal: AbortSignal | undefined): Promise<Stopwatch> {
    const { name, identity, members } = this.#options
    const isJoining = members && current?.spec?.holderIdentity === identity && current.metadata?.annotations
    const sinceSent = startStopwatch(this.#clock)
    this.#mayHold = true
    await this.#request(signal, (call) => {
      if (isJoining) return this.#leases.patch(name, this.#memberRenewal(current, members), 'json', lenient(call))
      const lease = this.#claimed(current)
      return current ? this.#leases.update(lease, lenient(call)) : this.#leases.create(lease, call)
    }).catch((error: unknown) => {
      if (isLostRace(error)) this.#recordExistence(true)
      throw error
    })
    return sinceSent
  }

  #claimed(current: Lease | undefined): Lease {
    const { name, identity, members } = this.#options
    const now = this.#timestamp()
    const { holderIdentity, acquireTime = now, leaseTransitions = 0 } = current?.spec ?? {}
    const isTransition = current !== undefined && holderIdentity !== identity
    const metadata = current?.metadata ?? { name }
    const labels = this.#updatedLabels(current)
    const annotations = members && { ...metadata.annotations, [members.annotation]: members.nextChange().value }
    return {
      kind: 'Lease',
      ...current,
      metadata: { ...metadata, ...(labels && { labels }), ...(annotations && { annotations }) },
      spec: {
        ...current?.spec,
        holderIdentity: identity,
        leaseDurationSeconds: this.#durationSeconds,
        acquireTime: isTransition ? now : acquireTime,
        renewTime: now,
        leaseTransitions: isTransition ? leaseTransitions + 1 : leaseTransitions,
      },
    }
  }

  /**
   * Builds the JSON patch with which one process renews a shared Lease. The patch has no resourceVersion, so it does
   * not conflict with the other processes' renewals.
   */
  #memberRenewal(current: Lease, members: LeaseMembers): object[] {
    const { value, expired } = members.nextChange()
    // Never shorten a shared Lease's duration, because another process that shares it may rely on the longer value.
    const isTooShort = (current.spec?.leaseDurationSeconds ?? 0) < this.#durationSeconds
    const labels = this.#updatedLabels(current)
    const pathOf = (annotation: string): string => `/metadata/annotations/${annotation.replace('/', '~1')}`
    return [
      { op: 'test', path: '/spec/holderIdentity', value: this.#options.identity },
      { op: 'add', path: '/spec/renewTime', value: this.#timestamp() },
      ...(isTooShort ? [{ op: 'add', path: '/spec/leaseDurationSeconds', value: this.#durationSeconds }] : []),
      ...(labels ? [{ op: 'add', path: '/metadata/labels', value: labels }] : []),
      { op: 'add', path: pathOf(members.annotation), value },
      ...[...expired].flatMap(([annotation, last]) => [
        { op: 'test', path: pathOf(annotation), value: last },
        { op: 'remove', path: pathOf(annotation) },
      ]),
    ]
  }

  /** Merges this lock's labels into the Lease's. Returns `undefined` if that would change nothing. */
  #updatedLabels(current: Lease | undefined): Record<string, string> | undefined {
    const { labels = {} } = this.#options
    const stored = current?.metadata?.labels
    return Object.entries(labels).some(([key, value]) => stored?.[key] !== value) ? { ...stored, ...labels } : undefined
  }

  /** Sends a request with a deadline, and records the Lease that it returns. */
  async #request(signal: AbortSignal | undefined, send: (call: CallOptions) => Promise<Lease>): Promise<Lease> {
    const { name, requestTimeoutMs: timeoutMs } = this.#options
    const describe = (): string => `Lease ${this.#leases.namespace}/${name}`
    const lease = await withDeadline(
      this.#clock,
      { signal, timeoutMs },
      // Send a single attempt, because the elector schedules its own retries. The request must also not queue behind
      // the program's other calls.
      (deadline) => send({ ...this.retried.options, signal: deadline }),
      describe,
    )
    // Restart the expiry time only if the spec has changed. A change to labels or annotations is not a renewal.
    if (JSON.stringify(lease.spec) !== JSON.stringify(this.#observed?.spec))
      this.#observedAt = monotonicNow(this.#clock)
    this.#observed = lease
    this.#recordExistence(Boolean(this.holder))
    this.#options.members?.observe(lease)
    return lease
  }

  get #durationSeconds(): number {
    return Math.ceil(this.#options.leaseDurationMs / 1000)
  }

  #recordExistence(mayHaveHolder: boolean): void {
    this.#mayHaveHolder = mayHaveHolder
    this.#missingSince = undefined
  }

  /**
   * Whether the holder of a deleted Lease may still be acting as leader. It could have renewed just before the
   * deletion, so this stays true for a full lease duration after we first found the Lease missing.
   */
  #mayOutliveDeletion(): boolean {
    const { leaseDurationMs, mayBeHeld } = this.#options
    if (this.#isOwn() || !(this.#mayHaveHolder || mayBeHeld?.())) return false
    const waitMs = Math.max(leaseDurationMs, (this.#observed?.spec?.leaseDurationSeconds ?? 0) * 1000)
    return monotonicNow(this.#clock) < this.#missingSince! + waitMs
  }

  #isOwn(): boolean {
    return this.holder === this.#options.identity && !this.#isExpired()
  }

  #isExpired(): boolean {
    const { leaseDurationSeconds = 0 } = this.#observed?.spec ?? {}
    return monotonicNow(this.#clock) >= this.#observedAt + leaseDurationSeconds * 1000
  }

  #timestamp(): string {
    return microTime(new Date(this.#clock.now()))
  }
}

/** During an upgrade, a Lease that was read from a newer API server can have a field that an older one lacks. */
function lenient(call: CallOptions): WriteOptions {
  return { ...call, fieldValidation: 'Warn' }
}
