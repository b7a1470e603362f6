import { FreshReadSession, KubeCache, KubeClient } from '@freshread/client'
import { peakPerSecond, sleep, startEvenly } from './cluster.ts'
import type { MockCluster } from './mock-cluster.ts'
import { type Caller, type Place, mapsOf } from './place.ts'

/** The callers start one after another, so that each has its own timers. */
const ARRIVAL_MS = 500
/** The heap is measured before the shortest wait ends, which is the one second of a view's `get`. */
const SAMPLE_MS = 900
const DEFAULT_FAULT_MS = 5000
/** The share of callers that must wait. Beyond `maxObjects`, a session sends some reads without a pin. */
const MIN_WAITING = 0.9

export interface Cost {
  readonly cpuMs: number
  /** The growth of the heap while all callers wait. */
  readonly heapBytes: number
  /** The most lists that reach etcd in one second. */
  readonly peakLists: number
}

/** Puts `count` callers into a place, and releases them. Rejects if any of them fails, or does not have to wait. */
export function measure(cluster: MockCluster, place: Place, count: number): Promise<Cost> {
  return cluster.run(async () => {
    // Warnings about the outage or the lag are intended.
    const session = new FreshReadSession({ ...place.session, clock: cluster.clock, warn() {} })
    const kube = new KubeClient({ ...cluster.connection, session })
    const cache = new KubeCache()
    const ended = new AbortController()
    try {
      const caller = await place.prepare({ cluster, kube, maps: mapsOf(kube), cache, count, signal: ended.signal })
      return await measureCallers(cluster, place, caller, count)
    } finally {
      ended.abort()
      await cache.close()
      await kube.close()
    }
  })
}

async function measureCallers(cluster: MockCluster, place: Place, caller: Caller, count: number): Promise<Cost> {
  const { clock } = cluster
  // Finalizers free the previous run's objects only after a collection.
  globalThis.gc!()
  const earlierLists = (await cluster.etcdLists()).length
  const heapBefore = heapBytes()
  const cpu = cluster.countCpu()
  const errors: unknown[] = []
  let waiting = 0
  const call = (index: number): Promise<unknown> => {
    waiting++
    return caller(index)
      .catch((error: unknown) => errors.push(error))
      .finally(() => waiting--)
  }
  const calls = Promise.all(
    place.usesSockets
      ? Array.from({ length: count }, (_, index) => call(index))
      : startEvenly(clock, count, ARRIVAL_MS, call),
  )
  if (!place.usesSockets) await sleep(clock, SAMPLE_MS)
  const sample = { waiting, bytes: cluster.uncounted(heapBytes) }
  if (place.usesSockets) await cluster.inRealTime(calls)
  await sleep(clock, (place.faultMs ?? DEFAULT_FAULT_MS) - SAMPLE_MS)
  await cluster.call('recover')
  await calls
  const lists = (await cluster.etcdLists()).slice(earlierLists)
  if (errors.length > 0)
    throw new Error(`${errors.length} of ${count} callers failed, the first with ${String(errors[0])}`)
  if (sample.waiting < MIN_WAITING * count) throw new Error(`Only ${sample.waiting} of ${count} callers had to wait`)
  return { cpuMs: cpu.totalMs, heapBytes: sample.bytes - heapBefore, peakLists: peakPerSecond(lists) }
}

function heapBytes(): number {
  globalThis.gc!()
  return process.memoryUsage().heapUsed
}
