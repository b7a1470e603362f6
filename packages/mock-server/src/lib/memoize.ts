/** Cache limits for {@link memoize}. */
export interface MemoizeOptions {
  /** The maximum number of entries. When the cache is full, it is cleared. */
  readonly most: number
  /**
   * Keys that are longer than this are not cached. In V8, a substring of more than 12 characters keeps its whole parent
   * string in memory. Caching such a key can therefore retain much more memory than the key's own size.
   */
  readonly longest: number
}

/** Caches the results of `make` for recent strings. Results are shared and must not be mutated. */
export function memoize<V extends object | string | undefined>(
  make: (text: string) => V,
  { most, longest }: MemoizeOptions,
): (text: string) => V {
  const cache = new Map<string, V>()
  return (text) => {
    const known = cache.get(text)
    if (known !== undefined) return known
    const value = make(text)
    if (text.length > longest) return value
    if (cache.size >= most) cache.clear()
    cache.set(text, value)
    return value
  }
}

/**
 * Wraps `make` so that it runs once for each argument object. The result is cached until that object is garbage
 * collected. The object must not be mutated.
 */
export function onceForEach<K extends object, V>(make: (of: K) => V): (of: K) => V {
  const cache = new WeakMap<K, V>()
  return (of) => {
    const known = cache.get(of)
    if (known !== undefined || cache.has(of)) return known as V
    const value = make(of)
    cache.set(of, value)
    return value
  }
}
