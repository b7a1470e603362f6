// Provides features that have no API in undici, the library behind Node's fetch and WebSocket. This file uses undici's
// documented diagnostics channels and four private members: a Request's dispatcher, a dispatched request's
// `bodyTimeout`, an Agent's options and the global dispatcher's slot. Other runtimes are unaffected.
import { nodeModule } from '../../lib/platform.ts'
import { asksForStream } from '../../protocol/request-path.ts'

type Channels = Record<'subscribe' | 'unsubscribe', (name: string, listener: (message: never) => void) => void>

interface DispatchedRequest {
  readonly path: string
  readonly upgrade: unknown
  bodyTimeout?: number | undefined
}

function subscribe<Message>(name: `undici:${string}`, listener: (message: Message) => void): () => void {
  const channels = nodeModule<Channels>('node:diagnostics_channel')
  channels?.subscribe(name, listener)
  return () => channels?.unsubscribe(name, listener)
}

function onRequest(listener: (request: DispatchedRequest) => void): () => void {
  return subscribe<{ request: DispatchedRequest }>('undici:request:create', ({ request }) => listener(request))
}

/** Opens a watch or a log stream at `path` without undici's timeout, which ends a body after 300 quiet seconds. */
export function withoutBodyTimeout<T>(path: string, open: () => Promise<T>): Promise<T> {
  const unsubscribe = onRequest((request) => {
    if (request.path.includes(path) && asksForStream(request.path)) request.bodyTimeout = 0
  })
  return open().finally(unsubscribe)
}

/** The part of `net.Socket` that is used. */
export interface TcpSocket {
  readonly localPort?: number
  readonly alpnProtocol?: unknown
  on(event: 'resume', listener: () => void): void
  pause(): void
  resume(): void
  destroy(): void
}

/** Finds an undici WebSocket's TCP socket. Call it while the WebSocket is connecting. It resolves after `handshake`. */
export async function findTcpSocket(webSocket: object, handshake: Promise<unknown>): Promise<TcpSocket | undefined> {
  const candidates: TcpSocket[] = []
  let found: TcpSocket | undefined
  const subscriptions = [
    subscribe<{ request: DispatchedRequest; socket: TcpSocket }>('undici:client:sendHeaders', ({ request, socket }) => {
      // Skip HTTP/2 connections, because they carry other requests too.
      if (request.upgrade && socket.alpnProtocol !== 'h2') candidates.push(socket)
    }),
    subscribe<{ address?: { port?: number }; websocket?: object }>(
      'undici:websocket:open',
      ({ address, websocket }) => {
        if (websocket === webSocket)
          found = candidates.findLast(({ localPort }) => localPort && localPort === address?.port)
      },
    ),
  ]
  try {
    await handshake
    return found
  } finally {
    candidates.length = 0
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}

/** undici 6 keeps a Request's dispatcher under a symbol that `clone()` drops, so a retry would bypass it. */
export function refuseOldRequest(request: Request): void {
  if (symbolProperty(request, 'dispatcher'))
    throw new TypeError("FreshRead: this Request's undici is too old; upgrade it, or pass the dispatcher to fetch")
}

function symbolProperty(object: object, name: string): unknown {
  const key = Object.getOwnPropertySymbols(object).find(({ description }) => description === name)
  return key && Reflect.get(object, key)
}

/** The value of undici 8's `getGlobalDispatcher()`, without a dependency on undici. */
export function globalDispatcher(): object | undefined {
  return Reflect.get(globalThis, Symbol.for('undici.globalDispatcher.2')) as object | undefined
}

interface AgentOptions {
  readonly connect?: object | (() => void) | undefined
  /** The application's custom factory, or `undefined` if the Agent uses undici's default. */
  readonly factory: unknown
}

/**
 * Returns the options that an undici Agent was created with. Returns `undefined` if they cannot be read, or the
 * dispatcher is not a plain Agent. Callers then treat the dispatcher as opaque, which is slower but correct.
 */
export function plainAgentOptions(agent: { readonly dispatch?: unknown }): AgentOptions | undefined {
  const { dispatch } = Object.getPrototypeOf(agent) as typeof agent
  if (agent.constructor.name !== 'Agent' || agent.dispatch !== dispatch) return undefined
  const [options, factory] = [symbolProperty(agent, 'options'), symbolProperty(agent, 'factory')]
  if (!options || typeof factory !== 'function') return undefined
  return { ...options, factory: factory.name === 'defaultFactory' ? undefined : factory }
}

type DispatcherStorage = 'none' | 'private' | 'unreadable'

const storageByClass = new WeakMap<object, DispatcherStorage>()

export function acceptsDispatcher(request: Request): boolean {
  let accepted = false
  const probe = Object.defineProperty({}, 'dispatcher', { get: () => void (accepted = true) })
  Reflect.construct(request.constructor, [request.url, probe])
  return accepted
}

/** Finds out how the request's class stores a dispatcher, by constructing a sample Request once per class. */
export function dispatcherStorage(request: Request): DispatcherStorage {
  const check = (): DispatcherStorage => {
    if (!acceptsDispatcher(request)) return 'none'
    const dispatcher = {}
    const sample = Reflect.construct(request.constructor, [request.url, { dispatcher }]) as Request
    return privateDispatcher(sample) === dispatcher ? 'private' : 'unreadable'
  }
  return storageByClass.getOrInsertComputed(request.constructor, check)
}

interface Inspector {
  readonly Session: new () => { connect(): void; post(method: string, params: object): void; disconnect(): void }
  freshRead?: { readonly request: Request; dispatcher?: unknown }
}

/**
 * Reads a Request's dispatcher, so that a copy with another URL can use it. It is a `#private`
 * field, which only V8's inspector can read. An in-process inspector session is synchronous and opens no port.
 */
export function privateDispatcher(request: Request): unknown {
  const slot: Inspector['freshRead'] = { request }
  try {
    const inspector = nodeModule<Inspector>('node:inspector')!
    const session = new inspector.Session()
    session.connect()
    // Pass the request to the inspector on the module object. A global would not work, because a test runner's sandbox
    // has its own `globalThis`.
    inspector.freshRead = slot
    const shared = "process.getBuiltinModule('node:inspector').freshRead"
    session.post('Runtime.evaluate', {
      expression: `void (${shared}.dispatcher = ${shared}.request.#dispatcher)`,
      // REPL mode lets the expression read `#private` fields, as in a debugger's console.
      replMode: true,
      silent: true,
    })
    delete inspector.freshRead
    session.disconnect()
  } catch {
    // Node's permission model forbids the inspector. dispatcherStorage() then reports `unreadable`.
  }
  return slot.dispatcher
}
