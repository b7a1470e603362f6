import { yieldMacrotask } from '@freshread/core/apiserver'

/** At most this many requests from one connection start in each event loop iteration. */
const MAX_STARTS_PER_TURN = 8

/** Spreads a burst of requests over event loop iterations, so that one connection cannot starve the others. */
export class RequestPacer {
  #begun = 0
  readonly #waiting: (() => void)[] = []

  schedule(begin: () => void): void {
    if (this.#begun === MAX_STARTS_PER_TURN) return void this.#waiting.push(begin)
    if (this.#begun++ === 0) void yieldMacrotask().then(() => this.#next())
    begin()
  }

  #next(): void {
    this.#begun = 0
    for (const begin of this.#waiting.splice(0, MAX_STARTS_PER_TURN)) this.schedule(begin)
  }
}
