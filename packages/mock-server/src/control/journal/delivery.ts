import type { BodyStream, KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import { isHalfClosed } from '../faults/half-close.ts'
import type { EntryDetails } from './details.ts'

/**
 * Records the facts that a response's status does not show: whether the client was still there, and how a long-running
 * stream ends. The caller must send the returned response instead of the original.
 */
export function trackDelivery(details: EntryDetails, { signal }: KubeRequest, response: KubeResponse): KubeResponse {
  if (signal.aborted || isHalfClosed.get(signal)?.()) details.isAbandoned = true
  const { body, isWatch, isFollowed, webSocket, watchError } = response
  if (!(isWatch || isFollowed || webSocket) || body === undefined || ArrayBuffer.isView(body)) return response
  details.isOpen = true
  const close = (): void => {
    details.isOpen = false
    details.watchError = watchError?.()
  }
  const tracked: BodyStream = {
    start: (sink) =>
      body.start({
        write: (chunk, onSent) => sink.write(chunk, onSent),
        end() {
          close()
          sink.end()
        },
        fail(error) {
          details.isBroken = true
          close()
          sink.fail(error)
        },
      }),
    drain: () => body.drain(),
    cancel() {
      close()
      body.cancel()
    },
  }
  return { ...response, body: tracked }
}
