/** Cache limits for {@link memoize}. */
export interface MemoizeOptions {
  /** Maximum number of entries. */
  readonly most: number
  /**
   * The maximum length of a key that is cached. In V8, a substring of more than 12 characters keeps its whole parent
   * string in memory, so a longer key can retain much more than its own size.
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

/** Caches the result of `make` for as long as its argument is alive. The argument must not be mutated. */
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
