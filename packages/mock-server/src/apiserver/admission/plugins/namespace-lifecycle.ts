import { StatusError, type KubeObject } from '@freshread/core'
import { newForbidden, newNotFound } from '@freshread/core/apiserver'
import { isNamespaces } from '../attributes.ts'
import { refusal, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'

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
    // Read the namespace from storage only if the cache shows it as missing or terminating.
    const known = scope.host.admissionObjects.get('namespaces', scope.namespace)
    return known === undefined || isTerminating(known) ? admitCreate(write) : undefined
  },
}

function isTerminating(namespace: KubeObject): boolean {
  return (namespace['status'] as { phase?: string } | undefined)?.phase === 'Terminating'
}

async function admitCreate(write: AdmissionWrite): Promise<void> {
  const { namespace, resource, host } = write.scope
  // Skip the check for access reviews, because a rejection would reveal whether the namespace exists.
  if (resource.group === 'authorization.k8s.io') return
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
