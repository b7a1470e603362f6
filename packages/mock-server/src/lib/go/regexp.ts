import { newTimeoutError } from '@freshread/core/apiserver'
import { RE2JS } from 're2js'

/** A compiled pattern, or the error message of `regexp.Compile`. */
export type GoRegexp = { readonly pattern: RE2JS } | { readonly error: string }

const cache = new Map<string, GoRegexp>()
/** The total length of the cached patterns. */
let cached = 0

/**
 * The maximum pattern length. Go allows millions of characters, but the limit here is lower, because compiling a
 * pattern in JavaScript needs about 1,000 times the pattern's size in memory.
 */
const MAX_LENGTH = 100_000
/** The maximum total length of the cached patterns. */
const MAX_CACHED = 500_000

/** Compiles a pattern in Go's RE2 syntax, which matches in linear time. Recent patterns are cached. */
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

/**
 * The maximum total number of steps for all matches in one synchronous stretch of code. A microtask resets the count.
 * This many steps take one or two seconds. The steps for one match are estimated as the size of the compiled pattern
 * times the input length.
 */
const MAX_STEPS = 50_000_000
let steps = 0

/**
 * Like Go's `Regexp.MatchString`. Matching blocks the event loop, so this function throws a 504 if the match would
 * exceed {@link MAX_STEPS}. kube-apiserver would keep matching until the request timed out, and then return the same
 * 504.
 */
export function matchString(pattern: RE2JS, text: string): boolean {
  if (steps === 0) void Promise.resolve().then(() => (steps = 0))
  steps += pattern.programSize() * (text.length + 1)
  if (steps > MAX_STEPS) {
    throw newTimeoutError('request did not complete within requested timeout - context deadline exceeded', 0)
  }
  return pattern.matcher(text).find()
}
