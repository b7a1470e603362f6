// Remembers how the server's watch caches have responded to pins, for the benefit of later reads. Times are monotonic.
import { digest } from '../../lib/digest.ts'
import { LruMap } from '../../lib/lru-map.ts'
import { isNewer, isOlder } from '../../protocol/resource-version.ts'
import { SLOW_MS } from '../../retry/time-left.ts'
import {
  type Admission,
  type Evidence,
  HEALTHY,
  type Lag,
  admissionOf,
  isBehind,
  isOpen,
  nextLag,
} from './cache-lag.ts'
import { nextMissedPin } from './missed-pin.ts'
import type { Address, ResourceScope, ScopeTree } from './scope-tree.ts'

const MAX_ENTRIES = 1000
/** How long reads bypass the watch cache after a 409, which suggests that the caller had read from a lagging cache. */
const CONFLICT_BYPASS_MS = 1000
/** How long the session avoids a kind of pin that the server has failed to serve. */
export const SUSPENSION_MS = 60_000
/** For this long after a cache fails to reach a pin, assume that one API server replica may still be stalled. */
const RECENT_MS = 300_000

/** The known state of the watch cache that would serve a pinned read. */
export interface CacheReport {
  readonly admission: Admission
  /** The cache was behind the pin when this session last read it. */
  readonly isBehind: boolean
  readonly hasMissedRecently: boolean
  /** The pin comes from a token. */
  readonly isImported: boolean
  /**
   * The pin comes from a list, and is newer than every object that the session has seen. Before Kubernetes 1.31, a
   * watch cache reaches such a version only when an object changes.
   */
  readonly isListVersion: boolean
  /** The pin is a list's version, and a watch cache in this cluster has failed to reach such a version before. */
  readonly mayBeIdle: boolean
  /**
   * The read should skip its pin, because a similar pin failed within `SUSPENSION_MS`. Either a cache did not reach a
   * list's version, or the server rejected a pinned read of this resource.
   */
  readonly isSuspended: boolean
  /** The second of those causes applies. */
  readonly rejectsPins: boolean
  /** The time since the cache first failed to reach the resource's current pin, or 0. */
  readonly missedForMs: number
  /** How long that pin had been missed when its latest attempt was abandoned, or 0. */
  readonly abandonedAfterMs: number
  /** How long the read may take without any lag. */
  readonly usualMs: number
}

export class CacheHealth {
  readonly #scopes: ScopeTree
  /**
   * For each cluster, when a watch cache last failed to reach a list's version. Sessions may share this map, so it
   * excludes unconfirmed versions from tokens.
   */
  #idleAt = new LruMap<number>(MAX_ENTRIES)
  /**
   * For each cluster, the last version from a token that the cache failed to reach. Tokens can be forged, so sessions
   * do not share this map.
   */
  readonly #unconfirmed = new LruMap<{ readonly version: string; readonly at: number }>(MAX_ENTRIES)
  /** The duration of the last unpinned list, by scope and selectors. Sessions may share this map. */
  #listMs = new LruMap<number>(MAX_ENTRIES)
  /** The circuit breakers that sessions share, by cluster and resource. Each session also has its own. */
  #sharedLags: LruMap<Lag> | undefined

  constructor(scopes: ScopeTree) {
    this.#scopes = scopes
  }

  shareWith(other: CacheHealth): void {
    this.#idleAt = other.#idleAt
    this.#listMs = other.#listMs
    this.#sharedLags = other.#sharedLags ??= new LruMap(MAX_ENTRIES)
  }

  /** @param list the query of the read, if it is a list */
  report(address: Address, version: string, now: number, list?: URLSearchParams): CacheReport {
    const { cluster } = address
    const { resource } = this.#scopes.resolve(address)
    const shared = this.#sharedLags?.get(keyOf(address)) ?? HEALTHY
    // A read at an untrusted version obeys the shared circuit breaker only if the breaker says to bypass the cache.
    // Such a read must not become the breaker's probe, because its result cannot close the breaker.
    const usesSharedBreaker = isTrusted(resource, version) || admissionOf(shared, version, now) === 'bypass'
    const lag = usesSharedBreaker && !isOpen(resource.lag) ? shared : resource.lag
    const isList = isListVersion(resource, version)
    const idleAt = isList
      ? Math.max(this.#idleAt.get(cluster) ?? -Infinity, this.#unconfirmed.get(cluster)?.at ?? -Infinity)
      : -Infinity
    const { since = now, abandonedAt = since } = resource.missedPin ?? {}
    return {
      admission: now - resource.conflictAt < CONFLICT_BYPASS_MS ? 'bypass' : admissionOf(lag, version, now),
      isBehind: isBehind(resource.lag, version),
      isImported: version === resource.importedVersion,
      hasMissedRecently: now - Math.max(resource.lag.missedAt, shared.missedAt) < RECENT_MS,
      isListVersion: isList,
      mayBeIdle: idleAt > -Infinity,
      isSuspended: now - Math.max(idleAt, resource.pinRejectedAt) <= SUSPENSION_MS,
      rejectsPins: now - resource.pinRejectedAt <= SUSPENSION_MS,
      missedForMs: now - since,
      abandonedAfterMs: abandonedAt - since,
      usualMs: Math.max(resource.latencyMs, list ? (this.#listMs.get(listKeyOf(address, list)) ?? SLOW_MS) : 0),
    }
  }

  record(address: Address, evidence: Evidence, now: number): void {
    const { resource } = this.#scopes.resolve(address)
    resource.lag = nextLag(resource.lag, evidence, now)
    resource.missedPin = nextMissedPin(resource.missedPin, evidence, now)
    if (!this.#sharedLags || !isTrusted(resource, evidence.version)) return
    const key = keyOf(address)
    this.#sharedLags.set(key, nextLag(this.#sharedLags.get(key) ?? HEALTHY, evidence, now))
  }

  recordListTime(address: Address, list: URLSearchParams, ms: number): void {
    this.#listMs.set(listKeyOf(address, list), ms)
  }

  /** If the failed pin is a list's version, stops using such pins in the cluster for a while and returns true. */
  recordFailedPin(address: Address, version: string, now: number): boolean {
    const { resource } = this.#scopes.resolve(address)
    if (!isListVersion(resource, version)) return false
    if (isNewer(version, resource.listedVersion)) this.#unconfirmed.set(address.cluster, { version, at: now })
    else this.#idleAt.set(address.cluster, now)
    return true
  }

  /**
   * Checks the cluster's entry in `#unconfirmed` against `found`, the current version of storage. If storage has
   * reached the entry's version, the token was not forged, so the cache is marked as idle.
   */
  recordStorageVersion(cluster: string, found: string): void {
    const missed = this.#unconfirmed.get(cluster)
    this.#unconfirmed.delete(cluster)
    if (missed && !isOlder(found, missed.version)) this.#idleAt.set(cluster, missed.at)
  }
}

function keyOf({ cluster, resource }: Address): string {
  return `${cluster} ${resource}`
}

function listKeyOf(address: Address, query: URLSearchParams): string {
  const selection = ['labelSelector', 'fieldSelector', 'limit', 'resourceVersion'].map((name) => query.get(name))
  return digest([keyOf(address), address.namespace, ...selection].join(' '))
}

function isListVersion(resource: ResourceScope, version: string): boolean {
  return isNewer(version, resource.newestObjectVersion)
}

/**
 * Whether a cache that fails to reach `version` is certainly lagging. This is false for a list's version, which an idle
 * cache may never reach. It is also false if the version may come from a token, which could be forged.
 */
function isTrusted(resource: ResourceScope, version: string): boolean {
  return !isListVersion(resource, version) && isNewer(version, resource.importedVersion)
}
