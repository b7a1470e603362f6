import type { GetOptions, Storage } from '@freshread/core'

/**
 * Wraps a storage so that gets and writes never wait for a lagging watch cache. `load()` and the server's internal
 * components use this wrapper.
 */
export function skipCacheWaits(storage: Storage): Storage {
  const skipCacheWait = true
  return {
    get: (key: string, options?: GetOptions) => storage.get(key, { ...options, skipCacheWait }),
    guaranteedUpdate: (key, options) => storage.guaranteedUpdate(key, { ...options, skipCacheWait }),
    delete: (key, options) => storage.delete(key, { ...options, skipCacheWait }),
    create: (...args) => storage.create(...args),
    getList: (...args) => storage.getList(...args),
    watch: (...args) => storage.watch(...args),
    currentResourceVersion: (options) => storage.currentResourceVersion(options),
    requestWatchProgress: () => storage.requestWatchProgress(),
    compactRevision: () => storage.compactRevision(),
    readinessCheck: () => storage.readinessCheck(),
    close: () => storage.close(),
  }
}
