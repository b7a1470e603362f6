/*
 * The form in which an edit is merged. An object becomes a Map, so that a key such as `__proto__` is nothing special. A
 * large integer carries its digits, so that it can move to another parent. Both conversions copy, so a result shares
 * nothing with an argument, and a YAML alias becomes a separate value.
 */
import { isRecord } from '../../lib/validate.ts'
import { copyJson, isEqualJson, isUnsafeInteger, knownDigits, rememberDigits } from '../../protocol/json.ts'
import { type Argument, invalidArgument } from './errors.ts'

/** An object's members, or a list's items by name. `undefined` stands for a missing one, and is never stored. */
export type Members = Map<string, Tree>
export type Tree = Members | Tree[] | Date | LargeInteger | Opaque | string | number | bigint | boolean | null

/** The merge is recursive, so it needs a limit. This one also ends a cycle. */
const MAX_DEPTH = 500
/** Nested YAML aliases could expand until memory runs out. No object that fits in etcd has this many values. */
const MAX_VALUES = 1_000_000

/** An RFC 3339 timestamp or date. `Date.parse` alone would also accept a string such as "1". */
const TIMESTAMP = /^\d{4}-\d\d-\d\d(T[\d:.]+(Z|[+-]\d\d:\d\d))?$/i

/** A rounded number whose exact digits are known. */
class LargeInteger {
  readonly digits: string

  constructor(digits: string) {
    this.digits = digits
  }
}

/** A value that is not JSON, such as a Set from a view's transform. It is passed on, so that the write can report it. */
class Opaque {
  readonly value: unknown

  constructor(value: unknown) {
    this.value = value
  }
}

/** Converts an argument of `mergeEdit`. As in a request, `undefined` members are omitted, and `toJSON` is called. */
export function toTree(object: object, argument: Argument): Members {
  let values = 0

  function membersOf(parent: object, depth: number): Members {
    const members: Members = new Map()
    for (const key of Object.keys(parent)) {
      const member = convert(parent, key, depth)
      if (member !== undefined) members.set(key, member)
    }
    return members
  }

  function convert(parent: object, key: string, depth: number): Tree | undefined {
    if (++values > MAX_VALUES) throw invalidArgument(argument, 'has over 1,000,000 values; check its YAML aliases')
    const given = (parent as Record<string, unknown>)[key]
    if (isDate(given)) return given
    const digits = isUnsafeInteger(given) && knownDigits(parent, key)
    if (digits) return new LargeInteger(digits)
    const value = isRecord(given) && 'toJSON' in given && typeof given.toJSON === 'function' ? given.toJSON() : given
    if (Object(value) !== value) return value as Tree | undefined
    if (!Array.isArray(value) && !isRecord(value)) return new Opaque(value)
    if (depth >= MAX_DEPTH)
      throw invalidArgument(argument, `is nested over ${MAX_DEPTH} levels deep, or contains itself; flatten it`)
    if (!Array.isArray(value)) return membersOf(value, depth + 1)
    return Array.from(value, (_, index) => convert(value, String(index), depth + 1) ?? null)
  }

  return membersOf(object, 1)
}

/** Converts a tree back to plain objects. Dates and bigints keep their types. */
export function fromTree(tree: Tree): unknown {
  if (tree instanceof LargeInteger) return Number(tree.digits)
  if (tree instanceof Opaque) return copyJson(tree.value)
  // Keep a subclass, such as client-node's V1MicroTime, which is serialized differently.
  if (isDate(tree)) return Object.setPrototypeOf(new Date(tree), Object.getPrototypeOf(tree) as object)
  if (!isMap(tree) && !Array.isArray(tree)) return tree
  const container = isMap(tree)
    ? Object.fromEntries(Array.from(tree, ([key, member]) => [key, fromTree(member)]))
    : tree.map(fromTree)
  for (const [key, member] of tree.entries()) {
    if (member instanceof LargeInteger) rememberDigits(container, String(key), member.digits)
  }
  return container
}

/** Whether two values mean the same to the server. The order of an object's keys does not count. */
export function isSame(a: Tree | undefined, b: Tree | undefined): boolean {
  if (a === b || Object.is(a, b)) return true
  if (isMap(a) && isMap(b)) return a.size === b.size && [...a].every(([key, member]) => isSame(member, b.get(key)))
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, index) => isSame(item, b[index]))
  if (isDate(a) || isDate(b)) return instantOf(a) === instantOf(b)
  if (a instanceof Opaque && b instanceof Opaque) return isEqualJson(a.value, b.value)
  const [first, second] = [numberOf(a), numberOf(b)]
  if (first === undefined || second === undefined) return false
  // A copy may have lost its digits, so a plain number equals every integer that rounds to it.
  return typeof first === typeof second ? first === second : Number(first) === Number(second)
}

export function isMap(value: Tree | undefined): value is Members {
  // oxlint-disable-next-line unicorn/no-instanceof-builtins -- this folder creates every Map in a tree
  return value instanceof Map
}

/** Whether a member is missing or `null`. For most fields, the server treats both alike. */
export function isUnset(value: Tree | undefined): value is null | undefined {
  return value === undefined || value === null
}

/** Avoids `instanceof`, which fails for a Date from another realm, as under Jest. */
export function isDate(value: unknown): value is Date {
  return typeof value === 'object' && Object.prototype.toString.call(value) === '[object Date]'
}

/** Returns NaN, which equals nothing, for a value that is not a time. */
function instantOf(value: Tree | undefined): number {
  if (isDate(value)) return value.getTime()
  return typeof value === 'string' && TIMESTAMP.test(value) ? Date.parse(value) : Number.NaN
}

function numberOf(value: Tree | undefined): number | bigint | undefined {
  if (value instanceof LargeInteger) return BigInt(value.digits)
  return typeof value === 'number' || typeof value === 'bigint' ? value : undefined
}
