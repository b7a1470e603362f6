import { StoredValue, type KV, type Watch, type WatchEvent } from '@freshread/core'
import { newResourceExpired } from '@freshread/core/apiserver'
import type { Resource } from './resource.ts'

/** No resource has this prefix, so no watch receives an event for it. */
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
 * The versions from which clients can no longer watch, after `dropWatches({ expired: true })`.
 *
 * The history itself stays, because the simulated cluster and other servers on the same storage still use it.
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

  /** A lagging cache still lists at an expired version. A watch from that list must succeed, as on a real server. */
  allow(resource: Resource, version: number): void {
    const oldest = this.#oldest.get(resource.storageKey)
    if (oldest !== undefined && version < oldest) this.#oldest.set(resource.storageKey, version)
  }

  /** Like {@link allow}, for a streaming list of the cache's current state. */
  allowCached(resource: Resource): void {
    this.allow(resource, this.#cacheVersion(resource) ?? Infinity)
  }

  /** Returns a watch with only a 410 event if `version` has expired. */
  reject(resource: Resource, version: number): Watch | undefined {
    const oldest = this.#oldest.get(resource.storageKey) ?? 0
    if (version >= oldest) return undefined
    const { status } = newResourceExpired(`too old resource version: ${version} (${oldest})`)
    return finishedWatch([{ type: 'ERROR', status }])
  }

  clear(): void {
    this.#oldest.clear()
  }
}

function finishedWatch(events: WatchEvent[]): Watch {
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
