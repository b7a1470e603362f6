import { goQuote } from '../apimachinery/go-text.ts'

/* Helpers for storage keys. Keys are ordered by their UTF-8 bytes; see `apimachinery/utf8-order.ts`. */

/**
 * Returns the exclusive upper bound of all keys that start with `prefix`. Throws for `''`, which has no upper bound.
 */
export function prefixEnd(prefix: string): string {
  const end = prefix.charCodeAt(prefix.length - 1)
  if (end < 0x7f) return prefix.slice(0, -1) + String.fromCharCode(end + 1)
  const points = Array.from(prefix, (char) => char.codePointAt(0)!)
  for (let last = points.pop(); last !== undefined; last = points.pop()) {
    if (last === 0x10ffff) continue
    points.push(last === 0xd7ff ? 0xe000 : last + 1)
    return String.fromCodePoint(...points)
  }
  throw new RangeError(`the key prefix ${goQuote(prefix)} has no upper bound`)
}

/** Whether `key` starts with `prefix` at a path segment boundary (`pkg/storage/cacher/key: HasPathPrefix`). */
export function hasPathPrefix(key: string, prefix: string): boolean {
  if (!key.startsWith(prefix)) return false
  return key.length === prefix.length || prefix.endsWith('/') || key[prefix.length] === '/'
}

/**
 * Validates a key (`pkg/storage/interfaces.go: PrepareKey`). With `recursive`, it adds a trailing slash, so that `/a`
 * does not match `/ab`. For an invalid key, it throws a plain Error, which clients see as a 500. That is not a client
 * error, because request validation should already have rejected the name.
 */
export function prepareKey(resourcePrefix: string, key: string, recursive: boolean): string {
  if (/(^|\/)\.\.?(\/|$)/.test(key)) throw new Error(`invalid key: ${goQuote(key)}`)
  if (key === '' || key === '/') throw new Error(`empty key: ${goQuote(key)}`)
  const prepared = recursive && !key.endsWith('/') ? key + '/' : key
  if (!prepared.startsWith(resourcePrefix)) {
    throw new Error(`invalid key: ${goQuote(prepared)} lacks resource prefix: ${goQuote(resourcePrefix)}`)
  }
  return prepared
}
