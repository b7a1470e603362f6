import type { CelType } from './types.ts'
import { CelList, CelMap, Optional, typeName, type Value } from './values.ts'

/** One signature of a function (`cel-go: common/decls: OverloadDecl`). */
export interface Overload {
  readonly id: string
  /** Whether this is a member function, whose receiver is the first of `args`. */
  readonly member: boolean
  readonly args: readonly CelType[]
  readonly result: CelType
  /** Names of the type parameters. */
  readonly params: readonly string[]
}

const runtimeNames: Readonly<Record<string, string>> = { null: 'null_type' }

/** Whether a value can be an argument of this type (`types.Type: IsAssignableRuntimeType`). */
function fits(type: CelType, value: Value): boolean {
  if (type.kind === 'dyn' || type.kind === 'any' || type.kind === 'param') return true
  const name = typeName(value)
  // An object from a schema is a `CelMap` at run time, so any map matches a struct type.
  if (type.kind === 'struct' && value instanceof CelMap) return true
  if (name !== (runtimeNames[type.kind] ?? (type.kind === 'type' ? 'type' : type.name))) return false
  const [first, second] = type.params
  if (value instanceof CelList) return value.size === 0 || first === undefined || fits(first, value.at(0))
  if (value instanceof CelMap && first !== undefined && second !== undefined) {
    for (const key of value.keys()) return fits(first, key) && fits(second, value.find(key)!)
  }
  if (value instanceof Optional && first !== undefined && value.value !== undefined) return fits(first, value.value)
  return true
}

/** Whether a call's arguments match an overload. */
export function accepts(overload: Overload, args: readonly Value[]): boolean {
  return overload.args.length === args.length && overload.args.every((type, i) => fits(type, args[i]!))
}
