import { abortable } from '../../../src/lib/deadline.ts'
import { lineBatches } from '../../../src/protocol/json-lines.ts'

/** A network that holds every response and watch event until the test delivers it. */
export class HeldNetwork {
  readonly #send: (request: Request) => Promise<Response>
  readonly #responses: (() => void)[] = []
  readonly #events: (() => void)[] = []

  constructor(send: (request: Request) => Promise<Response>) {
    this.#send = send
  }

  get isIdle(): boolean {
    return this.#responses.length + this.#events.length === 0
  }

  readonly fetch = async (request: Request): Promise<Response> => {
    const response = await this.#send(request)
    if (new URL(request.url).searchParams.has('watch')) return this.#holdEvents(response)
    const body = await response.text()
    await abortable(new Promise<void>((resolve) => this.#responses.push(resolve)), request.signal)
    return new Response(body, response)
  }

  /** Delivers the held response at `index`, so that a test can reorder responses. */
  deliverResponse(index: number): void {
    this.#responses.splice(index % this.#responses.length, 1)[0]?.()
  }

  /** Delivers the oldest held watch event. Events are never reordered. */
  deliverEvent(): void {
    this.#events.shift()?.()
  }

  #holdEvents(response: Response): Response {
    let isOpen = true
    const start = async (body: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
      try {
        for await (const lines of lineBatches(response.body!)) {
          for (const line of lines) this.#events.push(() => isOpen && body.enqueue(new TextEncoder().encode(line)))
        }
      } finally {
        isOpen = false
      }
      body.close()
    }
    return new Response(new ReadableStream({ start, cancel: () => void (isOpen = false) }), response)
  }
}
