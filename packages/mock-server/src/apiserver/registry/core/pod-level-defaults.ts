import { sortedByKey } from '../../../lib/go/order.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, listAt, mapAt, type Fields } from '../../resources/fields.ts'
import { isHugePages, isPodLevelResource } from '../validation/resource-names.ts'
import { containerTotal } from './pod-total.ts'

/**
 * Completes a pod's pod-level requests and limits from each other and from its containers
 * (`pkg/api/pod: DefaultPodLevelResources`).
 */
export function defaultPodResources(spec: Fields): void {
  const resources = fieldsAt(spec, 'resources')
  const [requests, limits] = [{ ...mapAt(resources, 'requests') }, { ...mapAt(resources, 'limits') }]
  if (resources === undefined || !Object.keys({ ...requests, ...limits }).some(isPodLevelResource)) return
  const containerLimits = containerTotal(spec, 'limits')
  for (const [name, total] of Object.entries(containerLimits)) {
    if (isHugePages(name) && requests[name] === undefined) limits[name] ??= total
  }
  for (const [name, total] of Object.entries(containerTotal(spec, 'requests'))) {
    if (name === 'cpu' || name === 'memory') requests[name] ??= total
  }
  for (const [name, limit] of Object.entries(limits)) if (isPodLevelResource(name)) requests[name] ??= limit
  const containers = [...listAt(spec, 'containers'), ...listAt(spec, 'initContainers')]
  for (const [name, request] of Object.entries(requests)) {
    const total = containerLimits[name]
    const isLimited = (container: Fields): boolean => name in mapAt(fieldsAt(container, 'resources'), 'limits')
    if (total === undefined || !isPodLevelResource(name) || !containers.every(isLimited)) continue
    limits[name] ??= Quantity.parse(request).compare(Quantity.parse(total)) > 0 ? request : total
  }
  if (Object.keys(limits).length > 0) resources['limits'] = sortedByKey(limits)
  if (Object.keys(requests).length > 0) resources['requests'] = sortedByKey(requests)
}
