import { monotonicNow, type Clock } from '../lib/timers.ts'
import { KVError, type KV } from './kv.ts'

/** The maximum number of seconds that are added to a TTL so that later writes can reuse the lease. */
const maxReuseSeconds = 60
const reuseShare = 0.05
const maxObjectsPerLease = 1000

/**
 * Lets objects that expire at about the same time share a lease (`pkg/storage/etcd3/lease_manager.go`). Each lease is
 * granted for slightly longer than the requested TTL. Later writes reuse the lease while its remaining time still
 * covers their TTL.
 */
export class LeaseManager {
  readonly #kv: KV
  readonly #clock: Clock
  readonly #onReplaced: (objectCount: number) => void
  #lease = 0
  #expiresAt = 0
  #objectCount = 0
  #granting: Promise<number> = Promise.resolve(0)

  /** @param onReplaced receives the number of objects on a lease when that lease is replaced */
  constructor(kv: KV, clock: Clock, onReplaced: (objectCount: number) => void = () => undefined) {
    this.#kv = kv
    this.#clock = clock
    this.#onReplaced = onReplaced
  }

  /**
   * Calls `write` with a lease that lasts at least `ttlSeconds`. If `ttlSeconds` is 0, the write has no lease. If the
   * reused lease no longer exists, for example after a backup was restored, the write is retried with a new lease.
   */
  withLease<R>(ttlSeconds: number, write: (lease: number) => Promise<R>): Promise<R> {
    return ttlSeconds === 0 ? write(0) : this.#writeWithLease(ttlSeconds, write)
  }

  async #writeWithLease<R>(ttlSeconds: number, write: (lease: number) => Promise<R>): Promise<R> {
    const lease = await this.getLease(ttlSeconds)
    try {
      return await write(lease)
    } catch (error) {
      if (!(error instanceof KVError && error.message === 'etcdserver: requested lease not found')) throw error
      if (this.#lease === lease) this.#expiresAt = 0
      return write(await this.getLease(ttlSeconds))
    }
  }

  /** Returns the ID of a lease that expires after `ttlSeconds` or slightly later. The lease may be shared. */
  getLease(ttlSeconds: number): Promise<number> {
    // Run the calls one after another, so that concurrent writes reuse the first call's lease instead of each
    // requesting their own.
    const lease = this.#granting.then(() => this.#get(ttlSeconds))
    this.#granting = lease.catch(() => 0)
    return lease
  }

  async #get(ttlSeconds: number): Promise<number> {
    const now = monotonicNow(this.#clock)
    const extra = Math.min(Math.floor(ttlSeconds * reuseShare), maxReuseSeconds)
    const lastsLongEnough = now + ttlSeconds * 1000 < this.#expiresAt
    // In the millisecond in which the lease was granted, both sides are equal. `>=` allows reuse in that case too.
    const endsSoonEnough = now + (ttlSeconds + extra) * 1000 >= this.#expiresAt
    this.#objectCount++
    if (lastsLongEnough && endsSoonEnough && this.#objectCount <= maxObjectsPerLease) return this.#lease
    this.#lease = await this.#kv.grantLease(ttlSeconds + extra)
    this.#expiresAt = now + (ttlSeconds + extra) * 1000
    this.#onReplaced(this.#objectCount)
    this.#objectCount = 1
    return this.#lease
  }
}
