const TICK_MS = 1000
/** Counts ticks instead of time, because an open dialog or a sleeping computer stops the page, and not the server. */
const MAX_SILENT_TICKS = 8

/** Notices a server that keeps its connections open but does not respond, as when it is suspended or in a debugger. */
export class Watchdog {
  #lost = new AbortController()
  #silentTicks = 0

  /** @param probe sends a request that no fault or cache can delay */
  constructor(probe: (signal: AbortSignal) => Promise<unknown>) {
    setInterval(() => {
      if (++this.#silentTicks === 2) probe(this.#lost.signal).then(this.reset, this.reset)
      if (this.#silentTicks < MAX_SILENT_TICKS) return
      this.#lost.abort(new Error('The server did not respond.'))
      this.#lost = new AbortController()
      this.reset()
    }, TICK_MS)
  }

  /** Records a response. */
  readonly reset = (): void => void (this.#silentTicks = 0)

  /** Returns a signal that aborts with `signal`, or when the server has been silent for too long. */
  guard(signal?: AbortSignal | null): AbortSignal {
    return signal ? AbortSignal.any([signal, this.#lost.signal]) : this.#lost.signal
  }
}
