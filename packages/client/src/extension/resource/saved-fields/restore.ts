/*
 * Restores the saved fields of format.ts when an object returns to their version.
 *
 * Guarantees:
 * - An object that nobody has edited gets the spec and status that it had in that version.
 * - An edit wins over a saved value. Restoring never changes a value that the edited version shows, and never adds a value
 *   of the wrong type, whoever wrote the annotation. It may add a lost field of the spec, which the functions of the
 *   operator's later release can convert.
 * - A saved value recreates a parent that the edit has removed, unless it is the schema's default.
 * - Dropping a saved value logs a warning with its path.
 * - Restoring an annotation that is marked as stored, or has no format, never fails, because that would fail every list.
 *   Any other annotation that cannot be restored fails the write.
 *
 * Assumptions: the conversion functions are pure, because each restored value is tested by converting the object back.
 * Anyone who may write the object may edit the annotations, and only a webhook validates the values in them.
 */
import { copyJSON, deepEqual, setOwn, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../../index.ts'
import { messageOf } from '../../../lib/platform.ts'
import { isRecord } from '../../../lib/validate.ts'
import { type Path, differences, fieldName, schemaAt, valueAt } from '../paths.ts'
import { isDefaultField } from '../schema/fill.ts'
import { misfits, withoutNulls } from '../schema/misfits.ts'
import { type Node, VALIDATIONS } from '../schema/nodes.ts'
import { type Step, errorHandlerFor } from '../step.ts'
import {
  PARTS,
  type SavedField,
  type SavedPath,
  type SavedVersion,
  contentOf,
  createLocator,
  keyOf,
  savedFields,
  savedValue,
  schemaOfSteps,
} from './format.ts'
import { merge } from './merge.ts'

const RULES = [VALIDATIONS, 'oneOf', 'anyOf', 'not', 'minProperties', 'maxProperties']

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
  step: Step,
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
  step: Step,
  convertBack: ConvertBack,
): Promise<KubeObject> {
  const content = contentOf(source, version.name)
  if (!content) return result
  const locate = createLocator(version.schema)
  const remedy = `write the object as ${version.name}, or remove the annotation ${keyOf(version.name)} to accept the loss`
  const tryRestore = <T>(subject: string, action: () => T[]): T[] => {
    try {
      return action()
    } catch (cause) {
      const message = `cannot restore ${subject} of ${version.name}: ${messageOf(cause)}; ${remedy}`
      errorHandlerFor(step)(new Error(message, { cause }), content.format !== undefined && !content.stored)
      return []
    }
  }
  const savedOf = (field: SavedField): unknown => savedValue(source, version, field)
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
  const fields = tryRestore('the fields', () => savedFields(source, version.name))
  const edits = fields
    .flatMap((field) => tryRestore(fieldName(field.path), () => editsFor(field)))
    .filter((edit) => isUseful(edit, result))

  // First restore the fields that the conversion changed, then the fields that it lost. Restoring a lost field may make
  // new fields appear in the client's version (`mayAdd`). Restoring a changed field may not.
  const [changed, lost] = [edits.filter(({ isLost }) => !isLost), edits.filter(({ isLost }) => isLost)]
  let restored = await applyInvisible(result, changed, { source, convertBack, mayAdd: false })
  restored = await applyInvisible(restored, lost, { source, convertBack, mayAdd: true })

  const droppedOf = (field: SavedField): SavedPath[] => {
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
      `the saved value of ${name} of ${version.name} is dropped, because it does not fit the object in ${step.from.name}; ` +
        `if you need it, write it again through ${version.name}`,
    )
  }
  return restored
}

/**
 * Whether an ancestor of the field has a rule, such as CEL or `oneOf`, that restoring the field could violate. Only the
 * API server checks these rules.
 */
function isUnderRule(schema: Node, steps: SavedPath): boolean {
  const hasRule = (node: Node): boolean => RULES.some((keyword) => keyword in node) || (node.allOf ?? []).some(hasRule)
  return steps.some((_, at) => hasRule(schemaOfSteps(schema, steps.slice(0, at))))
}

/**
 * Finds the saved values that were dropped: the scalars of `saved` that are in neither `converted` nor `restored`.
 * Returns their paths. List indexes are ignored, because items may move.
 */
function droppedParts(saved: unknown, converted: unknown, restored: unknown, path: SavedPath): SavedPath[] {
  if (deepEqual(saved, restored)) return []
  const scalarsOf = (value: unknown, at: SavedPath): [id: string, path: SavedPath][] => {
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
      PARTS.includes(path[0]) &&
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

/** Formats a field's path for the log. Map keys are hidden, because they are user data. */
function loggedName(schema: Node, steps: SavedPath): string {
  const isDeclared = (step: SavedPath[number], at: number): boolean =>
    typeof step === 'string' && Object.hasOwn(schemaOfSteps(schema, steps.slice(0, at)).properties ?? {}, step)
  return fieldName(steps.map((step, at) => (isDeclared(step, at) ? step : 0)))
}
