import { fieldsAt, listAt, mapAt, type Fields } from '../../resources/fields.ts'
import { Quantity } from '../../../lib/go/quantity.ts'

/**
 * Computes a pod's QoS class (`pkg/apis/core/helper/qos: ComputePodQOS`). It uses the pod-level resources if they include
 * CPU or memory, and the containers' resources otherwise.
 */
export function qosClass(spec: Fields): 'BestEffort' | 'Burstable' | 'Guaranteed' {
  const own = fieldsAt(spec, 'resources')
  const amounts = { ...mapAt(own, 'requests'), ...mapAt(own, 'limits') }
  if ('cpu' in amounts || 'memory' in amounts) return common([own])
  const containers = [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')]
  return common(containers.map((container) => fieldsAt(container, 'resources')))
}

/**
 * Computes a QoS class for CPU and another for memory in each `resources` block. If all of these classes are the same,
 * returns that class. Otherwise returns `Burstable`.
 */
function common(owners: readonly (Fields | undefined)[]): ReturnType<typeof qosClass> {
  let found: ReturnType<typeof qosClass> | undefined
  for (const resources of owners) {
    for (const name of ['cpu', 'memory']) {
      const one = classOf(resources, name)
      if (one !== (found ??= one)) return 'Burstable'
    }
  }
  return found ?? 'BestEffort'
}

function classOf(resources: Fields | undefined, name: string): ReturnType<typeof qosClass> {
  const request = Quantity.parse(mapAt(resources, 'requests')[name] ?? '0').nano
  const limit = Quantity.parse(mapAt(resources, 'limits')[name] ?? '0').nano
  if (request !== limit) return 'Burstable'
  return request === 0n ? 'BestEffort' : 'Guaranteed'
}
