import type { HttpRequestEvent } from '@mswjs/interceptors'
import { toError } from '@freshread/core/apiserver'
import { isAllowedCluster } from './allowed-clusters.ts'

/**
 * - `explicit`: a server from `setupKubeServer()`, or from a test that uses `kube`.
 * - `implicit`: the server of a vitest test that does not use `kube`. It comes after the explicit ones.
 * - `guard`: receives the requests that no server has handled.
 * - `abandoned`: the server of a finished test that vitest did not tear down. It receives no requests.
 */
export type RouteRank = 'explicit' | 'implicit' | 'guard' | 'abandoned'

/** One consumer of intercepted requests. */
export interface Route {
  rank(): RouteRank
  /** Whether the user has set a policy for unhandled requests. */
  readonly hasUnhandledPolicy?: boolean
  /** Whether `url` belongs to a cluster of this route. */
  matches(url: URL): boolean
  /** Responds through the event's controller, or leaves the request pending. */
  handle(event: HttpRequestEvent): void | Promise<void>
}

/** Requests that the user sends to the network on purpose, and that the guard therefore lets pass. */
export const bypassedRequests: WeakSet<Request> = new WeakSet()

/** Shares one set of global patches among all set-ups, because MSW can apply each patch only once. */
export class RequestRouter {
  /** Whether a mock server that these patches cannot see, such as one behind a service worker, covers a URL. */
  readonly isMockedLater: ((url: string) => Promise<boolean>) | undefined
  readonly #install: (router: RequestRouter) => () => void
  #uninstall: (() => void) | undefined
  /** Newest first. */
  #routes: readonly Route[] = []

  /** @param install starts passing requests to {@link dispatch}, and returns the function that stops it */
  constructor(install: (router: RequestRouter) => () => void, isMockedLater?: RequestRouter['isMockedLater']) {
    this.isMockedLater = isMockedLater
    this.#install = install
  }

  /** Returns an idempotent function that removes the route. */
  add(route: Route): () => void {
    this.#uninstall ??= this.#install(this)
    this.#routes = [route, ...this.#routes]
    return () => {
      this.#routes = this.#routes.filter((other) => other !== route)
      if (this.#routes.length > 0) return
      this.#uninstall?.()
      this.#uninstall = undefined
    }
  }

  get hasServer(): boolean {
    return this.#routes.some((route) => ['explicit', 'implicit'].includes(route.rank()))
  }

  matches(url: URL): boolean {
    return this.#routesFor(url).some((route) => route.matches(url))
  }

  /** Whether a server, the guard or the user's policy decides what happens to a request. */
  decides(url: URL): boolean {
    return this.#routesFor(url).some((route) => route.hasUnhandledPolicy || route.matches(url))
  }

  async dispatch(event: HttpRequestEvent): Promise<void> {
    // Record msw's bypass() now, because a server's route removes its Accept marker before the guard runs.
    if (event.request.headers.get('accept')?.includes('msw/passthrough')) bypassedRequests.add(event.request)
    for (const route of this.#routesFor(new URL(event.request.url))) {
      await route.handle(event)
      // Once the request is handled, hide it from other MSW servers, which would report it as unhandled.
      if (!isPending(event)) return event.stopImmediatePropagation()
    }
  }

  #routesFor(url: URL): readonly Route[] {
    const ranked = (rank: RouteRank): Route[] => this.#routes.filter((route) => route.rank() === rank)
    if (isAllowedCluster(url)) return ranked('explicit')
    return [...ranked('explicit'), ...ranked('implicit'), ...ranked('guard')]
  }
}

/** `RequestController.PENDING`. The class is not imported, so that the interceptors load only on demand. */
const PENDING = 0

function isPending({ controller }: HttpRequestEvent): boolean {
  return controller.readyState === PENDING
}

type Check = () => void | Promise<void>

const checksOf = new WeakMap<HttpRequestEvent, Check[]>()

/**
 * Runs `check` when the request is about to leave for the network, after every other MSW server has declined it.
 * Checks run in the order of their routes. If one throws, the request fails with that error.
 */
export function beforePassthrough(event: HttpRequestEvent, check: Check): void {
  const earlier = checksOf.get(event)
  if (earlier !== undefined) return void earlier.push(check)
  const checks = [check]
  checksOf.set(event, checks)
  const { controller, request } = event
  const passthrough = controller.passthrough.bind(controller)
  controller.passthrough = async () => {
    try {
      for (const next of checks) {
        await next()
        // Stop if the user's `onUnhandledFrame` function has already responded to the request or failed it.
        if (!isPending(event)) return
      }
      // MSW would send an XMLHttpRequest that was aborted during a check.
      if (request.signal.aborted) throw request.signal.reason
    } catch (error) {
      return controller.errorWith(toError(error))
    }
    return passthrough()
  }
}
