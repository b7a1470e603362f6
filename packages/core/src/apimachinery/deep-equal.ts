import { JSONNumber, setOwn } from './json.ts'

/**
 * A name of our own: vitest reads imports through getters that answer `undefined` where the stack ends, and then a value
 * that is nested too deeply would fail as something else.
 */
const WrittenNumber = JSONNumber

/** Whether two JSON values are equal (`reflect.DeepEqual`). Ignores `undefined` fields. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a)) {
    if (!Array.isArray(b) || a.length !== b.length) return false
    for (let i = 0; i < a.length; i++) if (!deepEqual(a[i], b[i])) return false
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
    // `right` inherits a `__proto__` that it does not have.
    if (!Object.hasOwn(right, name) || !deepEqual(left[name], right[name])) return false
  }
  for (const name in right) if (right[name] !== undefined) fields--
  return fields === 0
}

/**
 * Structural sharing: mutates `value` to reuse the equal parts of `other`, which saves memory and speeds up later
 * comparisons. Returns `other` if the two are equal.
 */
export function withPartsOf(value: unknown, other: unknown): unknown {
  if (value === other || typeof value !== 'object' || typeof other !== 'object' || value === null || other === null)
    return value
  if (Array.isArray(value)) return Array.isArray(other) ? listWithPartsOf(value, other) : value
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
    const shared = withPartsOf(member, counterpart)
    if (shared !== counterpart) isSame = false
    else if (shared !== member) setOwn(own, name, shared)
  }
  if (!isSame) return value
  for (const name in theirs) if (theirs[name] !== undefined) fields--
  return fields === 0 ? other : value
}

function listWithPartsOf(list: unknown[], other: readonly unknown[]): readonly unknown[] {
  let isSame = list.length === other.length
  for (let i = 0; i < list.length; i++) {
    const shared = withPartsOf(list[i], other[i])
    if (shared !== other[i]) isSame = false
    else list[i] = shared
  }
  return isSame ? other : list
}

/** As texts: nobody has said yet what type they are. */
function sameNumber(a: object, b: object): boolean {
  return a instanceof WrittenNumber && b instanceof WrittenNumber && a.text === b.text
}
