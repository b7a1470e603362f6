import type { KV, KVWatch, KVWatchOptions, MemoryKV } from '@freshread/core'

/**
 * Wraps the shared storage for one replica. As in etcd, a progress request notifies only that connection's watches.
 * Only watches whose key passes `matters` are notified, because most of a server's hundred caches are never read here.
 */
export function connect(storage: MemoryKV, matters: (key: string) => boolean): KV {
  const watches = new Set<KVWatchOptions>()
  return {
    supportsProgress: true,
    get: (...given) => storage.get(...given),
    range: (...given) => storage.range(...given),
    txn: (...given) => storage.txn(...given),
    compact: (...given) => storage.compact(...given),
    grantLease: (...given) => storage.grantLease(...given),
    close: async () => {},
    watch(options): KVWatch {
      if (!matters(options.key)) return storage.watch(options)
      watches.add(options)
      const watch = storage.watch({
        ...options,
        onResponse: (response) => {
          if (response.type === 'compacted' || response.type === 'error') watches.delete(options)
          options.onResponse(response)
        },
      })
      return {
        cancel() {
          watches.delete(options)
          watch.cancel()
        },
      }
    },
    async requestProgress() {
      // The current revision is safe to report, because MemoryKV delivers a write's events before the write returns.
      const { revision } = storage
      for (const { startRevision, onResponse } of watches) {
        if (startRevision <= revision + 1) onResponse({ type: 'progress', revision })
      }
    },
  }
}
