import { array, assert, boolean, constantFrom, property } from 'fast-check'
import { expect, it, onTestFinished } from 'vitest'
import { breakConnection } from '../../../test/support/clusters/cluster.ts'
import { openResponse, statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import { Informer, type InformerOptions } from '../informer.ts'

type Widget = KubeObject & { size?: number | undefined }
const identity = { name: 'a', uid: 'u', resourceVersion: '5' }
const widget = { metadata: { ...identity, managedFields: [{}] }, size: 1 }
const line = (type: string, object: object) => `${JSON.stringify({ type, object })}\n`
const END = line('BOOKMARK', {
  metadata: { resourceVersion: '5', annotations: { 'k8s.io/initial-events-end': 'true' } },
})

function healthy({ searchParams }: URL, request: Request, hasWatchList = true) {
  if (!searchParams.has('watch')) return Response.json({ metadata: { resourceVersion: '5' }, items: [widget] })
  if (!searchParams.has('sendInitialEvents')) return openResponse(request)
  return hasWatchList ? openResponse(request, line('ADDED', widget) + END) : statusResponse(422)
}

function start(respond: Parameters<typeof stubClient>[0], options: InformerOptions<Widget> = {}) {
  const stub = stubClient(respond)
  const errors: unknown[] = []
  const informer = new Informer(stub.kube.resource<Widget>('example.com/v1', 'widgets'), options)
  informer.on('error', (error) => errors.push(error)).start()
  onTestFinished(() => informer.stop())
  return { ...stub, informer, errors }
}

const FAULTS: Record<string, (request: Request) => Response | Promise<Response>> = {
  ...Object.fromEntries([400, 403, 404, 410, 422, 429, 500, 503].map((code) => [code, () => statusResponse(code)])),
  reset: breakConnection,
  unanswered: () => new Promise(() => {}),
  silent: (request) => openResponse(request),
  empty: () => new Response(''),
  html: () => new Response('<html>\n'),
  null: () => new Response('null\n'),
  truncated: () => new Response(`${line('ADDED', widget)}{"type":`),
  'ERROR event': () => new Response(line('ERROR', { kind: 'Status', code: 500 })),
}

it.each(Object.keys(FAULTS))('falls back to a paged list, silently, when WatchList fails with %s', async (fault) => {
  const { informer, clock, errors, requests } = start((url, request) =>
    url.searchParams.has('sendInitialEvents') ? FAULTS[fault]!(request) : healthy(url, request),
  )
  await clock.step(61_000)
  expect([informer.store.list(), errors]).toEqual([[widget], []])
  expect(requests.at(-2)!.url).toMatch(/widgets\?limit=500$/)
})

it('syncs after any finite run of failures, and leaves no timer', async () => {
  const syncs = property(array(constantFrom(...Object.keys(FAULTS))), boolean(), async (faults, hasWatchList) => {
    const remaining = [...faults]
    const { informer, clock } = start((url, request) =>
      remaining.length ? FAULTS[remaining.shift()!]!(request) : healthy(url, request, hasWatchList),
    )
    await clock.step(170_000 * faults.length + 1)
    expect([informer.synced, informer.store.list()]).toEqual([true, [widget]])
    informer.stop()
    await clock.step(0)
    expect(clock.pendingTimers).toBe(0)
  })
  await assert(syncs, { numRuns: 40, examples: [[['404', '404'], false]] })
})

it('relists past an event that it cannot parse', async () => {
  let lists = 0
  const { informer, clock } = start(({ searchParams }) =>
    searchParams.has('watch')
      ? new Response('{]\n')
      : Response.json({ metadata: { resourceVersion: '5' }, items: lists++ ? [widget] : null }),
  )
  await clock.step(2000)
  expect(informer.store.size).toBe(1)
})

it.each([undefined, '0'])('polls an API without watch whose resourceVersion is %j', async (resourceVersion) => {
  const item = { metadata: { name: 'a', resourceVersion }, size: 1 }
  const { informer, clock, warnings } = start(({ searchParams }) =>
    searchParams.has('watch') ? statusResponse(405) : Response.json({ items: [item] }),
  )
  const updates: unknown[] = []
  informer.off('error').on('update', ({ size }) => updates.push(size))
  await clock.step(5000)
  item.size = 2
  await clock.step(120_000)
  expect([updates, warnings.length]).toEqual([[2], 1])
})

it.each([true, false])('transforms objects and keeps their identity (watchList: %j)', async (watchList) => {
  const { informer, clock } = start(healthy, {
    watchList,
    transform: ({ size }) => ({ size: size! * 2 }),
    indexes: { size: ({ size }) => [String(size)] },
  })
  await clock.step(0)
  expect(informer.store.byIndex('size', '2')).toEqual([{ metadata: identity, size: 2 }])
})

it.each([
  [true, 'PartialObjectMetadata'],
  [false, 'PartialObjectMetadataList'],
])('stores only metadata even if the server sends more (watchList: %j)', async (watchList, kind) => {
  const { informer, clock, requests } = start(healthy, { watchList, metadataOnly: true })
  await clock.step(0)
  expect(requests[0]!.headers.get('accept')).toContain(`as=${kind};`)
  expect(informer.store.list()).toEqual([
    { apiVersion: 'meta.k8s.io/v1', kind: 'PartialObjectMetadata', metadata: identity },
  ])
})

it('names a failing transform when whenSynced times out', async () => {
  const { informer, clock } = start(healthy, { transform: (async () => {}) as never })
  const waiting = informer.whenSynced({ timeoutMs: 500 }).catch(String)
  await clock.step(500)
  expect(await waiting).toMatch(/Informer of widgets to sync \(last error: .*must be synchronous/)
})

it.each([0, 5, Infinity])('syncs with a slow server when resyncMs is %d', async (resyncMs) => {
  const { informer, clock } = start(
    async (url, request) => {
      await Promise.resolve()
      await new Promise<void>((resolve) => clock.setTimeout(resolve, 20))
      return healthy(url, request)
    },
    { resyncMs },
  )
  await clock.step(50)
  expect(informer.synced).toBe(true)
})

it('ignores the writes and rewinds of other clusters and API groups', async () => {
  const { kube, clock, requests } = stubClient(healthy, { headers: { 'backstage-kubernetes-cluster': 'one' } })
  const informer = new Informer(kube.resource('example.com/v1', 'widgets')).start()
  onTestFinished(() => informer.stop())
  await clock.step(0)
  const other = parseRequest('POST', 'http://kube.test/apis/example.com/v1/widgets')!
  const own = { ...other, cluster: kube.cluster! }
  const rewind = async (request: object, scope: string) => {
    kube.session.emit('rewind', { request, scope } as never)
    await clock.step(0)
    return requests.length
  }
  kube.session.emit('write', { request: other, resourceVersion: '99' })
  await informer.waitForSession()
  expect(await rewind(other, 'cluster')).toBe(1)
  expect(await rewind({ ...own, group: 'apps' }, 'group')).toBe(1)
  expect(await rewind(own, 'group')).toBe(2)
})
