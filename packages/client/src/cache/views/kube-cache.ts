import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { Emitter } from '../../lib/emitter.ts'
import { type Rules, duration, validateOptions } from '../../lib/validate.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { CacheView } from './cache-view.ts'
import { CollectionPool } from './collection-pool.ts'
import { checkResource } from '../informer-options.ts'
import { NamespaceSelectorView } from './namespace-selector-view.ts'
import { PooledView } from './pooled-view.ts'
import { type KubeCacheEvents, type KubeCacheStats, ReadMonitor } from './read-monitor.ts'
import { VIEW_RULES, type ViewOptions } from './view-options.ts'

/** Options of a {@link KubeCache}. */
export interface KubeCacheOptions {
  /**
   * Milliseconds that a read waits for the watch before it goes to the server.
   * @default 1000
   */
  readonly waitMs?: number
  /**
   * Milliseconds that a watch may be down before all its reads go to the server.
   * @default 10000
   */
  readonly maxDisconnectedMs?: number
  /**
   * Milliseconds after its last use until an informer stops. One that only subscribers have used stops within a
   * second. `Infinity` keeps every informer until `close()`.
   * @default 300000
   */
  readonly idleMs?: number
}

const DEFAULTS: Required<KubeCacheOptions> = { waitMs: 1000, maxDisconnectedMs: 10_000, idleMs: 300_000 }
const RULES: Rules<KubeCacheOptions> = { waitMs: duration, maxDisconnectedMs: duration, idleMs: duration }

/**
 * Reads Kubernetes objects from memory without missing your own writes. A read waits briefly if the watch is behind the
 * session, and then goes to the server.
 *
 * Each informer tracks 10,000 objects and 1,000 lists that its watch has not passed yet, and 1,000 names that returned
 * 404. Beyond any of these limits, it may list the collection's metadata once instead.
 *
 * @example
 * ```ts
 * const cache = new KubeCache()
 * const settings = kube.resource('v1', 'configmaps', { namespace: 'shop' })
 *
 * await settings.create({ metadata: { name: 'theme' }, data: { color: 'green' } })
 * const theme = await cache.of(settings).get('theme')
 * await cache.close()
 * ```
 */
export class KubeCache extends Emitter<KubeCacheEvents> {
  readonly #pool: CollectionPool
  readonly #monitor = new ReadMonitor(this)

  /** @throws TypeError for an unknown or invalid option */
  constructor(options?: KubeCacheOptions) {
    super()
    this.#pool = new CollectionPool({ ...DEFAULTS, ...validateOptions('KubeCache', options, RULES) })
  }

  /**
   * Returns a view of a resource, without contacting the server. Equal views of one client share an informer, which
   * starts on first use.
   *
   * @throws TypeError for an unknown or invalid option
   */
  of<T extends KubeObject>(resource: ResourceClient<T>, options?: ViewOptions<T>): CacheView<T> {
    checkResource('KubeCache.of', resource)
    const checked = validateOptions<ViewOptions<T>>('KubeCache.of', options, VIEW_RULES)
    if (checked.namespaceSelector === undefined) return new PooledView(this.#pool, this.#monitor, resource, checked)
    if (checked.namespaces) {
      throw new TypeError('KubeCache.of: options "namespaces" and "namespaceSelector" conflict; pass only one of them')
    }
    return new NamespaceSelectorView(this.#pool, this.#monitor, resource, checked)
  }

  /** Counts the reads since the cache was created, each under one outcome. */
  stats(): KubeCacheStats {
    return { ...this.#monitor.stats }
  }

  /** Closes every watch, so that the process can exit. Unfinished and later reads reject. Idempotent. */
  async close(): Promise<void> {
    this.#pool.close()
  }
}
