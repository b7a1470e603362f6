// An operator that takes many keys with the most shards. Its Leases are on the real server. Its objects are generated in
// the process, because storing and deleting them would take minutes. It prints "reconciled-all" with the time and the
// longest block of its event loop in milliseconds.
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { Controller, KubeClient } from '@freshread/client'
import { runOperator } from '@freshread/client/node'

const KEYS = Number(process.env['KEYS'])
const PAGE = 500

/** Serves a list that never changes, and a watch without events. */
async function fetchObjects(input: string | URL | Request): Promise<Response> {
  const query = new URL(input instanceof Request ? input.url : input).searchParams
  if (query.has('sendInitialEvents')) return Response.json({ kind: 'Status', code: 422 }, { status: 422 })
  if (query.has('watch')) return new Response(new ReadableStream())
  const first = Number(query.get('continue'))
  const end = Math.min(first + PAGE, KEYS)
  const items = Array.from({ length: end - first }, (_, index) => {
    const name = `key-${first + index}`
    return { metadata: { name, namespace: 'many', uid: name, resourceVersion: '1' } }
  })
  const metadata = { resourceVersion: '1', continue: end < KEYS ? String(end) : '' }
  return Response.json({ apiVersion: 'v1', kind: 'ConfigMapList', metadata, items })
}

const objects = new KubeClient({ baseURL: 'https://generated.test', fetch: fetchObjects }).resource('v1', 'configmaps')
const reconciled = new Set<string | undefined>()
const blocks = monitorEventLoopDelay()
blocks.enable()

await runOperator({
  name: 'many-keys',
  port: Number(process.env['PORT']),
  shards: Number(process.env['SHARDS']),
  controllers: ({ cache }) => [
    new Controller({
      for: cache.of(objects),
      async reconcile({ metadata }) {
        reconciled.add(metadata?.name)
        if (reconciled.size === KEYS) console.log(`reconciled-all ${Date.now()} ${Math.round(blocks.max / 1e6)}`)
      },
    }),
  ],
})
