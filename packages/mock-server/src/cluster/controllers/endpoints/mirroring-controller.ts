import type { ClusterContext } from '../../framework/component.ts'
import { keyOf, type Endpoints } from '../../framework/objects.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { ipFamilyOf } from './backends.ts'
import { syncSlices, type EndpointGroup } from './slices.ts'

/** Copies the Endpoints of Services without a selector to EndpointSlices. */
export function endpointSliceMirroringController(context: ClusterContext): void {
  const services = context.informer('services')
  reconcileEach(context, 'endpoint-slice-mirroring-controller', 'endpoints', async (owner) => {
    const { name, namespace, labels = {} } = owner.metadata
    const service = services.store.get(name, namespace)
    const isMirrored = service && !service.spec.selector && labels['endpointslice.kubernetes.io/skip-mirror'] !== 'true'
    await syncSlices(context, {
      owner,
      manager: 'endpointslicemirroring-controller.k8s.io',
      labels,
      groups: isMirrored ? groupsOf(owner) : [],
    })
  })
    .watches(services, (service) => [keyOf(service)])
    .owns(context.informer('endpointslices'))
}

function groupsOf({ subsets = [] }: Endpoints): EndpointGroup[] {
  const groups = new Map<string, EndpointGroup>()
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets) {
    for (const [i, { ip, ...target }] of [...addresses, ...notReadyAddresses].entries()) {
      const addressType = ipFamilyOf(ip)
      const key = JSON.stringify([addressType, ports])
      const group = groups.getOrInsertComputed(key, () => ({ addressType, ports, endpoints: [] }))
      group.endpoints.push({ addresses: [ip], conditions: { ready: i < addresses.length }, ...target })
    }
  }
  return [...groups.values()]
}
