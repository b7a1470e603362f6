import { newTimeoutError } from '@freshread/core/apiserver'
import { RE2JS } from 're2js'

/** A compiled pattern, or the text of `regexp.Compile`'s error. */
export type GoRegexp = { readonly pattern: RE2JS } | { readonly error: string }

const cache = new Map<string, GoRegexp>()
/** Characters of the patterns in the cache. */
let cached = 0

/** Most characters of a pattern. A compiled one takes a thousand times their memory; Go stops at some millions. */
const MAX_LENGTH = 100_000
/** Most characters of patterns that are kept. */
const MAX_CACHED = 500_000

/** Compiles a pattern in Go's syntax; matching takes linear time. The last patterns are kept. */
export function compileRegexp(source: string): GoRegexp {
  if (source.length > MAX_LENGTH) return { error: 'error parsing regexp: expression too large' }
  let compiled = cache.get(source)
  if (compiled === undefined) {
    try {
      compiled = { pattern: RE2JS.compile(source) }
    } catch (error) {
      compiled = { error: (error as Error).message }
    }
    cached += source.length
    if (cached > MAX_CACHED || cache.size >= 1000) {
      cache.clear()
      cached = source.length
    }
    cache.set(source, compiled)
  }
  return compiled
}

/** Parts of patterns times characters that may be looked at in one go: a second or two. */
const MAX_STEPS = 50_000_000
let steps = 0

/**
 * `Regexp.MatchString`. Nothing else runs meanwhile, so what a request may match is bounded: throws the 504 that would
 * end it upstream, where it may take minutes.
 */
export function matchString(pattern: RE2JS, text: string): boolean {
  if (steps === 0) void Promise.resolve().then(() => (steps = 0))
  steps += pattern.programSize() * (text.length + 1)
  if (steps > MAX_STEPS) {
    throw newTimeoutError('request did not complete within requested timeout - context deadline exceeded', 0)
  }
  return pattern.matcher(text).find()
}
