// Runs a conversion function with other values, to see which fields its result depends on.
import type { KubeObject } from '../../../index.ts'
import { type Path, fieldName, missingFields, schemaAt, valueAt, withValue } from '../paths.ts'
import type { Node } from '../schema/nodes.ts'
import { standIn, variantsOf } from './stand-ins.ts'

/** A version's schema, and the function that converts its objects to the other version. */
export interface Side {
  readonly schema: Node
  readonly convert: (object: KubeObject) => Promise<KubeObject>
}

export function withStandIns(
  object: KubeObject,
  schema: Node,
  missing: readonly Path[] = missingFields(object, schema),
): KubeObject {
  return missing.reduce((filled, path) => withValue(filled, path, standIn(schemaAt(schema, path))), object)
}

/** Formats a path with `[*]` in place of each list index and map key. */
export function schemaName(path: Path, schema: Node): string {
  return fieldName(path.map((step, at) => (schemaAt(schema, path.slice(0, at)).additionalProperties ? 0 : step)))
}

/** Groups paths that differ only in list indexes or map keys, so that all items of a list can be probed together. */
export function byField(paths: readonly Path[], schema: Node): Map<string, Path[]> {
  const groups = new Map<string, Path[]>()
  for (const path of paths) {
    const name = schemaName(path, schema)
    if (!groups.has(name)) groups.set(name, [])
    groups.get(name)!.push(path)
  }
  return groups
}

/** Converts `object` repeatedly with different values at `paths`, and yields each result. Skips failed conversions. */
export async function* variations(object: KubeObject, paths: readonly Path[], side: Side): AsyncGenerator<KubeObject> {
  const variants = paths.map((path) => [undefined, ...variantsOf(valueAt(object, path), schemaAt(side.schema, path))])
  for (let index = 0; variants.some(({ length }) => index < length); index++) {
    const varied = paths.reduce(
      (copy, path, at) => withValue(copy, path, variants[at]!.at(index % variants[at]!.length)),
      object,
    )
    const result = await side.convert(varied).catch(() => undefined)
    if (result) yield result
  }
}
