import type { KubeObject, KV, KVEvent } from '@freshread/core'

/** What a key held from one revision on: an object, or nothing. */
export interface Version {
  readonly revision: number
  readonly object: KubeObject | undefined
}

/** One object of a collection at some revision. */
export interface Held {
  readonly key: string
  readonly revision: number
  readonly object: KubeObject
}

/** One event that a watch must tell. */
export interface Told {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
  readonly key: string
  readonly revision: number
}

/** Which objects a selector means. */
export type Selected = (object: KubeObject) => boolean

const everything: Selected = () => true

/** What a storage held at each of its revisions: the truth that answers are held against. */
export class StorageHistory {
  readonly #versions = new Map<string, Version[]>()
  #revision: number

  constructor(revision: number = 0) {
    this.#revision = revision
  }

  /** The last revision heard of. */
  get revision(): number {
    return this.#revision
  }

  /**
   * Writes down all that is committed in a storage from its first revision on; ends when the storage does, or
   * is restored.
   */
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

  /** Writes down one change. Changes come in the order of their revisions. */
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

  /** The history of a storage that was taken back to `revision` by a restored backup. */
  restoredTo(revision: number): StorageHistory {
    const restored = new StorageHistory(revision)
    for (const [key, versions] of this.#versions) {
      const kept = versions.filter((version) => version.revision <= revision)
      if (kept.length > 0) restored.#versions.set(key, kept)
    }
    return restored
  }

  /** What a key held at a revision. */
  at(key: string, revision: number): Version {
    const versions = this.#versions.get(key) ?? []
    return versions[lastUpTo(versions, revision)] ?? { revision: 0, object: undefined }
  }

  /**
   * The first revision from `from` to `to` at which a key was in a version (`undefined`: absent); `undefined` when
   * there is none, so that nobody can have seen it then.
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

  /** The first change of a key after one revision and up to another. */
  firstChange(key: string, after: number, to: number): Version | undefined {
    const versions = this.#versions.get(key) ?? []
    const next = versions[lastUpTo(versions, after) + 1]
    return next !== undefined && next.revision <= to ? next : undefined
  }

  /** Keys that begin so and ever held something. */
  keys(prefix: string): string[] {
    return [...this.#versions.keys()].filter((key) => key.startsWith(prefix))
  }

  /** A collection as it was at a revision, in the order of lists. */
  list(prefix: string, revision: number, selected: Selected = everything): Held[] {
    const held: Held[] = []
    for (const key of this.keys(prefix).sort()) {
      const { object, revision: since } = this.at(key, revision)
      if (object !== undefined && selected(object)) held.push({ key, revision: since, object })
    }
    return held
  }

  /** What a watch of a collection tells after one revision and up to another. */
  events(prefix: string, after: number, to: number, selected: Selected = everything): Told[] {
    const told: Told[] = []
    for (const key of this.keys(prefix)) {
      const versions = this.#versions.get(key)!
      for (let i = lastUpTo(versions, after) + 1; i < versions.length && versions[i]!.revision <= to; i++) {
        const { revision, object } = versions[i]!
        const before = versions[i - 1]?.object
        const was = before !== undefined && selected(before)
        const is = object !== undefined && selected(object)
        if (is) told.push({ type: was ? 'MODIFIED' : 'ADDED', key, revision })
        else if (was) told.push({ type: 'DELETED', key, revision })
      }
    }
    return told.sort((a, b) => a.revision - b.revision)
  }
}

/** Index of the last version that is not newer than `revision`; -1 when all are. */
function lastUpTo(versions: readonly Version[], revision: number): number {
  let i = versions.length - 1
  while (i >= 0 && versions[i]!.revision > revision) i--
  return i
}
