import { StoredValue, type KV, type Watch, type WatchEvent } from '@freshread/core'
import { newResourceExpired } from '@freshread/core/apiserver'
import type { Resource } from './resource.ts'

/** The key prefix that {@link advanceRevision} writes under. No resource uses it, so these writes cause no watch events. */
export const REVISION_PREFIX = '/registry/freshread/revision/'
const REVISION_KEY = `${REVISION_PREFIX}latest`

/** Advances the storage's revision without changing any object. Returns the new revision. */
export async function advanceRevision(kv: KV, signal: AbortSignal): Promise<number> {
  const put = StoredValue.fromText('{}')
  for (let expectedRevision = 0; ;) {
    const { succeeded, revision, current } = await kv.txn({ key: REVISION_KEY, expectedRevision, put, signal })
    if (succeeded) return revision
    expectedRevision = current?.modRevision ?? 0
  }
}

/**
 * Tracks the resourceVersions that `dropWatches({ expired: true })` has expired. A watch from such a version gets a 410.
 *
 * The storage is not compacted, because the simulated cluster and other servers that share the storage still need the old
 * revisions.
 */
export class ExpiredVersions {
  /** The oldest version that is still valid, by storage key. */
  readonly #oldest = new Map<string, number>()
  readonly #cacheVersion: (resource: Resource) => number | undefined

  constructor(cacheVersion: (resource: Resource) => number | undefined) {
    this.#cacheVersion = cacheVersion
  }

  expireBefore(resource: Resource, revision: number): void {
    this.#oldest.set(resource.storageKey, revision)
  }

  /**
   * Makes `version` and all later versions valid for watches again. Call it when a list returns `version`.
   *
   * A lagging cache can serve a list at an expired version. On a real server, a watch that continues from that list
   * succeeds, so it must succeed here too.
   */
  allow(resource: Resource, version: number): void {
    const oldest = this.#oldest.get(resource.storageKey)
    if (oldest !== undefined && version < oldest) this.#oldest.set(resource.storageKey, version)
  }

  /** Calls {@link allow} with the cache's current resourceVersion, which is the version that a streaming list returns. */
  allowCached(resource: Resource): void {
    this.allow(resource, this.#cacheVersion(resource) ?? Infinity)
  }

  /** If `version` has expired, returns a watch that emits one 410 error event and ends. Otherwise returns `undefined`. */
  reject(resource: Resource, version: number): Watch | undefined {
    const oldest = this.#oldest.get(resource.storageKey) ?? 0
    return version >= oldest ? undefined : expiredWatch(version, oldest)
  }

  clear(): void {
    this.#oldest.clear()
  }
}

/** Returns a watch that emits one 410 error event and ends. */
export function expiredWatch(version: number, oldest: number): Watch {
  const { status } = newResourceExpired(`too old resource version: ${version} (${oldest})`)
  const events: WatchEvent[] = [{ type: 'ERROR', status }]
  return {
    onReadable: undefined,
    get ended() {
      return events.length === 0
    },
    poll: () => events.shift(),
    stop: () => void events.splice(0),
    async *[Symbol.asyncIterator]() {
      yield* events.splice(0)
    },
  }
}
