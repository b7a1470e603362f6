import { monotonicNow, type Clock } from '../clock.ts'
import { KVError, type KV } from './kv.ts'

/** Sharing a lease may extend an object's TTL by at most this many seconds. */
const maxReuseSeconds = 60
const reuseShare = 0.05
const maxObjectsPerLease = 1000

/**
 * Lets objects that expire at about the same time share a lease (`pkg/storage/etcd3/lease_manager.go`). Each lease is
 * granted with a little extra time, and is reused until that extra time has passed.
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
   * Writes with a lease that lasts at least `ttlSeconds`, or without a lease for 0. If the cached lease no longer
   * exists, as after a restore from backup, the write is retried with a new one.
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
    // Serialize the calls, so that a burst of writes shares one lease.
    const lease = this.#granting.then(() => this.#get(ttlSeconds))
    this.#granting = lease.catch(() => 0)
    return lease
  }

  async #get(ttlSeconds: number): Promise<number> {
    const now = monotonicNow(this.#clock)
    const extra = Math.min(Math.floor(ttlSeconds * reuseShare), maxReuseSeconds)
    const lastsLongEnough = now + ttlSeconds * 1000 < this.#expiresAt
    // Use `>=`, so that a lease can be reused within the millisecond in which it was granted.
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
