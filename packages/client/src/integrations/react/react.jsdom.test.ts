// @vitest-environment jsdom
// Imports only packages, because `pnpm check pages` also runs this file with React 18.
import { setImmediate as nextTask } from 'node:timers/promises'
import { FreshReadSession, KubeCache, KubeClient, createKubeProxy, podLogs } from '@freshread/client'
import { useConnection, useLiveList, useLiveObject, usePodLogs } from '@freshread/client/react'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import React, { StrictMode, createElement } from 'react'
import { createRoot, hydrateRoot } from 'react-dom/client'
import { renderToString } from 'react-dom/server'
import { expect, it, onTestFinished, vi } from 'vitest'

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
// Without it, frames follow the session's clock.
vi.stubGlobal('requestAnimationFrame', undefined)

// React exports `act` from 18.3.
const act = React.act ?? (await import('react-dom/test-utils')).act

const IDLE_MS = 500

async function setUp({ cluster = false } = {}) {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, cluster })
  await server.ready()
  const logRequests: AbortSignal[] = []
  const session = new FreshReadSession({ clock, random: () => 0.5, warn: () => {} })
  let held: Promise<void> | undefined
  const fetch = async (url: string, init: RequestInit): Promise<Response> => {
    if (url.includes('follow=true')) logRequests.push(init.signal!)
    const response = await server.fetch(url, init)
    if (!url.includes('watch=true') || !response.ok) return response
    const gate = new TransformStream({ transform: async (chunk, output) => output.enqueue((await held, chunk)) })
    return new Response(response.body!.pipeThrough(gate), response)
  }
  // Another process, with its own session.
  const backend = new KubeClient({ baseURL: 'http://kube.test', fetch: (url, init) => server.fetch(url, init) })
  const kube = new KubeClient({ baseURL: 'http://kube.test', session, fetch })
  const cache = new KubeCache({ idleMs: IDLE_MS })
  onTestFinished(async () => {
    await cache.close()
    await server.close()
  })
  const pods = () => kube.resource('v1', 'pods', { namespace: 'default' })
  return {
    server,
    cache,
    pods,
    logRequests,
    settings: cache.of(kube.resource('v1', 'configmaps', { namespace: 'kube-public' })),
    backend: backend.resource('v1', 'configmaps', { namespace: 'kube-public' }),
    /** Holds back watch events until the returned function is called. */
    holdEvents(): () => void {
      let release!: () => void
      held = new Promise((resolve) => (release = resolve))
      return release
    },
    view: (labelSelector = '') => cache.of(pods(), { labelSelector }),
    watches: async () => (await server.control.state()).watches,
    create: (name: string, script = 'sleep 3600') =>
      pods().create({
        metadata: { name, labels: { name } },
        spec: { containers: [{ name: 'main', image: 'busybox', command: ['sh', '-c', script] }] },
      }),
    async pass(ms = 300) {
      for (let passed = 0; passed < ms; passed += 100) {
        await act(async () => {
          await (cluster ? server.cluster.settled() : nextTask())
          await clock.step(100)
        })
      }
    },
  }
}

/** Mounts a hook in StrictMode, and records the result of each render. */
function mount<Result>(useHook: () => Result) {
  const results: Result[] = []
  const Probe = (): null => (results.push(useHook()), null)
  const root = createRoot(document.createElement('div'))
  const render = (): void => act(() => root.render(createElement(StrictMode, null, createElement(Probe))))
  const unmount = (): void => act(() => root.unmount())
  onTestFinished(unmount)
  render()
  return { results, latest: () => results.at(-1)!, render, unmount }
}

it.each([useLiveObject, usePodLogs])('%o rejects a namespace outside the view', async (useHook) => {
  const { cache, pods, view } = await setUp()
  for (const narrow of [view(), cache.of(pods(), { namespaces: ['a', 'b'] })]) {
    const Probe = (): null => (useHook(narrow, 'web', { namespace: 'shop' }), null)
    expect(() => renderToString(createElement(Probe))).toThrow('does not include the namespace "shop"')
  }
})

it('shares one watch, and leaves none after a change of selector and unmounting', async () => {
  const { server, view, create, pass, watches } = await setUp()
  await Promise.all([create('a'), create('b')])
  let name = 'a'
  const list = mount(() => useLiveList(view(`name=${name}`)).items?.map(({ metadata }) => metadata?.name))
  const object = mount(() => useLiveObject(view('name=a'), 'a'))
  await pass()
  expect(list.latest()).toEqual(['a'])
  expect(server.journal.reads({ verb: 'watch' })).toHaveLength(1)
  object.unmount()
  name = 'b'
  list.render()
  expect(list.latest()).toBeUndefined()
  await pass(3 * IDLE_MS)
  expect([list.latest(), await watches()]).toEqual([['b'], 1])
  list.unmount()
  await pass(3 * IDLE_MS)
  expect(await watches()).toBe(0)
})

it('renders once per frame, and only the hooks whose result changed', async () => {
  const { view, create, pass } = await setUp()
  await create('c')
  const list = mount(() => useLiveList(view()))
  const others = mount(() => [useLiveObject(view(), 'c').object, useConnection(view())])
  await pass()
  const [c] = others.latest()
  list.results.length = others.results.length = 0
  for (const name of ['b', 'a']) await act(() => create(name).then(() => view().waitForSession()))
  await pass()
  expect(new Set(list.results).size).toBe(1)
  expect(list.latest().items?.indexOf(c as never)).toBe(2)
  expect(others.results).toEqual([])
})

it('tells a loading object from a missing one, and clears an error when the watch resumes', async () => {
  const { server, view, create, pass } = await setUp()
  const { latest } = mount(() => useLiveObject(view(), 'a'))
  expect(latest()).toEqual({ object: undefined, connection: 'connecting' })
  await pass()
  expect(latest()).toEqual({ object: null, connection: 'live' })
  const allow = server.control.fail({ status: 403, match: ({ method }) => method === 'GET' })
  server.control.dropWatches()
  await create('a')
  await pass(3000)
  expect(latest()).toMatchObject({ connection: 'reconnecting', error: { code: 403 } })
  allow()
  await pass(10_000)
  expect(latest()).toMatchObject({ object: { metadata: { name: 'a' } }, connection: 'live', error: undefined })
})

it('reports an error while connecting if the selector changes during an outage', async () => {
  const { server, view, pass } = await setUp()
  let selector = 'name=a'
  const { latest, render } = mount(() => useConnection(view(selector)))
  await pass()
  server.control.fail({ status: 503 })
  selector = 'name=b'
  render()
  await pass(6000)
  expect(latest()).toMatchObject({ connection: 'connecting', error: { code: 503 } })
})

it('sends no request when rendered on a server, and hydrates over a loaded cache', async () => {
  const { server, view, pass } = await setUp()
  const page = createElement(() => `${useLiveList(view()).connection} ${usePodLogs(view(), 'a').state}`)
  const container = Object.assign(document.createElement('div'), { innerHTML: renderToString(page) })
  await pass()
  expect([container.textContent, server.journal.entries()]).toEqual(['connecting waiting', []])
  await Promise.all([view().waitForSession(), pass()])
  const onRecoverableError = vi.fn()
  const root = await act(async () => hydrateRoot(container, page, { onRecoverableError }))
  expect(container.textContent).toBe('live waiting')
  expect(onRecoverableError).not.toHaveBeenCalled()
  act(() => root.unmount())
})

type Setting = { metadata?: { name?: string }; data?: Record<string, string> }
const setting = (name: string, value = '1') => ({ metadata: { name }, data: { value } })
const summary = (items: readonly Setting[] | undefined) =>
  items?.map(({ metadata, data }) => `${metadata?.name}${data?.['value']}`).join() ?? 'loading'
const withoutRepeats = (values: readonly unknown[]) => values.filter((value, index) => value !== values[index - 1])

it('renders initial objects on a server, hydrates them without a mismatch, and goes on live', async () => {
  const { server, settings, backend, pass } = await setUp()
  await backend.create(setting('a'))
  const { items: initial } = await backend.list().all()
  const texts: string[] = []
  const page = createElement(() => {
    const { object } = useLiveObject(settings, 'a', { initial: initial[0] })
    texts.push(`${summary(useLiveList(settings, { initial }).items)} ${summary(object ? [object] : undefined)}`)
    return texts.at(-1)
  })
  const container = Object.assign(document.createElement('div'), { innerHTML: renderToString(page) })
  expect([container.textContent, server.journal.reads({ verb: 'watch' })]).toEqual(['a1 a1', []])
  const onRecoverableError = vi.fn()
  const root = await act(async () => hydrateRoot(container, page, { onRecoverableError }))
  await pass()
  await backend.patch('a', setting('a', '2'))
  await pass()
  expect(withoutRepeats(texts)).toEqual(['a1 a1', 'a2 a2'])
  expect(onRecoverableError).not.toHaveBeenCalled()
  act(() => root.unmount())
})

it('never goes back from initial objects to a loaded view that lags', async () => {
  const { settings, backend, pass, holdEvents } = await setUp()
  await Promise.all([backend.create(setting('a')), backend.create(setting('b'))])
  const other = mount(() => summary(useLiveList(settings).items))
  await pass()
  const release = holdEvents()
  await backend.patch('a', setting('a', '2'))
  await backend.create(setting('c'))
  // No remaining object has a version that shows these deletions.
  await backend.delete('b')
  await backend.create(setting('d'))
  await backend.delete('d')
  const { items: initial } = await backend.list().all()
  const list = mount(() => summary(useLiveList(settings, { initial: [...initial] }).items))
  const deleted = mount(() => useLiveObject(settings, 'b', { initial: null }).object)
  await pass(1000)
  expect(other.latest()).toBe('a1,b1')
  release()
  await pass()
  await backend.create(setting('e'))
  await pass()
  expect(withoutRepeats(list.results)).toEqual(['a2,c1', 'a2,c1,e1'])
  expect(withoutRepeats(deleted.results)).toEqual([null])
})

it('shows newer initial objects at once, and ignores older ones', async () => {
  const { server, settings, backend, pass, holdEvents } = await setUp()
  const read = async () => (await backend.list().all()).items
  await Promise.all([backend.create(setting('a')), backend.create(setting('b'))])
  let initial = await read()
  const { results, render } = mount(() => summary(useLiveList(settings, { initial: [...initial] }).items))
  await pass()
  const release = holdEvents()
  await backend.create(setting('c'))
  await backend.delete('b')
  initial = await read()
  render()
  expect(results.at(-1)).toBe('a1,c1')
  release()
  await backend.patch('a', setting('a', '2'))
  await pass()
  const outdated = await read()
  await backend.delete('c')
  await backend.patch('a', setting('a', '3'))
  await backend.create(setting('d'))
  await pass()
  results.length = 0
  initial = outdated
  render()
  await pass()
  const lists = server.journal.reads({ verb: 'list' }).length
  render()
  await pass()
  expect(withoutRepeats(results)).toEqual(['a3,d1'])
  expect(server.journal.reads({ verb: 'list' })).toHaveLength(lists)
})

it('keeps the initial objects and reports the error while it cannot catch up', async () => {
  const { server, settings, backend, pass } = await setUp()
  mount(() => useLiveList(settings))
  await pass()
  const initial = [await backend.create(setting('a'))]
  const allow = server.control.fail({ status: 403, match: { verb: 'list' } })
  const { latest } = mount(() => useLiveList(settings, { initial }))
  await backend.create(setting('b'))
  await pass()
  expect([summary(latest().items), latest().error]).toMatchObject(['a1', { code: 403 }])
  allow()
  await pass(1000)
  expect([summary(latest().items), latest().error]).toEqual(['a1,b1', undefined])
})

it('waits for a container, keeps a tail, resumes without repeats and closes its stream', async () => {
  const { server, pods, view, create, pass, logRequests } = await setUp({ cluster: true })
  const { latest, unmount } = mount(() => usePodLogs(view(), 'a', { maxLines: 3 }))
  await pass()
  expect([latest(), logRequests]).toEqual([{ lines: [], state: 'waiting' }, []])
  await create('a', 'for n in 1 2 3 4; do echo $n; done; sleep 3; echo 5; sleep 3600')
  // The simulated shell is loaded on first use, in real time.
  await expect.poll(() => podLogs(pods(), 'a'), { timeout: 15_000 }).toContain('4')
  await pass(1000)
  expect([latest(), logRequests.length]).toEqual([{ lines: ['2', '3', '4'], state: 'live' }, 1])
  const allow = server.control.fail({ status: 503, match: { subresource: 'log' } })
  await server.control.restart()
  await pass(4000)
  expect(latest()).toMatchObject({ lines: ['2', '3', '4'], state: 'reconnecting', error: { code: 503 } })
  allow()
  await pass(8000)
  expect(latest()).toEqual({ lines: ['3', '4', '5'], state: 'live' })
  const beforeOutage = logRequests.at(-1)
  server.control.failNext({ status: 403, match: { verb: 'watch' } })
  dispatchEvent(new Event('online'))
  await pass(3000)
  expect([beforeOutage?.aborted, latest().lines]).toEqual([true, ['3', '4', '5']])
  unmount()
  expect(logRequests.at(-1)?.aborted).toBe(true)
})

it('shows pods and follows their logs through the proxy', async () => {
  const { cache, pods, backend, create, pass, watches } = await setUp({ cluster: true })
  const proxy = createKubeProxy({ client: () => backend.client as KubeClient, resources: ['pods', 'pods/log'] })
  const fetch = (url: string, init: RequestInit): Promise<Response> => proxy(new Request(url, init))
  const page = new KubeClient({ baseURL: 'http://app.test', session: pods().client.session, fetch })
  const view = cache.of(page.resource('v1', 'pods', { namespace: 'default' }))
  const { latest, unmount } = mount(() => [useLiveList(view).items?.length, usePodLogs(view, 'a').lines])
  await create('a', 'echo 1; sleep 1; echo 2; sleep 3600')
  await expect.poll(() => podLogs(pods(), 'a'), { timeout: 15_000 }).toContain('1')
  await pass(2000)
  expect(latest()).toEqual([1, ['1', '2']])
  const open = await watches()
  unmount()
  await pass(3 * IDLE_MS)
  expect(await watches()).toBe(open - 1)
})

it('appends the log of a restarted container, and starts over for a new pod', async () => {
  const { pods, view, create, pass } = await setUp({ cluster: true })
  const { latest } = mount(() => usePodLogs(view(), 'a'))
  const misspelt = mount(() => usePodLogs(view(), 'a', { container: 'mian' }))
  await create('a', 'echo start; sleep 1; echo crash; exit 1')
  await pass(2800)
  expect(latest()).toEqual({ lines: ['start', 'crash', 'start', 'crash'], state: 'ended' })
  expect(String(misspelt.latest().error)).toContain('no container "mian"; choose one of main')
  await pods().delete('a', { gracePeriodSeconds: 0 })
  await create('a', 'echo new; sleep 3600')
  await pass(1000)
  expect(latest()).toEqual({ lines: ['new'], state: 'live' })
})

it('names the remedy for invalid arguments', async () => {
  const { cache, pods, view } = await setUp()
  expect(() => useLiveList(pods() as never)).toThrow('expected a view from cache.of(resource)')
  expect(() => useLiveList(view(), { initial: { items: [] } as never })).toThrow('"initial" must be an array')
  expect(() => useLiveObject(view(), 'a', { initial: [] as never })).toThrow('"initial" must be an object')
  expect(() => usePodLogs(view(), 'a', { maxLines: 0 })).toThrow('"maxLines" must be a whole number')
  expect(() => usePodLogs(cache.of(pods(), { metadataOnly: true }), 'a')).toThrow('without "metadataOnly"')
})
