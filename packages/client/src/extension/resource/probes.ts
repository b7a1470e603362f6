// Runs a conversion function with other values, to see which fields its result depends on.
import type { KubeObject } from '../../index.ts'
import { isRecord } from '../../lib/validate.ts'
import { type Path, fieldName, schemaAt, stepsOf, valueAt, withValue } from './paths.ts'
import type { Node } from './schema/nodes.ts'
import { standIn, variantsOf } from './schema/stand-ins.ts'

/** A version's schema, and the function that converts its objects to the other version. */
export interface Side {
  readonly schema: Node
  readonly convert: (object: KubeObject) => Promise<KubeObject>
}

export function missingFields(value: unknown, schema: Node, path: Path = []): Path[] {
  const { type, properties = {}, required = [] } = schema
  if (type !== 'object' && type !== 'array') return []
  const missing = Object.keys(isRecord(value) ? properties : {}).filter(
    (name) => valueAt(value, [name]) === undefined && (required.includes(name) || 'default' in properties[name]!),
  )
  return [
    ...missing.map((name) => [...path, name]),
    ...stepsOf(value).flatMap((step) =>
      missingFields(valueAt(value, [step]), schemaAt(schema, [step]), [...path, step]),
    ),
  ]
}

export function withStandIns(
  object: KubeObject,
  schema: Node,
  missing: readonly Path[] = missingFields(object, schema),
): KubeObject {
  return missing.reduce((filled, path) => withValue(filled, path, standIn(schemaAt(schema, path))), object)
}

/** Groups the paths of one field in all items of a list or map, so that a long one needs no more conversions than a short one. */
export function byField(paths: readonly Path[], schema: Node): Map<string, Path[]> {
  const groups = new Map<string, Path[]>()
  for (const path of paths) {
    const name = fieldName(
      path.map((step, at) => (schemaAt(schema, path.slice(0, at)).additionalProperties ? 0 : step)),
    )
    if (!groups.has(name)) groups.set(name, [])
    groups.get(name)!.push(path)
  }
  return groups
}

/** Yields the conversions of `object` with other values at `paths`. It skips the values that the function rejects. */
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
