// One replica of three stalls behind a balancer. Its 504s must not hold up the lists that the others could serve.
import { FreshReadSession, type KubeList, type KubeObject } from '@freshread/client'
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import type { HttpRequest } from '../../../packages/client/test/support/http-clients.ts'
import { sample } from '../../support/sample.ts'
import { BALANCED_CLIENTS, type BalancedName, openClient } from './balanced-clients.ts'
import type { Balancing } from './balancer.ts'
import { BLOCK_TIMEOUT_MS, type Handler } from './network.ts'

const USERS = 60
const PATH = '/api/v1/namespaces/default/configmaps'

const workloads = fc.record({
  pausesMs: fc.array(fc.integer({ min: 100, max: 500 }), { minLength: USERS, maxLength: USERS }),
  latencyMs: fc.constantFrom(2, 10, 30),
  random: fc.constantFrom(0, 0.5, 0.999),
})

type Workload = typeof workloads extends fc.Arbitrary<infer T> ? T : never

interface Run extends Workload {
  readonly by: Balancing
  readonly client: BalancedName
  /** All users but one arrive after the first 504. */
  readonly isLate: boolean
}

interface ListResult {
  readonly ms: number
  readonly isFresh: boolean
}

interface Outcome {
  readonly lists: readonly ListResult[]
  /** The lists that stayed on the stalled replica until it read them from etcd. */
  readonly stayed: number
}

interface PlayOptions {
  /** Default: for odd seeds, with balancing by connection. */
  readonly isLate?: boolean
  /** Requires a fast median even where the manual does not promise one. */
  readonly isStrict?: boolean
  readonly clients?: readonly BalancedName[]
}

/** Runs one workload through each client, and returns the violations. */
export async function playStalledReplica(by: Balancing, seed: number, options: PlayOptions = {}): Promise<string[]> {
  const { isLate = by === 'connection' && seed % 2 === 1, isStrict = false, clients = BALANCED_CLIENTS } = options
  const samples = sample(workloads, { seed, numRuns: BALANCED_CLIENTS.length, unbiased: true })
  const violations: string[] = []
  for (const client of clients) {
    const run = { ...samples[BALANCED_CLIENTS.indexOf(client)]!, by, client, isLate }
    violations.push(...violationsOf(run, await outcomeOf(run), isStrict))
  }
  return violations
}

/** The rules are the promises of "One stalled replica" in docs/client/retries.md. */
function violationsOf({ by, client, isLate }: Run, { lists, stayed }: Outcome, isStrict: boolean): string[] {
  const medianMs = lists.map(({ ms }) => ms).toSorted((a, b) => a - b)[lists.length / 2]!
  const leavesReplica = by === 'connection' && (client === 'axios' || client === 'connect()')
  const broken = {
    'a list failed or was stale': lists.some(({ isFresh }) => !isFresh),
    'no list met the stalled replica': lists.every(({ ms }) => ms < BLOCK_TIMEOUT_MS),
    'most lists did not reach another replica': stayed >= lists.length / 2,
    'a list stayed on the stalled replica': leavesReplica && client === 'connect()' && stayed > 0,
    'one stalled replica delayed most lists': (leavesReplica || !isLate || isStrict) && medianMs > 1000,
  }
  const details = `${client}, balancing by ${by}, with a median of ${medianMs} ms`
  return Object.entries(broken).flatMap(([rule, isBroken]) => (isBroken ? `${rule}: ${details}` : []))
}

async function outcomeOf({ by, client, isLate, pausesMs, latencyMs, random }: Run): Promise<Outcome> {
  const clock = new FakeClock()
  const storage = new MemoryKV({ clock })
  const replicas = Array.from({ length: 3 }, () => createKubeServer({ clock, storage }))
  await using _ = { [Symbol.asyncDispose]: async () => void (await Promise.all(replicas.map((each) => each.close()))) }
  for (const replica of replicas) await replica.fetch(PATH)
  // Freeze the replica that gets the first list, which is the second request.
  const stalled = replicas[by === 'connection' ? 0 : 1]!
  stalled.control.freeze()

  let stayed = 0
  const handlers = replicas.map((replica): Handler => async (request) => {
    await delay(clock, latencyMs)
    const response = await replica.fetch(request)
    // The session's checks have a limit, and the users' lists have none.
    const isList = request.method === 'GET' && !request.url.includes('limit=')
    if (replica === stalled && isList && response.ok) stayed++
    return response
  })
  const session = new FreshReadSession({ clock, random: () => random, warn() {} })
  await using caller = await openClient(client, session, { by, clock, replicas: handlers })
  const call = async (request: HttpRequest): Promise<unknown> => {
    const response = await caller.send(request)
    return response.ok ? JSON.parse(await response.text()) : Promise.reject(new Error(`HTTP ${response.status}`))
  }

  const listOwnWrite = async (name: string): Promise<ListResult> => {
    await call({ method: 'POST', path: PATH, body: { metadata: { name } } })
    const startedAt = clock.now()
    const listing = call({ method: 'GET', path: `${PATH}?resourceVersion=0` }) as Promise<KubeList<KubeObject>>
    const list = await listing.catch(() => undefined)
    return { ms: clock.now() - startedAt, isFresh: !!list?.items.some(({ metadata }) => metadata?.name === name) }
  }
  let startMs = isLate ? BLOCK_TIMEOUT_MS : 0
  const users = pausesMs.map((ms, index) =>
    delay(clock, index === 0 ? 0 : (startMs += ms)).then(() => listOwnWrite(`user-${index}`)),
  )
  const lists = await caller.run(Promise.all(users))
  return { lists, stayed }
}
