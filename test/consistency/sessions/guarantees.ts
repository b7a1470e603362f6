/** The four classic session guarantees, and two limits on the staleness that a session may add. */
export const GUARANTEES = [
  'read your writes',
  'monotonic reads',
  'writes follow reads',
  'monotonic writes',
  'never staler than without a session',
  'bounded staleness',
] as const

export type Guarantee = (typeof GUARANTEES)[number]

/** The sessions' `pinWindowMs`. It is shorter than the default, so that it expires many times in most runs. */
export const PIN_WINDOW_MS = 2000

/** The oldest revision that a read may show, and the guarantee that requires it. */
export interface Floor {
  readonly revision: number
  readonly guarantee: Guarantee
  /** The line of the run's log that set this minimum. */
  readonly line: number
}

/**
 * Tracks the minimum revisions that a session's later reads must reflect, based on the responses that it has received.
 * Keys and prefixes are storage keys.
 */
export class SessionFloors {
  /** The minimum revision for any list of a collection, from the versions that the session wrote or read. */
  readonly #collections = new Map<string, Floor>()
  /** The minimum revision for reads of each object, by key. */
  readonly #objects = new Map<string, Floor>()
  /** Changes learned without a resourceVersion, by object key. Lists that cover the object must reflect them. */
  readonly #unversioned = new Map<string, Floor>()
  /** The revisions of complete lists, by prefix. Reads of any object under the prefix must reflect them. */
  readonly #lists = new Map<string, Floor>()

  /** Records that the session wrote or read a version of an object. */
  version(collection: string, key: string, floor: Floor): void {
    raise(this.#collections, collection, floor)
    raise(this.#objects, key, floor)
  }

  /** Records that a list returned an object. */
  object(key: string, floor: Floor): void {
    raise(this.#objects, key, floor)
  }

  /** Records a response without a resourceVersion, such as a deletion, a 404 or a conflict. */
  unversioned(key: string, floor: Floor): void {
    raise(this.#objects, key, floor)
    raise(this.#unversioned, key, floor)
  }

  /** Records a list or a bookmark. `whole` means that it covered every object under the prefix. */
  list(collection: string, prefix: string, whole: boolean, floor: Floor): void {
    raise(this.#collections, collection, floor)
    if (whole) raise(this.#lists, prefix, floor)
  }

  /** Returns the minimum revision for a read of an object, or `undefined` if there is none. */
  ofObject(key: string): Floor | undefined {
    let floor = this.#objects.get(key)
    for (const [prefix, list] of this.#lists) if (key.startsWith(prefix)) floor = higher(floor, list)
    return floor
  }

  /** Returns the minimum revision for a list, or `undefined` if there is none. */
  ofList(collection: string, prefix: string): Floor | undefined {
    let floor = this.#collections.get(collection)
    for (const [key, known] of this.#unversioned) if (key.startsWith(prefix)) floor = higher(floor, known)
    return floor
  }
}

function raise(floors: Map<string, Floor>, key: string, floor: Floor): void {
  floors.set(key, higher(floors.get(key), floor)!)
}

/** Returns the floor with the higher revision. A tie returns `a`, so that a violation cites the earlier cause. */
export function higher(a: Floor | undefined, b: Floor | undefined): Floor | undefined {
  return a === undefined || (b !== undefined && b.revision > a.revision) ? b : a
}
