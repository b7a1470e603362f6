import { abortable } from '../lib/deadline.ts'
import { nextSequence } from '../session/observations.ts'

interface SharedRequest<R> {
  readonly key: string
  readonly sentAt: number
  readonly result: Promise<R>
  readonly controller: AbortController
  callers: number
}

/** Lets concurrent callers share a consistent read, if it was sent late enough for them. */
export class SharedRequests<R> {
  readonly #inFlight = new Set<SharedRequest<R>>()
  readonly #latest = new Map<string, SharedRequest<R>>()

  /**
   * Joins the request for `key` or sends one. It is aborted when its last caller aborts.
   *
   * @param sentAfter the sequence number that the request must follow
   */
  async run(
    key: string,
    sentAfter: number,
    send: (signal: AbortSignal, sentAt: number) => Promise<R>,
    signal?: AbortSignal,
  ): Promise<R> {
    signal?.throwIfAborted()
    let request = this.#latest.get(key)
    if (!request || request.sentAt < sentAfter) {
      const controller = new AbortController()
      const sentAt = nextSequence()
      request = { key, sentAt, controller, result: send(controller.signal, sentAt), callers: 0 }
      this.#latest.set(key, request)
      this.#inFlight.add(request)
    }
    request.callers++
    try {
      return await abortable(request.result, signal)
    } finally {
      if (--request.callers === 0) {
        this.#forget(request)
        if (signal?.aborted) request.controller.abort(signal.reason)
      }
    }
  }

  abortAll(reason: Error): void {
    for (const request of this.#inFlight) {
      this.#forget(request)
      request.controller.abort(reason)
    }
  }

  #forget(request: SharedRequest<R>): void {
    this.#inFlight.delete(request)
    if (this.#latest.get(request.key) === request) this.#latest.delete(request.key)
  }
}
