import { JSONNumber, setOwn } from './json.ts'

/**
 * A local alias of `JSONNumber`, for vitest. vitest reads each import through a getter, which returns `undefined` if
 * the stack overflows. `instanceof` would then throw a misleading TypeError instead of the stack overflow error.
 */
const WrittenNumber = JSONNumber

/**
 * The maximum recursion depth. A stored object can be 10,000 levels deep, and recursing that far would overflow the
 * stack.
 */
const MAX_RECURSION = 200

type Pair = readonly [unknown, unknown]

/** Whether two JSON values are equal (`reflect.DeepEqual`). Ignores `undefined` fields. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  const deferred: Pair[] = []
  if (!isEqualAbove(a, b, 0, deferred)) return false
  // The loop also visits the pairs that `isEqualAbove` appends while it runs.
  for (const [left, right] of deferred) if (!isEqualAbove(left, right, 0, deferred)) return false
  return true
}

/**
 * Compares the top `MAX_RECURSION` levels of two values. Deeper pairs are appended to `deferred`, for the caller to
 * compare later.
 */
function isEqualAbove(a: unknown, b: unknown, depth: number, deferred: Pair[]): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (depth === MAX_RECURSION) {
    deferred.push([a, b])
    return true
  }
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false
    for (let i = 0; i < a.length; i++) if (!isEqualAbove(a[i], b[i], depth + 1, deferred)) return false
    return true
  }
  if (Array.isArray(b)) return false
  if (a instanceof WrittenNumber || b instanceof WrittenNumber) return sameNumber(a, b)
  const left = a as Readonly<Record<string, unknown>>
  const right = b as Readonly<Record<string, unknown>>
  let fields = 0
  for (const name in left) {
    if (left[name] === undefined) continue
    fields++
    // Without `Object.hasOwn`, a key named `__proto__` in `left` would be compared with the prototype of `right`.
    if (!Object.hasOwn(right, name) || !isEqualAbove(left[name], right[name], depth + 1, deferred)) return false
  }
  for (const name in right) if (right[name] !== undefined) fields--
  return fields === 0
}

/**
 * Structural sharing: replaces each subtree of `value` with the matching subtree of `other` if the two are equal. This
 * saves memory and speeds up later comparisons. Returns `other` if the whole values are equal, and otherwise the
 * mutated `value`.
 */
export function withPartsOf(value: unknown, other: unknown): unknown {
  return share(value, other, 0)
}

function share(value: unknown, other: unknown, depth: number): unknown {
  if (value === other || typeof value !== 'object' || typeof other !== 'object' || value === null || other === null)
    return value
  if (depth === MAX_RECURSION) return deepEqual(value, other) ? other : value
  if (Array.isArray(value)) return Array.isArray(other) ? shareItems(value, other, depth) : value
  if (Array.isArray(other)) return value
  if (value instanceof WrittenNumber || other instanceof WrittenNumber) return sameNumber(value, other) ? other : value
  const own = value as Record<string, unknown>
  const theirs = other as Readonly<Record<string, unknown>>
  let fields = 0
  let isSame = true
  for (const name in own) {
    const member = own[name]
    if (member === undefined) continue
    fields++
    const counterpart = Object.hasOwn(theirs, name) ? theirs[name] : undefined
    const shared = share(member, counterpart, depth + 1)
    if (shared !== counterpart) isSame = false
    else if (shared !== member) setOwn(own, name, shared)
  }
  if (!isSame) return value
  for (const name in theirs) if (theirs[name] !== undefined) fields--
  return fields === 0 ? other : value
}

function shareItems(list: unknown[], other: readonly unknown[], depth: number): readonly unknown[] {
  let isSame = list.length === other.length
  for (let i = 0; i < list.length; i++) {
    const shared = share(list[i], other[i], depth + 1)
    if (shared !== other[i]) isSame = false
    else list[i] = shared
  }
  return isSame ? other : list
}

/** Whether both values are JSONNumbers with the same source text. For example, `1` and `1.0` count as different. */
function sameNumber(a: object, b: object): boolean {
  return a instanceof WrittenNumber && b instanceof WrittenNumber && a.text === b.text
}
