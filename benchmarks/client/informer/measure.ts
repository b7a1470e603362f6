// Runs one informer for main.ts and prints its cost, not counting imports.
import { Informer, KubeCache, KubeClient, type ObjectMeta } from '@freshread/client'
import { cpuMicroseconds } from '../cpu.ts'

const [name, url, count] = process.argv.slice(2) as [string, string, string]

interface Subject {
  start(onUpdate: () => void): unknown
  size(): number
  /** Reads one object. */
  get?(): Promise<unknown>
}

async function clientNode(): Promise<Subject> {
  const { CoreV1Api, KubeConfig, makeInformer } = await import('@kubernetes/client-node')
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'benchmark', server: url, skipTLSVerify: true }, { name: 'user' })
  const core = config.makeApiClient(CoreV1Api)
  const informer = makeInformer(config, '/api/v1/pods', () => core.listPodForAllNamespaces())
  return {
    start(onUpdate) {
      informer.on('update', onUpdate)
      return informer.start()
    },
    size: () => informer.list().length,
  }
}

function freshRead(): Subject {
  const pods = new KubeClient({ baseURL: url }).resource('v1', 'pods')
  const informer = new Informer(pods, {
    watchList: name === 'list' ? false : 'auto',
    metadataOnly: name === 'metadata-only',
  })
  return { start: (onUpdate) => informer.on('update', onUpdate).start(), size: () => informer.store.size }
}

function cache(): Subject {
  const view = new KubeCache().of(new KubeClient({ baseURL: url }).resource('v1', 'pods'))
  const middle = (): ObjectMeta => view.getSnapshot().items![Number(count) >> 1]!.metadata!
  let target: ObjectMeta | undefined
  return {
    start: (onUpdate) => view.onChange((_, before) => before && onUpdate()),
    size: () => view.getSnapshot().items!.length,
    get: () => view.get((target ??= middle()).name!, { namespace: target.namespace }),
  }
}

function retainedBytes(): number {
  globalThis.gc!()
  return process.memoryUsage().heapUsed
}

const subject = name === 'client-node' ? await clientNode() : name === 'cache' ? cache() : freshRead()
const heapBefore = retainedBytes()
const cpuBefore = process.cpuUsage()
let updates = 0
await new Promise<void>((resolve) => subject.start(() => ++updates >= Number(count) / 10 && resolve()))
const { user, system } = process.cpuUsage(cpuBefore)
const heapMB = Math.round((retainedBytes() - heapBefore) / 1e6)
if (subject.size() !== Number(count)) throw new Error(`${name} holds ${subject.size()} of ${count} pods`)
console.log(
  JSON.stringify({
    cpuMs: Math.round((user + system) / 1000),
    heapMB,
    getMicroseconds: subject.get && Number((await cpuMicroseconds(subject.get, 100_000)).toFixed(1)),
    peakRssMB: Math.round(process.resourceUsage().maxRSS / 1000),
  }),
)
process.exit(0)
