import type { KubeObject } from '@freshread/core'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, listAt, numberAt, stringAt, type Fields } from '../../resources/fields.ts'
import type { QuotaEvaluator, QuotaUsage } from '../../resources/strategy.ts'
import { specOf } from '../common.ts'

/** What quotas on the devices of one class have in their names. */
const CLASS_SUFFIX = '.deviceclass.resource.k8s.io/devices'
/** Most devices that a claim can get: all there are may be that many (`AllocationResultsMaxSize`). */
const MOST_DEVICES = 32

/** How quotas see ResourceClaims: by the devices they may get at worst (`pkg/quota/v1/evaluator/core/resource_claims.go`). */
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
  return request['allocationMode'] === 'All' ? MOST_DEVICES : (numberAt(request, 'count') ?? 0)
}
