import { monotonicNow, setBackgroundTimer, type Clock, type TimerHandle } from '../../lib/timers.ts'
import { compareUtf8 } from '../../apimachinery/utf8-order.ts'
import { KVError } from '../kv.ts'

/** The shortest lease TTL that etcd grants with its default settings. A shorter TTL is raised to this value. */
const minTtlSeconds = 2
/** The interval between expiry checks, in milliseconds. */
const checkInterval = 500

interface Lease {
  readonly id: number
  readonly expiresAt: number
  readonly keys: Set<string>
}

/** In-memory leases. When a lease expires, its keys are deleted in one transaction (etcd: `server/lease/lessor.go`). */
export class Leases {
  readonly #clock: Clock
  readonly #revoke: (keys: readonly string[]) => void
  #leases = new Map<number, Lease>()
  #nextId = 1
  #timer: TimerHandle | undefined

  /** @param revoke deletes keys, in the order given, in one transaction */
  constructor(clock: Clock, revoke: (keys: readonly string[]) => void) {
    this.#clock = clock
    this.#revoke = revoke
  }

  grant(ttlSeconds: number): number {
    if (!Number.isSafeInteger(ttlSeconds) || ttlSeconds <= 0) {
      throw new TypeError(`a lease's time to live must be a whole number of seconds above 0, not ${ttlSeconds}`)
    }
    const id = this.#nextId++
    const expiresAt = monotonicNow(this.#clock) + Math.max(ttlSeconds, minTtlSeconds) * 1000
    this.#leases.set(id, { id, expiresAt, keys: new Set() })
    this.#arm()
    return id
  }

  /** Throws if the lease does not exist or has expired. */
  check(id: number): void {
    if (!this.#leases.has(id)) throw new KVError('other', 'etcdserver: requested lease not found')
  }

  attach(id: number, key: string): void {
    this.#leases.get(id)?.keys.add(key)
  }

  detach(id: number, key: string): void {
    this.#leases.get(id)?.keys.delete(key)
  }

  /** Sets a single timer, for the lease that expires first. */
  #arm(): void {
    if (this.#timer !== undefined) this.#clock.clearTimeout(this.#timer)
    this.#timer = undefined
    if (this.#leases.size === 0) return
    let first = Infinity
    for (const lease of this.#leases.values()) first = Math.min(first, lease.expiresAt)
    const wait = Math.max(0, first - monotonicNow(this.#clock))
    const ms = Math.ceil(wait / checkInterval) * checkInterval
    // Cap the delay, because `setTimeout` does not support 2^31 ms or more. If the timer fires before any lease has
    // expired, `#expire` sets it again.
    this.#timer = setBackgroundTimer(this.#clock, () => this.#expire(), Math.min(ms, 2 ** 31 - 1))
  }

  #expire(): void {
    this.#timer = undefined
    const now = monotonicNow(this.#clock)
    for (const lease of Array.from(this.#leases.values())) {
      if (lease.expiresAt > now) continue
      this.#leases.delete(lease.id)
      this.#revoke([...lease.keys].sort(compareUtf8))
    }
    this.#arm()
  }

  save(): unknown {
    return [...this.#leases.values()].map((lease) => ({ ...lease, keys: new Set(lease.keys) }))
  }

  load(saved: unknown): void {
    this.#leases = new Map((saved as Lease[]).map((lease) => [lease.id, { ...lease, keys: new Set(lease.keys) }]))
    this.#arm()
  }

  close(): void {
    if (this.#timer !== undefined) this.#clock.clearTimeout(this.#timer)
    this.#timer = undefined
    this.#leases.clear()
  }
}
