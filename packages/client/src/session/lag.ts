import { isNewer } from '../protocol/resource-version.ts'

/** How long the one that asks again has to find out; a server says "not yet" after three seconds. */
const ASKING_MS = 5000
/** The longest for which nobody asks again. */
const MAX_FRESH_MS = 60_000
/**
 * What all reads of a resource know of a cache that said "not yet": while that is fresh they do not each wait for the
 * same again, but are read unpinned. Then one of them asks for all.
 */
export class Lag {
  /** The lowest pin that was refused; `undefined` while none is. */
  #version: string | undefined
  /** Milliseconds of the session's clock: since when it is behind, and from when on it may be asked again. */
  #since = 0
  #askAt = 0
  /** A pin was refused as such, and the same without it was not. */
  refusesPins = false

  /** Whether a read pinned at `version` would be told "not yet", as far as is known. If not, it is to be sent now. */
  isExpected(version: string | undefined, now: number): boolean {
    if (!this.#concerns(version)) return false
    if (now < this.#askAt) return true
    this.#askAt = now + ASKING_MS
    return false
  }

  /** A read pinned at `version` was told "not yet", and to come again in `hintMs`. Answers whether others were before. */
  refused(version: string, now: number, hintMs: number, sentAt: number = now): boolean {
    const isKnown = this.#concerns(version)
    if (this.#version === undefined) this.#since = sentAt
    if (!isKnown) this.#version = version
    // As long as it has taken so far: a cache that stays behind is asked ever more rarely.
    this.#askAt = now + Math.max(hintMs, Math.min(MAX_FRESH_MS, now - this.#since))
    return isKnown
  }

  /** A read pinned at `version` was answered. */
  answered(version: string | undefined): void {
    if (this.#concerns(version)) this.#version = undefined
  }

  #concerns(version: string | undefined): boolean {
    return this.#version !== undefined && !isNewer(this.#version, version)
  }
}
