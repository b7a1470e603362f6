import { interpretGetError, type KubeObject } from '@freshread/core'
import { newBadRequest, newNotFound } from '@freshread/core/apiserver'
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

/** The container that the request names, or the only one (`pkg/registry/core/pod: validateContainer`). */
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

/** Whether the pod is bound to a node. If that node is missing, throws a 404 for `pods "NODE"`, as upstream does. */
export async function isOnNode(scope: RequestScope, pod: KubeObject): Promise<boolean> {
  const node = stringAt(fieldsAt(pod, 'spec'), 'nodeName')
  if (node === '') return false
  if ((await scope.host.lookup('', 'nodes', '', node)) === undefined) throw newNotFound(scope.resource, node)
  return true
}

export function refuseDryRun({ query }: RequestScope): void {
  if (query.has('dryRun')) throw newBadRequest('dryRun is not supported')
}
