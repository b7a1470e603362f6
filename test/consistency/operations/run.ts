// Runs one operation through one interruption, with a new client and clock.
import { setImmediate as nextTask, setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession, KubeCache, KubeClient, type KubeObject } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import type { KubeServer } from '@freshread/mock-server'
import { NAMESPACE, startCluster } from './cluster.ts'
import type { Interruption, Settings } from './interruptions.ts'
import { type Attempt, Network, type Start } from './network.ts'
import { checkEnds } from './request-ends.ts'

export const BASE = 'http://kube.test'
/** The time after an operation's start at which another client makes the change in `meanwhile`. */
export const MEANWHILE_MS = 500
const HORIZON_MS = 300_000
const MAX_REAL_WAIT_MS = 15_000
/** With `realIo: 'each'`, the fake clock advances in steps of this length, and waits for real I/O between them. */
const IO_STEP_MS = 500

export type Kind = 'Read' | 'Write' | 'Review' | 'Wait' | 'Exit code' | 'Event' | 'Stream'

export interface World {
  readonly kube: KubeClient
  readonly session: FreshReadSession
  readonly cache: KubeCache
  readonly clock: FakeClock
  readonly network: Network
  /** Aborts when the run ends. */
  readonly signal: AbortSignal
  /** Registers a clean-up, which runs after the client has closed. */
  readonly defer: (cleanUp: () => unknown) => void
}

export interface Operation {
  /** The exports or methods that the operation covers, separated by commas. A note in parentheses may follow. */
  readonly name: string
  /** The operation's row in the manual's retry table. Any GETs that a write sends count as reads. */
  readonly kind: Kind
  /** Performs the operation, and rejects if its result is wrong. A stream resolves once it has delivered its data. */
  run(world: World): Promise<unknown>
  /** The objects that exist before the operation starts. */
  readonly given?: readonly KubeObject[]
  /** Another client's change, which the operation waits for. */
  meanwhile?(admin: KubeClient): Promise<unknown>
  /** The `timeoutMs` that `run` passes. */
  readonly timeoutMs?: number
  /** Requests that match the pattern follow the retry rules of this kind, instead of those of `kind`. */
  readonly except?: readonly [RegExp, Kind]
  /** Interruptions begin only at matching requests. The other requests are the operation's set-up. */
  readonly only?: RegExp
  /**
   * Whether the client's `timeoutMs` applies to the operation. A pattern means that it applies only to matching
   * requests. By default, it applies to reads and writes.
   */
  readonly hasClientTimeout?: boolean | RegExp
  /** Whether the operation keeps retrying a permanent 403, as an informer does. */
  readonly outlastsDenial?: boolean
  /** Marks a read from a view. Its watch may still supply the result after the read's own retries have ended. */
  readonly isCached?: boolean
  /**
   * Whether the operation waits for a file, a port or WebCrypto before its first request, or before each request. The
   * fake clock pauses for that I/O.
   */
  readonly realIo?: 'first' | 'each'
}

export interface Case {
  readonly settings: Settings
  readonly interruption?: Interruption
  readonly start?: Start
  /** The time limit of the run. An operation that has not ended by then has the result 'kept running'. */
  readonly horizonMs?: number
  /** The time that calls get to end after the client has closed. Neither `close()` nor the signal reaches every call. */
  readonly drainMs?: number
}

export interface Run extends Case {
  readonly result: 'succeeded' | 'failed' | 'kept running'
  readonly value?: unknown
  readonly error?: unknown
  readonly attempts: readonly Attempt[]
  /** The time from the start of the interruption to the end of the operation. */
  readonly elapsedMs: number
  readonly wasInterrupted: boolean
  readonly giveUps: number
  /** The requests without exactly one `end` event, after the client has closed. */
  readonly wrongEnds?: readonly string[]
}

export interface Player {
  /** Runs one case at a time. */
  readonly play: (testCase: Case) => Promise<Run>
  readonly close: () => Promise<void>
}

/**
 * Returns the points at which to start an interruption: the first and last occurrence of each request in a healthy run,
 * and a time at which a watch is open and idle.
 */
export function startsOf({ only = /./, meanwhile }: Operation, { attempts }: Run): Start[] {
  const requests = attempts.map(({ request }) => request).filter((request) => only.test(request))
  const starts = requests.flatMap((request, index): Start[] => {
    // For the first request, start the interruption at time 0. The client may check that the server is up before it
    // sends that request, and this check must fail too.
    if (index === 0 && request === attempts[0]!.request) return [{ request, atMs: 0 }]
    const nth = requests.slice(0, index).filter((each) => each === request).length
    return nth === 0 || index === requests.lastIndexOf(request) ? [{ request, nth }] : []
  })
  const watch = meanwhile && requests.find((request) => request.includes('watch=true'))
  return watch ? [...starts, { request: watch, atMs: MEANWHILE_MS / 2 }] : starts
}

/** Starts a server that the cases of an operation share. Each case begins with the same objects. */
export async function prepare(operation: Operation): Promise<Player> {
  const { given = [] } = operation
  const shared = await startCluster(given, new FakeClock())
  const play: Player['play'] = async (testCase) => {
    await shared.reset()
    return runOnce(operation, shared.server, new FakeClock(0), testCase)
  }
  return { play, close: shared.close }
}

async function runOnce(operation: Operation, server: KubeServer, clock: FakeClock, testCase: Case): Promise<Run> {
  const { timeoutMs, ...options } = testCase.settings
  const { horizonMs = HORIZON_MS } = testCase
  const network = new Network(server, clock, testCase.interruption, testCase.start)
  const session = new FreshReadSession({ clock, random: () => 0.5, warn() {}, share: true, ...options })
  const { fetch, webSocket } = network
  const kube = new KubeClient({ baseURL: BASE, namespace: NAMESPACE, fetch, webSocket, session, timeoutMs })
  const cache = new KubeCache()
  const stop = new AbortController()
  let giveUps = 0
  session.on('give-up', () => giveUps++)
  const wrongEnds = checkEnds(session)

  let change: Promise<unknown> | undefined
  const admin = (): KubeClient =>
    new KubeClient({ baseURL: BASE, namespace: NAMESPACE, fetch: (url, init) => server.fetch(url, init) })
  const timer = clock.setTimeout(() => void (change = operation.meanwhile?.(admin())), MEANWHILE_MS)

  const state: { run?: Run } = {}
  const end = (outcome: Pick<Run, 'result' | 'value' | 'error'>): Run => {
    const attempts = [...network.attempts]
    // With real I/O, use the time of the last attempt, because the fake clock may advance during the clean-up.
    const endedAt = operation.realIo === 'each' ? (attempts.at(-1)?.at ?? 0) : clock.now()
    clock.clearTimeout(timer)
    stop.abort()
    return (state.run ??= {
      ...testCase,
      ...outcome,
      attempts,
      giveUps,
      wasInterrupted: network.beganAt !== undefined,
      elapsedMs: endedAt - (network.beganAt ?? 0),
    })
  }
  const cleanUps: (() => unknown)[] = []
  const defer: World['defer'] = (cleanUp) => void cleanUps.push(cleanUp)
  operation.run({ kube, session, cache, clock, network, signal: stop.signal, defer }).then(
    (value) => end({ result: 'succeeded', value }),
    (error: unknown) => end({ result: 'failed', error }),
  )
  const awaitsIo = (): boolean => {
    const last = network.attempts.at(-1)
    return last ? operation.realIo === 'each' && (!last.fault || clock.now() >= horizonMs) : !!operation.realIo
  }
  const finishIo = async (): Promise<void> => {
    const limit = performance.now() + MAX_REAL_WAIT_MS
    for (let turn = 0; !state.run && awaitsIo() && performance.now() < limit; turn++) {
      await (turn < 200 ? nextTask() : sleep(1))
    }
  }
  await finishIo()
  while (!state.run && clock.now() < horizonMs) {
    await clock.step(operation.realIo === 'each' ? IO_STEP_MS : Math.min(5000, horizonMs))
    await finishIo()
  }
  const run = state.run ?? end({ result: 'kept running' })
  await Promise.all([change, cache.close(), kube.close(), clock.step(testCase.drainMs ?? 0)])
  for (const cleanUp of cleanUps) await cleanUp()
  return { ...run, wrongEnds: wrongEnds() }
}
