// Runs one operation through one interruption, with a new client and clock.
import { setImmediate as nextTask, setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession, KubeCache, KubeClient, type KubeObject } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import type { Interruption, Settings } from './interruptions.ts'
import { type Attempt, Network, type Start } from './network.ts'

export const BASE = 'http://kube.test'
/** When an operation's `meanwhile` runs. */
export const MEANWHILE_MS = 500
/** An operation that has not ended by then counts as still running. */
const HORIZON_MS = 300_000
const MAX_REAL_WAIT_MS = 5000

export type Kind = 'Read' | 'Write' | 'Review' | 'Wait' | 'Event' | 'Stream'

export interface World {
  readonly kube: KubeClient
  readonly session: FreshReadSession
  readonly cache: KubeCache
  readonly clock: FakeClock
  readonly network: Network
  /** Aborts when the run ends. */
  readonly signal: AbortSignal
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

/** Returns a function that runs cases one at a time. They share a server, and move to a new namespace after a write. */
export async function prepare(operation: Operation): Promise<(testCase: Case) => Promise<Run>> {
  const server = createKubeServer({ clock: new FakeClock() })
  onTestFinished(() => server.close())
  await server.ready()
  const empty = server.control.snapshot()
  let [namespaces, isClean] = [0, false]
  return async (testCase) => {
    if (!isClean) {
      const namespace = `run-${++namespaces}`
      const objects = (operation.given ?? []).map((object) =>
        object.kind === 'CustomResourceDefinition'
          ? object
          : { ...object, metadata: { ...object.metadata, namespace } },
      )
      await server.load([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }, ...objects])
    }
    const run = await runOnce(operation, server, `run-${namespaces}`, testCase)
    const writes = run.attempts.filter(
      ({ request, fault }) => !operation.isRepeatable && !fault && !/^(GET|WS) |dryRun|reviews/.test(request),
    )
    isClean = writes.length === 0 && !operation.meanwhile
    // A CRD outlives the namespace. Restoring is too slow for every run.
    if (writes.some(({ request }) => /example\.com/.test(request))) await server.control.restore(empty)
    return run
  }
}

async function runOnce(operation: Operation, server: KubeServer, namespace: string, testCase: Case): Promise<Run> {
  const { timeoutMs, ...options } = testCase.settings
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
  operation.run({ kube, session, cache, clock, network, signal: stop.signal }).then(
    (value) => end({ result: 'succeeded', value }),
    (error: unknown) => end({ result: 'failed', error }),
  )
  const awaitsIo = (): boolean => {
    const last = network.attempts.at(-1)
    return last ? operation.realIo === 'each' && (!last.fault || clock.now() >= HORIZON_MS) : !!operation.realIo
  }
  const finishIo = async (): Promise<void> => {
    const limit = performance.now() + MAX_REAL_WAIT_MS
    for (let turn = 0; !state.run && awaitsIo() && performance.now() < limit; turn++) {
      await (turn < 200 ? nextTask() : sleep(1))
    }
  }
  await finishIo()
  while (!state.run && clock.now() < HORIZON_MS) {
    await clock.step(operation.realIo === 'each' ? 500 : 5000)
    await finishIo()
  }
  const run = state.run ?? end({ result: 'kept running' })
  await Promise.all([change, cache.close(), kube.close(), clock.step(0)])
  return run
}
