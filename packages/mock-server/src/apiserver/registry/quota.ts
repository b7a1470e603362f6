import type { KubeObject } from '@freshread/core'
import { Quantity } from '../../lib/go/quantity.ts'
import { fieldsAt, listAt, mapAt, stringsAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import type { QuotaEvaluator, QuotaUsage } from '../resources/strategy.ts'

/** The quantity 1, which each object adds to an object count quota. */
export const ONE: Quantity = Quantity.parse('1')

type CountedResource = Pick<Resource, 'group' | 'resource' | 'strategy'>

/**
 * Creates a quota evaluator that only counts objects. Each object counts toward the quota entry `name`, such as
 * `secrets`, as well as toward the generic `count/…` entry.
 */
export function countedAs(name: string): QuotaEvaluator {
  return { usage: () => ({ [name]: ONE }), limits: (entry) => entry === name, isCount: true }
}

const countName = ({ group, resource }: CountedResource): string =>
  `count/${resource}${group === '' ? '' : `.${group}`}`

/**
 * Returns an object's quota usage.
 *
 * @param now the current time, in milliseconds since the epoch. A pod uses no compute resources once its deletion
 *   grace period has ended.
 */
export function quotaUsage(resource: CountedResource, object: KubeObject, now: number): QuotaUsage {
  const counted = { [countName(resource)]: ONE }
  const { quota } = resource.strategy
  return quota ? { ...counted, ...quota.usage(object, now) } : counted
}

/** Returns the keys of the quota's `spec.hard` or `status.hard` that apply to the given API resource. */
export function quotaLimits(
  quota: KubeObject,
  resource: CountedResource,
  part: 'spec' | 'status' = 'status',
): string[] {
  const evaluator = resource.strategy.quota
  const count = countName(resource)
  const names = Object.keys(mapAt(fieldsAt(quota, part), 'hard'))
  return names.filter((name) => name === count || (evaluator ? evaluator.limits(name) : false))
}

/**
 * Whether the caller can compute a quota's usage by counting objects, without inspecting each one. That is possible if
 * the quota has no scopes and every entry of `limits` is an object count.
 *
 * @param limits the keys of the quota's `hard` map that apply to `resource`, as returned by {@link quotaLimits}
 */
export function countsAll(quota: KubeObject, resource: CountedResource, limits: readonly string[]): boolean {
  const { scopes, scopeSelector } = fieldsAt(quota, 'spec') ?? {}
  if ((scopes ?? scopeSelector) != null) return false
  const { quota: evaluator } = resource.strategy
  return !evaluator || evaluator.isCount === true || limits.every((name) => name === countName(resource))
}

/** Whether an object matches all of a quota's scopes, and therefore counts toward the quota. */
export function quotaCovers(quota: KubeObject, { strategy }: CountedResource, object: KubeObject): boolean {
  const spec = fieldsAt(quota, 'spec')
  const plain = stringsAt(spec, 'scopes').map((scopeName) => ({ scopeName, operator: 'Exists' }))
  const scopes = [...plain, ...listAt(fieldsAt(spec, 'scopeSelector'), 'matchExpressions')]
  const inScope = strategy.quota ? strategy.quota.inScope : undefined
  return scopes.every((scope) => inScope?.(object, scope) ?? false)
}

/**
 * Whether a scope selector requirement matches `names`, which are an object's values for that scope, such as a pod's
 * priority class name.
 */
export function valueInScope(names: readonly string[], scope: Fields): boolean {
  const values = stringsAt(scope, 'values')
  const own = names.filter((name) => name !== '')
  switch (scope['operator']) {
    case 'Exists':
      return own.length > 0
    case 'DoesNotExist':
      return own.length === 0
    case 'In':
      return own.some((name) => values.includes(name))
    default:
      return own.length === 0 || own.some((name) => !values.includes(name))
  }
}
