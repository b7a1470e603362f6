import type { KubeObject } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import { semanticEqual } from '../resources/fields.ts'

/**
 * Lets those see an object once more that others have changed after them: then all of admission's mutating plugins run
 * a second time (`apiserver: pkg/admission: ReinvocationContext`).
 */
export class Reinvocation {
  /** This is the second time, in which nobody is asked for the first time. */
  again = false
  /** There is somebody to ask once more. */
  wanted = false
  readonly #askers = new Map<string, Askers>()

  /** What one plugin has to remember. */
  of(plugin: string): Askers {
    let askers = this.#askers.get(plugin)
    if (askers === undefined) this.#askers.set(plugin, (askers = new Askers(this)))
    return askers
  }
}

/** Those whom one plugin asks, webhooks or policies, by names of its own. */
export class Askers {
  readonly #reinvocation: Reinvocation
  #seen = new Set<string>()
  readonly #due = new Set<string>()
  #left: unknown

  constructor(reinvocation: Reinvocation) {
    this.#reinvocation = reinvocation
  }

  /** Another plugin may have changed the object since. */
  begin(object: KubeObject | undefined): void {
    if (this.#reinvocation.again && !semanticEqual(this.#left, object)) this.#recall()
  }

  /** 0 the first time, 1 when some are asked again. */
  get round(): number {
    return this.#reinvocation.again ? 1 : 0
  }

  /** Whether somebody is not to be asked again. */
  skips(name: string): boolean {
    return this.#reinvocation.again && !this.#due.has(name)
  }

  /**
   * Notes who has been asked.
   *
   * @param curious wants to see what others change later on
   */
  asked(name: string, changed: boolean, curious: boolean): void {
    if (changed) this.changed()
    if (curious) this.#seen.add(name)
  }

  /** The object is not as those who were asked have seen it. */
  changed(): void {
    this.#recall()
    this.#reinvocation.wanted = true
  }

  end(object: KubeObject | undefined): void {
    this.#left = copyJSON(object)
  }

  #recall(): void {
    for (const name of this.#seen) this.#due.add(name)
    this.#seen = new Set()
  }
}
