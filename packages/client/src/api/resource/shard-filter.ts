// A server without the feature gate ShardedListAndWatch ignores `shardSelector`, and no response reliably shows that:
// watches, metadata lists and lists of custom resources never have `shardInfo`. The client therefore checks each object.
import { warnOnce } from '../../lib/warnings.ts'
import type { KubeList, KubeObject, WatchEvent } from '../../protocol/kube-types.ts'
import { type Shard, isInShard, parseShardSelector } from '../values/shard-selector.ts'
import { type Collection, addressOfCollection } from './observe-listing.ts'

/** Removes the objects of other shards from responses, and warns once per resource if there are any. */
export class ShardFilter {
  readonly #collection: Collection
  readonly #shard: Shard

  /** @throws TypeError for an invalid selector */
  static of(collection: Collection, selector: string | undefined): ShardFilter | undefined {
    const shard = parseShardSelector(selector)
    return shard && new ShardFilter(collection, shard)
  }

  private constructor(collection: Collection, shard: Shard) {
    this.#collection = collection
    this.#shard = shard
  }

  page<T extends KubeObject>(page: KubeList<T>): KubeList<T> {
    // Drop `remainingItemCount`, which would count all shards. A server sends it only if it has ignored the selector.
    const { remainingItemCount: _, ...metadata } = page.metadata
    return { ...page, metadata, items: page.items.filter((item) => this.#admits(item)) }
  }

  async *batches<T extends KubeObject>(batches: AsyncIterable<WatchEvent<T>[]>): AsyncGenerator<WatchEvent<T>[]> {
    for await (const batch of batches) {
      const events = batch.filter((event) => !isChange(event) || this.#admits(event.object))
      if (events.length > 0) yield events
    }
  }

  #admits({ metadata }: KubeObject): boolean {
    if (isInShard(this.#shard, metadata)) return true
    this.#warnOnce()
    return false
  }

  #warnOnce(): void {
    const { client, apiVersion, name } = this.#collection
    const { cluster, resource } = addressOfCollection(this.#collection)
    warnOnce(
      client.session,
      'shard selector',
      `the server ignores "shardSelector" for ${name} (${apiVersion}), so the client downloads every shard and filters the objects itself; enable the feature gate ShardedListAndWatch, which exists from Kubernetes 1.36`,
      `${cluster} ${resource}`,
    )
  }
}

/**
 * Whether an event reports a changed object. Malformed events do not count, so the filter passes them to the consumer.
 */
function isChange<T>(
  event: WatchEvent<T>,
): event is Extract<WatchEvent<T>, { type: 'ADDED' | 'MODIFIED' | 'DELETED' }> {
  return ['ADDED', 'MODIFIED', 'DELETED'].includes(event?.type) && Boolean(event.object)
}
