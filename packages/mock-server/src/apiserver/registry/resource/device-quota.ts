import type { KubeObject } from '@freshread/core'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, listAt, numberAt, stringAt, type Fields } from '../../resources/fields.ts'
import type { QuotaEvaluator, QuotaUsage } from '../../resources/strategy.ts'
import { specOf } from '../common.ts'

/** The suffix of a per-DeviceClass quota name, such as `gpu.deviceclass.resource.k8s.io/devices`. */
const CLASS_SUFFIX = '.deviceclass.resource.k8s.io/devices'
/**
 * The maximum number of devices in one claim's allocation (`AllocationResultsMaxSize`). For quota, a request with
 * `allocationMode: All` counts as this number of devices.
 */
const MAX_DEVICES = 32

/**
 * The quota evaluator for ResourceClaims (`pkg/quota/v1/evaluator/core/resource_claims.go`). It charges a claim for the
 * largest number of devices that its requests could receive.
 */
export const deviceQuota: QuotaEvaluator = {
  usage: deviceUsage,
  limits: (name) => name.endsWith(CLASS_SUFFIX),
  changes: (_object, _current, subresource) => subresource === '',
}

function deviceUsage(claim: KubeObject): QuotaUsage {
  const total = new Map<string, number>()
  for (const request of listAt(fieldsAt(specOf(claim), 'devices'), 'requests')) {
    const exactly = fieldsAt(request, 'exactly')
    const choices = exactly === undefined ? listAt(request, 'firstAvailable') : [exactly]
    const most = new Map<string, number>()
    for (const choice of choices) {
      const name = stringAt(choice, 'deviceClassName')
      most.set(name, Math.max(most.get(name) ?? 0, devicesOf(choice)))
    }
    for (const [name, count] of most) total.set(name, (total.get(name) ?? 0) + count)
  }
  return Object.fromEntries(
    [...total].map(([name, count]) => [`${name}${CLASS_SUFFIX}`, Quantity.parse(String(count))]),
  )
}

function devicesOf(request: Fields): number {
  return request['allocationMode'] === 'All' ? MAX_DEVICES : (numberAt(request, 'count') ?? 0)
}
