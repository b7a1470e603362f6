import { FetchRequest } from '@mswjs/interceptors'

/**
 * Makes MSW's request class keep the headers of a WebSocket handshake. Returns a function that undoes the change.
 *
 * happy-dom's `Request` drops the headers that a page may not set, such as `Upgrade`, and MSW creates every intercepted
 * request with it. A handshake would then look like a plain GET.
 */
export function keepHandshakeHeaders(): () => void {
  const Base = Object.getPrototypeOf(FetchRequest) as typeof Request
  if (new Base('http://localhost', { headers: { upgrade: 'websocket' } }).headers.has('upgrade')) return () => undefined
  const Keeping = new Proxy(Base, {
    construct(_, args: ConstructorParameters<typeof Request>, newTarget) {
      const request = Reflect.construct(Base, args, newTarget) as Request
      const given = new Headers(args[1]?.headers)
      if (given.has('sec-websocket-key'))
        for (const [name, value] of given) request.headers.set(name.toLowerCase(), value)
      return request
    },
  })
  Object.setPrototypeOf(FetchRequest, Keeping)
  return () => void Object.setPrototypeOf(FetchRequest, Base)
}
