import type { KeyValue } from '../kv.ts'

/** A version of a key: a value, or the tombstone of a delete. */
export interface KeyVersion extends KeyValue {
  readonly deleted: boolean
}

/** The uncompacted versions of one key, oldest first (etcd: `server/storage/mvcc: keyIndex`). */
export class KeyHistory {
  readonly key: string
  #versions: KeyVersion[]

  constructor(key: string, versions: KeyVersion[] = []) {
    this.key = key
    this.#versions = versions
  }

  /** The value the key has now. */
  get current(): KeyVersion | undefined {
    const last = this.#versions.at(-1)
    return last === undefined || last.deleted ? undefined : last
  }

  /** Returns the key's value as of `revision`, which must not be compacted. */
  at(revision: number): KeyVersion | undefined {
    const versions = this.#versions
    let low = 0
    let high = versions.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if (versions[middle]!.modRevision <= revision) low = middle + 1
      else high = middle
    }
    const found = versions[low - 1]
    return found === undefined || found.deleted ? undefined : found
  }

  add(version: KeyVersion): void {
    // Most keys have only one version. A one-item array literal saves memory, because V8 allocates 17 slots on the
    // first push to an empty array.
    if (this.#versions.length === 0) this.#versions = [version]
    else this.#versions.push(version)
  }

  /** Drops the versions that no read at `revision` or later can return. Returns whether any versions remain. */
  compact(revision: number): boolean {
    const versions = this.#versions
    let keep = 0
    while (keep + 1 < versions.length && versions[keep + 1]!.modRevision <= revision) keep++
    const first = versions[keep]
    if (first !== undefined && first.deleted && first.modRevision <= revision) keep++
    if (keep > 0) this.#versions = versions.slice(keep)
    return this.#versions.length > 0
  }

  /** Removes the newest version. Returns whether any versions remain. */
  dropLast(): boolean {
    this.#versions.pop()
    return this.#versions.length > 0
  }

  copy(): KeyHistory {
    return new KeyHistory(this.key, this.#versions.slice())
  }
}
