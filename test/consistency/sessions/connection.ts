import type { KV, KVWatch, KVWatchOptions, MemoryKV } from '@freshread/core'

/**
 * One replica's connection to the storage, which tells progress to its own watches, as etcd does. Of these only to those
 * that `matters` names: a server has a hundred caches, and most are never read here.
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
      // All that is committed has been told: a storage in memory does so before a write returns.
      const { revision } = storage
      for (const { startRevision, onResponse } of watches) {
        if (startRevision <= revision + 1) onResponse({ type: 'progress', revision })
      }
    },
  }
}
