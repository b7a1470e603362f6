// Runs one operation through one interruption, with a new client and clock.
// test/compatibility/behaviour runs this harness on tarballs and without vitest, so it must use only public names.
import { setImmediate as nextTask, setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession, KubeCache, KubeClient, type KubeObject } from '@freshread/client'
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import type { Interruption, Settings } from './interruptions.ts'
import { type Attempt, Network, type Start } from './network.ts'

export const BASE = 'http://kube.test'
/** When an operation's `meanwhile` runs. */
export const MEANWHILE_MS = 500
const HORIZON_MS = 300_000
const MAX_REAL_WAIT_MS = 5000
/** With `realIo: 'each'`, the clock stops only between steps of this length. */
export const IO_STEP_MS = 500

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
  /** The exports or methods that it covers, separated by commas. A note in parentheses may follow. */
  readonly name: string
  /** Its row in the manual's table. The GETs of a write count as reads. */
  readonly kind: Kind
  /** Resolves with the right result or rejects. A stream resolves when it has delivered its data. */
  run(world: World): Promise<unknown>
  /** The objects that exist before it starts. */
  readonly given?: readonly KubeObject[]
  /** Another client's change, which the operation waits for. */
  meanwhile?(admin: KubeClient): Promise<unknown>
  /** The `timeoutMs` that `run` passes. */
  readonly timeoutMs?: number
  /** The requests that are of another kind than the operation. */
  readonly except?: readonly [RegExp, Kind]
  /** Interruptions begin only at these requests. The others are its set-up. */
  readonly only?: RegExp
  /** Whether a client's `timeoutMs` limits it, or which of its requests. By default, that limits reads and writes. */
  readonly hasClientTimeout?: boolean | RegExp
  /** It keeps retrying a real 403, as an informer does. */
  readonly outlastsDenial?: boolean
  /** Its writes do not affect the next run, which can therefore use the same objects. */
  readonly isRepeatable?: boolean
  /** A read beside a watch, which may supply the result after the read's own retries have ended. */
  readonly isCached?: boolean
  /** It waits for a file, a port or WebCrypto before its first request, or before each. The clock stops meanwhile. */
  readonly realIo?: 'first' | 'each'
}

export interface Case {
  readonly settings: Settings
  readonly interruption?: Interruption
  readonly start?: Start
  /** An operation that has not ended by then counts as still running. */
  readonly horizonMs?: number
}

export interface Run extends Case {
  readonly result: 'succeeded' | 'failed' | 'kept running'
  readonly value?: unknown
  readonly error?: unknown
  readonly attempts: readonly Attempt[]
  /** From the start of the interruption. */
  readonly elapsedMs: number
  readonly wasInterrupted: boolean
  readonly giveUps: number
}

export interface Player {
  /** Runs one case at a time. `stored` has the last value of each key that the run changed, or `null` after a delete. */
  readonly play: (testCase: Case) => Promise<Run & { readonly stored: Record<string, unknown> }>
  readonly close: () => Promise<void>
}

/** The first and last occurrence of each request of a healthy run, and a time at which a watch is open and idle. */
export function startsOf({ only = /./, meanwhile }: Operation, { attempts }: Run): Start[] {
  const requests = attempts.map(({ request }) => request).filter((request) => only.test(request))
  const starts = requests.flatMap((request, index): Start[] => {
    // From the very start, so that the interruption also meets a probe that precedes the request.
    if (index === 0 && request === attempts[0]!.request) return [{ request, atMs: 0 }]
    const nth = requests.slice(0, index).filter((each) => each === request).length
    return nth === 0 || index === requests.lastIndexOf(request) ? [{ request, nth }] : []
  })
  const watch = meanwhile && requests.find((request) => request.includes('watch=true'))
  return watch ? [...starts, { request: watch, atMs: MEANWHILE_MS / 2 }] : starts
}

/** The cases of an operation share a server, and move to a new namespace after a write. */
export async function prepare(operation: Operation): Promise<Player> {
  const clock = new FakeClock()
  const storage = new MemoryKV({ clock })
  const server = createKubeServer({ clock, storage })
  await server.ready()
  const empty = server.control.snapshot()
  let [namespaces, isClean] = [0, false]
  const play: Player['play'] = async (testCase) => {
    if (!isClean) {
      const namespace = `run-${++namespaces}`
      const objects = (operation.given ?? []).map((object) =>
        object.kind === 'CustomResourceDefinition'
          ? object
          : { ...object, metadata: { ...object.metadata, namespace } },
      )
      await server.load([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }, ...objects])
    }
    const stored: Record<string, unknown> = {}
    const watch = storage.watch({
      key: '/registry/',
      prefix: true,
      startRevision: storage.revision + 1,
      onResponse(response) {
        if (response.type !== 'events') return
        for (const { type, kv } of response.events) stored[kv.key] = type === 'put' ? kv.value.object : null
      },
    })
    const run = await runOnce(operation, server, `run-${namespaces}`, testCase)
    watch.cancel()
    const keys = Object.keys(stored)
    isClean = keys.length === 0 || (!!operation.isRepeatable && !operation.meanwhile)
    // A CRD outlives the namespace. Restoring is too slow for every run.
    if (!isClean && keys.some((key) => key.includes('example.com'))) await server.control.restore(empty)
    return { ...run, stored }
  }
  return { play, close: () => server.close().then(() => storage.close()) }
}

async function runOnce(operation: Operation, server: KubeServer, namespace: string, testCase: Case): Promise<Run> {
  const { timeoutMs, ...options } = testCase.settings
  const { horizonMs = HORIZON_MS } = testCase
  const clock = new FakeClock(0)
  const network = new Network(server, clock, testCase.interruption, testCase.start)
  const session = new FreshReadSession({ clock, random: () => 0.5, warn() {}, share: true, ...options })
  const { fetch, webSocket } = network
  const kube = new KubeClient({ baseURL: BASE, namespace, fetch, webSocket, session, timeoutMs })
  const cache = new KubeCache()
  const stop = new AbortController()
  let giveUps = 0
  session.on('give-up', () => giveUps++)

  let change: Promise<unknown> | undefined
  const admin = (): KubeClient =>
    new KubeClient({ baseURL: BASE, namespace, fetch: (url, init) => server.fetch(url, init) })
  const timer = clock.setTimeout(() => void (change = operation.meanwhile?.(admin())), MEANWHILE_MS)

  const state: { run?: Run } = {}
  const end = (outcome: Pick<Run, 'result' | 'value' | 'error'>): Run => {
    const attempts = [...network.attempts]
    // The clock may run on while real I/O cleans up.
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
    await clock.step(operation.realIo === 'each' ? IO_STEP_MS : 5000)
    await finishIo()
  }
  const run = state.run ?? end({ result: 'kept running' })
  await Promise.all([change, cache.close(), kube.close(), clock.step(0)])
  for (const cleanUp of cleanUps) await cleanUp()
  return run
}
