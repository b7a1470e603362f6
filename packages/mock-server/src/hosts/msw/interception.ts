import type { AnyHandler, RequestHandler } from 'msw'
import type * as experimental from 'msw/experimental'
import { yieldMacrotask } from '@freshread/core/apiserver'
import type { KubeServer } from '../../server/kube-server.ts'
import { beforePassthrough, bypassedRequests, type RequestRouter, type Route } from './router.ts'
import { useWrapper } from './socket-guard.ts'
import { checkUnhandledSocket, type Frame, type UnhandledPolicy } from './unhandled.ts'
import { releaseHandlers } from './websocket-handler.ts'

/** An HTTP handler, or one from `ws.link()`. */
// A user's wrapper reads its arguments as `RequestHandler[]`, so a union would not compile.
// oxlint-disable-next-line typescript/no-explicit-any
export type Handler = any

/** A server that receives intercepted requests. */
export interface InterceptedServer extends KubeServer {
  /** Adds handlers before all others, until {@link InterceptedServer.resetHandlers}. */
  use(...handlers: Handler[]): void
  /** Removes the handlers of `use()`. Any `next` handlers replace the `handlers` option, but not the mock server. */
  resetHandlers(...next: Handler[]): void
  /** Ends open watches, stops intercepting and closes the server. Idempotent. */
  close(): Promise<void>
}

/** What intercepts, however it does. */
export interface Interception {
  use(...handlers: AnyHandler[]): void
  resetHandlers(...next: AnyHandler[]): void
  listHandlers(): readonly AnyHandler[]
  stop(): void | Promise<void>
}

/** What one set-up intercepts. */
interface InterceptionTarget {
  readonly handlers: AnyHandler[]
  readonly unhandled: UnhandledPolicy | undefined
  readonly matches: Route['matches']
}

/** Starts intercepting. */
export type Intercept = (target: InterceptionTarget) => Promise<Interception>

type NetworkApi = typeof experimental
type Interceptors = ConstructorParameters<NetworkApi['InterceptorSource']>[0]['interceptors']

interface RequestSources {
  /** Supplies HTTP requests. */
  readonly router: RequestRouter
  readonly rank: Route['rank'] | undefined
  /** Supply anything else. */
  readonly interceptors?: Interceptors
  /** Receives a WebSocket handshake before the HTTP handlers. It never settles if it takes over the socket. */
  readonly onUpgrade?: (request: Request, handlers: readonly AnyHandler[]) => Promise<void>
}

/** Turns of the event loop that a client needs to put a request on its socket. */
const IN_FLIGHT_TURNS = 3

/**
 * Intercepts by MSW's network API. It is experimental: this is the one file that knows it.
 *
 * @throws Error when the installed msw is older than 3: there two networks silently take each other's requests
 */
export async function interceptWith(
  caller: string,
  { router, rank = () => 'explicit', interceptors = [], onUpgrade }: RequestSources,
): Promise<Intercept> {
  let cause: unknown
  const api: Partial<NetworkApi> = await import('msw/experimental').catch((error: unknown) => {
    cause = error
    return {}
  })
  const { defineNetwork, InterceptorSource, NetworkReadyState } = api
  // msw 2 has the others, from 2.13 on.
  if (defineNetwork === undefined || InterceptorSource === undefined || NetworkReadyState === undefined) {
    throw new Error(`${caller} needs msw 3; with msw 2, add kubeHandlers(server) to your own handlers`, { cause })
  }
  const { Relay } = await import('./relay.ts')
  return async ({ handlers, unhandled, matches }) => {
    const relay = new Relay()
    const unhandledFrames = new WeakMap<Request, Frame>()
    const network = defineNetwork({
      sources: [new InterceptorSource({ interceptors: [relay, ...interceptors] })],
      handlers,
      // MSW's log clones the response, and that clone would keep an abandoned watch from being cancelled.
      context: { quiet: true },
      onUnhandledFrame: async ({ frame }) => {
        const { request } = frame.data as { request?: Request }
        if (request === undefined) await checkUnhandledSocket(unhandled, frame)
        else unhandledFrames.set(request, frame)
      },
    })
    const removeRoute = router.add({
      rank,
      hasUnhandledPolicy: unhandled !== undefined,
      matches,
      async handle(event) {
        const { request } = event
        if (request.headers.get('upgrade')?.toLowerCase() === 'websocket')
          await onUpgrade?.(request, network.listHandlers())
        await relay.forward(event)
        const frame = unhandledFrames.get(request)
        if (frame === undefined || unhandled === undefined) return
        beforePassthrough(event, async () => {
          if (await unhandled(request, frame)) bypassedRequests.add(request)
        })
      },
    })
    await network.enable()
    return {
      use: (...added) => network.use(...added),
      resetHandlers: (...next) => network.resetHandlers(...next),
      listHandlers: () => network.listHandlers(),
      stop: async () => {
        removeRoute()
        await network.disable()
      },
    }
  }
}

/** Keeps the socket guard's wrapper beneath MSW's class. Without `seesSockets`, it warns of sockets that escape the user's policy. */
export function withSocketWrapper(intercept: Intercept, seesSockets = true): Intercept {
  return async (target) => {
    const release = useWrapper(seesSockets || target.unhandled === undefined ? 'wait' : 'warn')
    try {
      const interception = await intercept(target)
      return { ...interception, stop: () => Promise.resolve(interception.stop()).finally(release) }
    } catch (error) {
      release()
      throw error
    }
  }
}

/**
 * The server as its interception shows it.
 *
 * @param kept servers that go on when the interception ends; `server` itself is closed unless it is among them
 * @param serverHandlers the handlers of all these servers, which `resetHandlers` keeps
 */
export function interceptedServer(
  server: KubeServer,
  interception: Interception,
  kept: readonly KubeServer[],
  serverHandlers: readonly RequestHandler[],
): InterceptedServer {
  let closing: Promise<void> | undefined
  const close = async (): Promise<void> => {
    // A request that was started but not awaited must still end up here.
    await catchRequestsInFlight()
    // Streams outlive the network: they end first.
    if (!kept.includes(server)) await server.close()
    for (const other of kept) other.control.dropWatches()
    // So must the reconnect of a client whose watch has just ended.
    await catchRequestsInFlight()
    await interception.stop()
    releaseHandlers(serverHandlers)
  }
  const resetHandlers = (...given: unknown[]): void => {
    // As a callback, it receives other values, such as a test's context or a promise's result.
    const next = given.flat().filter((one) => 'predicate' in Object(one)) as AnyHandler[]
    if (next.length === 0) interception.resetHandlers()
    else interception.resetHandlers(...next, ...serverHandlers)
  }
  return Object.assign(Object.create(server) as KubeServer, {
    use: interception.use,
    // vitest parses a hook's parameters as fixtures, and a bound function shows none.
    resetHandlers: resetHandlers.bind(undefined),
    close: () => (closing ??= close()),
  })
}

async function catchRequestsInFlight(): Promise<void> {
  for (let turn = 0; turn < IN_FLIGHT_TURNS; turn++) await yieldMacrotask()
}
