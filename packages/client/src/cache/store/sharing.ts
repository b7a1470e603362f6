/*
 * The stored objects of a view share their equal parts. Similar objects have similar names, such as the pods of one
 * Deployment, so each is compared only with its neighbours and its earlier version. There is no table of parts: the
 * garbage collector frees a part with the last object that has it. Storing JSON text instead would take about twice the
 * memory, and a snapshot would have to parse the whole view.
 *
 * No caller may receive a shared part, even a frozen one. `structuredClone` keeps the sharing, so editing one object of
 * a cloned list would change the others.
 */

import { copyJson, isUnsafeInteger } from '../../protocol/json.ts'

type Container = Record<string | number, unknown>

/** The depth at which deduplication stops. The server accepts objects that are deep enough to overflow the stack. */
const MAX_DEPTH = 100

/**
 * The values that a `transform` has added. They are never deduplicated, because they may not be plain data, and the
 * application may still use them.
 */
const additions = new WeakSet<object>()

/**
 * Saves memory by replacing nested values of `object`, in place, with equal ones from `first` or `second`. Nothing else
 * may refer to `object` yet, and none of the three may be changed afterwards.
 */
export function shareParts(object: object, first: object | undefined, second: object | undefined): void {
  share(object as Container, first, second, 0)
}

/**
 * Deduplicates the members of `value` in place. Returns `first` or `second` if it equals `value`, including the order
 * of keys. Otherwise returns `value`.
 */
function share(value: Container, first: unknown, second: unknown, depth: number): Container {
  const isArray = Array.isArray(value)
  const a = canShareWith(first, isArray) ? first : undefined
  const b = second !== a && canShareWith(second, isArray) ? second : undefined
  if ((!a && !b) || depth > MAX_DEPTH || additions.has(value)) return value
  const keys = isArray ? undefined : Object.keys(value)
  const { length } = keys ?? (value as unknown as unknown[])
  let equalsA = a !== undefined
  let equalsB = b !== undefined
  for (let index = 0; index < length; index++) {
    const key = keys ? keys[index]! : index
    let member = value[key]
    // Treat `__proto__` and unsafe integers as unequal. Reading `__proto__` may return an inherited value, and two
    // different integers may have been rounded to the same number.
    if (key === '__proto__' || isUnsafeInteger(member)) {
      equalsA = equalsB = false
      continue
    }
    const inA = a?.[key]
    const inB = b?.[key]
    if (isContainer(member)) value[key] = member = share(member, inA, inB, depth + 1)
    // Reuse the other object's string, because equal strings otherwise occupy separate memory.
    else if (typeof member === 'string') value[key] = member = member === inA ? inA : member === inB ? inB : member
    equalsA &&= Object.is(member, inA)
    equalsB &&= Object.is(member, inB)
  }
  if (equalsA && hasShape(a!, keys, length)) return a!
  return equalsB && hasShape(b!, keys, length) ? b! : value
}

function canShareWith(other: unknown, isArray: boolean): other is Container {
  return isContainer(other) && Array.isArray(other) === isArray && !additions.has(other)
}

function hasShape(other: Container, keys: readonly string[] | undefined, length: number): boolean {
  if (!keys) return other['length'] === length
  const otherKeys = Object.keys(other)
  return otherKeys.length === length && otherKeys.every((key, index) => key === keys[index])
}

/**
 * Runs a transform, and marks the values that it added, so that {@link shareParts} skips them. Existing values that are
 * no longer plain JSON data are marked too.
 */
export function protectAdditions<T extends object>(received: T, transform: () => T): T {
  const original = new Set<object>([received])
  for (const container of original) {
    for (const member of Object.values(container)) if (isContainer(member)) original.add(member)
  }
  const result = transform()
  original.add(result)
  const pending: object[] = [result]
  for (const container of pending) {
    // Delete each visited container from the set, so that a cycle ends at the second visit.
    if (!original.delete(container) || !isPlain(container)) additions.add(container)
    else for (const member of Object.values(container)) if (isContainer(member)) pending.push(member)
  }
  return result
}

/** Whether `container` is a plain object or array, as `JSON.parse` creates. Nested values are not checked. */
function isPlain(container: object): boolean {
  const isArray = Array.isArray(container)
  if (Object.getPrototypeOf(container) !== (isArray ? Array.prototype : Object.prototype)) return false
  const keys = Reflect.ownKeys(container)
  if (isArray && (keys.pop() !== 'length' || keys.length !== container.length)) return false
  return keys.every((key) => {
    const { writable, enumerable } = Object.getOwnPropertyDescriptor(container, key)!
    return typeof key === 'string' && writable && enumerable
  })
}

/** Returns a deep copy. Values that a transform added are kept by reference, as they may not be plain data. */
export function unsharedCopy<T>(object: T): T {
  return copyJson(object, (part) => additions.has(part))
}

/** Makes a stored object safe to give to callers: replaces its shared values with copies, and freezes it in place. */
export function expose<T extends object>(object: T): T {
  if (!Object.isFrozen(object) && !additions.has(object)) Object.assign(object, unsharedCopy(object))
  return deepFreeze(object)
}

/** Freezes an object and its parts. A part that is frozen already is skipped. */
export function deepFreeze<T extends object>(object: T): T {
  const pending: object[] = [object]
  for (let part = pending.pop(); part; part = pending.pop()) {
    if (Object.isFrozen(part) || ArrayBuffer.isView(part)) continue
    for (const member of Object.values(Object.freeze(part))) if (isContainer(member)) pending.push(member)
  }
  return object
}

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null
}
