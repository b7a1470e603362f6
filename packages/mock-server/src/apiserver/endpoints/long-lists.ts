import { yieldMacrotask } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'

/**
 * Runs large list requests one at a time, each in its own turn of the event loop. When many clients list at once, other
 * requests then wait for one list rather than for all of them.
 */
export class LongLists {
  readonly #long = new WeakSet<Resource>()
  readonly #waiting: (() => void)[] = []
  #isBusy = false

  /** Records that a list of this resource returned many items. Later lists of the resource then wait for their turn. */
  note(resource: Resource): void {
    this.#long.add(resource)
  }

  /** Returns a promise that resolves when a list of this resource may run, or `undefined` if it may run now. */
  turn(resource: Resource): Promise<void> | undefined {
    if (!this.#long.has(resource)) return undefined
    if (this.#isBusy) return new Promise((resolve) => this.#waiting.push(resolve))
    this.#isBusy = true
    void this.#releaseNext()
    return undefined
  }

  async #releaseNext(): Promise<void> {
    await yieldMacrotask()
    const next = this.#waiting.shift()
    this.#isBusy = next !== undefined
    if (next === undefined) return
    next()
    void this.#releaseNext()
  }
}
