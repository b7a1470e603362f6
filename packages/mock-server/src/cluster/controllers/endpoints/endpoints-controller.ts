import { deepEqual } from '@freshread/core/apiserver'
import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type Endpoints, type Service } from '../../framework/objects.ts'
import { deleteObject, isDeleting } from '../common/metadata.ts'
import { isPodReady } from '../common/pods.ts'
import { watchInBatches, ROLLOUT_QUIET_TASKS } from '../common/reconciler.ts'
import { SelectorIndex } from '../common/selector-index.ts'
import { isEquivalent } from '../common/status.ts'
import { backendsOf, groupByPorts, inheritedLabels, isAddressable, podSelectorOf, type Backend } from './backends.ts'

const COMPONENT = 'endpoint-controller'
const MANAGED_BY = 'endpoints.kubernetes.io/managed-by'
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity'
const MAX_ADDRESSES = 1000

export function endpointsController(context: ClusterContext): void {
  const services = context.informer('services')
  const endpoints = context.informer('endpoints')
  const pods = context.informer('pods')
  const selected = new SelectorIndex(services, podSelectorOf, pods, isAddressable)
  /**
   * The keys of the Services that have just been deleted. The controller deletes the Endpoints of these Services. If
   * any other Service is missing, the controller keeps its user-created Endpoints, because the user may create that
   * Service later.
   */
  const deletedServices = new Set<string>()
  services.on('delete', (service) => deletedServices.add(keyOf(service)))
  const controller = context.controller({
    name: COMPONENT,
    for: services,
    async reconcile(service) {
      const { name, namespace } = service.metadata
      if (podSelectorOf(service)) await sync(service, endpoints.store.get(name, namespace))
      deletedServices.delete(keyOf(service))
    },
    async reconcileMissing(key) {
      const [namespace, name = ''] = key.split('/')
      const existing = endpoints.store.get(name, namespace)
      const isDisposable = deletedServices.has(key) || existing?.metadata.labels?.[MANAGED_BY] === COMPONENT
      if (existing && isDisposable) await deleteObject(context, 'endpoints', existing)
      deletedServices.delete(key)
    },
  })
  controller.watches(endpoints, (object) => [keyOf(object)])
  watchInBatches(
    context,
    controller,
    pods,
    (pod) => (isAddressable(pod) ? selected.sourceKeysOf(pod) : []),
    ROLLOUT_QUIET_TASKS,
  )

  async function sync(service: Service, existing: Endpoints | undefined): Promise<void> {
    const { metadata, spec } = service
    const backends = backendsOf(service, selected.targetsOf(service), spec.ipFamilies?.[0] ?? 'IPv4').filter(
      ({ pod, ports }) => (spec.publishNotReadyAddresses || !isDeleting(pod)) && (ports.length > 0 || !spec.ports),
    )
    const subsets = subsetsOf(service, backends)
    const labels = { ...inheritedLabels(service), [MANAGED_BY]: COMPONENT }
    const { [OVER_CAPACITY]: previous, ...annotations } = existing?.metadata.annotations ?? {}
    if (backends.length > MAX_ADDRESSES) annotations[OVER_CAPACITY] = 'truncated'

    const api = context.api('endpoints', metadata.namespace)
    if (!existing) {
      await api.create({ metadata: { name: metadata.name, labels, annotations }, subsets })
    } else if (
      !isEquivalent(subsets, existing.subsets) ||
      !deepEqual(labels, existing.metadata.labels) ||
      previous !== annotations[OVER_CAPACITY]
    ) {
      await api.update({ ...existing, metadata: { ...existing.metadata, labels, annotations }, subsets })
    }
  }
}

function subsetsOf({ spec }: Service, backends: readonly Backend[]): NonNullable<Endpoints['subsets']> {
  const isReady = ({ pod }: Backend): boolean => spec.publishNotReadyAddresses || isPodReady(pod)
  const isNotReady = (backend: Backend): boolean => !isReady(backend)
  const addressOf = ({ ip, target }: Backend): { ip: string } => ({ ip, ...target })
  const listed = [...backends.filter(isReady), ...backends.filter(isNotReady)].slice(0, MAX_ADDRESSES)
  return groupByPorts(listed).map(({ ports, members }) => ({
    addresses: members.filter(isReady).map(addressOf),
    notReadyAddresses: members.filter(isNotReady).map(addressOf),
    ports,
  }))
}
