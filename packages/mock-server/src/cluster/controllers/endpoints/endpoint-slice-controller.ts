import type { ClusterContext } from '../../framework/component.ts'
import type { Service } from '../../framework/objects.ts'
import { isDeleting } from '../common/metadata.ts'
import { isPodReady } from '../common/pods.ts'
import { reconcileEach, watchInBatches, ROLLOUT_QUIET_TASKS } from '../common/reconciler.ts'
import { SelectorIndex } from '../common/selector-index.ts'
import { backendsOf, groupByPorts, inheritedLabels, isAddressable, podSelectorOf, type Backend } from './backends.ts'
import { syncSlices, type Endpoint, type EndpointGroup } from './slices.ts'

export function endpointSliceController(context: ClusterContext): void {
  const pods = context.informer('pods')
  const nodes = context.informer('nodes')
  const selected = new SelectorIndex(context.informer('services'), podSelectorOf, pods, isAddressable)
  const controller = reconcileEach(context, 'endpoint-slice-controller', 'services', sync).owns(
    context.informer('endpointslices'),
  )
  watchInBatches(
    context,
    controller,
    pods,
    (pod) => (isAddressable(pod) ? selected.sourceKeysOf(pod) : []),
    ROLLOUT_QUIET_TASKS,
  )

  async function sync(service: Service): Promise<void> {
    if (!podSelectorOf(service)) return
    await syncSlices(context, {
      owner: service,
      manager: 'endpointslice-controller.k8s.io',
      labels: inheritedLabels(service),
      groups: (service.spec.ipFamilies ?? ['IPv4']).flatMap((family) => groupsOf(service, family)),
    })
  }

  function groupsOf(service: Service, addressType: string): EndpointGroup[] {
    const groups = groupByPorts(backendsOf(service, selected.targetsOf(service), addressType))
    if (groups.length === 0) return [{ addressType, ports: [], endpoints: [] }]
    return groups.map(({ ports, members }) => ({
      addressType,
      ports,
      endpoints: members.map((backend) => endpointOf(service, backend)),
    }))
  }

  function endpointOf({ spec }: Service, { pod, ip, target }: Backend): Endpoint {
    const serving = isPodReady(pod)
    const terminating = isDeleting(pod)
    const ready = spec.publishNotReadyAddresses || (serving && !terminating)
    const zone = nodes.store.get(pod.spec.nodeName ?? '')?.metadata.labels?.['topology.kubernetes.io/zone']
    return { addresses: [ip], conditions: { ready, serving, terminating }, ...target, ...(zone && { zone }) }
  }
}
