// Runs one client for main.ts, and prints its Figures as JSON.
import { readFileSync } from 'node:fs'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { type CacheView, Informer, KubeCache, KubeClient, LeaderElector } from '@freshread/client'
import { acceptingSharedParts } from '../../../packages/client/src/cache/views/view-of-informers.ts'
import { median } from '../../statistics.ts'

/** One client's results. The Go program `informerbench` prints this format too, without the optional fields. */
export interface Figures {
  readonly loadCpuMs: number
  readonly relistCpuMs: number
  /** The heap after garbage collection. */
  readonly loadedBytes: number
  readonly relistedBytes: number
  /** Resident memory. */
  readonly peakBytes: number
  readonly loadPauseMs?: number
  readonly relistPauseMs?: number
  readonly keptLease?: boolean
  readonly listMs?: number
  readonly snapshotMs?: number
}

const [client, url, resource, count, leaseUrl, namespace, labelSelector] = process.argv.slice(2) as string[]
const size = Number(count)

let remaining = 0
let onDone = (): void => {}
const onEvent = (): void => void (--remaining === 0 && onDone())

function afterEvents(events: number, start: () => unknown): Promise<void> {
  remaining = events
  return new Promise((resolve) => {
    onDone = resolve
    start()
  })
}

function retainedBytes(): number {
  globalThis.gc!()
  return process.memoryUsage().heapUsed
}

async function phase(events: number, start: () => unknown) {
  const pauses = monitorEventLoopDelay({ resolution: 5 })
  pauses.enable()
  await sleep(20)
  const before = process.cpuUsage()
  await afterEvents(events, start)
  // Wait briefly, because the monitor records an event loop pause only after the pause has ended.
  await sleep(20)
  const { user, system } = process.cpuUsage(before)
  pauses.disable()
  return { cpuMs: (user + system) / 1000, pauseMs: pauses.max / 1e6, bytes: retainedBytes() - bytesBefore }
}

/** The median time of a read that follows a change. */
async function afterChange(read: () => unknown): Promise<number> {
  const times = []
  for (let round = 0; round < 101; round++) {
    await afterEvents(1, () => fetch(`${url}/change/${(round * 7919) % size}`))
    const startedAt = performance.now()
    await read()
    times.push(performance.now() - startedAt)
  }
  return median(times)
}

async function measureReads(view: CacheView): Promise<Partial<Figures>> {
  const { length } = await view.list({ namespace, labelSelector })
  if (length !== 10) throw new Error(`Expected 10 objects with ${labelSelector}, got ${length}`)
  const listMs = await afterChange(() => view.list({ namespace, labelSelector }))
  // Measure snapshots only for 'observed-view'. A snapshot would stop the other views from sharing equal parts of
  // objects.
  return { listMs, ...(client === 'observed-view' && { snapshotMs: await afterChange(view.getSnapshot) }) }
}

const leases = new KubeClient({ baseURL: leaseUrl! }).resource('coordination.k8s.io/v1', 'leases', {
  namespace: 'default',
})
const elector = new LeaderElector(leases, { name: `benchmark-${process.pid}`, identity: 'benchmark' })
const leadership = await new Promise<AbortSignal>((resolve) => {
  void elector.run((signal) => new Promise(() => resolve(signal)))
})

const objects = new KubeClient({ baseURL: url! }).resource('v1', resource!)
const view = client === 'informer' ? undefined : new KubeCache().of(objects, { watchList: client !== 'paged-view' })
const bytesBefore = retainedBytes()
function start(): unknown {
  if (!view) return new Informer(objects).on('add', onEvent).on('update', onEvent).start()
  if (client === 'observed-view') return view.onChange(onEvent)
  // Subscribe as a Controller does. A real Controller would add the cost of its reconciles.
  return view.onChange(acceptingSharedParts(onEvent))
}
const load = await phase(size, start)
const relist = await phase(Math.ceil(size / 10), () => fetch(`${url}/expire`))
const figures: Figures = {
  loadCpuMs: load.cpuMs,
  relistCpuMs: relist.cpuMs,
  loadedBytes: load.bytes,
  relistedBytes: relist.bytes,
  // Read the peak from /proc, because getrusage would include the parent's memory from before the fork.
  peakBytes: Number(/VmHWM:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))![1]) * 1024,
  loadPauseMs: load.pauseMs,
  relistPauseMs: relist.pauseMs,
  keptLease: elector.isLeader && !leadership.aborted,
  ...(view && (await measureReads(view))),
}
process.stdout.write(JSON.stringify(figures), () => process.exit())
