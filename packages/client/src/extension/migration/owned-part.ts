// Translates between the FieldsV1 format of `managedFields` and the part of an object that it describes.
import { deepEqual, stringifyJSON } from '@freshread/core/apiserver'
import type { FieldSet } from '../../lib/field-set.ts'
import { isRecord } from '../../lib/validate.ts'
import { valueAt } from '../resource/paths.ts'
import { type Node, schemaOfField } from '../resource/schema/nodes.ts'

export function isLeaf(fields: FieldSet): boolean {
  return Object.keys(fields).length === 0
}

export function childOf(value: unknown, key: string): unknown {
  const [type, text] = [key[0], key.slice(2)]
  if (type === 'f') return isRecord(value) ? valueAt(value, [text]) : undefined
  if (!Array.isArray(value)) return undefined
  const wanted: unknown = JSON.parse(text)
  if (type === 'i') return value[wanted as number]
  if (type === 'v') return value.find((item) => deepEqual(item, wanted))
  return value.find((item) => Object.entries(wanted as object).every(([name, part]) => Object(item)[name] === part))
}

/** Returns the part of `value` that `fields` lists. List items also keep their key fields. */
export function ownedPart(fields: FieldSet, value: unknown, schema: Node): unknown {
  if (isLeaf(fields) && !hasParts(value, schema)) return value
  const children = Object.entries(fields).flatMap(([key, below]) => {
    const child = key === '.' ? undefined : childOf(value, key)
    return child === undefined ? [] : [{ key, text: key.slice(2), below, child }]
  })
  if (!Array.isArray(value)) {
    return Object.fromEntries(
      children.map(({ text, below, child }) => [text, ownedPart(below, child, schemaOfField(schema, text))]),
    )
  }
  return children.map(({ key, text, below, child }) =>
    key[0] === 'k' ? { ...(ownedPart(below, child, schema.items ?? {}) as object), ...JSON.parse(text) } : child,
  )
}

/**
 * Lists the fields of `part` in FieldsV1 format. Skips fields that have the same value in `unowned`. Also skips nulls,
 * which a conversion returns for values that it cannot determine.
 */
export function fieldsOf(part: unknown, unowned: unknown, schema: Node): FieldSet | undefined {
  if (part === undefined || part === null || deepEqual(part, unowned)) return undefined
  if (!hasParts(part, schema)) return {}
  const keys = schema['x-kubernetes-list-map-keys']
  const ofItem = (item: unknown): [string, FieldSet] => {
    if (!keys) return [`v:${stringifyJSON(item)}`, {}]
    const id = Object.fromEntries(keys.toSorted().map((key) => [key, valueAt(item, [key])]))
    return [`k:${stringifyJSON(id)}`, { '.': {}, ...fieldsOf(item, undefined, schema.items ?? {}) }]
  }
  const children = Array.isArray(part)
    ? part.map(ofItem)
    : Object.entries(part as object).flatMap(([name, child]): [string, FieldSet][] => {
        const below = fieldsOf(child, valueAt(unowned, [name]), schemaOfField(schema, name))
        return below ? [[`f:${name}`, below]] : []
      })
  return children.length > 0 ? Object.fromEntries(children) : undefined
}

/** The names of the listed fields that a schema lacks. */
export function unknownFields(fields: FieldSet, schema: Node, path: string): string[] {
  if (schema.type === undefined || schema['x-kubernetes-preserve-unknown-fields']) return []
  return Object.entries(fields).flatMap(([key, below]) => {
    if (key[0] === 'k') return unknownFields(below, schema.items ?? {}, `${path}[*]`)
    if (key[0] !== 'f' || schema['x-kubernetes-embedded-resource']) return []
    const name = key.slice(2)
    const isKnown = Object.hasOwn(schema.properties ?? {}, name) || schema.additionalProperties
    return isKnown ? unknownFields(below, schemaOfField(schema, name), `${path}.${name}`) : `${path}.${name}`
  })
}

/** Whether server-side apply tracks each field or item of the value separately, rather than as one atomic value. */
function hasParts(value: unknown, schema: Node): boolean {
  if (Array.isArray(value)) return (schema['x-kubernetes-list-type'] ?? 'atomic') !== 'atomic'
  return isRecord(value) && schema['x-kubernetes-map-type'] !== 'atomic'
}
