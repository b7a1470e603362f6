/** Tracks steps after which a replica may reconcile more keys, so that others can wait for them. */
export class Transitions {
  readonly #pending = new Set<Promise<void>>()

  /** Returns an idempotent function that ends the step. */
  begin(): () => void {
    let resolve: () => void
    const ended = new Promise<void>((given) => (resolve = given))
    this.#pending.add(ended)
    return () => {
      this.#pending.delete(ended)
      resolve()
    }
  }

  pending(): Promise<void>[] {
    return [...this.#pending]
  }
}
