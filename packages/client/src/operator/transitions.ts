/** Tracks pending changes of leadership, such as an attempt to acquire a Lease, so that callers can wait for them. */
export class Transitions {
  readonly #pending = new Set<Promise<void>>()

  /** Starts a transition, and returns an idempotent function that ends it. */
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
