// How long the command line's server keeps others waiting while it answers what takes long: the longest stretch of its
// thread between two turns, in CPU time, which says the same on a busy machine. `/readyz` is answered between them.
//   node --conditions=@freshread/source benchmarks/mock-server/turns.ts [--only definition]
import type { KubeResponse } from '@freshread/mock-server'
import { startServer } from '../../packages/mock-server/src/cli/start-server.ts'
import { readOptions } from '../../scripts/options.ts'

const { only = '' } = readOptions({ options: { only: { type: 'string' } } }).values
const { server } = await startServer({
  port: 0,
  bind: '127.0.0.1',
  control: false,
  controlFrom: 'loopback',
  authorizationMode: 'AlwaysAllow',
})

const encoder = new TextEncoder()
const JSON_TYPE = 'application/json'
const PROTOBUF = 'application/vnd.kubernetes.protobuf'
const TABLE = 'application/json;as=Table;v=v1;g=meta.k8s.io'

/** Reads a body as a connection does that has room for a chunk at a time. */
function read({ body }: KubeResponse): Promise<void> {
  return new Promise((resolve, reject) => {
    if (body === undefined || ArrayBuffer.isView(body)) return resolve()
    body.start({
      write(_chunk, onSent) {
        onSent?.()
        setImmediate(() => body.drain())
        return false
      },
      end: resolve,
      fail: reject,
    })
  })
}

async function send(method: string, url: string, body?: object, type = JSON_TYPE, accept?: string): Promise<void> {
  const [path = '', query = ''] = url.split('?')
  const response = await server.handle({
    method,
    path,
    query,
    headers: { 'content-type': type, accept },
    body: body && encoder.encode(JSON.stringify(body)),
    signal: new AbortController().signal,
  })
  if (response.status >= 300) throw new Error(`${method} ${url}: ${response.status}`)
  await read(response)
}

function cpuMs(): number {
  const { user, system } = process.threadCpuUsage()
  return (user + system) / 1000
}

/** @param settleMs what follows a write is measured with it for so long */
async function measure(what: string, run: () => Promise<void>, settleMs = 0): Promise<void> {
  let [longest, last, ended] = [0, cpuMs(), false]
  const turn = (): void => {
    const now = cpuMs()
    longest = Math.max(longest, now - last)
    last = now
    if (!ended) setTimeout(turn, 1)
  }
  setTimeout(turn, 1)
  await run()
  if (settleMs > 0) await new Promise((resolve) => setTimeout(resolve, settleMs))
  ended = true
  turn()
  if (what.includes(only)) console.log(`${longest.toFixed().padStart(6)} ms  ${what}`)
}

const many = <T>(count: number, make: (index: number) => T): T[] => Array.from({ length: count }, (_, i) => make(i))

const configMaps = '/api/v1/namespaces/default/configmaps'
await measure('the first /openapi/v2', () => send('GET', '/openapi/v2'))
for (const version of ['v2', 'v3']) {
  const type = `application/com.github.proto-openapi.spec.${version}.v1.0+protobuf`
  const path = version === 'v2' ? '/openapi/v2' : '/openapi/v3/api/v1'
  await measure(`${path} in protobuf`, () => send('GET', path, undefined, undefined, type))
}

const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const part = { type: 'string', description: 'what it is for' }
const spec = { type: 'object', properties: Object.fromEntries(many(13_000, (i) => [`a${i}`, part])) }
const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
const definition = {
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', singular: 'widget', kind: 'Widget', listKind: 'WidgetList' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
}
await measure('a definition of 0.8 MB', () => send('POST', definitions, definition), 3000)
await measure('its deletion', () => send('DELETE', `${definitions}/widgets.example.com`), 2000)

const data = Object.fromEntries(many(80_000, (i) => [`a${i}`, 'text']))
const large = `${configMaps}/large`
await measure('an object of 1.3 MB', () => send('POST', configMaps, { metadata: { name: 'large' }, data }), 1000)
await measure('its change', () => send('PATCH', large, { data: { a: 'b' } }, 'application/merge-patch+json'), 1000)
await measure('it in YAML', () => send('GET', large, undefined, undefined, 'application/yaml'))
await measure('it in protobuf', () => send('GET', large, undefined, undefined, PROTOBUF))
await measure('its deletion', () => send('DELETE', large), 500)

await server.load(
  many(10_000, (i) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `p${i}`, namespace: 'default', labels: { app: `a${i % 10}` } },
    spec: { containers: [{ name: 'a', image: 'a' }] },
  })),
)
const pods = '/api/v1/namespaces/default/pods'
for (const type of [JSON_TYPE, 'application/yaml', PROTOBUF, TABLE])
  await measure(`10 000 pods as ${type}`, () => send('GET', pods, undefined, undefined, type))
await measure('10 000 pods over several lines', () => send('GET', `${pods}?pretty=1`))
await measure('the deletion of 10 000 pods', () => send('DELETE', `${pods}?gracePeriodSeconds=0`))
process.exit()
