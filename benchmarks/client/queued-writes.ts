// Checks that memory and CPU time grow linearly with the length of one object's queue, for ordered writes
// and for the retries of `retryOnConflict`. Exits with 1 if they do not.
//   node --expose-gc --conditions=@freshread/source benchmarks/client/queued-writes.ts
import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import { FreshReadSession, KubeError, retryOnConflict, wrapFetch } from '@freshread/client'
import { readOptions } from '../../scripts/options.ts'
import { median } from '../statistics.ts'

const [FEW, MANY] = [500, 5000]
const ROUNDS = 7
/** The allowed ratio of the costs per call. Linear growth gives 1, and quadratic growth 10. */
const MAX_RATIO = 2
/** A second retry has joined its queue after this time. */
const BACKOFF_MS = 60
const OBJECT = 'http://kube.test/api/v1/namespaces/default/configmaps/a'

type Cost = Record<'bytes' | 'microseconds', number>

/** Returns a function that starts a call, which stays in the queue until `opened` resolves. */
type Queue = (opened: Promise<void>) => () => Promise<unknown>

readOptions({})
if (!globalThis.gc) throw new Error('This benchmark measures the heap. Run it with node --expose-gc')
await compare('write', orderedWrites)
await compare('retry', conflictingCalls)

function orderedWrites(opened: Promise<void>): () => Promise<unknown> {
  let version = 0
  const respond = async (): Promise<Response> => {
    await opened
    return Response.json({ metadata: { name: 'a', namespace: 'default', resourceVersion: String(++version) } })
  }
  const send = wrapFetch(respond as typeof fetch, new FreshReadSession())
  return () => send(OBJECT, { method: 'PUT', body: '{}' }).then((response) => response.json())
}

function conflictingCalls(opened: Promise<void>): () => Promise<unknown> {
  const conflict = new KubeError(409, undefined, undefined, { method: 'PUT', url: OBJECT })
  return () => retryOnConflict((attempt) => (attempt <= 2 ? Promise.reject(conflict) : opened))
}

async function compare(title: string, queue: Queue): Promise<void> {
  await costPerCall(queue, MANY)
  const rounds: { few: Cost; many: Cost }[] = []
  while (rounds.length < ROUNDS)
    rounds.push({ few: await costPerCall(queue, FEW), many: await costPerCall(queue, MANY) })
  for (const unit of ['bytes', 'microseconds'] as const) {
    const few = median(rounds.map((round) => round.few[unit]))
    const many = median(rounds.map((round) => round.many[unit]))
    console.log(
      `${unit} per ${title}: ${few.toFixed(0)} of ${FEW}, ${many.toFixed(0)} of ${MANY}, ratio ${(many / few).toFixed(2)}`,
    )
    if (many / few > MAX_RATIO) process.exitCode = 1
  }
}

async function costPerCall(queue: Queue, count: number): Promise<Cost> {
  const opened = Promise.withResolvers<void>()
  const start = queue(opened.promise)
  const calls: Promise<unknown>[] = []
  const before = await heapBytes()
  const toQueue = await cpuOf(async () => {
    while (calls.length < count) calls.push(start())
    await setImmediate()
    await sleep(BACKOFF_MS)
  })
  const bytes = (await heapBytes()) - before
  const toDrain = await cpuOf(() => {
    opened.resolve()
    return Promise.all(calls)
  })
  return { bytes: bytes / count, microseconds: (toQueue + toDrain) / count }
}

async function cpuOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage()
  await work()
  const { user, system } = process.cpuUsage(before)
  return user + system
}

async function heapBytes(): Promise<number> {
  // Finalizers free the previous round's responses only after a collection.
  for (let pass = 0; pass < 3; pass++) {
    await setImmediate()
    globalThis.gc!()
  }
  return process.memoryUsage().heapUsed
}
