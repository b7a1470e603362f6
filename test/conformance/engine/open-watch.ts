import type { CollectStep, TargetClock } from './scenario.ts'

/** A watch that collects events in the background while the scenario continues. */
export class OpenWatch {
  readonly events: unknown[] = []
  /** Whether the stream has ended. */
  ended = false
  readonly #abort: AbortController

  constructor(body: ReadableStream<Uint8Array> | null, abort: AbortController) {
    this.#abort = abort
    void this.#read(body)
  }

  async #read(body: ReadableStream<Uint8Array> | null): Promise<void> {
    try {
      for await (const event of jsonLines(body)) this.events.push(event)
    } catch {
      // The watch was aborted. Keep the events received so far.
    }
    this.ended = true
  }

  /**
   * Waits for `step.count` events, or for a quiet period if no count is set. A timeout or the stream's end also ends
   * the wait.
   */
  async gather(step: CollectStep, { now, sleep }: Pick<TargetClock, 'now' | 'sleep'>): Promise<void> {
    const deadline = now() + (step.timeoutMs ?? 5000)
    let seen = -1
    for (;;) {
      if (step.count !== undefined && this.events.length >= step.count) {
        // Wait a little longer, so that an unexpected extra event is collected too.
        await sleep(150)
        return
      }
      if (this.ended || now() > deadline) return
      if (step.count !== undefined) await sleep(10)
      else {
        if (seen === this.events.length) return
        seen = this.events.length
        await sleep(step.quietMs ?? 400)
      }
    }
  }

  close(): void {
    this.#abort.abort()
  }
}

async function* jsonLines(body: ReadableStream<Uint8Array> | null): AsyncGenerator<unknown> {
  const decoder = new TextDecoder()
  let rest = ''
  for await (const chunk of body ?? []) {
    rest += decoder.decode(chunk, { stream: true })
    for (let end; (end = rest.indexOf('\n')) >= 0;) {
      const line = rest.slice(0, end).trim()
      rest = rest.slice(end + 1)
      if (line) yield JSON.parse(line)
    }
  }
  if (rest.trim()) yield { $unparsed: rest }
}
