import { yieldMacrotask } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'

/**
 * Lets long lists be made in turns of the event loop of their own. Who asks for something else meanwhile waits for one of
 * them, and not for all that many clients want at once.
 */
export class LongLists {
  readonly #long = new WeakSet<Resource>()
  readonly #waiting: (() => void)[] = []
  #isTaken = false

  /** A list of this resource was long: so are the next ones, most likely. */
  note(resource: Resource): void {
    this.#long.add(resource)
  }

  /** Resolves when a list of this resource may be made; `undefined` when that is now. */
  turn(resource: Resource): Promise<void> | undefined {
    if (!this.#long.has(resource)) return undefined
    if (this.#isTaken) return new Promise((resolve) => this.#waiting.push(resolve))
    this.#isTaken = true
    void this.#pass()
    return undefined
  }

  async #pass(): Promise<void> {
    await yieldMacrotask()
    const next = this.#waiting.shift()
    this.#isTaken = next !== undefined
    if (next === undefined) return
    next()
    void this.#pass()
  }
}
