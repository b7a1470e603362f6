import type { MessageType } from '../../lib/cel/checker.ts'
import { dynType, stringType, structType, type CelType } from '../../lib/cel/types.ts'
import { CelList, CelMap, ObjectValue, type Value } from '../../lib/cel/values.ts'

/*
 * Types of what mutations are made of (`apiserver: pkg/cel/mutation`).
 */

/** A part of the object that is changed. Which fields it has is known only when it is applied. */
export const appliedType: CelType = structType('Object')
/** One operation of a JSON patch. */
export const operationType: CelType = structType('JSONPatch')

const OPERATION: ReadonlyMap<string, CelType> = new Map([
  ['op', stringType],
  ['path', stringType],
  ['from', stringType],
  ['value', dynType],
])

/** Finds `JSONPatch`, `Object`, and the types of its fields: `Object.spec`. */
export function patchTypes(name: string): MessageType | undefined {
  if (name === operationType.name) return (field) => OPERATION.get(field)
  return name === appliedType.name || name.startsWith(`${appliedType.name}.`) ? () => dynType : undefined
}

/** What is wrong with the names of types in an object: each is that of the field it stands in. */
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
