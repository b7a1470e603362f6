import { StoredObject, type KubeObject } from '@freshread/core'
import { messageOf, newMethodNotSupported, newNotFound } from '@freshread/core/apiserver'
import { fieldsAt, isSet, listAt, stringAt } from '../../resources/fields.ts'
import { keyOf } from '../../resources/storage-key.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { parseUsage, totalUsage, usageAnnotation, type Usage } from '../../resources/usage.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { requestListOptions } from '../verbs/list-options.ts'
import { predicateOf } from '../verbs/predicate.ts'

/** The usage that is reported for a container with no usage annotation and no resource requests. */
const IDLE: Usage = { cpu: '1m', memory: '1Mi' }

/** Returns one PodMetrics or NodeMetrics. */
export async function getMetrics(scope: RequestScope): Promise<VerbResult> {
  const found = await scope.host.lookup('', scope.resource.resource, scope.namespace, scope.name)
  const [object] = found === undefined ? [] : await measure(scope, [found])
  if (object === undefined) throw newNotFound(scope.resource, scope.name)
  const { kind, storageApiVersion: apiVersion } = scope.resource
  return { type: 'value', code: 200, object: { kind, apiVersion, ...object } }
}

export async function listMetrics(scope: RequestScope): Promise<VerbResult> {
  const { host, resource } = scope
  const options = await requestListOptions(scope)
  if (options.watch) throw newMethodNotSupported(resource, 'watch')
  const predicate = predicateOf(scope, options)
  const objects = await host.lookupAll('', resource.resource, scope.namespace)
  const selected = objects.filter((object) => predicate.matches(object))
  const items = (await measure(scope, selected)).map((object) => {
    const { namespace = '', name = '' } = object.metadata
    return new StoredObject(keyOf(resource, namespace, name), 0, object)
  })
  return { type: 'list', list: { resourceVersion: '', continue: '', remainingItemCount: undefined, items } }
}

/** Returns the metrics of pods or nodes. It omits pods without a running container, and unreachable nodes. */
async function measure(scope: RequestScope, objects: readonly KubeObject[]): Promise<KubeObject[]> {
  if (scope.resource.resource === 'pods') {
    return objects
      .map((pod) => ({ ...sampleOf(scope, pod), containers: containerMetrics(scope, pod) }))
      .filter(({ containers }) => containers.length > 0)
  }
  const pods = Map.groupBy(await scope.host.lookupAll('', 'pods', ''), (pod) => fieldsAt(pod, 'spec')?.['nodeName'])
  return objects.filter(isReachable).map((node) => {
    const containers = pods.get(node.metadata.name)?.flatMap((pod) => containerMetrics(scope, pod)) ?? []
    const total = totalUsage(containers.map(({ usage }) => usage))
    return { ...sampleOf(scope, node), usage: { ...total, ...annotatedUsage(scope, node) } }
  })
}

function isReachable(node: KubeObject): boolean {
  return !listAt(fieldsAt(node, 'status'), 'conditions').some(
    ({ type, status }) => type === 'Ready' && status === 'Unknown',
  )
}

function sampleOf({ host }: RequestScope, { metadata }: KubeObject): KubeObject {
  const { name = '', namespace, labels } = metadata
  const now = timestamp(host.clock)
  return {
    metadata: { name, ...(namespace && { namespace }), creationTimestamp: now, ...(labels && { labels }) },
    timestamp: now,
    window: '15s',
  }
}

function containerMetrics(scope: RequestScope, pod: KubeObject): { name: string; usage: Usage }[] {
  const specs = ['initContainers', 'containers'].flatMap((field) => listAt(fieldsAt(pod, 'spec'), field))
  const running = ['initContainerStatuses', 'containerStatuses']
    .flatMap((field) => listAt(fieldsAt(pod, 'status'), field))
    .filter((status) => isSet(fieldsAt(status, 'state'), 'running'))
  return running.map((status) => {
    const name = stringAt(status, 'name')
    const spec = specs.find((container) => container['name'] === name)
    const { cpu, memory } = { ...IDLE, ...fieldsAt(fieldsAt(spec, 'resources'), 'requests') }
    return { name, usage: { cpu, memory, ...annotatedUsage(scope, pod, name) } }
  })
}

function annotatedUsage({ warnings }: RequestScope, { metadata }: KubeObject, container?: string): Partial<Usage> {
  const annotation = usageAnnotation(container)
  try {
    return parseUsage(metadata.annotations?.[annotation] ?? '')
  } catch (error) {
    warnings.add(`${metadata.name}: ignoring ${annotation}: ${messageOf(error)}`)
    return {}
  }
}
