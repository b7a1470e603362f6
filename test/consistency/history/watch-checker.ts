import type { Selected, StorageHistory, ExpectedEvent } from './storage-history.ts'

/** A watch event as the client received it. */
export interface WatchEvent {
  readonly type: ExpectedEvent['type'] | 'BOOKMARK' | 'ERROR'
  readonly object: {
    readonly metadata?: {
      readonly namespace?: string
      readonly name?: string
      readonly resourceVersion?: string
      readonly annotations?: Readonly<Record<string, string>>
    }
  }
}

/** Compares a watch's events with storage. Every change must arrive exactly once and in order, with no extra events. */
export class WatchChecker {
  readonly #history: StorageHistory
  readonly #collection: string
  readonly #prefix: string
  readonly #selected: Selected | undefined
  /** The objects of the watch's initial events, as `key@revision`. */
  readonly #initial = new Set<string>()
  #last: number | undefined

  /**
   * @param prefix the storage prefix of the watched keys, which starts with `collection`
   * @param from the revision after which the watch starts, or `undefined` if it starts with initial events
   */
  constructor(history: StorageHistory, collection: string, prefix: string, from?: number, selected?: Selected) {
    this.#history = history
    this.#collection = collection
    this.#prefix = prefix
    this.#last = from
    this.#selected = selected
  }

  /** The revision of the latest event, or `undefined` until the initial events have ended. */
  get revision(): number | undefined {
    return this.#last
  }

  /**
   * Like {@link check}, for servers without WatchList, which do not mark the end of the initial events. At the first
   * event that is not ADDED, the objects added so far must equal the stored state before that event.
   */
  checkUnmarked(event: WatchEvent): string | undefined {
    if (this.#last !== undefined || event.type === 'ADDED') return this.check(event)
    const revision = Number(event.object.metadata!.resourceVersion)
    return this.#endInitialState(event.type === 'BOOKMARK' ? revision : revision - 1) ?? this.check(event)
  }

  #endInitialState(revision: number): string | undefined {
    this.#last = revision
    const stored = this.#history
      .list(this.#prefix, revision, this.#selected)
      .map(({ key, revision }) => `${key}@${revision}`)
    const right = stored.length === this.#initial.size && stored.every((one) => this.#initial.has(one))
    return right ? undefined : `at ${revision} there was ${stored.join()}, not ${[...this.#initial].join()}`
  }

  /** Checks the next event, which must not be an ERROR. Returns a description of the problem, if there is one. */
  check({ type, object }: WatchEvent): string | undefined {
    const { namespace, name, resourceVersion, annotations } = object.metadata!
    const revision = Number(resourceVersion)
    const key = `${this.#collection}${namespace ? `${namespace}/` : ''}${name}`
    if (this.#last === undefined) {
      if (type !== 'BOOKMARK') {
        this.#initial.add(`${key}@${revision}`)
        return type === 'ADDED' ? undefined : `${type} within the initial state`
      }
      if (annotations?.['k8s.io/initial-events-end'] !== 'true') return undefined
      return this.#endInitialState(revision)
    }
    const expected = this.#history.events(this.#prefix, this.#last, revision, this.#selected).map(textOf).join()
    const is = type === 'BOOKMARK' ? '' : textOf({ type, key, revision } as ExpectedEvent)
    const last = this.#last
    this.#last = revision
    return expected === is
      ? undefined
      : `after ${last} came ${is || `a bookmark at ${revision}`}, not ${expected || 'nothing'}`
  }
}

const textOf = ({ type, key, revision }: ExpectedEvent): string => `${type} ${key}@${revision}`
