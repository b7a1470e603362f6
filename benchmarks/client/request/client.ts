// One client in a process of its own, so that it pays for its own garbage. It runs the batches that its parent sends.
import { once } from 'node:events'
import http2 from 'node:http2'
import { pathToFileURL } from 'node:url'
import { GCProfiler, getHeapStatistics } from 'node:v8'
import type * as NodeEntry from '@freshread/client/node'

export type Operation = 'get' | 'patch' | 'watch'

export interface Setup {
  readonly url: string
  readonly ca: string
  /** The checkout whose `connect()` to use. Default: plain `node:http2`. */
  readonly checkout?: string
}

export interface Batch {
  readonly operation: Operation
  readonly count: number
}

/** Per request or event. */
export interface Cost {
  readonly cpuMicroseconds: number
  readonly allocatedBytes: number
}

interface Client {
  get(): Promise<unknown>
  patch(): Promise<unknown>
  watch(events: number): Promise<void>
}

const COLLECTION = '/api/v1/namespaces/default/configmaps'
const TOKEN = 'benchmark'
const PATCH = { data: { 'key-0': 'changed' } }

const setup = JSON.parse(process.argv[2]!) as Setup
const client = setup.checkout ? await freshRead(setup.checkout) : plainHttp2()
process.on('message', (batch: Batch) => void measure(batch).then((cost) => process.send!(cost)))
process.on('disconnect', () => process.exit())
process.send!('ready')

async function measure({ operation, count }: Batch): Promise<Cost> {
  const profiler = new GCProfiler()
  profiler.start()
  const heapBefore = getHeapStatistics().used_heap_size
  const cpuBefore = process.cpuUsage()
  if (operation === 'watch') await client.watch(count)
  else for (let done = 0; done < count; done++) await client[operation]()
  const { user, system } = process.cpuUsage(cpuBefore)
  let allocated = getHeapStatistics().used_heap_size - heapBefore
  for (const { beforeGC, afterGC } of profiler.stop().statistics) {
    allocated += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize
  }
  return { cpuMicroseconds: (user + system) / count, allocatedBytes: allocated / count }
}

async function freshRead(checkout: string): Promise<Client> {
  const entry = pathToFileURL(`${checkout}/packages/client/src/node.ts`).href
  const { connect } = (await import(entry)) as typeof NodeEntry
  const cluster = { server: setup.url, 'certificate-authority-data': btoa(setup.ca) }
  const config = JSON.stringify({
    clusters: [{ name: 'benchmark', cluster }],
    users: [{ name: 'benchmark', user: { token: TOKEN } }],
    contexts: [{ name: 'benchmark', context: { cluster: 'benchmark', user: 'benchmark' } }],
  })
  const kube = connect({ config, context: 'benchmark' })
  const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  return {
    get: () => configMaps.get('settings'),
    patch: () => configMaps.patch('settings', PATCH),
    async watch(events) {
      for await (const _ of configMaps.watch()) if (--events === 0) break
    },
  }
}

function plainHttp2(): Client {
  const session = http2.connect(setup.url, { ca: setup.ca })
  const headers = { accept: 'application/json', authorization: `Bearer ${TOKEN}` }
  const send = (own: http2.OutgoingHttpHeaders, body?: string): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const stream = session.request({ ':path': `${COLLECTION}/settings`, ...own, ...headers })
      const chunks: Buffer[] = []
      stream.on('data', (chunk: Buffer) => chunks.push(chunk))
      stream.on('end', () => resolve(JSON.parse(Buffer.concat(chunks).toString()))).on('error', reject)
      if (body) stream.end(body)
    })
  return {
    get: () => send({}),
    patch: () => send({ ':method': 'PATCH', 'content-type': 'application/merge-patch+json' }, JSON.stringify(PATCH)),
    async watch(events) {
      const stream = session.request({ ':path': `${COLLECTION}?watch=true`, ...headers }).setEncoding('utf8')
      let rest = ''
      stream.on('data', (text: string) => {
        const lines = (rest + text).split('\n')
        rest = lines.pop()!
        for (const line of lines) JSON.parse(line)
        if ((events -= lines.length) <= 0) stream.destroy()
      })
      await once(stream, 'close')
    },
  }
}
