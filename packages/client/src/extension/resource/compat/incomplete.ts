/*
 * Converts an object that lacks required or defaulted fields, with functions that expect a complete one.
 *
 * The API server sends such objects in three cases: an object is older than a required field, a write is converted for
 * admission before it is validated, or a server-side apply is in progress. An apply converts only the fields that have
 * an owner, and then deletes the fields that the result lacks. A result with too many fields therefore makes a field
 * impossible to remove, and a result with too few erases data.
 *
 * Flow:
 * 1. Convert the object with a stand-in for each missing field. The real values are never changed.
 * 2. Vary each stand-in. A field of the result that changes *depends on* the missing field.
 * 3. Vary each such field, and convert back. If a real value of the object changes, the field *carries* that value.
 *
 * | The field depends on | It carries a real value | It does not |
 * |----------------------|-------------------------|-------------|
 * | a default            | kept                    | removed     |
 * | a required field     | unknown                 | removed     |
 * | nothing that varied  | kept                    | unknown, if the function needs the stand-ins; otherwise kept |
 *
 * An unknown field is null. An apply counts it as present, while the server removes it from a stored or returned object,
 * unless the field has a default.
 *
 * Guarantees: no field that depends on a required field's stand-in has a value, and an apply finds every field that
 * carries a real value. If the function rejects the stand-ins, it gets the real object. If it rejects that too, the error
 * names the missing fields.
 *
 * Assumptions: the functions are pure, and one of the {@link variations} reveals each dependency. If a dependency is
 * missed, round-trip.ts still restores the original object, so the stand-in is not stored.
 *
 * Limit: a field that combines a real value with a default is kept whole. An apply cannot remove only the default.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../../index.ts'
import { messageOf } from '../../../lib/platform.ts'
import { isRecord } from '../../../lib/validate.ts'
import { type Path, differences, fieldName, leavesOf, missingFields, schemaAt, valueAt, withValue } from '../paths.ts'
import { type Side, byField, variations, withStandIns } from './probes.ts'
import type { Node } from '../schema/nodes.ts'

type Dependency = 'default' | 'required' | 'unproven'

export async function convertIncomplete(source: KubeObject, from: Side, to: Side): Promise<KubeObject> {
  const missing = missingFields(source, from.schema)
  if (missing.length === 0) return from.convert(source)

  const lacksSpec = missing.some((path) => fieldName(path) === 'spec')
  const complete = withStandIns(source, from.schema, missing)
  let converted: KubeObject
  try {
    converted = await from.convert(complete)
  } catch (cause) {
    // A missing spec is not an error, so return just the metadata. The server sends an object without a spec when a
    // server-side apply replaces the whole spec.
    if (lacksSpec) return { metadata: source.metadata! }
    const real = await from.convert(source).catch(() => undefined)
    if (real) return real
    const fields = [...byField(missing, from.schema).keys()].join(', ')
    const remedy = 'give each field that may not be empty an example in its schema'
    throw new Error(`${messageOf(cause)}; the object lacks ${fields}, so ${remedy}`, { cause })
  }

  let result = lacksSpec ? withValue(converted, ['spec'], undefined) : converted
  for (const [dependency, paths] of await dependencies(source, missing, converted, from)) {
    for (const field of byField(
      paths.filter((path) => valueAt(result, path) !== undefined),
      to.schema,
    ).values()) {
      const carriesValue = await carriesRealValue(source, converted, field, to)
      if (carriesValue && dependency !== 'required') continue
      // Keep the key fields of list items, because a server-side apply would delete an item that lacks one.
      if (dependency !== 'required' && isListKey(field[0]!, to.schema)) continue
      const isUnknown = carriesValue || dependency === 'unproven'
      for (const path of field) result = without(result, path, isUnknown, source, to.schema)
    }
  }
  return result
}

/** Returns the paths in `converted` whose values may derive from a stand-in (step 2 in the file header). */
async function dependencies(
  source: KubeObject,
  missing: readonly Path[],
  converted: KubeObject,
  from: Side,
): Promise<Map<Dependency, Path[]>> {
  const found = new Map<string, readonly [Dependency, Path]>()
  const add = (dependency: Dependency, paths: readonly Path[]): void => {
    for (const path of paths) found.set(JSON.stringify(path), [dependency, path])
  }
  const notCopied = leavesOf(converted).filter((path) => !deepEqual(valueAt(converted, path), valueAt(source, path)))
  const defaults = missing.filter((path) => 'default' in schemaAt(from.schema, path))
  const required = missing.filter((path) => !defaults.includes(path))
  const complete = withStandIns(source, from.schema, missing)

  // The order of the `add` calls matters: the last dependency added for a path wins.
  const bare =
    required.length > 0 ? await from.convert(withStandIns(source, from.schema, defaults)).catch(() => {}) : converted
  if (!bare) add('unproven', notCopied)
  for (const [dependency, paths] of [
    ['default', defaults],
    ['required', required],
  ] as const) {
    for (const field of byField(paths, from.schema).values()) {
      let hasVaried = false
      for await (const result of variations(complete, field, from)) {
        hasVaried = true
        add(dependency, differences(converted, result))
      }
      if (!hasVaried && !isRecord(valueAt(complete, field[0]!))) add(dependency, notCopied)
    }
  }
  if (bare) add('required', differences(converted, bare))

  const pathsOf = (wanted: Dependency): Path[] =>
    [...found.values()].flatMap(([kind, path]) => (kind === wanted ? [path] : []))
  return new Map((['required', 'default', 'unproven'] as const).map((dependency) => [dependency, pathsOf(dependency)]))
}

/**
 * Whether `field` of the converted object holds data from `source`, rather than only from placeholders. To find out,
 * this varies the field, converts back, and looks for a changed value. Returns true if the field cannot be varied.
 */
async function carriesRealValue(source: KubeObject, converted: KubeObject, field: Path[], to: Side): Promise<boolean> {
  const complete = withStandIns(converted, to.schema)
  const back = await to.convert(complete).catch(() => undefined)
  if (!back) return true
  const real = leavesOf(source).filter((path) => !isRecord(valueAt(source, path)))
  let hasVaried = false
  for await (const result of variations(complete, field, to)) {
    if (real.some((path) => !deepEqual(valueAt(result, path), valueAt(back, path)))) return true
    hasVaried = true
  }
  return !hasVaried
}

function isListKey(path: Path, schema: Node): boolean {
  const keys = typeof path.at(-2) === 'number' ? schemaAt(schema, path.slice(0, -2))['x-kubernetes-list-map-keys'] : []
  return keys?.includes(path.at(-1) as string) ?? false
}

/**
 * Removes the value at `path`, or sets it to null if `isUnknown`. A parent object that becomes empty is also removed or
 * set to null, unless that parent exists in `source`.
 */
function without(result: KubeObject, path: Path, isUnknown: boolean, source: KubeObject, schema: Node): KubeObject {
  const { type, nullable, 'x-kubernetes-int-or-string': isIntOrString } = schemaAt(schema, path)
  // Null can mean "unknown" only in a typed, non-nullable field. Elsewhere the server treats it as a value.
  const isNull = isUnknown && (type || isIntOrString) && !nullable
  const rest = withValue(result, path, isNull ? null : undefined)
  const parent = path.slice(0, -1)
  const isEmptied = typeof parent.at(-1) === 'string' && deepEqual(valueAt(rest, parent), {})
  if (!isEmptied || isRecord(valueAt(source, parent))) return rest
  return without(rest, parent, schemaAt(schema, parent)['x-kubernetes-map-type'] !== 'atomic', source, schema)
}
