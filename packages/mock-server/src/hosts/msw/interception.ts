import type { RequestHandler } from 'msw'
import type * as experimental from 'msw/experimental'
import type { KubeServer } from '../../server/kube-server.ts'
import { onUnhandledFrame, type UnhandledRequest } from './unhandled.ts'

/** A running interception: the server, and what takes it down again. */
export interface InterceptedServer extends KubeServer {
  /** Adds handlers before all others, until {@link InterceptedServer.resetHandlers}. */
  use(...handlers: RequestHandler[]): void
  resetHandlers(): void
  /** Ends open watches, stops intercepting and closes the server. Idempotent. */
  close(): Promise<void>
}

/** What intercepts, however it does. */
export interface Interception {
  use(...handlers: RequestHandler[]): void
  resetHandlers(): void
  stop(): void | Promise<void>
}

/** Begins to intercept. */
export type Intercept = (handlers: RequestHandler[], unhandled: UnhandledRequest) => Promise<Interception>

type NetworkApi = typeof experimental
type Interceptors = ConstructorParameters<NetworkApi['InterceptorSource']>[0]['interceptors']

/**
 * Intercepts by MSW's network API. It is experimental: this is the one file that knows it.
 *
 * @throws Error when the installed msw is older than 3: there two networks silently take each other's requests
 */
export async function interceptWith(caller: string, interceptors: Interceptors): Promise<Intercept> {
  let cause: unknown
  const api: Partial<NetworkApi> = await import('msw/experimental').catch((error: unknown) => {
    cause = error
    return {}
  })
  const { defineNetwork, InterceptorSource, NetworkReadyState } = api
  // msw 2 has the others, from 2.13 on.
  if (defineNetwork === undefined || InterceptorSource === undefined || NetworkReadyState === undefined) {
    throw new Error(`${caller} needs msw 3; with msw 2 use kubeHandlers(server) in a set-up of your own`, { cause })
  }
  return async (handlers, unhandled) => {
    const network = defineNetwork({
      sources: [new InterceptorSource({ interceptors })],
      handlers,
      // MSW's log clones the response, and that clone would keep an abandoned watch from being cancelled.
      context: { quiet: true },
      onUnhandledFrame: onUnhandledFrame(unhandled),
    })
    await network.enable()
    return {
      use: (...added) => network.use(...added),
      resetHandlers: () => network.resetHandlers(),
      stop: () => network.disable() as void | Promise<void>,
    }
  }
}

/**
 * The server as its interception shows it.
 *
 * @param kept servers that go on when the interception ends; `server` itself is closed unless it is among them
 */
export function interceptedServer(
  server: KubeServer,
  interception: Interception,
  kept: readonly KubeServer[],
): InterceptedServer {
  let closing: Promise<void> | undefined
  const close = async (): Promise<void> => {
    // Streams outlive the network: they end first.
    if (!kept.includes(server)) await server.close()
    for (const other of kept) other.control.dropWatches()
    await interception.stop()
  }
  return Object.assign(Object.create(server) as KubeServer, {
    use: interception.use,
    resetHandlers: interception.resetHandlers,
    close: () => (closing ??= close()),
  })
}
