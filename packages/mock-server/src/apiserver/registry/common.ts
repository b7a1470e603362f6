import type { KubeObject } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import { emptyGoType } from '../../lib/go/zero-value.ts'
import { assign, fieldsAt, semanticEqual, type Fields } from '../resources/fields.ts'
import type { Strategy, StrategyContext } from '../resources/strategy.ts'

/** Whether the spec changed. For most kinds, a spec change increments `metadata.generation`. */
export function specChanged(object: KubeObject, current: KubeObject): boolean {
  return !semanticEqual(object['spec'], current['spec'])
}

export function specOf(object: object): Fields {
  return fieldsAt(object, 'spec') ?? {}
}

export function statusOf(object: object): Fields {
  return fieldsAt(object, 'status') ?? {}
}

export function metaOf(object: KubeObject): Fields {
  return object.metadata as Fields
}

/** Returns a hook that replaces a new object's status with the zero value of `goType`. */
export function resetStatus(goType: string): (object: KubeObject) => void {
  let empty: Fields | undefined
  return (object) => {
    object['status'] = copyJSON((empty ??= emptyGoType(goType)))
  }
}

/**
 * Restores the named metadata fields from `current`, so that a subresource write cannot change them. Upstream's
 * `metav1.ResetObjectMetaForStatus` does the same for a fixed set of fields.
 */
export function keepMeta(object: KubeObject, current: KubeObject, names: readonly string[]): void {
  for (const name of names) assign(object.metadata, name, copyJSON((current.metadata as Fields)[name]))
}

export const META_FOR_STATUS: readonly string[] = [
  'generation',
  'selfLink',
  'labels',
  'annotations',
  'finalizers',
  'ownerReferences',
]

/** Whether the request writes the main resource rather than a subresource. */
export function isMain(context: StrategyContext): boolean {
  return context.subresource === ''
}

/** Declares the fields that a kind's field selectors support. Use it when none of the fields has an alias. */
export function selectable(
  fields: (object: KubeObject) => Readonly<Record<string, string>>,
  names: readonly string[],
): Pick<Strategy, 'fields' | 'fieldLabels'> {
  return { fields, fieldLabels: Object.fromEntries(names.map((name) => [name, name])) }
}
