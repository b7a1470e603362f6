import type { KubeObject } from '@freshread/core'
import { interpretGetError, newBadRequest, newNotFound } from '@freshread/core/apiserver'
import type { ContainerRef, PodRef } from '../../node-runtime.ts'
import { fieldsAt, listAt, stringAt } from '../../resources/fields.ts'
import { keyOf } from '../../resources/storage-key.ts'
import type { RequestScope } from '../../request/scope.ts'
import { firstValue } from '../../wire/query.ts'

/** Reads the object whose subresource is requested. */
export async function readParent(scope: RequestScope): Promise<KubeObject> {
  const { resource, namespace, name } = scope
  try {
    return (await scope.host.storageOf(resource).get(keyOf(resource, namespace, name), { signal: scope.signal })).object
  } catch (error) {
    throw interpretGetError(error, resource, name)
  }
}

export function podRef(pod: KubeObject): PodRef {
  const { namespace = '', name = '', uid = '' } = pod.metadata
  return { namespace, name, uid, nodeName: stringAt(fieldsAt(pod, 'spec'), 'nodeName') }
}

/**
 * Returns the container that the query names, or by default the pod's only container. Throws a 400 if the name is
 * unknown, or is missing for a pod with several containers (`pkg/registry/core/pod: validateContainer`).
 */
export function containerRef({ name, query }: RequestScope, pod: KubeObject): ContainerRef {
  const namesIn = (field: string): string[] => listAt(fieldsAt(pod, 'spec'), field).map((one) => stringAt(one, 'name'))
  const names = ['initContainers', 'containers', 'ephemeralContainers'].flatMap(namesIn)
  const regular = namesIn('containers')
  const container = firstValue(query, 'container') ?? ''
  if (container === '' && regular.length > 1) {
    throw newBadRequest(`a container name must be specified for pod ${name}, choose one of: [${names.join(' ')}]`)
  }
  if (container !== '' && !names.includes(container)) {
    throw newBadRequest(`container ${container} is not valid for pod ${name}`)
  }
  return { ...podRef(pod), container: container || regular[0]! }
}

/**
 * Whether the pod is bound to a node. Throws a 404 if that node does not exist. As in upstream, the message is
 * `pods "NODE" not found`, although the missing object is the node.
 */
export async function isOnNode(scope: RequestScope, pod: KubeObject): Promise<boolean> {
  const node = stringAt(fieldsAt(pod, 'spec'), 'nodeName')
  if (node === '') return false
  if ((await scope.host.lookup('', 'nodes', '', node)) === undefined) throw newNotFound(scope.resource, node)
  return true
}

export function refuseDryRun({ query }: RequestScope): void {
  if (query.has('dryRun')) throw newBadRequest('dryRun is not supported')
}
