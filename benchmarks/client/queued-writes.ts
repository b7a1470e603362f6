// Checks that the memory and CPU time of one object's `orderWrites` queue grow linearly. Exits with 1 if they do not.
//   node --expose-gc --conditions=@freshread/source benchmarks/client/queued-writes.ts
import { setImmediate } from 'node:timers/promises'
import { FreshReadSession, wrapFetch } from '@freshread/client/fetch'
import { readOptions } from '../../scripts/options.ts'
import { RECOMMENDED } from '../../test/consistency/wiring/recommended.ts'
import { median } from '../statistics.ts'

const [FEW, MANY] = [500, 5000]
const ROUNDS = 7
/** The allowed ratio of the costs per write. Linear growth gives 1, and quadratic growth 10. */
const MAX_RATIO = 2
const OBJECT = 'http://kube.test/api/v1/namespaces/default/configmaps/a'

type Cost = Record<'bytes' | 'microseconds', number>

readOptions({})
if (!globalThis.gc) throw new Error('This benchmark measures the heap. Run it with node --expose-gc')
await costPerWrite(MANY)
const rounds: { few: Cost; many: Cost }[] = []
while (rounds.length < ROUNDS) rounds.push({ few: await costPerWrite(FEW), many: await costPerWrite(MANY) })
for (const unit of ['bytes', 'microseconds'] as const) {
  const few = median(rounds.map((round) => round.few[unit]))
  const many = median(rounds.map((round) => round.many[unit]))
  console.log(
    `${unit} per write: ${few.toFixed(0)} of ${FEW}, ${many.toFixed(0)} of ${MANY}, ratio ${(many / few).toFixed(2)}`,
  )
  if (many / few > MAX_RATIO) process.exitCode = 1
}

async function costPerWrite(count: number): Promise<Cost> {
  const opened = Promise.withResolvers<void>()
  let version = 0
  const respond = async (): Promise<Response> => {
    await opened.promise
    return Response.json({ metadata: { name: 'a', namespace: 'default', resourceVersion: String(++version) } })
  }
  const send = wrapFetch(respond as typeof fetch, new FreshReadSession(RECOMMENDED))
  const writes: Promise<unknown>[] = []
  const before = await heapBytes()
  const toQueue = await cpuOf(() => {
    while (writes.length < count)
      writes.push(send(OBJECT, { method: 'PUT', body: '{}' }).then((response) => response.json()))
    return setImmediate()
  })
  const bytes = (await heapBytes()) - before
  const toDrain = await cpuOf(() => {
    opened.resolve()
    return Promise.all(writes)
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
