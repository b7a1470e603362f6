import { setImmediate } from 'node:timers/promises'
import { FeatureGates, MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { listen } from '../../../packages/client/test/support/http-front.ts'
import { systemClock } from '../../../packages/client/src/lib/clock.ts'
import { abortable } from '../../../packages/client/src/lib/deadline.ts'
import type { RealServer } from '../../support/real-server/real-server.ts'
import type { Endpoint } from '../wiring/senders.ts'
import { type Handler, Network } from './network.ts'
import type { Program } from './program.ts'

/** The mock server on a fake clock, or a real one. */
export interface Server extends Endpoint {
  control(action: 'freeze' | 'thaw' | 'restart'): Promise<void>
  lag(ms: number): Promise<void>
  readonly network: Network
  /**
   * Whether a watch cache advances only when its resource is written, as before Kubernetes 1.31. A list from etcd can
   * then have a version that the cache does not reach until the next write.
   */
  readonly hasIdleCaches: boolean
  /** Lets time pass until `work` has settled. */
  run<T>(work: Promise<T>): Promise<T>
  close(): Promise<void>
}

const STEP_MS = 250

export async function runUntilSettled<T>(clock: FakeClock, work: Promise<T>): Promise<T> {
  const settled = work.then(
    () => true,
    () => true,
  )
  while (!(await Promise.race([settled, setImmediate(false)]))) await clock.step(STEP_MS)
  return work
}

export function mockServer(program: Program): Server {
  const { emulatedVersion, skipFallback } = program.server
  const clock = new FakeClock()
  const featureGates = skipFallback ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
  const options = { clock, emulatedVersion, featureGates, storage: new MemoryKV({ clock }) }
  const replicas = Array.from({ length: program.replicas }, () => createKubeServer(options))
  const server = replicas[0]!
  const network = new Network(
    clock,
    program,
    replicas.map(({ fetch }) => fetch),
  )
  return {
    baseURL: 'http://kube.test',
    clock,
    fetch(input, init) {
      const request = new Request(input, init)
      // Like a network, this gives an aborted request no response.
      return abortable(network.handle(request), request.signal)
    },
    control: async (action) => server.control[action](),
    lag: async (ms) => server.control.lag(ms),
    network,
    hasIdleCaches: !new FeatureGates({ emulatedVersion }).isAtLeast('1.31'),
    run: (work) => runUntilSettled(clock, work),
    close: async () => void (await Promise.all(replicas.map((replica) => replica.close()))),
  }
}

/** Puts a local HTTP proxy in front of real servers, to inject the program's latency and faults. */
export async function realServer(program: Program, replicas: readonly RealServer[]): Promise<Server> {
  const server = replicas[0]!
  const forwardTo =
    ({ base }: RealServer): Handler =>
    async (request) => {
      const { pathname, search } = new URL(request.url)
      const { method, signal } = request
      const body = request.body && (await request.text())
      const headers = { 'content-type': 'application/json', 'accept-encoding': 'identity' }
      return fetch(base + pathname + search, { method, headers, body, signal })
    }
  const network = new Network(systemClock, program, replicas.slice(0, program.replicas).map(forwardTo))
  const { url, close } = await listen(network.handle)
  return {
    baseURL: url,
    clock: systemClock,
    control: (action) => server.control(action, {}),
    lag: (ms) => server.control('lag', { ms: String(ms) }),
    network,
    hasIdleCaches: false,
    run: (work) => work,
    close,
  }
}
