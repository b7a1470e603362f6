import { setImmediate } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { listen } from '../../../packages/client/test/http-front.ts'
import { systemClock } from '../../../packages/client/src/lib/clock.ts'
import { abortable } from '../../../packages/client/src/lib/deadline.ts'
import type { ServerVersion } from '../../../packages/client/test/server-versions.ts'
import type { RealServer } from '../../conformance/oracle/real-server.ts'
import type { Endpoint } from './clients.ts'

/** The mock server on a fake clock, or a real one. */
export interface Server extends Endpoint {
  control(action: 'freeze' | 'thaw' | 'restart'): Promise<void>
  lag(ms: number): Promise<void>
  /** Returns 429 for this long, as priority and fairness does. */
  throttle(seconds: number): void
  /** Lets time pass until `work` has settled. */
  run<T>(work: Promise<T>): Promise<T>
  close(): Promise<void>
}

type Handler = (request: Request) => Promise<Response>

const STEP_MS = 250

export function mockServer({ emulatedVersion, skipFallback }: ServerVersion): Server {
  const clock = new FakeClock()
  const featureGates = skipFallback ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
  const server = createKubeServer({ clock, emulatedVersion, featureGates })
  const { handle, throttle } = throttling(clock, server.fetch)
  return {
    baseURL: 'http://kube.test',
    clock,
    fetch(input, init) {
      const request = new Request(input, init)
      // Like a network, this gives an aborted request no response.
      return abortable(handle(request), request.signal)
    },
    control: async (action) => server.control[action](),
    lag: async (ms) => server.control.lag(ms),
    throttle,
    async run(work) {
      const settled = work.then(
        () => true,
        () => true,
      )
      while (!(await Promise.race([settled, setImmediate(false)]))) await clock.step(STEP_MS)
      return work
    },
    close: () => server.close(),
  }
}

/** A proxy in front of the server does the throttling. */
export async function realServer(server: RealServer): Promise<Server> {
  const forward: Handler = async (request) => {
    const { pathname, search } = new URL(request.url)
    const { method, signal } = request
    const body = request.body && (await request.text())
    const headers = { 'content-type': 'application/json', 'accept-encoding': 'identity' }
    return fetch(server.base + pathname + search, { method, headers, body, signal })
  }
  const { handle, throttle } = throttling(systemClock, forward)
  const { url, close } = await listen(handle)
  return {
    baseURL: url,
    clock: systemClock,
    control: (action) => server.control(action, {}),
    lag: (ms) => server.control('lag', { ms: String(ms) }),
    throttle,
    run: (work) => work,
    close,
  }
}

function throttling(clock: Endpoint['clock'], inner: Handler): { handle: Handler; throttle: Server['throttle'] } {
  let until = 0
  let retryAfter = ''
  return {
    handle: async (request) =>
      clock.now() < until
        ? new Response('Too many requests', { status: 429, headers: { 'retry-after': retryAfter } })
        : inner(request),
    throttle(seconds) {
      until = clock.now() + seconds * 1000
      retryAfter = String(seconds)
    },
  }
}
