import type { KubeObject } from '@freshread/core'
import { Quantity } from '../../lib/go/quantity.ts'
import { fieldsAt, listAt, mapAt, stringsAt, type Fields } from '../resources/fields.ts'
import type { Resource } from '../resources/resource.ts'
import type { QuotaEvaluator, QuotaUsage } from '../resources/strategy.ts'

/** One object, as quotas count. */
export const ONE: Quantity = Quantity.parse('1')

type CountedResource = Pick<Resource, 'group' | 'resource' | 'strategy'>

/** Objects that quotas know by a name of their own beside `count/…`, and of which they count no more. */
export function countedAs(name: string): QuotaEvaluator {
  return { usage: () => ({ [name]: ONE }), limits: (entry) => entry === name, isCount: true }
}

const countName = ({ group, resource }: CountedResource): string =>
  `count/${resource}${group === '' ? '' : `.${group}`}`

/**
 * What an object uses of quotas.
 *
 * @param now in milliseconds since the epoch: what should have ended by then counts no more
 */
export function quotaUsage(resource: CountedResource, object: KubeObject, now: number): QuotaUsage {
  const counted = { [countName(resource)]: ONE }
  const { quota } = resource.strategy
  return quota ? { ...counted, ...quota.usage(object, now) } : counted
}

/** What a quota limits of objects of a resource, used or not; by its spec where the status does not say yet. */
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

/** Whether all objects of a resource use one each of what a quota limits: then nobody need look at them. */
export function countsAll(quota: KubeObject, resource: CountedResource, limits: readonly string[]): boolean {
  const { scopes, scopeSelector } = fieldsAt(quota, 'spec') ?? {}
  if ((scopes ?? scopeSelector) != null) return false
  const { quota: evaluator } = resource.strategy
  return !evaluator || evaluator.isCount === true || limits.every((name) => name === countName(resource))
}

/** Whether an object is in the scopes of a quota. */
export function quotaCovers(quota: KubeObject, { strategy }: CountedResource, object: KubeObject): boolean {
  const spec = fieldsAt(quota, 'spec')
  const plain = stringsAt(spec, 'scopes').map((scopeName) => ({ scopeName, operator: 'Exists' }))
  const scopes = [...plain, ...listAt(fieldsAt(spec, 'scopeSelector'), 'matchExpressions')]
  const inScope = strategy.quota ? strategy.quota.inScope : undefined
  return scopes.every((scope) => inScope?.(object, scope) ?? false)
}

/** Whether one of the names that an object has for something is one that a quota's scope is for. */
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
