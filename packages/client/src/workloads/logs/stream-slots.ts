import { abortable } from '../../lib/deadline.ts'

/** Limits the number of logs that are read at once. The others wait in order. */
export class StreamSlots {
  readonly #limit: number
  readonly #signal: AbortSignal
  readonly #waiting: (() => void)[] = []
  #onBlocked: (() => void) | undefined
  #used = 0
  #endless = 0

  /** @param onBlocked called once, when a log is waiting and running containers occupy every slot */
  constructor(limit: number, signal: AbortSignal, onBlocked: () => void) {
    this.#limit = limit
    this.#signal = signal
    this.#onBlocked = onBlocked
  }

  /** @param isEndless whether the stream lasts for as long as its container runs */
  async use<T>(isEndless: () => boolean, read: () => Promise<T>): Promise<T> {
    await this.#acquire()
    const endless = Number(isEndless())
    this.#endless += endless
    this.#reportIfBlocked()
    try {
      return await read()
    } finally {
      this.#endless -= endless
      const next = this.#waiting.shift()
      if (next) next()
      else this.#used--
    }
  }

  async #acquire(): Promise<void> {
    if (this.#used < this.#limit) return void this.#used++
    const turn = new Promise<void>((resolve) => this.#waiting.push(resolve))
    this.#reportIfBlocked()
    await abortable(turn, this.#signal)
  }

  #reportIfBlocked(): void {
    if (this.#waiting.length === 0 || this.#endless < this.#limit) return
    this.#onBlocked?.()
    this.#onBlocked = undefined
  }
}
