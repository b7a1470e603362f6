import type { HttpRequestEvent } from '@mswjs/interceptors'
import { BlockedError } from './guard/blocked-error.ts'

/**
 * Gives the `error` event of a blocked XMLHttpRequest the error's message and code. axios reports that message, and a
 * session would otherwise take the event for an outage.
 */
export function explainBlockedXhr({ initiator, controller }: HttpRequestEvent): void {
  const errorWith = controller.errorWith.bind(controller)
  controller.errorWith = (error) => {
    if (error instanceof BlockedError) {
      const xhr = initiator as XMLHttpRequest
      const dispatch = xhr.dispatchEvent.bind(xhr)
      const { message, code } = error
      const dispatchEvent = (event: Event): boolean =>
        dispatch(event.type === 'error' ? Object.assign(event, { message, code }) : event)
      Object.defineProperty(xhr, 'dispatchEvent', { value: dispatchEvent, configurable: true, writable: true })
    }
    errorWith(error)
  }
}
