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
import { misfitsOf } from '../step.ts'
import { type Side, byField, schemaName, variations, withStandIns } from './probes.ts'

/** Objects with unknown fields could have any number of them. */
const MAX_OBSERVED_FIELDS = 1000

/**
 * Tells a computed field from a constant fallback, whose written value must be saved. Altering a plain string does not
 * reveal a comparison such as `phase === 'Running'`, so it also tries the strings in the function's source, and statuses
 * that the function has converted before.
 */
export class ComputedFields {
  readonly #literals: readonly string[]
  /** For each field of the status, up to two stored statuses for which `fromStorage` has returned different values. */
  readonly #samples = new Map<string, readonly { readonly value: unknown; readonly status: unknown }[]>()

  constructor(fromStorage: (object: never) => unknown) {
    this.#literals = [...new Set([...String(fromStorage).matchAll(/(['"`])([\w-]+)\1/g)].map((match) => match[2]!))]
  }

  /** Receives each argument and result of `fromStorage`. */
  observe(stored: KubeObject, result: KubeObject, schema: Node): void {
    for (const path of leavesOf(valueAt(result, ['status']), ['status'])) {
      const [name, value] = [schemaName(path, schema), valueAt(result, path)]
      const samples = this.#samples.get(name) ?? []
      const isNew =
        samples.length === 0 ? this.#samples.size < MAX_OBSERVED_FIELDS : !deepEqual(samples[0]!.value, value)
      if (isNew && samples.length < 2)
        this.#samples.set(name, [...samples, { value, status: valueAt(stored, ['status']) }])
    }
  }

  /** Returns `written` with the values that `fromStorage` supplies or computes in `back`, its round trip. */
  async replaceIn(written: KubeObject, back: KubeObject, version: Side, storage: Side): Promise<KubeObject> {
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
      const isProven = field[0]![0] === 'status' && isOptional(field[0]!)
      if (await this.#isComputed(written, field, version, storage, isProven).catch(() => false)) computed.push(...field)
    }
    return computed.reduce((copy, path) => withValue(copy, path, valueAt(back, path)), written)
  }

  /** Whether `toStorage` ignores the field, and `fromStorage` derives it from the stored values. */
  async #isComputed(
    written: KubeObject,
    field: Path[],
    version: Side,
    storage: Side,
    isProven: boolean,
  ): Promise<boolean> {
    const complete = withStandIns(written, version.schema)
    // A function that copies the field, as with `...status`, ignores it too if the storage version lacks it.
    const pruned = (object: KubeObject): KubeObject =>
      misfitsOf(object, storage).reduce(
        (rest, { path, type }) => (type ? rest : withValue(rest, path, undefined)),
        object,
      )
    const converted = pruned(await version.convert(complete))
    for await (const other of variations(complete, field, version))
      if (!deepEqual(pruned(other), converted)) return false
    if (isProven) return true

    const stored = withStandIns(converted, storage.schema)
    const shown = valueAt(await storage.convert(stored), field[0]!)
    const differs = (other: KubeObject | undefined): boolean =>
      valueAt(other, field[0]!) !== undefined && !deepEqual(valueAt(other, field[0]!), shown)
    const samples = this.#samples.get(schemaName(field[0]!, version.schema)) ?? []
    const others = samples.map(({ status }) => withValue(stored, ['status'], status))
    for (const part of ['spec', 'status'].filter((name) => valueAt(stored, [name]))) {
      for await (const other of variations(stored, [[part]], storage)) if (differs(other)) return true
      const strings = leavesOf(valueAt(stored, [part]), [part]).filter(
        (path) => typeof valueAt(stored, path) === 'string',
      )
      others.push(...this.#literals.map((text) => strings.reduce((copy, path) => withValue(copy, path, text), stored)))
    }
    for (const other of others) if (differs(await storage.convert(other).catch(() => undefined))) return true
    return false
  }
}
