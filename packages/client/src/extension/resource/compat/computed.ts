/*
 * A version may show a field that `fromStorage` computes, such as `status.ready` from a phase. A client that edits the phase
 * sends the old `ready` back. Saving that value would freeze the field, so the function's result must win.
 *
 * A required spec field never counts as computed. The value that `fromStorage` gives it is only a fallback, which
 * clients must be able to replace.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../../index.ts'
import { type Path, differences, leavesOf, schemaAt, valueAt, withValue } from '../paths.ts'
import type { Node } from '../schema/nodes.ts'
import { type Side, byField, schemaName, variations, withStandIns } from './probes.ts'

/** Limits `#samples`, which grows with each boolean field. A status that allows unknown fields can have any number. */
const MAX_SAMPLES = 1000

/**
 * Detects the fields that `fromStorage` computes from other fields. A client's value for such a field is discarded
 * instead of saved. A field that merely gets a fallback value does not count as computed.
 *
 * The test is to change the stored values and see whether the field changes. Arbitrary values rarely flip a boolean
 * such as `phase === 'Running'`, so status booleans are also tested with a real status from an earlier conversion.
 * Every update or patch supplies a real status, because the server first converts the stored object.
 */
export class ComputedFields {
  /** Maps a boolean result, such as `status.ready=true`, to the last stored status that produced it. */
  readonly #samples = new Map<string, unknown>()

  /** Records which status booleans a call of `fromStorage` produced from `stored`. */
  observe(stored: KubeObject, result: KubeObject, schema: Node): void {
    for (const path of leavesOf(valueAt(result, ['status']), ['status'])) {
      if (typeof valueAt(result, path) !== 'boolean') continue
      const key = sampleKey(result, path, schema)
      if (this.#samples.has(key) || this.#samples.size < MAX_SAMPLES)
        this.#samples.set(key, valueAt(stored, ['status']))
    }
  }

  /**
   * Returns the client's object, `written`, with its computed fields recomputed. The new values come from `back`, which
   * is `fromStorage(stored)`. Optional fields that the client omitted are also copied from `back`.
   *
   * @param onDropped called with the name of each replaced list, object, or field of a list item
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
      // If `fromStorage` fills in an optional status field, assume that it computes the field.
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

/**
 * Whether `field` is computed. There are two tests:
 *
 * - Changing the field must not change the result of `toStorage`.
 * - If `storage` is given, changing the stored object must change the field in the result of `fromStorage`.
 */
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
      // A list needs one more test: `toStorage` must ignore the changed list too. The first test can miss a function
      // that reads only certain items.
      return !Array.isArray(value) || deepEqual(await version.convert(withValue(complete, field[0]!, value)), converted)
    }
  }
  return false
}
