import { describe, expect, it } from 'vitest'
import { WEB, labelled, namesOf } from '../../../test/support/clusters/cache-setup.ts'
import { type Setup, startLoadedView } from '../../../test/support/clusters/loaded-view.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { delay } from '../../lib/clock.ts'
import { trackerOf } from '../../session/tracker/version-tracker.ts'
import type { CachedListOptions } from '../views/view-options.ts'

const NAMES = Array.from({ length: 20 }, (_, n) => `n${n}`)
const EACH_ITS_OWN = NAMES.map((name) => [name])
const isShared = ({ searchParams }: URL) => !searchParams.get('labelSelector')?.includes('own=')
const owned = (name: string) => labelled(name, 'web', { labels: { app: 'web', own: name } })

/** Freezes the cache, and creates one object for each name. */
async function start(setup?: Setup, stored = 0) {
  const started = await startLoadedView(setup)
  const { control, maps, view, run } = started
  await run(Promise.all(Array.from({ length: stored }, (_, n) => maps.create(labelled(`stored-${n}`)))))
  await run(view.list())
  control.freeze()
  for (const name of NAMES) await run(maps.create(owned(name)))
  const list = (name: string, options?: CachedListOptions) =>
    view.list({ labelSelector: `own=${name}`, ...options }).then(namesOf)
  const listAll = (options?: CachedListOptions) => Promise.all(NAMES.map((name) => list(name, options)))
  return { ...started, list, listAll }
}

describe('lists by label that stop waiting together', () => {
  it.each<[string, Setup]>([
    ['a view', {}],
    ['a view with a selector', { view: WEB }],
    ['a view of metadata', { view: { metadataOnly: true } }],
  ])('share a list after the first eight, and get only their own objects from %s', async (_, setup) => {
    const { listAll, lists, sent, run } = await start(setup)
    expect(await run(listAll())).toEqual(EACH_ITS_OWN)
    expect(sent.list).toEqual(Array(9).fill(25_000))
    expect(lists.filter(isShared).map(({ searchParams }) => searchParams.get('labelSelector'))).toEqual([
      setup.view?.labelSelector ?? null,
    ])
  })

  it('keep their namespace', async () => {
    const { listAll, lists, run } = await start({ isClusterWide: true })
    await run(listAll({ namespace: 'default' }))
    expect(lists.filter(isShared).map(({ pathname }) => pathname)).toEqual(['/api/v1/namespaces/default/configmaps'])
  })

  it('send one separate list for each 100 stored objects [slow]', async () => {
    const { listAll, lists, run } = await start({}, 1150)
    await run(listAll())
    expect(lists.findIndex(isShared)).toBe(12)
  })

  it.each<[string, Setup, CachedListOptions]>([
    ['with a transform', { view: { transform: (object) => object } }, {}],
    ["with fallback: 'unpin'", { session: { fallback: 'unpin' } }, {}],
    ['that have waited no longer than waitMs', {}, { timeoutMs: 9000 }],
  ])('share nothing %s', async (_, setup, options) => {
    const { listAll, lists, run } = await start(setup)
    expect(await run(listAll(options))).toEqual(EACH_ITS_OWN)
    expect(lists.filter(isShared)).toEqual([])
  })

  it("do not join a list of the whole view, which is another caller's", async () => {
    const { view, listAll, lists, run } = await start()
    await run(Promise.all([view.list(), listAll()]))
    expect(lists.filter(isShared)).toHaveLength(2)
  })

  it('neither use nor wait for a shared list that is older than their writes', async () => {
    const { cluster, maps, list, listAll, stub, run, pass, elapsedMs } = await start()
    // The responses are slow, and show the state at the time of the request.
    stub.respond = async (url, init) => {
      const response = await cluster.fetch(new Request(url, init))
      if (elapsedMs() < 6000) await delay(cluster.clock, 4000)
      return response
    }
    const crowd = listAll({ timeoutMs: 10_000 })
    await pass(5500)
    await run(maps.create(owned('late')))
    const late = list('late', { timeoutMs: 10_000 })
    expect(await run(late)).toEqual(['late'])
    expect(elapsedMs()).toBe(5500 + 2000 + 3000)
    expect(await run(crowd)).toEqual(EACH_ITS_OWN)
  })

  it.each(['session', 'as'])('record for a caller with "%s" only what its own list would have', async (option) => {
    const { kube, list, lists, newSession, run } = await start()
    const sessions = NAMES.map(() => newSession())
    const optionsOf = (session: (typeof sessions)[number]) =>
      option === 'as' ? { as: kube.with({ session }) } : { session }
    await run(Promise.all(NAMES.map((name, n) => list(name, optionsOf(sessions[n]!)))))
    expect(lists.filter(isShared)).toHaveLength(1)
    for (const [n, session] of sessions.entries()) {
      const { scopes } = trackerOf(session)
      const facts = scopes.factsAbout(scopes.resources().find(({ resource }) => resource === 'configmaps')!)
      expect(facts).toMatchObject([{ state: { selectors: { labelSelector: `own=n${n}` }, count: 1 } }])
    }
  })
})

describe('a shared list', () => {
  const emptyPage = { kind: 'ConfigMapList', metadata: { continue: 'more' }, items: [] }

  it.each<[string, () => Response | Promise<Response>]>([
    ['a 503', () => statusResponse(503)],
    ['a 403', () => statusResponse(403)],
    ['a broken connection', () => Promise.reject(new TypeError('fetch failed'))],
    ['a continue token', () => Response.json(emptyPage)],
  ])('gets one attempt, and after %s each caller sends its own at once', async (_, respond) => {
    const { cluster, listAll, lists, sent, stub, run } = await start()
    stub.respond = (url) => (isShared(url) ? delay(cluster.clock, 100).then(respond) : undefined)
    expect(await run(listAll())).toEqual(EACH_ITS_OWN)
    expect(lists.filter(isShared)).toHaveLength(1)
    expect(sent.list).toEqual([...Array(9).fill(25_000), ...Array(12).fill(25_100)])
  })

  it('is retried after a 429, when its Retry-After has passed', async () => {
    const { listAll, lists, sent, stub, run } = await start()
    const throttled = () => new Response('Too many requests', { status: 429, headers: { 'retry-after': '2' } })
    stub.respond = (url) => (isShared(url) && lists.filter(isShared).length < 3 ? throttled() : undefined)
    expect(await run(listAll())).toEqual(EACH_ITS_OWN)
    expect(lists.map(isShared)).toEqual([...Array(8).fill(false), true, true, true])
    expect(sent.list[9]).toBeGreaterThanOrEqual(27_000)
  })

  it.each([
    [120_000, 'n19'],
    [Infinity, 429],
  ])('is retried for as long as a list of its own, under 429s until %d ms', async (untilMs, expected) => {
    const { list, listAll, lists, stub, run, elapsedMs } = await start()
    const throttled = () => new Response('Too many requests', { status: 429, headers: { 'retry-after': '2' } })
    stub.respond = (url) => (isShared(url) && elapsedMs() < untilMs ? throttled() : undefined)
    listAll().catch(() => {})
    expect(await run(list('n19').then(String, ({ code }) => code))).toBe(expected)
    expect(lists.filter((url) => !isShared(url))).toHaveLength(8)
  })

  it('continues if the caller that started it aborts', async () => {
    const { list, lists, run, pass } = await start()
    const caller = new AbortController()
    const calls = NAMES.map((name, n) => list(name, n === 8 ? { signal: caller.signal } : {}).catch(String))
    await pass(26_000)
    caller.abort('gone')
    expect(await run(Promise.all(calls))).toEqual(EACH_ITS_OWN.with(8, 'gone' as never))
    expect(lists).toHaveLength(9)
  })

  it.each(['its last caller aborts', 'the cache closes'])('is aborted when %s', async (cause) => {
    const { cache, listAll, lists, stub, pass } = await start()
    const signals: AbortSignal[] = []
    stub.respond = (url, { signal }) => void (isShared(url) && signals.push(signal!))
    const callers = new AbortController()
    const failure = listAll({ signal: callers.signal }).catch((error: unknown) => error)
    await pass(26_000)
    if (cause === 'the cache closes') await cache.close()
    else callers.abort()
    expect(await failure).toMatchObject({ name: 'AbortError' })
    await pass(5000)
    expect(signals.map(({ aborted }) => aborted)).toEqual([true])
    expect(lists).toHaveLength(9)
  })
})
