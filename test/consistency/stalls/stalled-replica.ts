// One replica of three stalls behind a balancer. Its 504s must not hold up the lists that the others could serve.
import { FreshReadSession, type KubeList, type KubeObject } from '@freshread/client'
import { MemoryKV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import { RECOMMENDED } from '../wiring/recommended.ts'
import { CLIENTS, type ClientName } from '../wiring/senders.ts'
import type { Fetch } from '../wiring/transports.ts'
import { type Balancing, balance } from './balancer.ts'
import { createClient } from './clients.ts'
import { BLOCK_TIMEOUT_MS, type Handler } from './network.ts'
import { runUntilSettled } from './servers.ts'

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
  readonly client: ClientName
  /** All users but one arrive after the first 504. */
  readonly isLate: boolean
}

interface ListResult {
  readonly ms: number
  readonly isFresh: boolean
}

/**
 * Runs one workload through each client, and returns the violations.
 *
 * @param isLate with balancing by request, late users meet a known limit, which has its own test
 */
export async function playStalledReplica(
  by: Balancing,
  seed: number,
  isLate: boolean = by === 'connection' && seed % 2 === 1,
): Promise<string[]> {
  const violations: string[] = []
  for (const [index, workload] of fc.sample(workloads, { seed, numRuns: CLIENTS.length, unbiased: true }).entries()) {
    const run = { ...workload, by, client: CLIENTS[index]!, isLate }
    violations.push(...violationsOf(run, await listsOf(run)))
  }
  return violations
}

function violationsOf({ by, client }: Run, lists: readonly ListResult[]): string[] {
  const medianMs = lists.map(({ ms }) => ms).toSorted((a, b) => a - b)[lists.length / 2]!
  const broken = {
    'a list failed or was stale': lists.some(({ isFresh }) => !isFresh),
    'no list met the stalled replica': lists.every(({ ms }) => ms < BLOCK_TIMEOUT_MS),
    'one stalled replica delayed most lists': medianMs > 1000,
  }
  const details = `${client}, balancing by ${by}, with a median of ${medianMs} ms`
  return Object.entries(broken).flatMap(([rule, isBroken]) => (isBroken ? `${rule}: ${details}` : []))
}

async function listsOf({ by, client, isLate, pausesMs, latencyMs, random }: Run): Promise<ListResult[]> {
  const clock = new FakeClock()
  const storage = new MemoryKV({ clock })
  const replicas = Array.from({ length: 3 }, () => createKubeServer({ clock, storage }))
  await using _ = { [Symbol.asyncDispose]: async () => void (await Promise.all(replicas.map((each) => each.close()))) }
  for (const replica of replicas) await replica.fetch(PATH)
  // Freeze the replica that gets the first list, which is the second request.
  replicas[by === 'connection' ? 0 : 1]!.control.freeze()

  const withLatency =
    (handle: Handler): Handler =>
    (request) =>
      delay(clock, latencyMs).then(() => handle(request))
  const balancer = balance(
    by,
    replicas.map((replica) => withLatency(replica.fetch)),
  )
  const fetch: Fetch = (input, init) => balancer(new Request(input, init))
  const session = new FreshReadSession({ ...RECOMMENDED, clock, random: () => random, warn() {} })
  const send = createClient(client, { baseURL: 'http://kube.test', clock, fetch }, 'user', session)

  const listOwnWrite = async (name: string): Promise<ListResult> => {
    await send({ method: 'POST', path: PATH, body: JSON.stringify({ metadata: { name } }) })
    const startedAt = clock.now()
    const listing = send({ method: 'GET', path: `${PATH}?resourceVersion=0` }) as Promise<KubeList<KubeObject>>
    const list = await listing.catch(() => undefined)
    return { ms: clock.now() - startedAt, isFresh: !!list?.items.some(({ metadata }) => metadata?.name === name) }
  }
  let startMs = isLate ? BLOCK_TIMEOUT_MS : 0
  const users = pausesMs.map((ms, index) =>
    delay(clock, index === 0 ? 0 : (startMs += ms)).then(() => listOwnWrite(`user-${index}`)),
  )
  return await runUntilSettled(clock, Promise.all(users))
}
