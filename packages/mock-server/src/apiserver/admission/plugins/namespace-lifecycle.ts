import { StatusError, type KubeObject } from '@freshread/core'
import { newForbidden, newInternalError, newNotFound } from '@freshread/core/apiserver'
import { isNamespaces } from '../attributes.ts'
import type { RequestScope, VerbHost } from '../../request/scope.ts'
import { refusal, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'
import { uncheckedKeyOf } from '../../resources/storage-key.ts'

const NAMESPACES = { group: '', resource: 'namespaces' } as const
/** Namespaces that cannot be deleted. */
const IMMORTAL: ReadonlySet<string | undefined> = new Set(['default', 'kube-system', 'kube-public'])

/**
 * Rejects creates in a namespace that is missing or terminating, and rejects deletes of the built-in namespaces in
 * `IMMORTAL` (`pkg/admission/plugin/namespace/lifecycle`).
 */
export const namespaceLifecycle: AdmissionPlugin = {
  operations: ['CREATE', 'DELETE'],
  admit(write) {
    const { scope, operation, current } = write
    if (isNamespaces(scope.resource)) {
      const name = current?.metadata.name
      if (operation === 'DELETE' && IMMORTAL.has(name))
        throw newForbidden(scope.resource, name!, 'this namespace may not be deleted')
      return undefined
    }
    if (operation === 'DELETE' || scope.namespace === '' || !scope.resource.namespaced) return undefined
    // Skip the check for access reviews, because a rejection would reveal whether the namespace exists.
    if (scope.resource.group === 'authorization.k8s.io') return undefined
    // A real cache has had the system's namespaces since start-up, whereas a test can freeze ours before it has them.
    if (!IMMORTAL.has(scope.namespace) && isLookupDelayed(scope.host))
      return waitForCache(scope).then(() => admitCreate(write))
    // Read the namespace from storage only if the cache shows it as missing or terminating.
    const known = scope.host.admissionObjects.get('namespaces', scope.namespace)
    return known === undefined || isTerminating(known) ? admitCreate(write) : undefined
  },
}

function isTerminating(namespace: KubeObject): boolean {
  return (namespace['status'] as { phase?: string } | undefined)?.phase === 'Terminating'
}

function isLookupDelayed({ enabled, registry, cacheBacklog }: VerbHost): boolean {
  return enabled('ConsistentGetFromCache') && cacheBacklog(registry.preferred('', 'namespaces')!) !== undefined
}

/** Upstream gets the namespace if the cache has missed its creation or deletion. That get waits for the same cache. */
async function waitForCache({ host, namespace, signal }: RequestScope): Promise<void> {
  const resource = host.registry.preferred('', 'namespaces')!
  const [storage, key] = [host.storageOf(resource), uncheckedKeyOf(resource, '', namespace)]
  const cached = await storage.get(key, { resourceVersion: '0', ignoreNotFound: true, signal })
  const known = host.admissionObjects.get('namespaces', namespace)
  if (cached !== undefined && known !== undefined && isTerminating(cached.object) === isTerminating(known)) return
  await storage.get(key, { ignoreNotFound: true, signal }).catch((error: unknown) => {
    throw error instanceof StatusError ? newInternalError(error) : error
  })
}

async function admitCreate(write: AdmissionWrite): Promise<void> {
  const { namespace, host } = write.scope
  const found = await host.lookup('', 'namespaces', '', namespace)
  if (found === undefined) throw newNotFound(NAMESPACES, namespace)
  if (!isTerminating(found)) return
  const text = `unable to create new content in namespace ${namespace} because it is being terminated`
  const { status } = refusal(write, text)
  const cause = {
    reason: 'NamespaceTerminating',
    message: `namespace ${namespace} is being terminated`,
    field: 'metadata.namespace',
  }
  throw new StatusError({ ...status, details: { ...status.details, causes: [cause] } })
}
