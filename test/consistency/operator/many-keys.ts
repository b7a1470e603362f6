// An operator with very many objects and the maximum number of shards. Its Leases are on the real server. Its objects
// are generated in memory, because storing and deleting them would take minutes. It prints "reconciled-all" when done.
import { Controller, KubeClient } from '@freshread/client'
import { runOperator } from '@freshread/client/node'

const KEYS = Number(process.env['KEYS'])
const PAGE = 500

/** Serves a list that never changes, and a watch without events. */
async function fetchObjects(url: string | URL | Request, init?: RequestInit): Promise<Response> {
  const query = new URL(String(url)).searchParams
  if (query.has('sendInitialEvents')) return Response.json({ kind: 'Status', code: 422 }, { status: 422 })
  if (query.has('watch'))
    return new Response(new ReadableStream().pipeThrough(new TransformStream(), { signal: init!.signal! }))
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

await runOperator({
  name: 'many-keys',
  port: Number(process.env['PORT']),
  shards: Number(process.env['SHARDS']),
  controllers: ({ cache }) => [
    new Controller({
      for: cache.of(objects),
      async reconcile({ metadata }) {
        reconciled.add(metadata?.name)
        if (reconciled.size === KEYS) console.log('reconciled-all')
      },
    }),
  ],
})
