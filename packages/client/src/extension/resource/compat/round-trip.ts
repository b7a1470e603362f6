/*
 * Keeps the values that the conversion functions lose, such as a field that the other version lacks.
 *
 * Flow: after a conversion, the result is converted back. Each field that then differs from the source is saved in the
 * result's annotations. When the result returns to the source's version, the fields are restored and the annotations
 * removed. Cluster API does the same, with code for each field.
 *
 * The annotations are a stored format. For the fields of v1, they are:
 *
 *     v1.conversion.freshread.dev/fields: {"format":1,"fields":[{"path":["spec","note"],"value":"hi","lost":true}]}
 *     v1.conversion.freshread.dev/has-DIGEST: spec.note
 *
 * `path` selects the item of a keyed list by an object with its keys. `value` is the source's value, and is left out
 * if the source lacks the field. A list also has `converted`, the functions' result, which shows how it was edited later.
 * `lost` says that the functions returned no value for the field. The annotation has `"stored":true` if it was added on the
 * way to the storage version.
 * Each part of `value` has a `has-` annotation, and is absent without it, because a server-side apply can delete an
 * annotation but not a part of one.
 *
 * Guarantees:
 * - An object that is converted and returns unchanged has its original spec and status, apart from computed.ts's fields.
 * - An edit wins over a saved value. Restoring never changes a value that the edited version shows, and never adds a value
 *   of the wrong type, whoever wrote the annotation. It may add a lost field of the spec, which the functions of a later
 *   release can convert.
 * - A saved value recreates a parent that the edit has removed, unless it is the schema's default.
 * - Saving a field logs a warning with its path, and so does dropping a saved value.
 * - If the values cannot be saved, the annotation has `unsaved` with the reason, and a write that would lose them fails.
 * - Restoring an annotation that is marked as stored, or has no format, never fails, because that would fail every list.
 *
 * Assumptions: the functions are pure, and clients keep the annotations that they do not know. Anyone who may write the
 * object may set the fields that its version lacks, in the status too, and only a webhook validates them.
 */
import { copyJSON, deepEqual, parseJSON, setOwn, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../../index.ts'
import { digest } from '../../../lib/digest.ts'
import { messageOf } from '../../../lib/platform.ts'
import { isRecord } from '../../../lib/validate.ts'
import { SAVED_FIELDS, withAnnotations } from '../../webhooks/conversion.ts'
import { annotationsFit } from '../overflow.ts'
import { type Path, differences, fieldName, schemaAt, stepsOf, valueAt } from '../paths.ts'
import { isDefaultField } from '../schema/fill.ts'
import { misfits, withoutNulls } from '../schema/misfits.ts'
import { type Node, VALIDATIONS } from '../schema/nodes.ts'
import { type Step as ConversionStep, complainIn } from '../step.ts'
import { merge } from './merge.ts'

const FORMAT = 1
/** The originals of converted values, such as a text before it was trimmed, must leave room for the object's own annotations. */
const MAX_ORIGINALS_LENGTH = 64 * 1024
const RULES = [VALIDATIONS, 'oneOf', 'anyOf', 'not', 'minProperties', 'maxProperties']
const PARTS = ['spec', 'status'] as const

type Step = string | object

interface SavedField {
  readonly path: readonly Step[]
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

/** The version whose fields are saved or restored. */
interface SavedVersion {
  readonly name: string
  readonly schema: Node
}

interface Saving {
  /** Whether `result` has the storage version. */
  readonly isStored: boolean
  /** Whether this may be the read of an old object, which must not fail. overflow.ts then compresses the annotations. */
  readonly mayOverflow: boolean
  /** Receives the name of each field whose value is saved. */
  readonly onSaved: (name: string) => void
  /** Receives the names of large fields that are not saved, because the functions convert them at least in part. */
  readonly onDropped: (names: string) => void
}

/**
 * Annotates `result` with the fields in which `source` differs from `back`, the conversion of `result`. Without `back`, it
 * saves every field.
 *
 * @throws Error if the lost fields do not fit in the annotations
 */
export function save(
  result: KubeObject,
  source: KubeObject,
  back: KubeObject | undefined,
  version: SavedVersion,
  { isStored, mayOverflow, onSaved, onDropped }: Saving,
): KubeObject {
  const compare = (value: unknown, given: unknown, schema: Node, path: readonly Step[]): SavedField[] => {
    const converted = !back && isRecord(value) ? {} : given
    if (deepEqual(value, converted)) return []
    const [parts, others] = [partsOf(value, schema), partsOf(converted, schema)]
    const ids = [...new Set([...(parts?.keys() ?? []), ...(others?.keys() ?? [])])]
    if (!parts || !others || (Array.isArray(value) && !deepEqual([...parts.keys()], [...others.keys()]))) {
      if (back && converted === undefined) return [{ path, value, lost: true }]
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
  const originals = new Set(back ? fields.filter(({ lost, value }) => !lost && value !== undefined) : [])
  const isTooLarge = stringifyJSON([...originals]).length > MAX_ORIGINALS_LENGTH
  if (isTooLarge) onDropped(namesOf([...originals]))
  const kept = fields.filter((field) => !isTooLarge || !originals.has(field))
  if (kept.length === 0) return result

  const content: Content = { format: FORMAT, ...(isStored && { stored: true }), fields: kept }
  const annotations: Record<string, string> = { [keyOf(version)]: stringifyJSON(content) }
  const mark = (path: readonly Step[]): boolean => Boolean((annotations[markerOf(version, path)] = fieldName(path)))
  for (const { path, value } of kept) retain(value, schemaOfSteps(version.schema, path), path, mark)
  const saved = withAnnotations(result, annotations)
  if (!mayOverflow && !annotationsFit(saved)) {
    throw new Error(`the other version cannot hold ${namesOf(kept)}, which is too large for the 256 KiB of annotations`)
  }
  // The annotations of another version exist only in a response.
  for (const { path, value } of kept) if (isStored && value !== undefined) onSaved(loggedName(version.schema, path))
  return saved
}

/** Names a field without the keys of maps, which are the user's data. */
function loggedName(schema: Node, steps: readonly Step[]): string {
  const isDeclared = (step: Step, at: number): boolean =>
    typeof step === 'string' && Object.hasOwn(schemaOfSteps(schema, steps.slice(0, at)).properties ?? {}, step)
  return fieldName(steps.map((step, at) => (isDeclared(step, at) ? step : 0)))
}

function namesOf(fields: readonly SavedField[]): string {
  return [...new Set(fields.map(({ path }) => fieldName(path)))].slice(0, 5).join(', ')
}

function schemaOfSteps(root: Node, steps: readonly Step[]): Node {
  return schemaAt(
    root,
    steps.map((step) => (typeof step === 'string' ? step : 0)),
  )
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

/** Names the saved fields of a version for which the functions return no value. */
export function lostFields(object: KubeObject, name: string): string[] {
  try {
    return savedFields(object, { name }).flatMap(({ path, lost }) => (lost ? fieldName(path) : []))
  } catch {
    return ['unreadable fields']
  }
}

/** Returns an empty object for an annotation that is not JSON. */
function contentOf({ metadata }: KubeObject, version: Pick<SavedVersion, 'name'>): Content | undefined {
  const text = metadata?.annotations?.[keyOf(version)]
  try {
    return text === undefined ? undefined : (Object(parseJSON(text)) as Content)
  } catch {
    return {}
  }
}

function savedFields(object: KubeObject, version: Pick<SavedVersion, 'name'>): SavedField[] {
  const content = contentOf(object, version)
  if (!content) return []
  const { format, fields, unsaved = `the annotation is not in format ${FORMAT}` } = content
  const isField = (field: SavedField | null): boolean => Array.isArray(field?.path) && PARTS.includes(field.path[0])
  if (format === FORMAT && Array.isArray(fields) && fields.every(isField)) return fields
  throw new Error(String(unsaved))
}

type ConvertBack = (object: KubeObject) => Promise<KubeObject>

interface Edit {
  readonly path: Path
  readonly value: unknown
  readonly isLost?: boolean
}

/** Puts the fields that `source` holds back into `result`, its conversion. `convertBack` is the opposite conversion. */
export async function restoreSaved(
  result: KubeObject,
  source: KubeObject,
  step: ConversionStep,
  convertBack: ConvertBack,
): Promise<KubeObject> {
  const show: ConvertBack = async (object) => withoutNulls(await convertBack(object), step.from.schema) as KubeObject
  let restored = result
  for (const name of step.to.savedAs) restored = await restore(restored, source, { ...step.to, name }, step, show)
  return restored
}

async function restore(
  result: KubeObject,
  source: KubeObject,
  version: SavedVersion,
  step: ConversionStep,
  convertBack: ConvertBack,
): Promise<KubeObject> {
  const content = contentOf(source, version)
  if (!content) return result
  const locate = createLocator(version.schema)
  const isMarked = (path: readonly Step[]): boolean => markerOf(version, path) in source.metadata!.annotations!
  const remedy = `write the object as ${version.name}, or remove the annotation ${keyOf(version)} to accept the loss`
  const orComplain = <T>(subject: string, action: () => T[]): T[] => {
    try {
      return action()
    } catch (cause) {
      const message = `cannot restore ${subject} of ${version.name}: ${messageOf(cause)}; ${remedy}`
      complainIn(step)(new Error(message, { cause }), content.format !== undefined && !content.stored)
      return []
    }
  }
  const savedOf = ({ path, value }: SavedField): unknown =>
    retain(value, schemaOfSteps(version.schema, path), path, isMarked)
  // A field that the schema lacks may be in the CRD of a later release. Otherwise, the server removes it.
  const isUseful = ({ path, value }: Edit, object: KubeObject): boolean =>
    !deepEqual(value, valueAt(object, path)) &&
    (step.keepsWrongTypes || !misfits(value, schemaAt(version.schema, path), path).some(({ type }) => type))
  const editsFor = (field: SavedField): Edit[] => {
    const path = locate(result, field.path)
    if (!path) return []
    const current = valueAt(result, path)
    const schema = schemaAt(version.schema, path)
    const saved = field.value === undefined ? schema.default : savedOf(field)
    const value = field.converted ? merge(saved, field.converted, current, schema, false) : saved
    return [{ path, value, isLost: field.lost === true && path[0] === 'spec' && current === undefined }]
  }
  const fields = orComplain('the fields', () => savedFields(source, version))
  const edits = fields
    .flatMap((field) => orComplain(fieldName(field.path), () => editsFor(field)))
    .filter((edit) => isUseful(edit, result))

  // Lost fields come last, because they may add to what the edited version shows.
  const [changed, lost] = [edits.filter(({ isLost }) => !isLost), edits.filter(({ isLost }) => isLost)]
  let restored = await applyInvisible(result, changed, { source, convertBack, mayAdd: false })
  restored = await applyInvisible(restored, lost, { source, convertBack, mayAdd: true })

  const droppedOf = (field: SavedField): (readonly Step[])[] => {
    const path = locate(restored, field.path)
    return droppedParts(savedOf(field), field.converted, path && valueAt(restored, path), field.path)
  }
  // The edit may have added or removed the object or list that holds a saved value.
  const besideEdit = (field: SavedField): Edit[] => {
    const path = locate(result, field.path, true)
    const dropped = path && (field.lost || field.converted) ? droppedOf(field) : []
    if (!path || dropped.length === 0 || dropped.some((steps) => isUnderRule(version.schema, steps))) return []
    try {
      return [
        {
          path,
          value: merge(savedOf(field), field.converted, valueAt(result, path), schemaAt(version.schema, path), true),
        },
      ]
    } catch {
      // The first merge has already reported a list whose items are unclear.
      return []
    }
  }
  const further = fields.flatMap(besideEdit).filter((edit) => isUseful(edit, restored))
  if (further.length > 0) {
    const known = new Set(await step.to.problemsOf(restored))
    const ifValid: ConvertBack = async (object) => {
      if ((await step.to.problemsOf(object)).every((problem) => known.has(problem))) return convertBack(object)
      throw new Error('the saved value would make the object invalid')
    }
    // The parent's presence may turn a feature on, so a default returns only once its parent exists.
    const mayRestore = ({ path, value }: Edit): boolean => {
      const parent = path.slice(0, -1)
      return (
        valueAt(restored, parent) !== undefined ||
        !isDefaultField(schemaAt(version.schema, parent), path.at(-1)!, value)
      )
    }
    const postponed = further.filter((edit) => !mayRestore(edit))
    for (const some of [further, postponed]) {
      restored = await applyInvisible(restored, some.filter(mayRestore), {
        source,
        convertBack: ifValid,
        mayAdd: false,
      })
    }
  }

  for (const name of new Set(fields.flatMap(droppedOf).map((path) => loggedName(version.schema, path)))) {
    step.warn(
      `the saved value of ${name} of ${version.name} is dropped, because it does not fit the object in ${step.from.name}. ` +
        'To decide what is kept, use the option "convert"',
    )
  }
  return restored
}

/** Whether a parent of a field has a rule that only the API server checks, and that may forbid the field beside another. */
function isUnderRule(schema: Node, steps: readonly Step[]): boolean {
  const hasRule = (node: Node): boolean => RULES.some((keyword) => keyword in node) || (node.allOf ?? []).some(hasRule)
  return steps.some((_, at) => hasRule(schemaOfSteps(schema, steps.slice(0, at))))
}

/** The paths of the scalars that only `saved` has. Items may have moved, so their indexes do not count. */
function droppedParts(
  saved: unknown,
  converted: unknown,
  restored: unknown,
  path: readonly Step[],
): (readonly Step[])[] {
  if (deepEqual(saved, restored)) return []
  const scalarsOf = (value: unknown, at: readonly Step[]): [id: string, path: readonly Step[]][] => {
    if (Array.isArray(value)) return value.flatMap((item) => scalarsOf(item, [...at, {}]))
    if (isRecord(value)) return Object.entries(value).flatMap(([name, child]) => scalarsOf(child, [...at, name]))
    return value === undefined ? [] : [[stringifyJSON([at, value]), at]]
  }
  const counts = new Map<string, number>()
  for (const [id] of [converted, restored].flatMap((value) => scalarsOf(value, path))) {
    counts.set(id, (counts.get(id) ?? 0) + 1)
  }
  return scalarsOf(saved, path).flatMap(([id, at]) => {
    counts.set(id, (counts.get(id) ?? 0) - 1)
    return counts.get(id)! < 0 ? [at] : []
  })
}

/** Applies the edits after which `object` still converts back to `source`. With `mayAdd`, it may gain fields. */
async function applyInvisible(
  object: KubeObject,
  edits: readonly Edit[],
  { source, convertBack, mayAdd }: { source: KubeObject; convertBack: ConvertBack; mayAdd: boolean },
): Promise<KubeObject> {
  if (edits.length === 0) return object
  const shown = await convertBack(object).catch(() => source)
  const attempt = async (base: KubeObject, some: readonly Edit[]): Promise<KubeObject> => {
    const edited = withEdits(base, some)
    const back = await convertBack(edited).catch(() => undefined)
    const isVisible = (path: Path): boolean =>
      PARTS.includes(path[0] as 'spec') &&
      !deepEqual(valueAt(back, path), valueAt(source, path)) &&
      !(mayAdd && valueAt(source, path) === undefined)
    if (back && !differences(back, shown).some(isVisible)) return edited
    if (some.length === 1) return base
    // Some values are outdated. Halving keeps neighbouring fields together, which may only be right together.
    const half = Math.ceil(some.length / 2)
    return attempt(await attempt(base, some.slice(0, half)), some.slice(half))
  }
  return attempt(object, edits)
}

/** Copies the object only once, because a large map may have an edit for each key. */
function withEdits(object: KubeObject, edits: readonly Edit[]): KubeObject {
  const copy = copyJSON(object)
  for (const { path, value } of edits) {
    let parent = copy as Record<string, unknown>
    for (const step of path.slice(0, -1)) {
      if (value !== undefined && valueAt(parent, [step]) === undefined) setOwn(parent, String(step), {})
      parent = Object(valueAt(parent, [step])) as Record<string, unknown>
    }
    const name = String(path.at(-1))
    if (value === undefined) Reflect.deleteProperty(parent, name)
    else setOwn(parent, name, copyJSON(value))
  }
  return copy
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

/** Finds a saved field in an object. Returns `undefined` if its parent is gone, unless `withEdits` may create that. */
type Locate = (object: KubeObject, steps: readonly Step[], mayCreate?: boolean) => Path | undefined

/** Indexes each list only once, because every item may have a saved field. The lists must not change afterwards. */
function createLocator(schema: Node): Locate {
  const indexes = new Map<string, WeakMap<object, Map<string, Part> | undefined>>()
  const indexOf = (list: unknown[], path: Path, step: Step): Part['at'] | undefined => {
    // A function may return one array for two fields that have different keys.
    const field = fieldName(path)
    if (!indexes.has(field)) indexes.set(field, new WeakMap())
    const byList = indexes.get(field)!
    if (!byList.has(list)) byList.set(list, partsOf(list, schemaAt(schema, path)))
    return byList.get(list)?.get(stringifyJSON(step))?.at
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

function keyOf({ name }: Pick<SavedVersion, 'name'>): string {
  return `${name}${SAVED_FIELDS}fields`
}

/** An annotation's key must end with a letter or a digit. */
function markerOf({ name }: SavedVersion, path: readonly Step[]): string {
  return `${name}${SAVED_FIELDS}has-${digest(stringifyJSON(path)).replace(/[-_]$/, '0')}`
}
