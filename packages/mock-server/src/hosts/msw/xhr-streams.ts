/*
 * Works around two faults of MSW's XMLHttpRequest interceptor in a page:
 *
 * - It reports a chunk before it appends that chunk to `responseText`, so a watch's listener is always one event
 *   behind.
 * - It reads a failed body again in an endless loop, which freezes the tab.
 */
import type { HttpRequestEvent } from '@mswjs/interceptors'

/** Patches the mocked response to an XMLHttpRequest, so that it streams and fails like a network response. */
export function fixXhrStream({ initiator, controller }: HttpRequestEvent): void {
  const respondWith = controller.respondWith.bind(controller)
  controller.respondWith = (response) => {
    if (!response.body) return respondWith(response)
    let hasFailed = false
    correctEvents(initiator as XMLHttpRequest, () => hasFailed)
    const body = closingOnError(response.body, () => (hasFailed = true))
    respondWith(new Response(body, response))
  }
}

function closingOnError(body: ReadableStream<Uint8Array>, onError: () => void): ReadableStream<Uint8Array> {
  const reader = body.getReader()
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    const next = await reader.read().catch(() => void onError())
    if (next === undefined || next.done) controller.close()
    else controller.enqueue(next.value)
  }
  return new ReadableStream({ pull, cancel: (reason) => reader.cancel(reason) }, { highWaterMark: 0 })
}

function correctEvents(xhr: XMLHttpRequest, hasFailed: () => boolean): void {
  const dispatch = xhr.dispatchEvent.bind(xhr)
  const dispatchEvent = (event: Event): boolean => {
    if (xhr.readyState === xhr.LOADING) {
      // Delay the event by one microtask, after which MSW has appended this chunk but not yet received the next.
      void Promise.resolve().then(() => dispatch(event))
      return true
    }
    if (!hasFailed()) return dispatch(event)
    Object.defineProperties(xhr, { status: { value: 0 }, statusText: { value: '' } })
    return dispatch(event.type === 'load' ? new ProgressEvent('error') : event)
  }
  Object.defineProperty(xhr, 'dispatchEvent', { value: dispatchEvent, configurable: true, writable: true })
}
