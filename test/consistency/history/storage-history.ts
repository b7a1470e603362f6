import type { KubeObject, KV, KVEvent } from '@freshread/core'

/** A key's value from `revision` on. `object` is undefined if the key does not exist. */
export interface Version {
  readonly revision: number
  readonly object: KubeObject | undefined
}

/** One object of a collection at some revision. */
export interface StoredObject {
  readonly key: string
  readonly revision: number
  readonly object: KubeObject
}

/** An event that a watch must deliver. */
export interface ExpectedEvent {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly key: string
  readonly revision: number
}

/** Returns whether an object matches a selector. */
export type Selected = (object: KubeObject) => boolean

const everything: Selected = () => true

/** The storage's contents at every revision. The checkers compare responses with this record. */
export class StorageHistory {
  readonly #versions = new Map<string, Version[]>()
  #revision: number

  constructor(revision: number = 0) {
    this.#revision = revision
  }

  /** The latest recorded revision. */
  get revision(): number {
    return this.#revision
  }

  /** Records every change that is committed to `kv`, until the storage is closed or restored from a backup. */
  follow(kv: KV): void {
    kv.watch({
      key: '/',
      prefix: true,
      startRevision: this.#revision + 1,
      onResponse: (response) => {
        if (response.type !== 'events') return
        for (const event of response.events) this.add(event)
        this.#revision = response.revision
      },
    })
  }

  /** Records one change. Changes must be added in revision order. */
  add({ type, kv }: Pick<KVEvent, 'type' | 'kv'>): void {
    this.record(kv.key, { revision: kv.modRevision, object: type === 'put' ? kv.value.object : undefined })
  }

  /** Like {@link add}, for a storage that is not a `KV`. */
  record(key: string, version: Version): void {
    const versions = this.#versions.get(key) ?? []
    if (versions.length === 0) this.#versions.set(key, versions)
    versions.push(version)
    this.#revision = Math.max(this.#revision, version.revision)
  }

  /** Returns a copy of the history up to `revision`, for a storage that was restored from a backup. */
  restoredTo(revision: number): StorageHistory {
    const restored = new StorageHistory(revision)
    for (const [key, versions] of this.#versions) {
      const kept = versions.filter((version) => version.revision <= revision)
      if (kept.length > 0) restored.#versions.set(key, kept)
    }
    return restored
  }

  /** Returns a key's value at a revision. */
  at(key: string, revision: number): Version {
    const versions = this.#versions.get(key) ?? []
    return versions[lastUpTo(versions, revision)] ?? { revision: 0, object: undefined }
  }

  /**
   * Returns the first revision from `from` to `to` at which a key had `version`, or `undefined` if there is none. Pass
   * `undefined` as the version to find when the key was absent.
   */
  firstIn(key: string, version: number | undefined, from: number, to: number): number | undefined {
    const versions = this.#versions.get(key) ?? []
    for (let i = lastUpTo(versions, from); i < versions.length; i++) {
      const { revision, object } = versions[i] ?? { revision: 0, object: undefined }
      if (revision > to) return undefined
      if (version === undefined ? object === undefined : object !== undefined && revision === version) {
        return Math.max(from, revision)
      }
    }
    return undefined
  }

  /** Returns a key's first change after revision `after`, up to and including revision `to`. */
  firstChange(key: string, after: number, to: number): Version | undefined {
    const versions = this.#versions.get(key) ?? []
    const next = versions[lastUpTo(versions, after) + 1]
    return next !== undefined && next.revision <= to ? next : undefined
  }

  /** Returns every key with this prefix that has ever existed. */
  keys(prefix: string): string[] {
    return [...this.#versions.keys()].filter((key) => key.startsWith(prefix))
  }

  /** Returns a collection's objects at a revision, sorted by key as in a list response. */
  list(prefix: string, revision: number, selected: Selected = everything): StoredObject[] {
    const stored: StoredObject[] = []
    for (const key of this.keys(prefix).sort()) {
      const { object, revision: since } = this.at(key, revision)
      if (object !== undefined && selected(object)) stored.push({ key, revision: since, object })
    }
    return stored
  }

  /** Returns the events that a watch must deliver after revision `after`, up to and including revision `to`. */
  events(prefix: string, after: number, to: number, selected: Selected = everything): ExpectedEvent[] {
    const expected: ExpectedEvent[] = []
    for (const key of this.keys(prefix)) {
      const versions = this.#versions.get(key)!
      for (let i = lastUpTo(versions, after) + 1; i < versions.length && versions[i]!.revision <= to; i++) {
        const { revision, object } = versions[i]!
        const before = versions[i - 1]?.object
        const was = before !== undefined && selected(before)
        const is = object !== undefined && selected(object)
        if (is) expected.push({ type: was ? 'MODIFIED' : 'ADDED', key, revision })
        else if (was) expected.push({ type: 'DELETED', key, revision })
      }
    }
    return expected.sort((a, b) => a.revision - b.revision)
  }
}

/** Returns the index of the last version at or before `revision`, or -1 if there is none. */
function lastUpTo(versions: readonly Version[], revision: number): number {
  let i = versions.length - 1
  while (i >= 0 && versions[i]!.revision > revision) i--
  return i
}
