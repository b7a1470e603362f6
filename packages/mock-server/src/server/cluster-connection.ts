import { MemoryKV } from '@freshread/core'
import { prefixEnd } from '@freshread/core/apiserver'
import type { MutableRegistry } from '../apiserver/resources/mutable-registry.ts'
import { ADMIN } from '../lib/auth/users.ts'
import type { Connection, StorageProgress } from '../cluster/framework/connection.ts'
import { storagePrefixOf } from '../control/cache-status.ts'
import type { Components } from './components.ts'
import { loopbackFetch } from './loopback-fetch.ts'

/**
 * Creates the in-process connection through which the simulated cluster calls this server. The connection is tied to
 * the server's current storage.
 *
 * @param isVisible called for each request. If it returns true, the request passes through the journal, faults and
 * filters like any client's request, but is never throttled
 */
export function loopbackConnection(parts: Components, isVisible: () => boolean): Connection {
  const { backend, clock, handler, registry, streams, verbs } = parts
  const authorization = `Bearer ${verbs.authenticator.adminToken}`
  const fetch = loopbackFetch(async (request) => {
    if (isVisible())
      return handler.handle({ ...request, headers: { ...request.headers, authorization } }, { skipsThrottles: true })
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

/**
 * Gives the simulated cluster direct access to the storage. The cluster can check whether a resource has no objects, or
 * only objects from start-up. It can also register a listener that receives the revision of each write to a resource.
 *
 * The reads are synchronous, so they require in-memory storage.
 */
function progressOf(kv: MemoryKV, registry: MutableRegistry, readyRevision: number): StorageProgress {
  const prefixOf = (apiVersion: string, name: string): string => {
    const group = apiVersion.split('/').at(-2) ?? ''
    const resource = registry.preferred(group, name)
    // A newly established CRD reaches the registry only a moment later. Until then, assume the usual key prefix of a
    // custom resource.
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
