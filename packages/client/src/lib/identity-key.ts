import { sharedState } from './shared-state.ts'

const ids = sharedState('referenceIds', () => new WeakMap<object, number>())
const counter = sharedState('lastReferenceId', () => ({ lastId: 0 }))

/** Objects nested deeper than this are compared by reference. The limit also stops recursion on cyclic objects. */
const MAX_DEPTH = 6

/**
 * A string that is equal for equal requests. Primitives, bytes, arrays and plain objects are compared by value; functions,
 * agents and other class instances by reference.
 */
export function identityKey(value: unknown, depth = 0): string {
  if (typeof value === 'string') return `${value.length}"${value}`
  if (value === null || (typeof value !== 'object' && typeof value !== 'function')) return String(value)
  if (ArrayBuffer.isView(value)) return `<${new Uint8Array(value.buffer, value.byteOffset, value.byteLength).join()}>`
  if (depth > MAX_DEPTH) return referenceKey(value)
  if (Array.isArray(value)) return `[${value.map((item) => identityKey(item, depth + 1)).join()}]`
  const data = plainData(value)
  if (!data) return referenceKey(value)
  let key = '{'
  for (const [name, item] of Object.entries(data)) {
    if (item !== undefined) key += `${identityKey(name)}:${identityKey(item, depth + 1)},`
  }
  return `${key}}`
}

/** The object itself if it is plain, or its JSON form if it defines one, as `AxiosHeaders` and `URL` do. */
function plainData(value: { toJSON?: unknown }): object | undefined {
  const prototype: unknown = Object.getPrototypeOf(value)
  if (prototype === Object.prototype || prototype === null) return value
  return typeof value.toJSON === 'function' ? { json: value.toJSON() as unknown } : undefined
}

function referenceKey(value: object): string {
  return `#${ids.getOrInsertComputed(value, () => ++counter.lastId)}`
}
