import { transferableAbortController } from 'node:util'
import { BroadcastChannel } from 'node:worker_threads'
import { toHttpUrl } from '../../websocket.ts'

/**
 * Lets jsdom's sockets for mocked URLs fire `open`. Returns a function that undoes the change.
 *
 * From version 28, jsdom wraps undici's socket, which creates that event with the global `Event` class. vitest has replaced
 * that class with jsdom's, so the socket's base class, Node's `EventTarget`, would throw.
 */
export function acceptForeignEvents(isMocked: (url: URL) => boolean): () => void {
  const NodeEvent = nodeEventClass()
  if (globalThis.Event === NodeEvent) return () => undefined
  const { prototype } = Object.getPrototypeOf(BroadcastChannel) as typeof EventTarget
  const original = Reflect.get(prototype, 'dispatchEvent')
  const converting = new Proxy(original, {
    apply(_, target: EventTarget, [event]: [Event]) {
      const isForeign = event instanceof Event && event.type === 'open' && isMockedSocket(target, isMocked)
      return Reflect.apply(original, target, [isForeign ? new NodeEvent('open') : event])
    },
  })
  prototype.dispatchEvent = converting
  return () => {
    if (prototype.dispatchEvent === converting) prototype.dispatchEvent = original
  }
}

function isMockedSocket(target: EventTarget, isMocked: (url: URL) => boolean): boolean {
  return (
    Object.prototype.toString.call(target) === '[object WebSocket]' && isMocked(toHttpUrl((target as WebSocket).url))
  )
}

/** No module exports this class, so it is taken from one of Node's own events. */
function nodeEventClass(): typeof Event {
  const controller = transferableAbortController()
  let found!: typeof Event
  controller.signal.addEventListener('abort', ({ constructor }) => (found = constructor as typeof Event))
  controller.abort()
  return found
}
