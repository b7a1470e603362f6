/*
 * A version may show a field that `fromStorage` computes, such as `status.ready` from a phase. A client that edits the phase
 * sends the old `ready` back. Saving that value would freeze the field, so the function's result must win.
 *
 * A required field of the spec is never counted as computed, because its value is a fallback that clients have to replace.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../../index.ts'
import { type Path, differences, leavesOf, schemaAt, valueAt, withValue } from '../paths.ts'
import type { Node } from '../schema/nodes.ts'
import { type Side, byField, schemaName, variations, withStandIns } from './probes.ts'

/** Objects with unknown fields could have any number of them. */
const MAX_SAMPLES = 1000

/**
 * Tells a computed field from a fallback, whose written value must be saved. Altering a plain string does not reveal a
 * comparison such as `phase === 'Running'`, so a boolean of the status is also tried with a status that has been converted
 * before. An update or a patch converts the stored object first, which supplies that status.
 */
export class ComputedFields {
  /** For each boolean field of the status and each of its values, the last stored status that had this result. */
  readonly #samples = new Map<string, unknown>()

  /** Receives each argument and result of `fromStorage`. */
  observe(stored: KubeObject, result: KubeObject, schema: Node): void {
    for (const path of leavesOf(valueAt(result, ['status']), ['status'])) {
      if (typeof valueAt(result, path) !== 'boolean') continue
      const key = sampleKey(result, path, schema)
      if (this.#samples.has(key) || this.#samples.size < MAX_SAMPLES)
        this.#samples.set(key, valueAt(stored, ['status']))
    }
  }

  /**
   * Returns `written` with the values that `fromStorage` supplies or computes in `back`, the conversion of `stored`.
   *
   * @param onDropped receives the name of each written list or object that is replaced, and of each such field of an item
   */
  async replaceIn(
    { written, stored, back }: Record<'written' | 'stored' | 'back', KubeObject>,
    version: Side,
    storage: Side,
    onDropped: (name: string) => void,
  ): Promise<KubeObject> {
    const isOptional = (path: Path): boolean =>
      !('default' in schemaAt(version.schema, path)) &&
      !schemaAt(version.schema, path.slice(0, -1)).required?.includes(path.at(-1) as string)
    const isOutdated = async (path: Path): Promise<boolean> => {
      const isBoolean = path[0] === 'status' && typeof valueAt(written, path) === 'boolean'
      const sample = isBoolean && this.#samples.get(sampleKey(written, path, version.schema))
      if (!sample) return false
      const earlier = await storage.convert(withValue(stored, ['status'], sample)).catch(() => undefined)
      return valueAt(earlier, path) === valueAt(written, path)
    }
    const replaced = differences(written, back).filter((path) => path.length > 1 && valueAt(back, path) !== undefined)
    const computed = replaced.filter((path) => valueAt(written, path) === undefined && isOptional(path))
    const candidates = replaced.filter(
      (path) =>
        valueAt(written, path) !== undefined && (path[0] === 'status' || (path[0] === 'spec' && isOptional(path))),
    )
    for (const [name, field] of byField(candidates, version.schema)) {
      const path = field[0]!
      // Nothing but a computation explains why the function fills in an optional field of the status.
      const needsProof = path[0] !== 'status' || !isOptional(path)
      const isFound = await isComputed(written, field, version, needsProof ? storage : undefined).catch(() => false)
      if (!isFound && !(await isOutdated(path))) continue
      computed.push(...field)
      if (typeof valueAt(written, path) === 'object' || path.some((step) => typeof step === 'number')) onDropped(name)
    }
    return computed.reduce((copy, path) => withValue(copy, path, valueAt(back, path)), written)
  }
}

function sampleKey(object: KubeObject, path: Path, schema: Node): string {
  return `${schemaName(path, schema)}=${String(valueAt(object, path))}`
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
      if (value === undefined || deepEqual(value, shown)) continue
      // `toStorage` may read only certain items of a list, such as the one that `fromStorage` has just supplied.
      return !Array.isArray(value) || deepEqual(await version.convert(withValue(complete, field[0]!, value)), converted)
    }
  }
  return false
}
