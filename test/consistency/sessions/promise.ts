/** What a session promises: the four session guarantees, and to do no harm. */
export const GUARANTEES = [
  'read your writes',
  'monotonic reads',
  'writes follow reads',
  'monotonic writes',
  'never staler than without a session',
  'bounded staleness',
] as const

export type Guarantee = (typeof GUARANTEES)[number]

/** Shorter than the default, so that most histories outlast many windows. */
export const PIN_WINDOW_MS = 2000

/** The revision that a read must not be older than, and since when. */
export interface Floor {
  readonly revision: number
  readonly guarantee: Guarantee
  /** The line of the story that set it. */
  readonly line: number
}

/**
 * What one session must not fall behind: all that it was answered, told apart by what later reads it binds. Keys and
 * prefixes are those of the storage.
 */
export class Promised {
  /** By collection: versions that were written or shown, which bind every list of it. */
  readonly #collections = new Map<string, Floor>()
  /** By key: what binds reads of that object. */
  readonly #objects = new Map<string, Floor>()
  /** By key: what binds lists that cover the object, though it came without a version. */
  readonly #unversioned = new Map<string, Floor>()
  /** By prefix: whole lists, which bind reads of every object below. */
  readonly #lists = new Map<string, Floor>()

  /** A version of an object was written or shown. */
  version(collection: string, key: string, floor: Floor): void {
    raise(this.#collections, collection, floor)
    raise(this.#objects, key, floor)
  }

  /** An object was shown as part of a list. */
  object(key: string, floor: Floor): void {
    raise(this.#objects, key, floor)
  }

  /** Something became known of an object without a version: that it is gone, or was refused. */
  unversioned(key: string, floor: Floor): void {
    raise(this.#objects, key, floor)
    raise(this.#unversioned, key, floor)
  }

  /** A list, or a bookmark, was shown. `whole`: nothing below the prefix was left out. */
  list(collection: string, prefix: string, whole: boolean, floor: Floor): void {
    raise(this.#collections, collection, floor)
    if (whole) raise(this.#lists, prefix, floor)
  }

  /** What a read of an object must reflect; `undefined` when nothing is known of it. */
  ofObject(key: string): Floor | undefined {
    let floor = this.#objects.get(key)
    for (const [prefix, list] of this.#lists) if (key.startsWith(prefix)) floor = higher(floor, list)
    return floor
  }

  /** What a list must reflect; `undefined` when nothing is known of its collection. */
  ofList(collection: string, prefix: string): Floor | undefined {
    let floor = this.#collections.get(collection)
    for (const [key, known] of this.#unversioned) if (key.startsWith(prefix)) floor = higher(floor, known)
    return floor
  }
}

function raise(floors: Map<string, Floor>, key: string, floor: Floor): void {
  floors.set(key, higher(floors.get(key), floor)!)
}

/** The higher of two; the older at equal height, since it is the reason. */
export function higher(a: Floor | undefined, b: Floor | undefined): Floor | undefined {
  return a === undefined || (b !== undefined && b.revision > a.revision) ? b : a
}
