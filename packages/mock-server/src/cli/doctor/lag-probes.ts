// Measures the lag of one resource's watch cache. A quiet cache's version stands still, so comparing versions says
// nothing about time. A probe therefore times how long the server waits for its cache:
//
// 1. List at version 0, to learn the cache's version.
// 2. Send a plain list and an exact list together. Both ask etcd, but only the plain one waits for the cache.
// 3. Confirm that the cache has arrived. If the server gave up waiting, follow the cache instead.
import type { KubeClient } from '@freshread/client'
import type { Pacer } from './pacer.ts'
import type { Problem, Read, Reader } from './reader.ts'

/** How long the server waits for its cache. */
export const SERVER_WAIT_MS = 3000
export const SLOW_MS = 1000
/** How much the times of two equal requests usually differ. */
const NOISE_MS = 100
const FOLLOW_ATTEMPTS = 3

const LANES = 3
const ROUNDS = 3
const ROUND_PAUSE_MS = 500
/** Lanes start apart, so that one hiccup does not look like several slow probes. */
const LANE_OFFSET_MS = 150
/** A slow probe's lane starts no further round after this time. */
const LAST_ROUND_MS = 8000
/** How long to wait for any write. A cluster renews some Lease at least every ten seconds. */
const IDLE_MS = 12_000
const IDLE_POLL_MS = 800

export interface Lag {
  readonly kind: 'lag'
  /** The cache was at least this far behind. */
  readonly ms: number
  /** The plain list got the 429 of `ConsistentListFromCacheSkipTimeoutFallback`. */
  readonly wasRefused?: boolean
  /** The cache moved while the probe waited for it. */
  readonly hasMoved?: boolean
  /** The cache had still not arrived when the probe ended. */
  readonly missed?: { readonly cache: bigint; readonly etcd: bigint } | undefined
}

export type Probe =
  | Lag
  | Problem
  /** The cache had nothing to catch up with, so it may be healthy or frozen. */
  | { readonly kind: 'idle' }
  /** The plain list did not bring the cache forward, or another replica served it. */
  | { readonly kind: 'bypassed' }
  /** etcd has not reached the cache's version. */
  | { readonly kind: 'ahead' }
  /** A read that avoids the cache was slow too. */
  | { readonly kind: 'slow'; readonly ms: number }

/** Runs `use` with a client on a new connection, for which a load balancer may choose another replica. */
export type WithConnection = <T>(use: (kube: KubeClient) => Promise<T>) => Promise<T>

type PlainRead = Exclude<Read, Problem>

export class LagProbes {
  readonly #reader: Reader
  readonly #pacer: Pacer
  readonly #withConnection: WithConnection
  readonly #path: string
  readonly #startedAt: number
  readonly #probes: Probe[] = []
  /** The successful plain lists, which show when etcd had which version. */
  readonly #plainReads: Extract<Read, { kind: 'ok' }>[] = []
  readonly #first: Read
  #hasFollowed = false
  #isPollWaiting = false

  /** @param first a list at version 0 from before any resource's plain list, which advances every quiet cache */
  constructor(reader: Reader, pacer: Pacer, withConnection: WithConnection, path: string, first: Read) {
    this.#reader = reader
    this.#pacer = pacer
    this.#withConnection = withConnection
    this.#path = path
    this.#first = first
    this.#startedAt = reader.now
  }

  async run(): Promise<readonly Probe[]> {
    await this.#runLanes(ROUNDS)
    if (this.#isIdle) await this.#withConnection((kube) => this.#waitForWrite(kube))
    return this.#probes
  }

  get #isIdle(): boolean {
    return this.#probes.every(({ kind }) => kind === 'idle')
  }

  get #elapsedMs(): number {
    return this.#reader.now - this.#startedAt
  }

  async #runLanes(rounds: number): Promise<void> {
    const runLane = async (lane: number): Promise<void> => {
      for (let round = 0; round < rounds; round++) {
        await this.#reader.sleep(round === 0 ? lane * LANE_OFFSET_MS : ROUND_PAUSE_MS)
        const probe = await this.#withConnection((kube) => this.#probe(kube))
        this.#probes.push(probe)
        if (probe.kind === 'throttled' || this.#elapsedMs > LAST_ROUND_MS) return
        // In an idle cluster, save the last round for the next write.
        if (round > 0 && this.#isIdle) return
      }
    }
    await Promise.all(Array.from({ length: LANES }, (_, lane) => runLane(lane)))
  }

  /** Polls with single plain lists, which cost fewer requests than probes. */
  async #waitForWrite(kube: KubeClient): Promise<void> {
    const usualMs = Math.max(...this.#plainReads.map(({ ms }) => ms))
    while (this.#isIdle && this.#elapsedMs < IDLE_MS) await this.#pacer.run(() => this.#poll(kube, usualMs))
  }

  async #poll(kube: KubeClient, usualMs: number): Promise<void> {
    // All resources poll together, because the first poll after a write starts every cache's wait.
    const pause = this.#reader.sleep(IDLE_POLL_MS - (this.#elapsedMs % IDLE_POLL_MS))
    const poll = this.#listPlain(kube)
    const read = await Promise.race([poll, this.#reader.sleep(usualMs + 2 * NOISE_MS)])
    if (read && 'message' in read) return void this.#probes.push(read)
    const isNew = read?.kind === 'ok' && this.#plainReads.at(-2)!.version < read.version
    if (isNew) this.#probes.push({ kind: 'lag', ms: 0 })
    this.#isPollWaiting = !read
    // Probe while a slow poll still waits, because afterwards the cache has nothing to catch up with again.
    if (read?.kind !== 'ok' || !this.#isIdle) await this.#runLanes(1)
    await Promise.all([poll, pause])
  }

  /** A probe skips the queue while a poll waits, or the cache might catch up before the probe's turn. */
  #inTurn<T>(send: () => Promise<T>): Promise<T> {
    return this.#isPollWaiting ? send() : this.#pacer.run(send)
  }

  #list(kube: KubeClient, version: bigint, match?: 'Exact' | 'NotOlderThan'): Promise<Read> {
    return this.#inTurn(() => this.#reader.list(kube, this.#path, version, match))
  }

  async #probe(kube: KubeClient): Promise<Probe> {
    const before = await this.#list(kube, 0n)
    if (before.kind !== 'ok') return before.kind === 'behind' ? { kind: 'bypassed' } : before

    const [plain, exact] = await this.#inTurn(() =>
      Promise.all([this.#listPlain(kube), this.#reader.list(kube, this.#path, before.version, 'Exact')]),
    )
    if (exact.kind === 'behind') return { kind: exact.ms < SLOW_MS ? 'ahead' : 'bypassed' }
    // etcd may have compacted a quiet cache's version. Its 410 takes a round trip, just like a result.
    if (exact.kind !== 'ok' && exact.code !== 410) return exact
    if (plain.kind !== 'ok' && plain.kind !== 'behind') return plain

    const waitedMs = Math.max(0, plain.ms - exact.ms)
    if (plain.kind === 'behind' || waitedMs >= SERVER_WAIT_MS - NOISE_MS)
      return this.#follow(kube, plain, before.version)
    if (exact.ms >= SLOW_MS) return { kind: 'slow', ms: exact.ms }
    if (plain.version <= before.version) return this.#hasRecentWrite(plain) ? { kind: 'lag', ms: 0 } : { kind: 'idle' }
    // A cache that delayed another list may have caught up while this one waited for a 429's Retry-After.
    const wasRetried = plain.start - before.end >= SLOW_MS
    if (wasRetried && waitedMs < SLOW_MS && this.#plainReads.some(({ ms }) => ms >= SLOW_MS)) return { kind: 'idle' }

    const after = await this.#list(kube, 0n)
    if (after.kind === 'ok' && after.version >= plain.version) {
      const earlierMs = waitedMs > 2 * NOISE_MS ? this.#earlierWaitMs(plain) : 0
      return { kind: 'lag', ms: earlierMs + waitedMs, hasMoved: true }
    }
    if (plain.ms >= SERVER_WAIT_MS && after.kind === 'ok') return this.#follow(kube, plain, before.version)
    return waitedMs >= SLOW_MS ? { kind: 'lag', ms: waitedMs } : { kind: 'bypassed' }
  }

  async #listPlain(kube: KubeClient): Promise<Read> {
    const read = await this.#reader.list(kube, this.#path)
    if (read.kind === 'ok') this.#plainReads.push(read)
    return read
  }

  /** How long another list had already waited for the same version. On a quiet cluster, that is part of the lag. */
  #earlierWaitMs({ version, start }: Extract<Read, { kind: 'ok' }>): number {
    const overlapping = this.#plainReads.filter((other) => other.version === version && other.end > start)
    return Math.max(0, ...overlapping.map((other) => start - other.start))
  }

  /** Whether a list's version was still missing less than a second before, which shows that the cache keeps up. */
  #hasRecentWrite({ version, end }: Extract<Read, { kind: 'ok' }>): boolean {
    return [this.#first, ...this.#plainReads].some(
      (earlier) => earlier.kind === 'ok' && earlier.version < version && end - earlier.start < SLOW_MS,
    )
  }

  /** Waits for the version that the server gave up on. Only one probe does so, because each attempt can cost a 504. */
  async #follow(kube: KubeClient, plain: PlainRead, firstVersion: bigint): Promise<Lag> {
    const wasRefused = plain.kind === 'behind'
    let lag: Lag = { kind: 'lag', ms: SERVER_WAIT_MS, wasRefused }
    const etcd = plain.version
    if (this.#hasFollowed || etcd === undefined) return lag
    this.#hasFollowed = true
    // The 429 names etcd's version from the start of the wait, whereas a fallback has the version from its end.
    const since = wasRefused ? plain.start : plain.end
    for (let attempt = 0; attempt < FOLLOW_ATTEMPTS; attempt++) {
      const read = await this.#list(kube, etcd, 'NotOlderThan')
      const ms = Math.max(SERVER_WAIT_MS, read.end - since)
      if (read.kind === 'ok') return { ...lag, ms, hasMoved: true, missed: undefined }
      if (read.kind !== 'behind' || read.current === undefined) break
      lag = { ...lag, ms, hasMoved: read.current > firstVersion, missed: { cache: read.current, etcd } }
    }
    return lag
  }
}
