/** Most requests of one client that begin in one turn of the event loop. */
const AT_ONCE = 8

/** Spreads what one client asks for at once over turns of the event loop: others are answered in between. */
export class Turns {
  #begun = 0
  readonly #waiting: (() => void)[] = []

  /** Begins now, or when those before have had their turn. */
  take(begin: () => void): void {
    if (this.#begun === AT_ONCE) return void this.#waiting.push(begin)
    if (this.#begun++ === 0) setImmediate(() => this.#next())
    begin()
  }

  #next(): void {
    this.#begun = 0
    for (const begin of this.#waiting.splice(0, AT_ONCE)) this.take(begin)
  }
}
