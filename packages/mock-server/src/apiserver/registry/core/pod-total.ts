import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, listAt, mapAt, type Fields } from '../../resources/fields.ts'
import { containerRequests } from '../validation/pod-resources.ts'

/** Returns a pod's total requests or limits, without overhead (`component-helpers: resource: PodRequests, PodLimits`). */
export function podTotal(spec: Fields, kind: 'requests' | 'limits'): Readonly<Record<string, string>> {
  return { ...containerTotal(spec, kind), ...mapAt(fieldsAt(spec, 'resources'), kind) }
}

/** Returns the total requests or limits of a pod's containers, ignoring the pod-level ones. */
export function containerTotal(spec: Fields, kind: 'requests' | 'limits'): Readonly<Record<string, string>> {
  const view = kind === 'requests' ? spec : withLimitsAsRequests(spec)
  return Object.fromEntries(Object.entries(containerRequests(view)).map(([name, amount]) => [name, amount.toString()]))
}

/**
 * Returns a pod's total requests or limits including `spec.overhead`, as quotas and the scheduler count them. A resource
 * without a limit stays unlimited, so no overhead is added to it.
 */
export function podTotalWithOverhead(spec: Fields, kind: 'requests' | 'limits'): Readonly<Record<string, string>> {
  const total = { ...podTotal(spec, kind) }
  for (const [name, amount] of Object.entries(mapAt(spec, 'overhead'))) {
    if (total[name] === undefined && kind === 'limits') continue
    total[name] = Quantity.parse(total[name] ?? '0')
      .add(Quantity.parse(amount))
      .toString()
  }
  return total
}

function withLimitsAsRequests(spec: Fields): Fields {
  const turned = (list: string): Fields[] =>
    listAt(spec, list).map((container) => ({
      ...container,
      resources: { requests: mapAt(fieldsAt(container, 'resources'), 'limits') },
    }))
  return { containers: turned('containers'), initContainers: turned('initContainers') }
}
