import { invalid, isLabelKey, notSupported, type FieldError } from '@freshread/core/apiserver'
import { Quantity } from '../../../lib/go/quantity.ts'
import { nonNegativeQuantity } from './common.ts'
import { checked } from '../../../lib/validation/names.ts'

/*
 * Validates the resource names used in containers, ResourceQuotas and LimitRanges (`pkg/apis/core/helper/helpers.go`).
 */

const CONTAINER = new Set(['cpu', 'memory', 'ephemeral-storage'])
const POD_LEVEL = ['cpu', 'memory']
const COMPUTE = ['cpu', 'memory', 'ephemeral-storage'].flatMap((name) => [name, `requests.${name}`, `limits.${name}`])
const COUNTS = [
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
]
const INTEGER = new Set([...COUNTS, 'pids'])
const QUOTA = new Set([...COMPUTE, ...COUNTS, 'requests.storage'])
const STANDARD = new Set([...QUOTA, 'storage'])

export function isHugePages(name: string): boolean {
  return name.startsWith('hugepages-')
}

/** Whether a pod can set this resource for all of its containers. */
export function isPodLevelResource(name: string): boolean {
  return POD_LEVEL.includes(name) || isHugePages(name)
}

/** Whether a resource has limits but no requests. Both need a feature gate that is off. */
export function isLimitOnly(name: string): boolean {
  return name === 'swap' || name === 'pids'
}

function isQuotaHugePages(name: string): boolean {
  return isHugePages(name) || name.startsWith('requests.hugepages-')
}

/** Whether Kubernetes itself defines a resource name: the name has either no domain prefix or a `kubernetes.io` one. */
export function isNativeResource(name: string): boolean {
  return !name.includes('/') || name.includes('kubernetes.io/')
}

export function isExtendedResource(name: string): boolean {
  return !isNativeResource(name) && !name.startsWith('requests.') && isLabelKey(`requests.${name}`).length === 0
}

/**
 * Validates an extended resource name as declarative validation does
 * (`apimachinery: pkg/api/validate: ExtendedResourceName`).
 */
export function declaredExtendedResource(path: string, name: string): FieldError[] {
  const errors: FieldError[] = []
  if (!name.includes('/')) {
    errors.push(invalid(path, name, "a name must be a domain-prefixed path, such as 'example.com/my-prop'"))
  } else if (isNativeResource(name)) errors.push(invalid(path, name, 'must not have "kubernetes.io/" domain'))
  if (name.startsWith('requests.')) errors.push(invalid(path, name, 'must not have "requests." prefix'))
  return [...errors, ...isLabelKey(`requests.${name}`).map((text) => invalid(path, name, text))]
}

/** Whether a container's request for this resource may be lower than its limit. */
export function isOvercommitAllowed(name: string): boolean {
  return isNativeResource(name) && !isHugePages(name)
}

export function isStandardQuotaResource(name: string): boolean {
  return QUOTA.has(name) || isQuotaHugePages(name)
}

export function validateResourceName(path: string, name: string): FieldError[] {
  const errors = checked(path, name, isLabelKey)
  if (errors.length > 0) return errors
  if (name.includes('/') || STANDARD.has(name) || isQuotaHugePages(name)) return []
  return [invalid(path, name, 'must be a standard resource type or fully qualified')]
}

export function validateContainerResourceName(path: string, name: string): FieldError[] {
  const errors = validateResourceName(path, name)
  if (!name.includes('/')) {
    if (!CONTAINER.has(name) && !isHugePages(name)) {
      errors.push(invalid(path, name, 'must be a standard resource for containers'))
    }
  } else if (!isNativeResource(name) && !isExtendedResource(name)) {
    errors.push(invalid(path, name, "doesn't follow extended resource name standard"))
  }
  return errors
}

/** Validates the name of a pod-level resource. */
export function validatePodResourceName(path: string, name: string): FieldError[] {
  if (name === 'pids') return []
  const errors = validateResourceName(path, name)
  if (errors.length > 0 || isPodLevelResource(name)) return errors
  return [notSupported(path, name, ['cpu', 'hugepages-', 'memory'])]
}

export function validateQuotaResourceName(path: string, name: string): FieldError[] {
  const errors = validateResourceName(path, name)
  if (!name.includes('/') && !isStandardQuotaResource(name))
    errors.push(invalid(path, name, 'must be a standard resource for quota'))
  return errors
}

/** Validates a resource quantity. It must not be negative, and must be an integer for counts and extended resources. */
export function validateResourceQuantity(path: string, name: string, text: string): FieldError[] {
  const errors = nonNegativeQuantity(path, text)
  const { isInteger, milliValue } = Quantity.parse(text)
  if ((INTEGER.has(name) || isExtendedResource(name)) && !isInteger && milliValue % 1000n !== 0n) {
    errors.push(invalid(path, text, 'must be an integer'))
  }
  return errors
}
