import type { MessageType } from '../../lib/cel/checker.ts'
import { dynType, stringType, structType, type CelType } from '../../lib/cel/types.ts'
import { CelList, CelMap, ObjectValue, type Value } from '../../lib/cel/values.ts'

/*
 * The CEL types that mutation expressions construct (`apiserver: pkg/cel/mutation`).
 */

/** The CEL type of an apply configuration. Its fields are not type-checked until the configuration is applied. */
export const appliedType: CelType = structType('Object')
/** One operation of a JSON patch. */
export const operationType: CelType = structType('JSONPatch')

const OPERATION: ReadonlyMap<string, CelType> = new Map([
  ['op', stringType],
  ['path', stringType],
  ['from', stringType],
  ['value', dynType],
])

/** Resolves the type names `JSONPatch` and `Object`, and nested names such as `Object.spec`. */
export function patchTypes(name: string): MessageType | undefined {
  if (name === operationType.name) return (field) => OPERATION.get(field)
  return name === appliedType.name || name.startsWith(`${appliedType.name}.`) ? () => dynType : undefined
}

/**
 * Returns an error for each nested object whose type name does not match its field path. For example, the value of
 * `spec` must have the type `Object.spec`.
 */
export function typeNameErrors(value: Value, expected: string): readonly string[] {
  if (value instanceof ObjectValue) {
    const inner = [...value.keys()].flatMap((name) => typeNameErrors(value.find(name)!, `${expected}.${String(name)}`))
    if (value.type === expected) return inner
    const wanted = `expected "${expected}", which matches field name path from root Object type`
    return [`unexpected type name "${value.type}", ${wanted}`, ...inner]
  }
  if (value instanceof CelList) return [...value].flatMap((item) => typeNameErrors(item, expected))
  if (value instanceof CelMap) return [...value.keys()].flatMap((key) => typeNameErrors(value.find(key)!, expected))
  return []
}
