import { MemoryKV } from '@freshread/core'
import { prefixEnd } from '@freshread/core/apiserver'
import type { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import { ADMIN } from '../lib/auth/users.ts'
import type { Connection, StorageProgress } from '../cluster/framework/connection.ts'
import { storagePrefixOf } from '../control/cache-status.ts'
import type { Components } from './components.ts'
import { loopbackFetch } from './loopback-fetch.ts'

/**
 * Connects the cluster to the server's current storage.
 *
 * @param isVisible whether a request is treated like any client's, with the journal, faults and filters
 */
export function loopbackConnection(parts: Components, isVisible: () => boolean): Connection {
  const { backend, clock, handler, registry, streams, verbs } = parts
  const authorization = `Bearer ${verbs.authenticator.adminToken}`
  const fetch = loopbackFetch(async (request) => {
    if (isVisible()) return handler.handle({ ...request, headers: { ...request.headers, authorization } })
    const response = await handler.handleLoopback(request, ADMIN)
    streams.untrack(response.body)
    return response
  })
  return {
    baseURL: 'https://kubernetes.default.svc',
    fetch,
    clock,
    jitter: parts.jitter,
    progress: backend.kv instanceof MemoryKV ? progressOf(backend.kv, registry, backend.readyRevision) : undefined,
  }
}

/** Reports the storage's changes synchronously, which is possible only with in-memory storage. */
function progressOf(kv: MemoryKV, registry: MutableRegistry, readyRevision: number): StorageProgress {
  const prefixOf = (apiVersion: string, name: string): string => {
    const group = apiVersion.split('/').at(-2) ?? ''
    const resource = registry.preferred(group, name)
    // Fall back to the default prefix, because a newly established CRD appears in the registry only a moment later.
    return resource ? storagePrefixOf(resource) : `/registry/${group}/${name}/`
  }
  return {
    isEmpty(apiVersion, resource) {
      const start = prefixOf(apiVersion, resource)
      return kv.read({ start, end: prefixEnd(start), countOnly: true }).count === 0
    },
    hasOnlyInitialObjects(apiVersion, resource) {
      const start = prefixOf(apiVersion, resource)
      return kv.read({ start, end: prefixEnd(start) }).kvs.every(({ modRevision }) => modRevision <= readyRevision)
    },
    subscribe(apiVersion, resource, listener) {
      const watch = kv.watch({
        key: prefixOf(apiVersion, resource),
        prefix: true,
        startRevision: kv.revision + 1,
        onResponse: (response) => response.type === 'events' && listener(response.revision),
      })
      return () => watch.cancel()
    },
  }
}
