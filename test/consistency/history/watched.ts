import type { Selected, StorageHistory, Told } from './storage-history.ts'

/** An event of a watch, as it came. */
export interface WatchEvent {
  readonly type: Told['type'] | 'BOOKMARK' | 'ERROR'
  readonly object: {
    readonly metadata?: {
      readonly namespace?: string
      readonly name?: string
      readonly resourceVersion?: string
      readonly annotations?: Readonly<Record<string, string>>
    }
  }
}

/** Holds what a watch tells against the storage: every event, once and in order, and nothing else. */
export class Watched {
  readonly #history: StorageHistory
  readonly #collection: string
  readonly #prefix: string
  readonly #selected: Selected | undefined
  /** Versions of the state that it begins with. */
  readonly #initial = new Set<string>()
  #last: number | undefined

  /**
   * @param prefix what all keys that are watched begin with, the collection's prefix first
   * @param from the version that it goes on from; `undefined` when it begins with a state of its own choice
   */
  constructor(history: StorageHistory, collection: string, prefix: string, from?: number, selected?: Selected) {
    this.#history = history
    this.#collection = collection
    this.#prefix = prefix
    this.#last = from
    this.#selected = selected
  }

  /** The last version it told of; `undefined` before the end of the state that it begins with. */
  get revision(): number | undefined {
    return this.#last
  }

  /**
   * Like {@link take}, for servers without WatchList, which do not mark the end of the initial state. It has ended by the
   * first event that is not ADDED, and the objects added so far must be the state before that event.
   */
  takeUnmarked(event: WatchEvent): string | undefined {
    if (this.#last !== undefined || event.type === 'ADDED') return this.take(event)
    const revision = Number(event.object.metadata!.resourceVersion)
    return this.#endInitialState(event.type === 'BOOKMARK' ? revision : revision - 1) ?? this.take(event)
  }

  #endInitialState(revision: number): string | undefined {
    this.#last = revision
    const held = this.#history
      .list(this.#prefix, revision, this.#selected)
      .map(({ key, revision }) => `${key}@${revision}`)
    const right = held.length === this.#initial.size && held.every((one) => this.#initial.has(one))
    return right ? undefined : `at ${revision} there was ${held.join()}, not ${[...this.#initial].join()}`
  }

  /** Takes the next event, which is no ERROR; answers what is wrong with it. */
  take({ type, object }: WatchEvent): string | undefined {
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
    const told = this.#history.events(this.#prefix, this.#last, revision, this.#selected).map(textOf).join()
    const is = type === 'BOOKMARK' ? '' : textOf({ type, key, revision } as Told)
    const last = this.#last
    this.#last = revision
    return told === is ? undefined : `after ${last} came ${is || `a bookmark at ${revision}`}, not ${told || 'nothing'}`
  }
}

const textOf = ({ type, key, revision }: Told): string => `${type} ${key}@${revision}`
