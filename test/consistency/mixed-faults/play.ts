// Runs a program through one HTTP client.
import { type Clock, FreshReadSession, type SessionOptions, mayHaveBeenApplied } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import { delay, startTimer } from '../../../packages/client/src/lib/clock.ts'
import type { HttpRequest } from '../../../packages/client/test/support/http-clients.ts'
import { randomFrom } from '../../../packages/mock-server/src/lib/random.ts'
import type { Handler } from '../stalls/network.ts'
import { runUntilSettled } from '../stalls/servers.ts'
import { type ClientName, SENDERS } from '../wiring/senders.ts'
import { type Attempt, Network } from './network.ts'
import { NAMES, type PlannedCall, type Program } from './program.ts'

const BASE_URL = 'http://kube.test'
const AXIOS_TIMEOUT_MS = 10_000
/** How long the run waits for a call. It is long enough to see a write that is sent after its call has ended. */
const CALL_LIMIT_MS = 200_000

export interface Cluster {
  readonly clock: Clock
  readonly handle: Handler
  control(action: 'freeze' | 'thaw'): unknown
  /** An existing namespace without ConfigMaps of the program's names. */
  readonly namespace: string
}

export interface Call extends PlannedCall {
  readonly index: number
  readonly request: HttpRequest
  /** It is `Infinity` if the call has not ended. */
  endedMs: number
  failure?: { readonly message: string; readonly mayHaveBeenApplied: boolean }
}

export interface History {
  readonly program: Program
  readonly calls: readonly Call[]
  readonly attempts: readonly Attempt[]
}

export async function playOnMock(client: ClientName, program: Program, options?: SessionOptions): Promise<History> {
  const clock = new FakeClock(0)
  const server = createKubeServer({ clock })
  await using _ = { [Symbol.asyncDispose]: () => server.close() }
  const cluster: Cluster = {
    clock,
    handle: server.fetch,
    control: (action) => server.control[action](),
    namespace: 'default',
  }
  return await runUntilSettled(clock, play(client, program, cluster, options))
}

export async function play(
  client: ClientName,
  given: Program,
  cluster: Cluster,
  options?: SessionOptions,
): Promise<History> {
  const program = { ...given, faults: given.faults.filter(({ kind }) => kind !== 'dead-sockets' || client === 'axios') }
  // Only axios's timeout rescues a request from a dead socket.
  const limits = program.faults.some(({ kind }) => kind === 'dead-sockets') && { timeoutMs: AXIOS_TIMEOUT_MS }
  const { clock, handle, namespace } = cluster
  const collection = `/api/v1/namespaces/${namespace}/configmaps`
  for (const name of NAMES) {
    const init = { method: 'POST', headers: { 'content-type': 'application/json' } }
    await handle(new Request(BASE_URL + collection, { ...init, body: JSON.stringify({ metadata: { name } }) }))
  }
  const random = randomFrom(program.seed)
  const network = new Network(clock, program, handle, random)
  const session = new FreshReadSession({ clock, random, share: true, servers: [BASE_URL], warn() {}, ...options })
  const send = SENDERS[client]({ baseURL: BASE_URL, clock, fetch: network.fetch, httpAgent: network.agent, session })
  const timers = program.faults
    .filter(({ kind }) => kind === 'stall')
    .flatMap(({ fromMs, untilMs }) => [
      startTimer(clock, () => cluster.control('freeze'), fromMs),
      startTimer(clock, () => cluster.control('thaw'), untilMs),
    ])
  const calls = program.calls.map((planned, index): Call => {
    return { ...planned, index, request: { ...requestOf(planned, index, collection), ...limits }, endedMs: Infinity }
  })

  const run = async (call: Call): Promise<void> => {
    await delay(clock, call.atMs)
    const fail = (message: string, result: unknown): void => {
      call.failure = { message, mayHaveBeenApplied: mayHaveBeenApplied(result) }
    }
    try {
      const response = await network.caller.run(call.index, () => send(call.request))
      await response.text()
      if (!response.ok) fail(`status ${response.status}`, response.native)
    } catch (error) {
      fail(String(error), error)
    }
    call.endedMs = network.elapsedMs
  }
  const limitMs = Math.max(...calls.map(({ atMs }) => atMs)) + CALL_LIMIT_MS
  const limit = new Promise<void>((resolve) => timers.push(startTimer(clock, resolve, limitMs)))
  await Promise.race([Promise.all(calls.map(run)), limit])
  if (calls.some(({ failure }) => failure)) await limit
  const history = { program, calls: calls.map((call) => ({ ...call })), attempts: network.attempts }
  for (const cancel of timers) cancel()
  await session.close()
  await cluster.control('thaw')
  return history
}

function requestOf({ verb, name }: PlannedCall, index: number, collection: string): HttpRequest {
  const data = { call: String(index) }
  if (verb === 'create') return { method: 'POST', path: collection, body: { metadata: { name: `new-${index}` }, data } }
  if (verb === 'discovery') return { method: 'GET', path: '/apis/apps/v1' }
  const object = `${collection}/${name}`
  if (verb === 'update') return { method: 'PUT', path: object, body: { metadata: { name }, data } }
  const path = verb.endsWith('get') ? object : collection
  return { method: 'GET', path: verb.startsWith('cached') ? `${path}?resourceVersion=0` : path }
}
