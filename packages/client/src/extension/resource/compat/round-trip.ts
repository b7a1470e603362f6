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
 * - `path` locates the field. An item of a keyed list is identified by an object with the item's keys.
 * - `value` is the source's value. It is omitted if the source lacks the field.
 * - `converted` is the functions' result for a list. Comparing the list with it reveals later edits.
 * - `lost` means that the functions returned no value for the field.
 * - `"stored":true` marks an annotation that was added by a conversion to the storage version.
 *
 * Each part of `value` also has a `has-` annotation, and is restored only if that annotation still exists. This lets a
 * server-side apply remove a single part, although it can delete only whole annotations.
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
import { type Step as ConversionStep, errorHandlerFor } from '../step.ts'
import { merge } from './merge.ts'

const FORMAT = 1
/**
 * If a conversion changes a value, such as by trimming a string, the original is saved in an annotation. This limits
 * the total size of those originals, to leave room for the object's own annotations.
 */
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
  /** Whether the converted object is in the storage version. */
  readonly isStored: boolean
  /** Allows annotations over the size limit, so that a read does not fail. overflow.ts compresses them later. */
  readonly mayOverflow: boolean
  /** Receives the name of each field whose value is saved. */
  readonly onSaved: (name: string) => void
  /** Called with the names of converted fields whose original values are too large to save. */
  readonly onDropped: (names: string) => void
}

/**
 * Finds the fields of `source` that a round trip loses or changes, and saves them in the annotations of `result`.
 * `back` is the outcome of the round trip: `result` converted back. If `back` is undefined, every field is saved.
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
  // Report saved fields only for the storage version. In other versions, the annotations are never persisted.
  for (const { path, value } of kept) if (isStored && value !== undefined) onSaved(loggedName(version.schema, path))
  return saved
}

/** Formats a field's path for the log. Map keys are hidden, because they are user data. */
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

/** Records in an annotation why the fields of `version` could not be saved. Converting back would lose them. */
export function markUnsaved(result: KubeObject, version: SavedVersion, reason: string): KubeObject {
  return withAnnotations(result, { [keyOf(version)]: stringifyJSON({ format: FORMAT, unsaved: reason.slice(0, 500) }) })
}

/** Removes the saved-field annotations of the named versions. */
export function withoutSaved(object: KubeObject, names: readonly string[]): KubeObject {
  const keys = Object.keys(object.metadata?.annotations ?? {}).filter((key) =>
    names.some((name) => key.startsWith(name + SAVED_FIELDS)),
  )
  return withAnnotations(object, Object.fromEntries(keys.map((key) => [key, undefined])))
}

/** Names the fields of version `name` that were saved because the conversion functions drop them. */
export function lostFields(object: KubeObject, name: string): string[] {
  try {
    return savedFields(object, { name }).flatMap(({ path, lost }) => (lost ? fieldName(path) : []))
  } catch {
    return ['unreadable fields']
  }
}

/** Parses a version's saved-field annotation. Returns an empty object if it is not JSON. */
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

/**
 * Reads the saved fields from the annotations of `source`, and restores them in `result`, the converted object.
 * `convertBack` converts in the opposite direction.
 */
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
  const tryRestore = <T>(subject: string, action: () => T[]): T[] => {
    try {
      return action()
    } catch (cause) {
      const message = `cannot restore ${subject} of ${version.name}: ${messageOf(cause)}; ${remedy}`
      errorHandlerFor(step)(new Error(message, { cause }), content.format !== undefined && !content.stored)
      return []
    }
  }
  const savedOf = ({ path, value }: SavedField): unknown =>
    retain(value, schemaOfSteps(version.schema, path), path, isMarked)
  // Skip an edit that changes nothing or has a value of the wrong type. Allow fields that this schema lacks, because
  // the installed CRD may be newer. The server prunes them if the CRD lacks them too.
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
  const fields = tryRestore('the fields', () => savedFields(source, version))
  const edits = fields
    .flatMap((field) => tryRestore(fieldName(field.path), () => editsFor(field)))
    .filter((edit) => isUseful(edit, result))

  // First restore the fields that the conversion changed, then the fields that it lost. Restoring a lost field may make
  // new fields appear in the client's version (`mayAdd`). Restoring a changed field may not.
  const [changed, lost] = [edits.filter(({ isLost }) => !isLost), edits.filter(({ isLost }) => isLost)]
  let restored = await applyInvisible(result, changed, { source, convertBack, mayAdd: false })
  restored = await applyInvisible(restored, lost, { source, convertBack, mayAdd: true })

  const droppedOf = (field: SavedField): (readonly Step[])[] => {
    const path = locate(restored, field.path)
    return droppedParts(savedOf(field), field.converted, path && valueAt(restored, path), field.path)
  }
  // Makes a second attempt for a saved value that was not restored. The client may have added or removed the value's
  // parent object or list, so this attempt treats a missing parent as empty.
  const editsForDropped = (field: SavedField): Edit[] => {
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
      // `editsFor` has already reported that the list's items cannot be matched.
      return []
    }
  }
  const further = fields.flatMap(editsForDropped).filter((edit) => isUseful(edit, restored))
  if (further.length > 0) {
    const known = new Set(await step.to.problemsOf(restored))
    const ifValid: ConvertBack = async (object) => {
      if ((await step.to.problemsOf(object)).every((problem) => known.has(problem))) return convertBack(object)
      throw new Error('the saved value would make the object invalid')
    }
    // Never create a parent object just to restore a default, because the parent's presence may enable a feature.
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

/**
 * Whether an ancestor of the field has a rule, such as CEL or `oneOf`, that restoring the field could violate. Only the
 * API server checks these rules.
 */
function isUnderRule(schema: Node, steps: readonly Step[]): boolean {
  const hasRule = (node: Node): boolean => RULES.some((keyword) => keyword in node) || (node.allOf ?? []).some(hasRule)
  return steps.some((_, at) => hasRule(schemaOfSteps(schema, steps.slice(0, at))))
}

/**
 * Finds the saved values that were dropped: the scalars of `saved` that are in neither `converted` nor `restored`.
 * Returns their paths. List indexes are ignored, because items may move.
 */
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

/**
 * Applies `edits` to the converted `object`, skipping any edit that would change the client's view of it. To test this,
 * the edited object is converted back and compared with `source`. With `mayAdd`, additional fields are allowed.
 */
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
    // Some edit must be skipped, so retry each half. Bisecting keeps adjacent edits together, which matters because an
    // edit may pass only in combination with its neighbour.
    const half = Math.ceil(some.length / 2)
    return attempt(await attempt(base, some.slice(0, half)), some.slice(half))
  }
  return attempt(object, edits)
}

/** Applies all edits to a single copy of the object, because a large map may have an edit for each key. */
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

/** Finds a saved field's path in an object. Returns `undefined` if a parent is missing, unless `mayCreate` allows it. */
type Locate = (object: KubeObject, steps: readonly Step[], mayCreate?: boolean) => Path | undefined

/**
 * Creates a `Locate` function. It indexes each list once, because it may be called for every item. The lists must
 * therefore not be mutated.
 */
function createLocator(schema: Node): Locate {
  const indexes = new Map<string, WeakMap<object, Map<string, Part> | undefined>>()
  const indexOf = (list: unknown[], path: Path, step: Step): Part['at'] | undefined => {
    // The cache key includes the field name. Two fields may share one array, yet identify its items by different keys.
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

/** Returns the key of a path's `has-` annotation. An annotation's key must end with a letter or a digit. */
function markerOf({ name }: SavedVersion, path: readonly Step[]): string {
  return `${name}${SAVED_FIELDS}has-${digest(stringifyJSON(path)).replace(/[-_]$/, '0')}`
}
