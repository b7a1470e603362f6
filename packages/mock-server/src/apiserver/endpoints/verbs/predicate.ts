import { SelectionPredicate } from '@freshread/core'
import {
  defaultFieldLabelConversion,
  messageOf,
  newBadRequest,
  type RequestListOptions,
  type ShardSelector,
} from '@freshread/core/apiserver'
import type { Resource } from '../../resources/resource.ts'
import { keyOf, keyRootOf } from '../../resources/storage-key.ts'
import { attributesOf } from '../../resources/selectable-attributes.ts'
import type { RequestScope } from '../../request/scope.ts'
import { parseShardSelector } from './shard-selector.ts'
import { isDNSLabel, isPathSegmentName } from '../../../lib/validation/names.ts'

/**
 * Returns a function that maps a field name in a field selector to the name that {@link attributesOf} uses. The
 * function throws if the resource does not support selecting by that field.
 */
export function fieldLabelConversion(resource: Resource): (label: string, value: string) => readonly [string, string] {
  const labels = resource.strategy.fieldLabels
  if (labels === undefined && (resource.builtIn || resource.namespaced)) return defaultFieldLabelConversion
  return (label, value) => {
    if (label === 'metadata.name' || (label === 'metadata.namespace' && resource.namespaced)) return [label, value]
    const field = labels !== undefined && Object.hasOwn(labels, label) ? labels[label] : undefined
    if (field === undefined)
      throw new Error(resource.strategy.fieldLabelError?.(label) ?? `field label not supported: ${label}`)
    return [field, value]
  }
}

/** Builds the predicate of a list or watch from its label, field and shard selectors. */
export function predicateOf({ resource, host }: RequestScope, options: RequestListOptions): SelectionPredicate {
  const sharded = options.shardSelector !== '' && host.enabled('ShardedListAndWatch')
  return new SelectionPredicate({
    label: options.labelSelector,
    field: options.fieldSelector,
    getAttributes: attributesOf(resource),
    indexFields: resource.strategy.indexedFields ?? [],
    ...(sharded && { shard: shardOf(options.shardSelector, host.emulatedMinor) }),
  })
}

/** Parses a shard selector. An invalid one causes a 400, or a 500 when emulating a Kubernetes version before 1.38. */
function shardOf(selector: string, emulatedMinor: number): ShardSelector {
  try {
    return parseShardSelector(selector)
  } catch (error) {
    throw emulatedMinor < 38 ? error : newBadRequest(messageOf(error))
  }
}

/**
 * Returns the storage key or key prefix to read for a predicate
 * (`pkg/registry/generic/registry/store.go: ListPredicate, WatchPredicate`).
 */
export function rangeOf(
  resource: Resource,
  requestNamespace: string,
  predicate: SelectionPredicate,
): { readonly key: string; readonly recursive: boolean; readonly namespace: string } {
  let namespace = requestNamespace
  if (namespace === '' && resource.namespaced) {
    const single = predicate.matchesSingleNamespace()
    if (single !== undefined && isDNSLabel(single).length === 0) namespace = single
  }
  const name = predicate.matchesSingle()
  if (
    name !== undefined &&
    name !== '' &&
    isPathSegmentName(name).length === 0 &&
    (!resource.namespaced || namespace !== '')
  ) {
    return { key: keyOf(resource, namespace, name), recursive: false, namespace }
  }
  return { key: keyRootOf(resource, namespace), recursive: true, namespace }
}
