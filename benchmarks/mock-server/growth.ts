// Measures how the cost of requests grows with the number of 1 kB ConfigMaps in an in-process server. Then measures a
// write with many watchers, of which none, one or all select the object. Prints Markdown tables, and progress on
// stderr. A million objects need 4 GB.
//   node --expose-gc --max-old-space-size=8000 --conditions=@freshread/source benchmarks/mock-server/growth.ts
//     [--objects 1000,10000,100000,1000000] [--watchers 10000]
import { MemoryKV, StoredValue, type KubeObject } from '@freshread/core'
import { createKubeServer, type BodyStream, type KubeResponse } from '@freshread/mock-server'
import { readOptions } from '../../scripts/options.ts'

const { values } = readOptions({
  options: {
    objects: { type: 'string', default: '1000,10000,100000,1000000' },
    watchers: { type: 'string', default: '10000' },
  },
})
const sizes = values.objects.split(',').map(Number)
const watchers = Number(values.watchers)
const collection = '/api/v1/namespaces/default/configmaps'
const text = 'x'.repeat(800)
const encoder = new TextEncoder()
const kv = new MemoryKV()
const server = createKubeServer({ storage: kv })

async function send(method: string, target: string, body?: object): Promise<KubeResponse> {
  const [path, query = ''] = target.split('?') as [string, string?]
  const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json'
  const bytes = body && encoder.encode(JSON.stringify(body))
  const response = await server.handle({
    method,
    path,
    query,
    headers: { 'content-type': type },
    body: bytes,
    signal: new AbortController().signal,
  })
  if (response.status >= 300) throw new Error(`${method} ${target}: ${response.status}`)
  return response
}

const name = (i: number): string => `c-${String(i).padStart(7, '0')}`

function configMap(i: number): KubeObject {
  const metadata = { name: name(i), namespace: 'default', labels: { app: `app-${i % 100}` } }
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { text } }
}

const create = (i: number): Promise<KubeResponse> => send('POST', collection, configMap(i))

/** Writes objects directly to storage, because the server's validation would dominate the benchmark's run time. */
async function fill(from: number, until: number): Promise<void> {
  const key = (i: number): string => `/registry/configmaps/default/${name(i)}`
  await create(from)
  const { kv: first } = await kv.get(key(from))
  const template = first!.value.text
  for (let i = from + 1; i < until; i++) {
    const object = template.replaceAll(name(from), name(i)).replaceAll(/app-\d+/g, `app-${i % 100}`)
    await kv.txn({ key: key(i), expectedRevision: 0, put: StoredValue.fromObject(JSON.parse(object)) })
    if (i % 500 === 0) await new Promise((resolve) => setImmediate(resolve))
  }
}

/** Opens a watch and discards its events. */
async function watch(query: string): Promise<BodyStream> {
  const { body } = await send('GET', `${collection}?watch=true&${query}`)
  const stream = body as BodyStream
  stream.start({ write: () => true, end: () => undefined, fail: () => undefined })
  return stream
}

/** The minimum CPU time of a measurement. A thread's CPU clock has a resolution of only 10 ms. */
const MIN_CPU_MS = 300

/** Returns the mean CPU time of `run` in milliseconds. Other load on the machine does not count. */
async function costOf(run: (i: number) => Promise<unknown>): Promise<number> {
  await run(0)
  const before = process.threadCpuUsage()
  for (let runs = 1; ; runs++) {
    await run(runs)
    const { user, system } = process.threadCpuUsage(before)
    const used = (user + system) / 1000
    if (used >= MIN_CPU_MS) return used / runs
    if (runs % 20 === 0) await new Promise((resolve) => setImmediate(resolve))
  }
}

async function memory(): Promise<number> {
  globalThis.gc?.()
  // Memory outside the heap is freed only in the next turn of the event loop.
  await new Promise((resolve) => setImmediate(resolve))
  const { heapUsed, external } = process.memoryUsage()
  return heapUsed + external
}

const print = (title: string, cells: readonly string[]): void => console.log(`| ${[title, ...cells].join(' | ')} |`)
const ms = (value: number): string => `${Number(value.toPrecision(2))} ms`
const kilobytes = (bytes: number): string => `${(bytes / 1024).toFixed(1)} kB`

const rows: Record<string, string[]> = {}
const note = (title: string, value: string): void => {
  ;(rows[title] ??= []).push(value)
  // Print progress, because a million objects take minutes.
  console.error(`${title}: ${value}`)
}
const onePercent = 'labelSelector=app%3Dapp-7'
await server.ready()
const empty = await memory()
let created = 0
for (const size of sizes) {
  await fill(created, size)
  created = size
  if (globalThis.gc !== undefined) note('memory for each', kilobytes(((await memory()) - empty) / size))
  note('create', ms(await costOf(() => create(created++))))
  note('get', ms(await costOf((i) => send('GET', `${collection}/${name(i % size)}`))))
  note(
    'load of a dump, for each',
    ms((await costOf(() => server.load(Array.from({ length: 100 }, () => configMap(created++))))) / 100),
  )
  note(
    'list of 1 % by label, for each found',
    ms((await costOf(() => send('GET', `${collection}?${onePercent}`))) / (size / 100)),
  )
  note('page of 500', ms(await costOf(() => send('GET', `${collection}?limit=500`))))
  const start = (query: string) => async (): Promise<void> => (await watch(query)).cancel()
  note('watch from the present', ms(await costOf(start(`resourceVersion=${kv.revision}`))))
  note(
    'watch of 1 % from the start, for each found',
    ms((await costOf(start(`resourceVersion=0&${onePercent}`))) / (size / 100)),
  )
}
print(
  'ConfigMaps of 1 kB',
  sizes.map((size) => size.toLocaleString('en').replaceAll(',', ' ')),
)
print(
  '---',
  sizes.map(() => '--:'),
)
for (const [title, cells] of Object.entries(rows)) print(title, cells)

if (watchers > 0) await measureWatchers()
await server.close()
await kv.close()

async function measureWatchers(): Promise<void> {
  console.log()
  print(`a write with ${watchers} watchers`, [''])
  print('---', ['--:'])
  const patch = (i: number): Promise<unknown> => send('PATCH', `${collection}/${name(1)}`, { data: { i: String(i) } })
  print('none at all', [ms(await costOf(patch))])
  for (const [title, selector] of [
    ['that want none of it', (i: number) => `fieldSelector=metadata.name%3Dother-${i}`],
    ['of which one wants it', (i: number) => `fieldSelector=metadata.name%3D${name(i + 1)}`],
    ['that all want it', () => `fieldSelector=metadata.name%3D${name(1)}`],
  ] as const) {
    const open: BodyStream[] = []
    for (let i = 0; i < watchers; i++) open.push(await watch(`resourceVersion=0&${selector(i)}`))
    print(title, [ms(await costOf(patch))])
    for (const stream of open) stream.cancel()
  }
}
