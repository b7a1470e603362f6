/*
 * Reads saved fields, a stored format. Releases 0.2.0 to 0.13.0 wrote it for a version that had `toStorage` and
 * `fromStorage` outside `convert`. They converted each result back, and saved every field that then differed from the
 * source in the result's annotations. Nothing writes the format now, but an object keeps these annotations until a client
 * writes it through the version that they name.
 *
 * For the fields of v1, the annotations are:
 *
 *     v1.conversion.freshread.dev/fields: {"format":1,"fields":[{"path":["spec","note"],"value":"hi","lost":true}]}
 *     v1.conversion.freshread.dev/has-DIGEST: spec.note
 *
 * - `path` locates the field. An item of a keyed list is identified by an object with the item's keys.
 * - `value` is the source's value. It is omitted if the source lacked the field.
 * - `converted` is the functions' result for a list. Comparing the list with it reveals later edits.
 * - `lost` means that the functions returned no value for the field.
 * - `"stored":true`, beside `format`, marks an annotation that was added by a conversion to the storage version.
 * - `"unsaved":"REASON"` replaces `fields` in an object that a client has read, if its values were too large to save.
 *
 * Each part of `value` also has a `has-` annotation, whose key ends with the digest of the part's path. A part counts only
 * while that annotation exists. A server-side apply can delete only whole annotations, so this is how it removed one part.
 *
 * All these annotations may be compressed into one, as overflow.ts describes.
 */
import { parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../../index.ts'
import { digest } from '../../../lib/digest.ts'
import { isRecord } from '../../../lib/validate.ts'
import { SAVED_FIELDS, withAnnotations } from '../../webhooks/conversion.ts'
import { type Path, fieldName, schemaAt, stepsOf, valueAt } from '../paths.ts'
import type { Node } from '../schema/nodes.ts'

const FORMAT = 1

/** The parts of an object whose fields can be saved. */
export const PARTS: readonly unknown[] = ['spec', 'status']

/** A path of field names, and of the keys of list items. */
export type SavedPath = readonly (string | object)[]

export interface SavedField {
  readonly path: SavedPath
  readonly value?: unknown
  readonly converted?: unknown
  readonly lost?: true
}

/** The annotation's JSON. A client may have edited it. */
interface Content {
  readonly format?: unknown
  readonly stored?: unknown
  readonly fields?: SavedField[]
  readonly unsaved?: unknown
}

/** The version whose fields are saved. */
export interface SavedVersion {
  readonly name: string
  readonly schema: Node
}

export function keyOf(version: string): string {
  return `${version}${SAVED_FIELDS}fields`
}

/** Returns the key of a path's `has-` annotation. An annotation's key must end with a letter or a digit. */
function markerOf(version: string, path: SavedPath): string {
  return `${version}${SAVED_FIELDS}has-${digest(stringifyJSON(path)).replace(/[-_]$/, '0')}`
}

/** Parses a version's `fields` annotation, if the object has it. Returns an empty object if it is not JSON. */
export function contentOf({ metadata }: KubeObject, version: string): Content | undefined {
  const text = metadata?.annotations?.[keyOf(version)]
  try {
    return text === undefined ? undefined : (Object(parseJSON(text)) as Content)
  } catch {
    return {}
  }
}

/** @throws Error if the annotation is damaged, or says that the fields could not be saved */
export function savedFields(object: KubeObject, version: string): SavedField[] {
  const content = contentOf(object, version)
  if (!content) return []
  const { format, fields, unsaved = `the annotation is not in format ${FORMAT}` } = content
  const isField = (field: SavedField | null): boolean => Array.isArray(field?.path) && PARTS.includes(field.path[0])
  if (format === FORMAT && Array.isArray(fields) && fields.every(isField)) return fields
  throw new Error(String(unsaved))
}

/** Returns a field's value, without the parts whose `has-` annotations `object` lacks. */
export function savedValue(object: KubeObject, { name, schema }: SavedVersion, field: SavedField): unknown {
  const retain = (value: unknown, node: Node, path: SavedPath): unknown => {
    if (value === undefined || !(markerOf(name, path) in object.metadata!.annotations!)) return undefined
    const parts = partsOf(value, node)
    if (!parts) return value
    const kept = [...parts.values()]
      .map((part) => [part.at, retain(part.value, part.schema, [...path, part.step])] as const)
      .filter(([, part]) => part !== undefined)
    return Array.isArray(value) ? kept.map(([, item]) => item) : Object.fromEntries(kept)
  }
  return retain(field.value, schemaOfSteps(schema, field.path), field.path)
}

/** Names the fields of version `name` that were saved because the conversion functions drop them. */
export function lostFields(object: KubeObject, name: string): string[] {
  try {
    return savedFields(object, name).flatMap(({ path, lost }) => (lost ? fieldName(path) : []))
  } catch {
    return ['unreadable fields']
  }
}

/** Removes the saved-field annotations of the named versions. */
export function withoutSaved(object: KubeObject, names: readonly string[]): KubeObject {
  const keys = Object.keys(object.metadata?.annotations ?? {}).filter((key) =>
    names.some((name) => key.startsWith(name + SAVED_FIELDS)),
  )
  return withAnnotations(object, Object.fromEntries(keys.map((key) => [key, undefined])))
}

export function schemaOfSteps(root: Node, steps: SavedPath): Node {
  return schemaAt(
    root,
    steps.map((step) => (typeof step === 'string' ? step : 0)),
  )
}

interface Part {
  readonly step: SavedPath[number]
  /** The field's name, or the item's index. */
  readonly at: string | number
  readonly value: unknown
  readonly schema: Node
}

/**
 * Splits a value into the parts that server-side apply tracks: an object's fields, or a keyed list's items. The map's
 * keys are the path steps as JSON.
 */
function partsOf(value: unknown, schema: Node): Map<string, Part> | undefined {
  const keys = Array.isArray(value) ? schema['x-kubernetes-list-map-keys'] : undefined
  if (!keys && !isRecord(value)) return undefined
  const parts = stepsOf(value).map((at): [string, Part] => {
    const [child, field] = [valueAt(value, [at]), schemaAt(schema, [at])]
    const entries = keys?.map((key) => [key, valueAt(child, [key]) ?? schemaAt(field, [key]).default])
    const step = entries ? (Object.fromEntries(entries) as object) : (at as string)
    return [stringifyJSON(step), { step, at, value: child, schema: field }]
  })
  const byStep = new Map(parts)
  return Array.isArray(value) && byStep.size < value.length ? undefined : byStep
}

/** Finds a saved field's path in an object. Returns `undefined` if a parent is missing, unless `mayCreate` allows it. */
type Locate = (object: KubeObject, steps: SavedPath, mayCreate?: boolean) => Path | undefined

/**
 * Creates a `Locate` function. It indexes each list once, because it may be called for every item. The lists must
 * therefore not be mutated.
 */
export function createLocator(schema: Node): Locate {
  const indexes = new Map<string, WeakMap<object, Map<string, Part> | undefined>>()
  const indexOf = (list: unknown[], path: Path, step: SavedPath[number]): Part['at'] | undefined => {
    // The cache key includes the field name. Two fields may share one array, yet identify its items by different keys.
    const field = fieldName(path)
    const byList = indexes.getOrInsertComputed(field, () => new WeakMap())
    return byList.getOrInsertComputed(list, () => partsOf(list, schemaAt(schema, path)))?.get(stringifyJSON(step))?.at
  }
  return (object, steps, mayCreate = false) => {
    let path: Path = []
    for (const step of steps) {
      const parent = valueAt(object, path)
      const isField =
        typeof step === 'string' && (isRecord(parent) || (mayCreate && parent === undefined && path.length > 1))
      const at = isField ? step : Array.isArray(parent) ? indexOf(parent, path, step) : undefined
      if (at === undefined) return undefined
      path = [...path, at]
    }
    return path
  }
}
