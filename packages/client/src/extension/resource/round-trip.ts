/*
 * Keeps the values that the conversion functions lose, such as a field that the other version lacks.
 *
 * Flow: after a conversion, the result is converted back. Each field that then differs from the source is saved in the
 * result's annotations. When the result returns to the source's version, the fields are restored and the annotations
 * removed. Cluster API does the same, with code for each field.
 *
 * The annotations are a stored format. For the fields of v1, they are:
 *
 *     v1.conversion.freshread.dev/fields: {"format":1,"fields":[{"path":["spec","note"],"value":"hi"}]}
 *     v1.conversion.freshread.dev/has-DIGEST: spec.note
 *
 * `path` selects the item of a keyed list by an object with its keys. `value` is the source's value, and is left out
 * if the source lacks the field. A list also has `converted`, the functions' result, which shows how it was edited later.
 * Each part of `value` has a `has-` annotation, and is absent without it, because a server-side apply can delete an
 * annotation but not a part of one.
 *
 * Guarantees:
 * - An object that is converted and returns unchanged has its original spec and status.
 * - An edit wins over a saved value. Restoring never changes what the edited version shows, and never adds a value of
 *   the wrong type, whoever wrote the annotation.
 * - If the values cannot be saved, the annotation has `unsaved` with the reason, and a write that would lose them fails.
 *
 * Assumptions: the functions are pure, and clients keep the annotations that they do not know. Anyone who may write the
 * object may set the fields that its version lacks, in the status too, and only a webhook validates them.
 */
import { deepEqual, parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { digest } from '../../lib/digest.ts'
import { isRecord } from '../../lib/validate.ts'
import { SAVED_FIELDS, withAnnotations } from '../webhooks/conversion.ts'
import { merge } from './merge.ts'
import { type Path, differences, fieldName, schemaAt, stepsOf, valueAt, withValue } from './paths.ts'
import { misfits } from './schema/misfits.ts'
import type { Node } from './schema/nodes.ts'

const FORMAT = 1
/** The API server's limit for all annotations of an object. */
const MAX_ANNOTATION_BYTES = 256 * 1024
const PARTS = ['spec', 'status'] as const

type Step = string | object

interface SavedField {
  readonly path: readonly Step[]
  readonly value?: unknown
  readonly converted?: unknown
}

/** The version whose fields are saved or restored. */
interface SavedVersion {
  readonly name: string
  readonly schema: Node
}

export class TooLargeToSave extends Error {}

/**
 * Annotates `result` with the fields in which `source` differs from `back`, the conversion of `result`.
 *
 * @throws TooLargeToSave if they do not fit in the annotations
 */
export function save(result: KubeObject, source: KubeObject, back: KubeObject, version: SavedVersion): KubeObject {
  const annotations: Record<string, string> = {}
  const mark = (path: readonly Step[]): boolean => Boolean((annotations[markerOf(version, path)] = fieldName(path)))
  const compare = (value: unknown, converted: unknown, schema: Node, path: readonly Step[]): SavedField[] => {
    if (deepEqual(value, converted)) return []
    const [parts, others] = [partsOf(value, schema), partsOf(converted, schema)]
    const ids = [...new Set([...(parts?.keys() ?? []), ...(others?.keys() ?? [])])]
    if (!parts || !others || (Array.isArray(value) && !deepEqual([...parts.keys()], [...others.keys()]))) {
      retain(value, schema, path, mark)
      return [{ path, value, ...(Array.isArray(value) && Array.isArray(converted) && { converted }) }]
    }
    return ids.flatMap((id) => {
      const { step, schema: child } = (parts.get(id) ?? others.get(id))!
      return compare(parts.get(id)?.value, others.get(id)?.value, child, [...path, step])
    })
  }
  const fields = PARTS.flatMap((part) =>
    compare(valueAt(source, [part]), valueAt(back, [part]), schemaAt(version.schema, [part]), [part]),
  )
  if (fields.length === 0) return result

  const saved = withAnnotations(result, { [keyOf(version)]: stringifyJSON({ format: FORMAT, fields }), ...annotations })
  const text = Object.entries(saved.metadata!.annotations!).flat().join('')
  if (new TextEncoder().encode(text).length <= MAX_ANNOTATION_BYTES) return saved
  const names = [...new Set(fields.map(({ path }) => fieldName(path)))].slice(0, 5).join(', ')
  throw new TooLargeToSave(`the other version cannot hold ${names}, which is too large for the 256 KiB of annotations`)
}

/** Marks an object that would lose values if it were converted back. */
export function markUnsaved(result: KubeObject, version: SavedVersion, reason: string): KubeObject {
  return withAnnotations(result, { [keyOf(version)]: stringifyJSON({ format: FORMAT, unsaved: reason.slice(0, 500) }) })
}

/** Removes the annotations that hold the fields of some versions. */
export function withoutSaved(object: KubeObject, names: readonly string[]): KubeObject {
  const keys = Object.keys(object.metadata?.annotations ?? {}).filter((key) =>
    names.some((name) => key.startsWith(name + SAVED_FIELDS)),
  )
  return withAnnotations(object, Object.fromEntries(keys.map((key) => [key, undefined])))
}

function savedFields({ metadata }: KubeObject, version: SavedVersion): SavedField[] {
  const key = keyOf(version)
  const text = metadata?.annotations?.[key]
  if (text === undefined) return []
  let saved: { format?: unknown; fields?: SavedField[]; unsaved?: unknown } = {}
  try {
    saved = Object(parseJSON(text)) as typeof saved
  } catch {
    // Reported below, like any other format.
  }
  const { format, fields, unsaved = `the annotation is not in format ${FORMAT}` } = saved
  const isField = (field: SavedField | null): boolean => Array.isArray(field?.path) && PARTS.includes(field.path[0])
  if (format === FORMAT && Array.isArray(fields) && fields.every(isField)) return fields
  const remedy = `write the object as ${version.name}, or remove the annotation ${key} to accept the loss`
  throw new Error(`cannot restore the fields of ${version.name}: ${String(unsaved)}; ${remedy}`)
}

/**
 * Puts the fields that `source` holds back into `result`, its conversion. `convertBack` is the opposite conversion.
 *
 * @throws Error if the fields were not saved, or cannot be read
 */
export async function restore(
  result: KubeObject,
  source: KubeObject,
  version: SavedVersion,
  convertBack: (object: KubeObject) => Promise<KubeObject>,
): Promise<KubeObject> {
  const isMarked = (path: readonly Step[]): boolean => markerOf(version, path) in source.metadata!.annotations!
  const edits = savedFields(source, version).flatMap(({ path: steps, value, converted }): [Path, unknown][] => {
    const path = locate(result, version.schema, steps)
    if (!path) return []
    const [schema, current] = [schemaAt(version.schema, path), valueAt(result, path)]
    const saved = value === undefined ? schema.default : retain(value, schema, steps, isMarked)
    const merged = converted ? merge(saved, converted, current) : saved
    return deepEqual(merged, current) || misfits(merged, schema, path).length > 0 ? [] : [[path, merged]]
  })
  if (edits.length === 0) return result

  const shown = await convertBack(result).catch(() => source)
  const attempt = async (object: KubeObject, some: typeof edits): Promise<KubeObject | undefined> => {
    const edited = some.reduce((copy, [path, value]) => withValue(copy, path, value), object)
    const back = await convertBack(edited).catch(() => undefined)
    const isVisible = (path: Path): boolean =>
      PARTS.includes(path[0] as 'spec') && !deepEqual(valueAt(back, path), valueAt(source, path))
    if (back && !differences(back, shown).some(isVisible)) return edited
    if (some.length === 1) return undefined
    // Some values are outdated. Halving keeps neighbouring fields together, which may only be right together.
    const half = Math.ceil(some.length / 2)
    const first = (await attempt(object, some.slice(0, half))) ?? object
    return (await attempt(first, some.slice(half))) ?? first
  }
  return (await attempt(result, edits)) ?? result
}

interface Part {
  readonly step: Step
  /** The field's name, or the item's index. */
  readonly at: string | number
  readonly value: unknown
  readonly schema: Node
}

/** The parts of a value that an apply can own, by the JSON of their steps: an object's fields, or a keyed list's items. */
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

/** Returns `value` without the parts whose paths fail a test. */
function retain(
  value: unknown,
  schema: Node,
  path: readonly Step[],
  test: (path: readonly Step[]) => boolean,
): unknown {
  if (value === undefined || !test(path)) return undefined
  const parts = partsOf(value, schema)
  if (!parts) return value
  const kept = [...parts.values()]
    .map((part) => [part.at, retain(part.value, part.schema, [...path, part.step], test)] as const)
    .filter(([, part]) => part !== undefined)
  return Array.isArray(value) ? kept.map(([, item]) => item) : Object.fromEntries(kept)
}

/** Finds a saved field in an object. Returns `undefined` if its parent is gone, or the schema no longer has it. */
function locate(object: KubeObject, schema: Node, steps: readonly Step[]): Path | undefined {
  let path: Path = []
  for (const step of steps) {
    const [parent, node] = [valueAt(object, path), schemaAt(schema, path)]
    const isField =
      typeof step === 'string' && isRecord(parent) && misfits({ [step]: true }, node, []).every(({ type }) => type)
    const at = isField ? step : Array.isArray(parent) ? partsOf(parent, node)?.get(stringifyJSON(step))?.at : undefined
    if (at === undefined) return undefined
    path = [...path, at]
  }
  return path
}

function keyOf({ name }: SavedVersion): string {
  return `${name}${SAVED_FIELDS}fields`
}

/** An annotation's key must end with a letter or a digit. */
function markerOf({ name }: SavedVersion, path: readonly Step[]): string {
  return `${name}${SAVED_FIELDS}has-${digest(stringifyJSON(path)).replace(/[-_]$/, '0')}`
}
