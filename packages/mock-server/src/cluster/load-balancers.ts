import type { ClusterContext } from './framework/component.ts'
import type { Service } from './framework/objects.ts'

/**
 * In `chart` mode (for testing Helm charts), gives each LoadBalancer Service an address from 198.18.0.0/15, which is
 * reserved for tests.
 */
export function loadBalancerController(context: ClusterContext): void {
  if (context.options.mode !== 'chart') return
  const services = context.informer('services')
  let last = 0

  function allocate(): string {
    const used = new Set(services.store.list().flatMap(addressesOf))
    for (;;) {
      last++
      const ip = `198.${18 + ((last >> 16) & 1)}.${(last >> 8) & 255}.${last & 255}`
      if (!used.has(ip)) return ip
    }
  }

  context.controller({
    name: 'load-balancers',
    for: services,
    async reconcile(service) {
      if (service.spec.type !== 'LoadBalancer' || addressesOf(service).length > 0) return
      const loadBalancer = { ingress: [{ ip: allocate() }] }
      await context.api('services').status.update({ ...service, status: { ...service.status, loadBalancer } })
    },
  })
}

function addressesOf({ status }: Service): (string | undefined)[] {
  return status.loadBalancer?.ingress?.map(({ ip, hostname }) => ip ?? hostname) ?? []
}
