import type { GetAttributes, KubeObject } from '@freshread/core'
import type { Resource } from './resource.ts'

const attributes = new Map<string, GetAttributes>()

/** Reads the labels and selectable fields of a resource's objects. */
export function attributesOf(resource: Resource): GetAttributes {
  // Only built-in resources are cached, because a CRD's selectable fields can change.
  const cached = resource.builtIn ? attributes.get(resource.storageKey) : undefined
  if (cached !== undefined) return cached
  const { namespaced, strategy } = resource
  const own = strategy.fields
  const getAttributes: GetAttributes = (object: KubeObject) => {
    const { labels, name = '', namespace = '' } = object.metadata
    const fields: Record<string, string> = { 'metadata.name': name }
    if (namespaced) fields['metadata.namespace'] = namespace
    return { labels, fields: own === undefined ? fields : { ...own(object), ...fields } }
  }
  if (resource.builtIn) attributes.set(resource.storageKey, getAttributes)
  return getAttributes
}
