/*
 * MSW stops at the first HTTP handler that responds, but runs every WebSocket handler that matches, and tells none of them
 * about the others. To give way to a user's `ws.link()`, the mock server observes the handlers' public methods.
 */
import type { WebSocketHandler } from 'msw'

type Client = Parameters<WebSocketHandler['run']>[0]['client']

/** What the handlers before the mock server's have done with one connection. */
export interface EarlierLinks {
  /** Whether one of them matches the connection. It may only be listening. */
  matches: Promise<boolean>
  /** Whether a message has been sent to the client. */
  hasSent: boolean
}

const observed = new WeakSet<WebSocketHandler>()
const byClient = new WeakMap<Client, EarlierLinks>()

/** Starts to record which connections the user's handlers match. It does not change their behaviour. Idempotent. */
export function observeLinks(prototype: WebSocketHandler, isOwn: (handler: WebSocketHandler) => boolean): void {
  if (observed.has(prototype)) return
  observed.add(prototype)
  // Older versions of msw 2 have no run(), and pass the connection to the predicate in an event.
  const name = prototype.run === undefined ? 'predicate' : 'run'
  const method = new Proxy(prototype[name], {
    apply(original, handler: WebSocketHandler, args: [{ client?: Client; event?: MessageEvent<{ client: Client }> }]) {
      const client = args[0].client ?? args[0].event?.data.client
      if (client === undefined || isOwn(handler)) return Reflect.apply(original, handler, args)
      const links = linksOf(client)
      const result: unknown = Reflect.apply(original, handler, args)
      // MSW reports a handler's error.
      links.matches = Promise.all([links.matches, result]).then(
        (all) => all.some(Boolean),
        () => true,
      )
      return result
    },
  })
  Object.assign(prototype, { [name]: method })
}

/** Returns undefined if no earlier handler matches the connection. Call it before MSW runs the next handler. */
export async function earlierLinks(client: Client): Promise<EarlierLinks | undefined> {
  const links = byClient.get(client)
  return (await links?.matches) ? links : undefined
}

function linksOf(client: Client): EarlierLinks {
  const known = byClient.get(client)
  if (known !== undefined) return known
  const links = { matches: Promise.resolve(false), hasSent: false }
  const send = client.send.bind(client)
  client.send = (data) => {
    links.hasSent = true
    send(data)
  }
  byClient.set(client, links)
  return links
}
