// Records the pins and tokens of a release by running that release's own client against its own server.
//   node test/compatibility/formats/record-pins.ts RELEASE BUILT_CHECKOUT
import type * as Client from '../../../packages/client/src/index.ts'
import type * as Server from '../../../packages/mock-server/src/index.ts'
import { importReleased, writeRecords } from './released-code.ts'

const { FreshReadSession, wrapFetch } = await importReleased<typeof Client>('client')
const { createKubeServer } = await importReleased<typeof Server>('mock-server')

const server = createKubeServer()
const session = new FreshReadSession()
const fetch = wrapFetch((input, init) => server.fetch(input, init), session)
const records: object[] = []

async function send(method: string, path: string, name?: string): Promise<void> {
  const body = name ? JSON.stringify({ metadata: { name } }) : null
  const response = await fetch(`http://kube.test${path}`, {
    method,
    body,
    headers: { 'content-type': 'application/json' },
  })
  if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}`)
}

function record(after: string): void {
  records.push({ after, pins: session.exportPins(), token: session.toToken() })
}

record('nothing')
await send('POST', '/api/v1/namespaces', 'shop')
for (const namespace of ['shop', 'default']) await send('POST', `/api/v1/namespaces/${namespace}/configmaps`, 'a')
await send('POST', '/apis/rbac.authorization.k8s.io/v1/clusterroles', 'a')
record('creates')
await send('DELETE', '/api/v1/namespaces/shop/configmaps/a')
record('a delete')
await send('DELETE', '/api/v1/namespaces/default/configmaps/a')
await send('DELETE', '/api/v1/namespaces/shop/secrets')
await send('DELETE', '/apis/rbac.authorization.k8s.io/v1/clusterroles/a')
record('deletes in several scopes')
writeRecords('pins.jsonl', records)
await server.close()
