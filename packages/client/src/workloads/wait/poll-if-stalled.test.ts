import { describe, expect, it, onTestFinished } from 'vitest'
import { deployment, job } from '../../../test/support/manifests.ts'
import { INITIAL_EVENTS_END, bookmark, item, manualServer, track } from '../../../test/support/stubs/manual-server.ts'
import { startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { openResponse, statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { followLogs, waitFor, waitForDeletion, waitForJob, waitForManifests, waitForRollout } from '../../index.ts'

function setUp() {
  const server = manualServer([item('a', 5)])
  onTestFinished(() => server.kube.close())
  return server
}

async function startWait(server = setUp()) {
  const wait = track(waitForDeletion(server.maps, 'a'))
  await server.clock.step(0)
  await server.send('ADDED', item('a', 5))
  server.takeRequests()
  return { ...server, wait }
}

it('lists every five seconds, and leaves the WatchList open', async () => {
  const { clock, takeRequests, watches } = await startWait()
  await clock.step(14_999)
  expect(takeRequests()).toEqual(['list', 'list'])
  expect(watches.size).toBe(1)
})

it.each([2000, 200_000])('sees a deletion after %i ms that no watch delivers', async (ms) => {
  const { clock, storage, wait, warnings } = await startWait()
  await clock.step(ms)
  expect(wait.state).toBe('pending')
  storage.items = []
  await clock.step(5000)
  expect(wait.state).toBe('resolved')
  expect(warnings).toEqual([])
  expect(clock.pendingTimers).toBe(0)
})

it.each([
  ['BOOKMARK', bookmark(10, INITIAL_EVENTS_END)],
  ['ERROR', { kind: 'Status', code: 500 }],
])('stops listing when a %s event ends the load', async (type, object) => {
  const { clock, send, takeRequests } = await startWait()
  await clock.step(6000)
  expect(takeRequests()).toEqual(['list'])
  await send(type, object)
  takeRequests()
  await clock.step(100_000)
  expect(takeRequests()).toEqual([])
})

it('does not list during a Retry-After, but does once the next WatchList stalls', async () => {
  const server = setUp()
  server.overrides.set('watch-list', () => new Response('', { status: 429, headers: { 'retry-after': '7' } }))
  const { clock, overrides, takeRequests } = await startWait(server)
  overrides.clear()
  await clock.step(20_000)
  expect(takeRequests().slice(0, 2)).toEqual(['watch-list', 'list'])
})

it('relies on the WatchList if the role may not list', async () => {
  const { clock, overrides, send, takeRequests, wait } = await startWait()
  overrides.set('list', () => statusResponse(403))
  await clock.step(40_000)
  expect(takeRequests()).toEqual(['list'])
  await send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
  await send('DELETED', item('a', 11))
  expect(wait.state).toBe('resolved')
})

it('sends no further list while one is queued', async () => {
  const { clock, overrides, takeRequests } = await startWait()
  overrides.set('list', (request) => openResponse(request))
  await clock.step(25_000)
  expect(takeRequests()).toEqual(['list'])
})

it('ignores a list that the watch has overtaken', async () => {
  const { clock, send, overrides, wait } = await startWait()
  await clock.step(61_000)
  let respond!: (response: Response) => void
  overrides.set('list', () => new Promise((resolve) => (respond = resolve)))
  await clock.step(4000)
  await send('MODIFIED', item('a', 11))
  respond(Response.json({ metadata: { resourceVersion: '10' }, items: [] }))
  await clock.step(0)
  expect(wait.state).toBe('pending')
})

it('waitFor polls once its WatchList has delivered the object without a bookmark', async () => {
  const { clock, maps, storage, send, takeRequests } = setUp()
  storage.items = []
  const wait = track(waitFor(maps, 'a', (object) => object !== undefined))
  await clock.step(1000)
  takeRequests()
  await clock.step(11_000)
  expect(takeRequests()).toEqual([])
  storage.items = [item('a', 5)]
  await send('ADDED', item('a', 5))
  await clock.step(3000)
  expect(wait.state).toBe('resolved')
})

describe('with a watch that is seven seconds late', () => {
  async function startLate(initial: ReturnType<typeof item>[]) {
    const server = setUp()
    const { clock, maps, send, storage } = server
    const seen: unknown[] = []
    storage.items = initial
    track(waitFor(maps, 'a', (object) => (seen.push(object?.metadata?.resourceVersion), false)))
    await clock.step(4000)
    seen.length = 0
    Object.assign(storage, { items: [item('a', 12)], version: 12 })
    await clock.step(3000)
    for (const object of initial) await send('ADDED', object)
    await send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
    return { ...server, seen }
  }

  it.each([[[]], [[item('a', 5)]]])('a condition sees every state in order, from %j', async (initial) => {
    const { send, seen } = await startLate(initial)
    for (const version of [11, 12, 13]) await send('MODIFIED', item('a', version))
    expect(seen.filter((each, index) => index === 0 || each !== seen[index - 1])).toEqual([
      initial[0]?.metadata?.resourceVersion,
      '11',
      '12',
      '13',
    ])
  })

  it.each(['waitForJob', 'waitForManifests'])('%s sees the result of a deleted Job', async (method) => {
    const cluster = await startSimulatedCluster()
    const { kube, jobs, run, clock } = cluster
    const applied = await run(kube.apply(job('a', 'sleep 2', { ttlSecondsAfterFinished: 0 }), { fieldManager: 'test' }))
    const watch = await cluster.server.fetch(
      '/apis/batch/v1/jobs?watch=1&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan',
    )
    const start = () => new Promise<void>((resolve) => void clock.setTimeout(resolve, 7000))
    const late = new Response(watch.body!.pipeThrough(new TransformStream({ start })))
    cluster.intercept = (url) => (url.includes('watch=') ? late : undefined)
    const wait = track(method === 'waitForJob' ? waitForJob(jobs, 'a') : waitForManifests(kube, applied))
    await clock.step(8000)
    expect(wait.state).toBe('resolved')
  })
})

describe('behind a proxy that buffers watches', () => {
  const limits = { timeoutMs: 6000 }

  async function start(manifests: Parameters<typeof waitForManifests>[1]) {
    const cluster = await startSimulatedCluster()
    const applied = await cluster.run(cluster.kube.apply(manifests, { fieldManager: 'test' }))
    const lists: string[] = []
    cluster.intercept = (url) => {
      if (url.includes('watch=')) return new Response(new ReadableStream())
      if (new URL(url).pathname.endsWith('/jobs')) lists.push(url)
      return undefined
    }
    return { ...cluster, applied, lists }
  }

  it('waitForRollout returns the Deployment', async () => {
    const { run, deployments } = await start(deployment('a', 'web', { minReadySeconds: 2 }))
    const rolledOut = await run(waitForRollout(deployments, 'a', limits))
    expect(rolledOut).toMatchObject({ kind: 'Deployment', status: { availableReplicas: 1 } })
  })

  it('waitForManifests lists each collection once', async () => {
    const { run, kube, applied, lists } = await start([job('a', 'sleep 2'), job('b', 'sleep 2')])
    expect(await run(waitForManifests(kube, applied, limits))).toHaveLength(2)
    expect(lists).toHaveLength(1)
  })

  it('followLogs does not recommend an option that it lacks', async () => {
    const { jobs, clock, warnings } = await start(job('a', 'sleep 2'))
    track(followLogs(jobs, 'a')[Symbol.asyncIterator]().next())
    await clock.step(61_000)
    expect(warnings).toEqual([])
  })

  it('waitForManifests reports a failed Job', async () => {
    const { run, kube, applied } = await start(job('a', 'sleep 2; exit 1', { backoffLimit: 0 }))
    await expect(run(waitForManifests(kube, applied, limits))).rejects.toMatchObject({ code: 'ERR_JOB_FAILED' })
  })
})

it('without a WatchList, lists only until the headers of the watch arrive', async () => {
  const server = setUp()
  let open!: () => void
  server.overrides.set('watch-list', () => statusResponse(422))
  server.overrides.set('watch', (request) => new Promise((resolve) => (open = () => resolve(openResponse(request)))))
  const { clock, takeRequests } = await startWait(server)
  await clock.step(11_000)
  expect(takeRequests()).toEqual(['list', 'list'])
  open()
  await clock.step(100_000)
  expect(takeRequests()).toEqual([])
})

it('lists only while a proxy withholds the rest of an event', async () => {
  const { clock, watches, takeRequests, storage, wait } = await startWait()
  const flush = (text: string) => watches.forEach((body) => body.enqueue(new TextEncoder().encode(text)))
  const event = JSON.stringify({ type: 'MODIFIED', object: item('a', 11) })
  flush(`${JSON.stringify({ type: 'BOOKMARK', object: bookmark(10, INITIAL_EVENTS_END) })}\n${event.slice(0, 20)}`)
  await clock.step(11_000)
  expect(takeRequests()).toEqual(['list', 'list'])
  flush(`${event.slice(20)}\n`)
  await clock.step(60_000)
  expect(takeRequests()).toEqual([])
  flush('{"type":"DEL')
  Object.assign(storage, { items: [], version: 12 })
  await clock.step(5000)
  expect(wait.state).toBe('resolved')
})
