// Records the pins and tokens of a release by running that release's own client against its own server.
//   node test/compatibility/formats/record-pins.ts REVISION BUILT_CHECKOUT
import { writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as Client from '../../../packages/client/src/index.ts'
import type * as Server from '../../../packages/mock-server/src/index.ts'
import { releaseFile } from '../releases.ts'

const [release = '', checkout] = process.argv.slice(2)
if (!checkout) throw new Error('Usage: node test/compatibility/formats/record-pins.ts REVISION BUILT_CHECKOUT')
const entryOf = (name: string): string => pathToFileURL(resolve(checkout, 'packages', name, 'dist/index.mjs')).href
const { FreshReadSession, wrapFetch } = (await import(entryOf('client'))) as typeof Client
const { createKubeServer } = (await import(entryOf('mock-server'))) as typeof Server

const server = createKubeServer()
const session = new FreshReadSession()
const fetch = wrapFetch((input, init) => server.fetch(input, init), session)
const lines: string[] = []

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
  lines.push(`${JSON.stringify({ after, pins: session.exportPins(), token: session.toToken() })}\n`)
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
writeFileSync(releaseFile(release, 'pins.jsonl'), lines.join(''))
await server.close()
