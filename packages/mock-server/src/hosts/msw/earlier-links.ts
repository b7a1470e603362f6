/*
 * MSW stops at the first HTTP handler that responds, but runs every matching WebSocket handler independently. To let a
 * user's `ws.link()` take precedence anyway, this file records whether one of the user's handlers has already matched a
 * connection.
 *
 * The manual promises that precedence for all of a user's handlers. The result depends on MSW's order of calls, so do not
 * build more on it: users can also exclude a socket with `baseUrl`.
 */
import type { WebSocketHandler } from 'msw'

type Client = Parameters<WebSocketHandler['run']>[0]['client']

/** Records how the user's handlers treated one connection before the mock server's handler ran. */
export interface EarlierLinks {
  /** Whether any of those handlers matches the connection. A match does not imply that the handler will send anything. */
  matches: Promise<boolean>
  /** Whether a handler has sent a message to the client. */
  hasSent: boolean
}

interface Patch {
  readonly observers: Set<symbol>
  restore(): void
}

const patches = new WeakMap<WebSocketHandler, Patch>()
const byClient = new WeakMap<Client, EarlierLinks>()

/**
 * Patches the prototype of MSW's WebSocket handlers to record which connections the user's handlers match. The handlers
 * behave as before. Returns an idempotent function that stops recording. The patch is removed once every caller has
 * stopped.
 */
export function observeLinks(prototype: WebSocketHandler, isOwn: (handler: WebSocketHandler) => boolean): () => void {
  const patch = patches.get(prototype) ?? applyPatch(prototype, isOwn)
  const observer = Symbol('observer')
  patch.observers.add(observer)
  return () => {
    if (patch.observers.delete(observer) && patch.observers.size === 0) patch.restore()
  }
}

function applyPatch(prototype: WebSocketHandler, isOwn: (handler: WebSocketHandler) => boolean): Patch {
  const unpatched = Reflect.get(prototype, 'run')
  const method = new Proxy(unpatched, {
    apply(original, handler: WebSocketHandler, args: [{ client?: Client }]) {
      const { client } = args[0]
      if (client === undefined || isOwn(handler)) return Reflect.apply(original, handler, args)
      const links = linksOf(client)
      const result: unknown = Reflect.apply(original, handler, args)
      // A handler that throws counts as a match. MSW itself reports the error.
      links.matches = Promise.all([links.matches, result]).then(
        (all) => all.some(Boolean),
        () => true,
      )
      return result
    },
  })
  prototype.run = method
  const restore = (): void => {
    // If other code has patched the method after us, restoring the original would undo that patch too, so do nothing.
    if (prototype.run !== method) return
    prototype.run = unpatched
    patches.delete(prototype)
  }
  const patch = { observers: new Set<symbol>(), restore }
  patches.set(prototype, patch)
  return patch
}

/**
 * Returns the record of the user's handlers that have run for a connection, or undefined if none of them matched. Call
 * this function before MSW runs the next handler, so that only earlier handlers count.
 */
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
