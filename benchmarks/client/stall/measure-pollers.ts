import { setTimeout as sleep } from 'node:timers/promises'
import type { RealServer } from '../../../test/support/real-server/real-server.ts'
import { type Client, httpOf } from './clients.ts'
import { describeFailure, etcdLists } from './measure.ts'

const USERS = 20
const POLL_INTERVAL_MS = 5000
const STALL_MS = 25_000
/** From Kubernetes 1.38, a get without a version would wait for the frozen cache, and not only for a seat. */
const OTHER_GET = '/api/v1/namespaces/default?resourceVersion=0'
const GET_INTERVAL_MS = 500
const SLOW_GET_SECONDS = 1

interface Timed<T> {
  readonly seconds: number
  readonly value?: T
  readonly failure?: string
}

interface Poll {
  readonly write: Timed<unknown>
  /** Its value says whether the list includes the write. It is absent if the write has failed. */
  readonly list?: Timed<boolean>
}

/** Freezes the caches while the client's users poll and another user gets a Namespace. Returns a table's row. */
export async function measurePollers(server: RealServer, client: Client): Promise<object> {
  const other = httpOf(server.base, 'bob')
  const before = await etcdLists(server)
  await server.control('freeze', {})
  const [polls, gets] = await Promise.all([
    duringStall(POLL_INTERVAL_MS / USERS, (index) => poll(client, `poll-${index}`)),
    duringStall(GET_INTERVAL_MS, () => timed(other.get(OTHER_GET))),
    sleep(STALL_MS).then(() => server.control('thaw', {})),
  ])
  const writes = polls.map(({ write }) => write)
  const lists = polls.flatMap(({ list }) => list ?? [])
  const failures = [...writes, ...lists, ...gets].flatMap(({ failure }) => failure ?? [])
  return {
    'slowest write, s': slowest(writes),
    "other's slow gets": `${gets.filter(({ seconds }) => seconds > SLOW_GET_SECONDS).length} of ${gets.length}`,
    'etcd lists': `${(await etcdLists(server)) - before} of ${lists.length}`,
    'stale lists': lists.filter(({ value }) => value === false).length,
    'slowest list, s': slowest(lists),
    failures: failures.length === 0 ? 'none' : `${failures.length}: ${[...new Set(failures)].join(' or ')}`,
  }
}

/** Starts `call` at a fixed rate, so that a slow server does not reduce the load. */
function duringStall<T>(intervalMs: number, call: (index: number) => Promise<T>): Promise<T[]> {
  const length = STALL_MS / intervalMs
  return Promise.all(Array.from({ length }, (_, index) => sleep(index * intervalMs).then(() => call(index))))
}

export async function poll(client: Pick<Client, 'create' | 'list'>, name: string): Promise<Poll> {
  const write = await timed(client.create(name))
  if (write.failure) return { write }
  const hasWrite = client.list().then(({ items }) => items.some(({ metadata }) => metadata?.name === name))
  return { write, list: await timed(hasWrite) }
}

async function timed<T>(call: Promise<T>): Promise<Timed<T>> {
  const startedAt = performance.now()
  const result = await call.then(
    (value) => ({ value }),
    (error: unknown) => ({ failure: describeFailure(error) }),
  )
  return { ...result, seconds: (performance.now() - startedAt) / 1000 }
}

function slowest(calls: readonly Timed<unknown>[]): string {
  return Math.max(...calls.map(({ seconds }) => seconds)).toFixed(1)
}
