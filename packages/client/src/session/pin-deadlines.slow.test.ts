import * as fc from 'fast-check'
import { expect, it, onTestFinished, vi } from 'vitest'
import { delay } from '../lib/clock.ts'
import { withDeadline } from '../lib/deadline.ts'
import { FreshReadSession } from './fresh-read-session.ts'
import { type Adapter, adapters } from '../../test/support/adapters.ts'
import { BASE, CONFIG_MAPS, type Cluster, settle, startCluster } from '../../test/support/clusters/cluster.ts'
import { type ServerVersion, serverVersions } from '../../test/support/clusters/server-versions.ts'

// The promise: if a plain read without a session succeeds with a second to spare, a cached read succeeds with a
// session, and includes the write. Each scenario runs on two equal servers, once without a session and once with one.

interface Reader {
  readonly startMs: number
  readonly path: string
  readonly timeoutMs: number
}

interface Scenario {
  readonly server: ServerVersion
  /** How long the cache takes to receive the write. */
  readonly stallMs: number
  readonly latencyMs: number
  readonly random: number
  readonly readers: readonly Reader[]
  /** Another caller starts the same read just before the first reader, and aborts after this time. */
  readonly abortMs: number | undefined
}

const STEP_MS = 100
const time = (min: number, max: number) =>
  fc.integer({ min: min / STEP_MS, max: max / STEP_MS }).map((n) => n * STEP_MS)
const readers = fc.record({
  startMs: fc.oneof(fc.constant(0), time(0, 4000)),
  path: fc.constantFrom(CONFIG_MAPS, `${CONFIG_MAPS}/a`),
  timeoutMs: fc.oneof(fc.constantFrom(5000, 10_000), time(3100, 9000), time(3100, 40_000)),
})
const common = {
  server: fc.constantFrom(...serverVersions),
  random: fc.constantFrom(0, 0.5, 0.999),
  readers: fc.array(readers, { minLength: 1, maxLength: 3 }),
  abortMs: fc.option(time(100, 5000), { nil: undefined }),
}
const scenarios: fc.Arbitrary<Scenario> = fc.oneof(
  {
    weight: 3,
    arbitrary: fc.record({
      ...common,
      stallMs: fc.oneof(fc.constant(Infinity), time(0, 12_000)),
      latencyMs: time(0, 800),
    }),
  },
  // A slow server whose cache is healthy. There, an abort can cost other callers their result, as `share` documents.
  {
    weight: 1,
    arbitrary: fc.record({
      ...common,
      abortMs: fc.constant(undefined),
      stallMs: fc.constant(0),
      latencyMs: time(1000, 9000),
    }),
  },
)

const WRITE = {
  method: 'POST',
  path: CONFIG_MAPS,
  body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } },
}

function startServer({ server: { emulatedVersion, skipFallback } }: Scenario): Promise<Cluster> {
  const featureGates = skipFallback ? { ConsistentListFromCacheSkipTimeoutFallback: true } : {}
  return startCluster({ emulatedVersion, featureGates })
}

/** Writes an object that the cache receives late. */
async function stall({ kube: { control }, clock }: Cluster, scenario: Scenario, write: () => Promise<unknown>) {
  const { stallMs, latencyMs } = scenario
  if (stallMs > 0) control.freeze()
  await write()
  if (stallMs < Infinity) clock.setTimeout(() => control.thaw(), stallMs)
  control.latency(latencyMs)
}

/** The readers whose plain read succeeds with a second to spare. */
async function readersWithTimeToSpare(scenario: Scenario): Promise<Set<Reader>> {
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(WRITE.body) }
  const cluster = await startServer(scenario)
  await stall(cluster, scenario, () => cluster.fetch(new Request(BASE + CONFIG_MAPS, init)))
  const { clock } = cluster
  const successful = new Set<Reader>()
  const read = async (reader: Reader) => {
    await delay(clock, reader.startMs)
    const start = clock.now()
    const { ok } = await cluster.fetch(new Request(BASE + reader.path))
    if (ok && clock.now() - start <= reader.timeoutMs - 1000) successful.add(reader)
  }
  await settle(clock, Promise.all(scenario.readers.map(read)))
  await cluster.close()
  return successful
}

/** Sockets take real time, during which the fake clock must stand still. This follows one call at a time. */
function watchSockets(cluster: Cluster, session: FreshReadSession) {
  let isBusy = false
  const onSent = () => void (isBusy = true)
  // A successful response is busy until its caller has the body.
  session
    .on('try', onSent)
    .on('retry', onSent)
    .on('response', ({ outcome }) => void (isBusy = outcome.kind === 'ok'))
  let latest: Request
  const fetch = async (request: Request) => {
    // The check for a rewind is not an attempt.
    if (request.url.endsWith('limit=1')) return cluster.fetch(request)
    latest = request
    isBusy = false
    const response = await cluster.fetch(request)
    isBusy ||= request === latest && !request.signal.aborted
    return response
  }
  async function run<T>(promise: Promise<T>): Promise<T> {
    isBusy = false
    const state = { isSettled: false }
    const end = () => void (state.isSettled = true)
    promise.then(end, end)
    while (!state.isSettled)
      await (isBusy ? new Promise((resolve) => setTimeout(resolve, 1)) : cluster.clock.step(STEP_MS))
    return promise
  }
  return { cluster: { ...cluster, fetch }, run }
}

/** The readers whose read through a session succeeds and includes the write. */
async function successfulReaders(adapter: Adapter, scenario: Scenario): Promise<Set<Reader>> {
  const cluster = await startServer(scenario)
  const { clock } = cluster
  // An interceptor does not receive the caller's signal, so it cannot know the deadline.
  const limit = adapter.name === 'undici' && ({ fallback: 'unpin' } as const)
  const session = new FreshReadSession({ clock, random: () => scenario.random, share: true, warn() {}, ...limit })
  const sockets = adapter.realMs > 0 ? watchSockets(cluster, session) : undefined
  const subject = await adapter.make(sockets?.cluster ?? cluster)
  await stall(cluster, scenario, () => subject.call(session, WRITE))

  const successful = new Set<Reader>()
  const read = async (reader: Reader, signal?: AbortSignal) => {
    const { path, startMs, timeoutMs } = reader
    await delay(clock, startMs)
    const call = withDeadline(clock, { timeoutMs, signal }, (limited) =>
      subject.call(session, { path: `${path}?resourceVersion=0`, signal: limited! }),
    )
    const result = await call.catch(() => undefined)
    if (result?.status === 200 && result.text.includes('"name":"a"')) successful.add(reader)
  }
  const first = scenario.readers[0]!
  const aborting = new AbortController()
  if (scenario.abortMs) {
    clock.setTimeout(() => aborting.abort(), first.startMs + scenario.abortMs)
    void read({ ...first }, aborting.signal)
  }
  const reads = Promise.all(scenario.readers.map((reader) => read(reader)))
  await (sockets ? sockets.run(reads) : settle(clock, reads))
  aborting.abort()
  await subject.close()
  await cluster.close()
  return successful
}

async function check(adapter: Adapter, given: Scenario) {
  const scenario = adapter.realMs > 0 ? { ...given, readers: given.readers.slice(0, 1), abortMs: undefined } : given
  const expected = await readersWithTimeToSpare(scenario)
  const actual = await successfulReaders(adapter, scenario)
  expect([...expected].filter((reader) => !actual.has(reader))).toEqual([])
}

const frozen = (server: ServerVersion, path: string, timeoutMs: number): Scenario => ({
  server,
  stallMs: Infinity,
  latencyMs: 0,
  random: 0,
  readers: [{ startMs: 0, path, timeoutMs }],
  abortMs: undefined,
})

// The xhr adapter needs a global that the behaviour matrix installs.
const transports = adapters.filter(({ name }) => name !== 'axios (xhr)')

it.each(transports)('a read succeeds despite a stalled cache with $name', { timeout: 300_000 }, async (adapter) => {
  const isMain = adapter.name === 'KubeClient with fetch'
  const versions = isMain ? serverVersions : serverVersions.filter((one) => one.emulatedVersion === '1.37').slice(0, 1)
  const examples = versions.flatMap((server): [Scenario][] => [
    [frozen(server, CONFIG_MAPS, 4000)],
    [frozen(server, `${CONFIG_MAPS}/a`, 5000)],
  ])
  const property = fc.property(scenarios, (scenario) => check(adapter, scenario))
  await fc.assert(property, { examples, numRuns: examples.length + (isMain ? 150 : 12) })
})

it.each(transports)('$name cancels the request of an abandoned attempt', async (adapter) => {
  const cluster = await startCluster()
  const session = new FreshReadSession({ clock: cluster.clock, fallback: 'unpin' })
  const subject = await adapter.make(cluster)
  onTestFinished(() => subject.close().then(cluster.close))
  await subject.call(session, WRITE)
  const pinned = new Promise<Request>((resolve) => {
    cluster.instead.push((request) => (resolve(request), delay(cluster.clock, Infinity, request.signal) as never))
  })
  const read = subject.call(session, { path: `${CONFIG_MAPS}/a?resourceVersion=0` })
  const request = await pinned
  await cluster.clock.step(250)
  expect((await read).status).toBe(200)
  await vi.waitUntil(() => request.signal.aborted, { timeout: 4000 })
})
