/*
 * A version may show a field that `fromStorage` computes, such as `status.ready` from a phase. A client that edits the phase
 * sends the old `ready` back. Saving that value would freeze the field, so the function's result must win.
 *
 * A required field of the spec is never counted as computed, because its value is a fallback that clients have to replace.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { type Path, differences, schemaAt, valueAt, withValue } from './paths.ts'
import { type Side, byField, variations, withStandIns } from './probes.ts'

/** Returns `written` with the values that `fromStorage` supplies or computes in `back`, its round trip. */
export async function withComputedFields(
  written: KubeObject,
  back: KubeObject,
  version: Side,
  storage: Side,
): Promise<KubeObject> {
  const isOptional = (path: Path): boolean =>
    !('default' in schemaAt(version.schema, path)) &&
    !schemaAt(version.schema, path.slice(0, -1)).required?.includes(path.at(-1) as string)
  const replaced = differences(written, back).filter((path) => path.length > 1 && valueAt(back, path) !== undefined)
  const computed = replaced.filter((path) => valueAt(written, path) === undefined && isOptional(path))
  const candidates = replaced.filter(
    (path) =>
      valueAt(written, path) !== undefined && (path[0] === 'status' || (path[0] === 'spec' && isOptional(path))),
  )
  for (const field of byField(candidates, version.schema).values()) {
    // Nothing but a computation explains why the function fills in an optional field of the status.
    const needsProof = field[0]![0] !== 'status' || !isOptional(field[0]!)
    if (await isComputed(written, field, version, needsProof ? storage : undefined).catch(() => false))
      computed.push(...field)
  }
  return computed.reduce((copy, path) => withValue(copy, path, valueAt(back, path)), written)
}

/** Whether `toStorage` ignores the field, and `fromStorage`, if `storage` is given, derives it from the stored values. */
async function isComputed(
  written: KubeObject,
  field: Path[],
  version: Side,
  storage: Side | undefined,
): Promise<boolean> {
  const complete = withStandIns(written, version.schema)
  const converted = await version.convert(complete)
  for await (const other of variations(complete, field, version)) if (!deepEqual(other, converted)) return false
  if (!storage) return true

  const stored = withStandIns(converted, storage.schema)
  const shown = valueAt(await storage.convert(stored), field[0]!)
  for (const part of ['spec', 'status'].filter((name) => valueAt(stored, [name]))) {
    for await (const other of variations(stored, [[part]], storage)) {
      const value = valueAt(other, field[0]!)
      if (value !== undefined && !deepEqual(value, shown)) return true
    }
  }
  return false
}
