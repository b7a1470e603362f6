import { pod } from '../informer/pod.ts'

const EVENT_INTERVAL_MS = 10

/** A stand-in for an API server with one list and one watch. */
export class PodFeed {
  readonly #count: number
  readonly #watch = Promise.withResolvers<ReadableStreamDefaultController<Uint8Array>>()

  constructor(count: number) {
    this.#count = count
  }

  readonly fetch = async (url: string): Promise<Response> => {
    if (url.includes('watch=true')) return new Response(new ReadableStream({ start: this.#watch.resolve }))
    const indexes = Array.from({ length: this.#count }, (_, index) => String(index)).sort()
    const items = indexes.map((index) => pod(Number(index), 1, false))
    return Response.json({ kind: 'PodList', apiVersion: 'v1', metadata: { resourceVersion: '1' }, items })
  }

  /** Sends events on a fixed schedule. Of every ten, one adds a pod, one deletes a pod and eight modify one. */
  async send(events: number): Promise<void> {
    const watch = await this.#watch.promise
    const sent = Array.from({ length: events }, async (_, number) => {
      await new Promise((resolve) => setTimeout(resolve, number * EVENT_INTERVAL_MS))
      const type = ['ADDED', 'DELETED'][number % 10] ?? 'MODIFIED'
      // A prime stride visits each pod at most once.
      const index = type === 'ADDED' ? this.#count + number : (number * 7919) % this.#count
      watch.enqueue(new TextEncoder().encode(`${JSON.stringify({ type, object: pod(index, number + 2, false) })}\n`))
    })
    await Promise.all(sent)
  }
}
