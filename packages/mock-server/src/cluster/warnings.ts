import { printWarning } from '../lib/terminal.ts'

/** Prints each of the cluster's warnings once, however many replicas and restarts repeat it. */
export class Warnings {
  readonly #printed = new Set<string>()

  /** @param key identifies the warning's cause. A later call with an equal key prints nothing */
  once(key: readonly unknown[], message: string): void {
    const id = JSON.stringify(key)
    if (this.#printed.has(id)) return
    this.#printed.add(id)
    printWarning(`FreshRead cluster: ${message}`)
  }
}
