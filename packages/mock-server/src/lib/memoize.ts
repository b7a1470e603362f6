/** How much {@link remembering} keeps. */
export interface RememberingOptions {
  /** Most texts at a time. */
  readonly most: number
  /**
   * Most characters of a text. A part of a text that was cut out of it keeps all of it in memory, where it has more
   * than twelve.
   */
  readonly longest: number
}

/**
 * `make`, with what it made of the latest texts at hand, for texts that come again and again. What it makes must not be
 * changed.
 */
export function remembering<V extends object | string | undefined>(
  make: (text: string) => V,
  { most, longest }: RememberingOptions,
): (text: string) => V {
  const made = new Map<string, V>()
  return (text) => {
    const known = made.get(text)
    if (known !== undefined) return known
    const value = make(text)
    if (text.length > longest) return value
    if (made.size >= most) made.clear()
    made.set(text, value)
    return value
  }
}

/** The latest few of something, to be looked through; the very latest first. */
export class Latest<T> {
  readonly #most: number
  readonly #items: T[] = []

  constructor(most: number) {
    this.#most = most
  }

  find(isWanted: (item: T) => boolean): T | undefined {
    for (const item of this.#items) if (isWanted(item)) return item
    return undefined
  }

  add(item: T): void {
    this.#items.unshift(item)
    if (this.#items.length > this.#most) this.#items.pop()
  }
}

/** `make`, with what it has made of each object at hand for as long as that object lives. It must not change. */
export function onceForEach<K extends object, V>(make: (of: K) => V): (of: K) => V {
  const made = new WeakMap<K, V>()
  return (of) => {
    const known = made.get(of)
    if (known !== undefined || made.has(of)) return known as V
    const value = make(of)
    made.set(of, value)
    return value
  }
}
