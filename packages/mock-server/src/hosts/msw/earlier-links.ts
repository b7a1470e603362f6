/*
 * MSW stops at the first HTTP handler that responds, but runs every matching WebSocket handler independently. So that a
 * user's `ws.link()` can take precedence, the mock server observes the public methods of the user's handlers.
 *
 * The result depends on timing, so this file exists only for backward compatibility. Do not extend it: users can exclude
 * a socket with `baseUrl` instead.
 */
import type { WebSocketHandler } from 'msw'

type Client = Parameters<WebSocketHandler['run']>[0]['client']

/** The effect on one connection of the user's handlers that ran before the mock server's handler. */
export interface EarlierLinks {
  /** Whether any of those handlers matches the connection. A matching handler may only listen, and never respond. */
  matches: Promise<boolean>
  /** Whether a message has been sent to the client. */
  hasSent: boolean
}

interface Patch {
  readonly observers: Set<symbol>
  restore(): void
}

const patches = new WeakMap<WebSocketHandler, Patch>()
const byClient = new WeakMap<Client, EarlierLinks>()

/**
 * Starts to record which connections the user's handlers match, without changing their behaviour. Returns an idempotent
 * function that stops it. The prototype is restored when its last observer has stopped.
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
  // Older versions of msw 2 have no run(), and pass the connection to the predicate in an event.
  const name = prototype.run === undefined ? 'predicate' : 'run'
  const unpatched = prototype[name]
  const method = new Proxy(unpatched, {
    apply(original, handler: WebSocketHandler, args: [{ client?: Client; event?: MessageEvent<{ client: Client }> }]) {
      const client = args[0].client ?? args[0].event?.data.client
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
  Object.assign(prototype, { [name]: method })
  const restore = (): void => {
    // If other code has patched the method since, restoring the original would remove that patch, so leave it in place.
    if (prototype[name] !== method) return
    Object.assign(prototype, { [name]: unpatched })
    patches.delete(prototype)
  }
  const patch = { observers: new Set<symbol>(), restore }
  patches.set(prototype, patch)
  return patch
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
