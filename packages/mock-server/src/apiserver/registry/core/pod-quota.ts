import type { KubeObject } from '@freshread/core'
import { Quantity } from '../../../lib/go/quantity.ts'
import { fieldsAt, int64At, isSet, listAt, mapAt, stringAt, stringsAt, type Fields } from '../../resources/fields.ts'
import type { QuotaEvaluator, QuotaUsage } from '../../resources/strategy.ts'
import { isExtendedResource, isHugePages, isNativeResource } from '../validation/resource-names.ts'
import { specOf } from '../common.ts'
import { podTotalWithOverhead } from './pod-total.ts'
import { qosClass } from './pod-qos.ts'
import { ONE, valueInScope } from '../quota.ts'

/**
 * A pod can request a DeviceClass's devices as the extended resource `deviceclass.resource.kubernetes.io/CLASS`. The
 * quota names for such requests have this prefix.
 */
const DEVICE_CLASS = 'requests.deviceclass.resource.kubernetes.io/'
const COMPUTE = ['cpu', 'memory', 'ephemeral-storage']
/** If a quota limits one of these resources, every container must set the corresponding request or limit. */
const CONSTRAINED = ['cpu', 'limits.cpu', 'limits.memory', 'memory', 'requests.cpu', 'requests.memory']

/** The quota evaluator for pods (`pkg/quota/v1/evaluator/core/pods.go`). */
export const podQuota: QuotaEvaluator = {
  usage: (pod, now) => (isFinished(pod, now) ? {} : podUsage(specOf(pod))),
  limits: (name) =>
    name === 'pods' ||
    /^((requests|limits)\.)?(cpu|memory|ephemeral-storage)$/.test(name) ||
    /^(requests\.)?hugepages-/.test(name) ||
    (name.startsWith('requests.') && (!isNativeResource(name) || name.startsWith(DEVICE_CLASS))),
  changes: (object, current, subresource) =>
    subresource === 'resize' ||
    (subresource === '' && isTerminating(specOf(object)) !== isTerminating(specOf(current))),
  inScope: (object, scope) => podInScope(specOf(object), scope),
  missing: missingContainerResources,
}

/**
 * Whether a pod no longer counts toward compute quotas: it has finished, or its deletion grace period has ended. A pod
 * can outlive its grace period if its node is lost.
 */
function isFinished({ metadata, status }: KubeObject, now: number): boolean {
  if (['Failed', 'Succeeded'].includes(stringAt(status as Fields | undefined, 'phase'))) return true
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata
  if (deletionTimestamp == null || deletionGracePeriodSeconds === undefined) return false
  return now > Date.parse(deletionTimestamp) + Number(deletionGracePeriodSeconds) * 1000
}

function podUsage(spec: Fields): QuotaUsage {
  return computeUsage(podTotalWithOverhead(spec, 'requests'), podTotalWithOverhead(spec, 'limits'))
}

const isTerminating = (spec: Fields): boolean => (int64At(spec, 'activeDeadlineSeconds') ?? -1) >= 0

function computeUsage(
  requests: Readonly<Record<string, string>>,
  limits: Readonly<Record<string, string>>,
): QuotaUsage {
  const usage: Record<string, Quantity> = { pods: ONE }
  for (const [name, amount] of Object.entries(requests)) {
    const value = Quantity.parse(amount)
    if (COMPUTE.includes(name) || isHugePages(name)) usage[name] = value
    if (COMPUTE.includes(name) || isHugePages(name) || isExtendedResource(name)) usage[`requests.${name}`] = value
  }
  for (const name of COMPUTE) if (limits[name] !== undefined) usage[`limits.${name}`] = Quantity.parse(limits[name])
  return usage
}

function podInScope(spec: Fields, scope: Fields): boolean {
  switch (scope['scopeName']) {
    case 'Terminating':
      return isTerminating(spec)
    case 'NotTerminating':
      return !isTerminating(spec)
    case 'BestEffort':
      return qosClass(spec) === 'BestEffort'
    case 'NotBestEffort':
      return qosClass(spec) !== 'BestEffort'
    case 'PriorityClass':
      return valueInScope([stringAt(spec, 'priorityClassName')], scope)
    case 'CrossNamespacePodAffinity':
      return crossesNamespaces(spec)
    default:
      return false
  }
}

function crossesNamespaces(spec: Fields): boolean {
  const affinity = fieldsAt(spec, 'affinity')
  return ['podAffinity', 'podAntiAffinity'].some((name) => {
    const terms = fieldsAt(affinity, name)
    const all = [
      ...listAt(terms, 'requiredDuringSchedulingIgnoredDuringExecution'),
      ...listAt(terms, 'preferredDuringSchedulingIgnoredDuringExecution').map(
        (term) => fieldsAt(term, 'podAffinityTerm') ?? {},
      ),
    ]
    return all.some((term) => stringsAt(term, 'namespaces').length > 0 || isSet(term, 'namespaceSelector'))
  })
}

/** Returns an error message if a container omits a request or limit that the quota requires and the pod does not set. */
function missingContainerResources(object: KubeObject, hard: readonly string[]): string | undefined {
  const spec = specOf(object)
  const own = fieldsAt(spec, 'resources')
  const podLevel = computeUsage(mapAt(own, 'requests'), mapAt(own, 'limits'))
  const missing = new Map<string, Set<string>>()
  for (const container of [...listAt(spec, 'containers'), ...listAt(spec, 'initContainers')]) {
    const resources = fieldsAt(container, 'resources')
    const specified = computeUsage(mapAt(resources, 'requests'), mapAt(resources, 'limits'))
    for (const name of CONSTRAINED) {
      if (!hard.includes(name) || (podLevel[name] ?? specified[name]) !== undefined) continue
      missing.set(name, (missing.get(name) ?? new Set()).add(stringAt(container, 'name')))
    }
  }
  if (missing.size === 0) return undefined
  const parts = [...missing]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, containers]) => `${name} for: ${[...containers].sort().join(',')}`)
  return `must specify ${parts.join('; ')}`
}
