import { afterEach, beforeEach, expect, it } from 'vitest'
import { BASE, type Cluster, settle, startCluster } from '../../../../test/support/clusters/cluster.ts'
import { openResponse, stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { Informer } from '../../../cache/informer.ts'
import { waitFor } from '../../../workloads/wait/wait-for.ts'
import { delay } from '../../../lib/clock.ts'
import { FreshReadSession } from '../../../session/fresh-read-session.ts'
import type { SessionOptions } from '../../../session/options.ts'
import { podLogs } from '../../../workloads/logs/pod-logs.ts'
import { KubeClient } from '../../kube-client.ts'

let cluster: Cluster
let latencyMs: number
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const mapsOf = (kube: KubeClient) => kube.resource('v1', 'configmaps', { namespace: 'default' })
beforeEach(async () => {
  cluster = await startCluster()
  latencyMs = 0
})
afterEach(() => cluster.close())

function client(timeoutMs = 4000, options: SessionOptions = {}): KubeClient {
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    await delay(cluster.clock, latencyMs, init.signal)
    return cluster.fetch(new Request(url, init))
  }
  const session = new FreshReadSession({ clock: cluster.clock, ...options })
  return new KubeClient({ baseURL: BASE, session, fetch, timeoutMs })
}

type Call = (kube: KubeClient, options: { timeoutMs?: number }) => Promise<unknown>
const CALLS: [string, Call][] = [
  ['create', (kube, options) => mapsOf(kube).create({ metadata: { name: 'a' } }, options)],
  ['list', (kube, options) => mapsOf(kube).list(options).all()],
  ['kind', (kube, options) => kube.kind('v1', 'Pod', options)],
  ['version', (kube, options) => kube.version(options)],
  ['discover', (kube, options) => kube.discover(options)],
  [
    'a derived client',
    (kube, options) =>
      mapsOf(kube.with({ namespace: 'a' }))
        .list(options)
        .all(),
  ],
]

it.each(CALLS)('limits %s', async (_, call) => {
  latencyMs = 5000
  await expect(run(call(client(), {}))).rejects.toThrow('Timed out after 4000 ms')
})

it.each(CALLS)('yields to the longer timeout of %s', async (_, call) => {
  latencyMs = 5000
  for (const timeoutMs of [6000, Infinity]) {
    await expect(run(call(client(), { timeoutMs }))).resolves.toBeDefined()
    await run(mapsOf(client(Infinity)).deleteCollection())
  }
})

it('limits the opening of a watch', async () => {
  latencyMs = 5000
  await expect(run(mapsOf(client()).watch().next())).rejects.toThrow('Timed out after 4000 ms')
})

it('ends neither an open watch nor a wait', async () => {
  const maps = mapsOf(client())
  const event = maps.watch({ fieldSelector: 'metadata.name=a' })
  const results = Promise.all([event.next(), waitFor(maps, 'a', Boolean)])
  await run(delay(cluster.clock, 10_000))
  await run(maps.create({ metadata: { name: 'a' } }))
  expect(await run(results)).toMatchObject([{ value: { type: 'ADDED' } }, { metadata: { name: 'a' } }])
  await event.return()
})

it("leaves an informer's requests alone", async () => {
  latencyMs = 5000
  const informer = new Informer(mapsOf(client()))
  const synced = new Promise((resolve, reject) => informer.on('synced', () => resolve(true)).on('error', reject))
  informer.start()
  expect(await run(synced)).toBe(true)
  informer.stop()
  expect(cluster.sent).toEqual([expect.stringContaining('watch=true')])
})

it("does not extend the session's maxWaitMs", async () => {
  cluster.instead.push(() => new Response('busy', { status: 429, headers: { 'retry-after': '1' } }))
  await expect(run(mapsOf(client(4000, { maxWaitMs: 0 })).get('a'))).rejects.toMatchObject({ code: 429 })
})

it.each([0, -1, NaN, '5'])('refuses the default %o', (timeoutMs) => {
  expect(() => client(timeoutMs as number)).toThrow('option "timeoutMs" must be a number of milliseconds above 0')
})

it.each([
  [{}, 4000],
  [{ timeoutMs: 9000 }, 9000],
])('covers the whole body of podLogs(%j)', async (options, expectedMs) => {
  const { kube, clock } = stubClient((_, request) => openResponse(request), { timeoutMs: 4000 })
  const logs = podLogs(kube.resource('v1', 'pods', { namespace: 'default' }), 'a', options)
  await expect(settle(clock, logs)).rejects.toThrow(`Timed out after ${expectedMs} ms`)
})
