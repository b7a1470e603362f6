// @vitest-environment jsdom
// Renders the manual's React samples under StrictMode.
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { FreshReadSession, KubeCache, KubeClient } from '../../packages/client/src/index.ts'
import { FakeClock, createKubeServer } from '../../packages/mock-server/src/index.ts'
import { expectWarning } from '../setup/warnings.ts'
import { pod } from '../support/objects.ts'
import { importSample, sampleWith } from './sample-folder.ts'

function start() {
  const server = createKubeServer()
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => server.fetch(url.replace(/^.*\/kube/, ''), init))
  onTestFinished(() => server.close())
  onTestFinished(() => void vi.unstubAllGlobals())
  return server
}

/** Renders `element`, which is JSX that can use the names in `code`. Closes the page's `cache` with the test. */
async function render(code: string, element: string) {
  const root = document.createElement('div')
  const page = `${code}
    import { StrictMode } from 'react'
    import { createRoot } from 'react-dom/client'
    export function mount(element) {
      const root = createRoot(element)
      root.render(<StrictMode>${element}</StrictMode>)
      return async () => {
        root.unmount()
        if (typeof cache !== 'undefined') await cache.close()
      }
    }`
  onTestFinished((await importSample<{ mount(element: Element): () => Promise<void> }>(page, 'jsx')).mount(root))
  return root
}

test('PodNames shows a 401 beside its old rows', async () => {
  const server = start()
  await server.load(pod('web'))
  const root = await render(sampleWith('docs/client/live-pages.md', 'function PodNames'), '<PodNames />')
  await expect.poll(() => root.textContent).toBe('web')

  expectWarning('Sign in again')
  server.control.fail({ status: 401, message: 'Sign in again' })
  server.control.dropWatches()

  await expect.poll(() => root.textContent).toMatch(/Sign in again.*web$/)
})

test("usePods does not delete a new pod that has an old row's name", async () => {
  const server = start()
  const kube = new KubeClient({ baseURL: '/kube' })
  onTestFinished(() => kube.session.close())
  vi.stubGlobal('pods', kube.resource('v1', 'pods', { namespace: 'default' })).stubGlobal('cache', new KubeCache())
  await server.load(pod('web'))
  const code = `${sampleWith('docs/client/live-pages.md', 'usePods')}
    import { QueryClient, QueryClientProvider } from '@tanstack/react-query'
    function Page() {
      const { list, remove } = usePods(cache, pods)
      return list.data && <button onClick={() => remove.mutate(list.data[0])}>{remove.error?.code ?? 'Delete'}</button>
    }`
  const root = await render(code, '<QueryClientProvider client={new QueryClient()}><Page /></QueryClientProvider>')
  await expect.poll(() => root.textContent).toBe('Delete')
  server.control.failNext(
    async () => {
      await server.fetch('/api/v1/namespaces/default/pods/web', { method: 'DELETE' })
      await server.load(pod('web'))
      return undefined
    },
    { verb: 'delete' },
  )

  root.querySelector('button')!.click()

  await expect.poll(() => root.textContent).toBe('409')
  expect(await server.dump('pods')).toHaveLength(1)
})

describe('ViewStatus', () => {
  async function renderStatus(server: ReturnType<typeof start>) {
    const clock = new FakeClock()
    const session = new FreshReadSession({ clock, random: () => 0.5, warn() {} })
    const cache = new KubeCache()
    const view = cache.of(
      new KubeClient({ baseURL: '/kube', session }).resource('v1', 'pods', { namespace: 'default' }),
    )
    vi.stubGlobal('view', view).stubGlobal('cache', cache)
    await server.ready()
    const root = await render(
      sampleWith('docs/client/live-pages.md', 'function ViewStatus'),
      '<ViewStatus view={view} />',
    )
    await expect.poll(() => view.connection).toBe('connecting')
    return { root, view, clock, cache }
  }

  test('recovers from a 403 with one click', async () => {
    const server = start()
    const allow = server.control.fail({ status: 403 })
    const { root, view, clock } = await renderStatus(server)
    await expect.poll(() => root.textContent).toContain('Retry')
    root.querySelector('button')!.click()
    await clock.step(70_000)
    expect(root.textContent).toContain('Retry')

    allow()
    root.querySelector('button')!.click()
    await expect.poll(() => server.journal.reads({ verb: 'list' }).at(-1)?.status).toBe(200)
    await clock.step(1000)

    await expect.poll(() => root.textContent).toBe('')
    expect(view.connection).toBe('live')
  })

  test('does not blame the connection for a closed cache', async () => {
    const server = start()
    server.control.failNext(() => new Promise<undefined>(() => {}))
    const { root, clock, cache } = await renderStatus(server)
    await cache.close()
    await clock.step(20_000)
    expect(root.textContent).toBe('')
  })

  test('shows after ten seconds that the server is silent, until the view has loaded', async () => {
    const server = start()
    const responds = Promise.withResolvers<undefined>()
    server.control.failNext(() => responds.promise)
    const { root, clock } = await renderStatus(server)
    await clock.step(9000)
    expect(root.textContent).toBe('')
    await clock.step(1000)
    await expect.poll(() => root.textContent).toContain('has not responded')

    responds.resolve(undefined)

    await expect.poll(() => root.textContent).toBe('')
  })
})

const NODES = `${sampleWith('docs/client/closing.md', 'useNodes')}
  function Nodes() {
    const { items, error } = useNodes()
    if (error) globalThis.showError(error.code)
    return items && 'Loaded'
  }`

test('useNodes shows no error for the session that StrictMode closes', async () => {
  const server = start()
  server.control.latency(100)
  const showError = vi.fn()
  vi.stubGlobal('showError', showError)
  const root = await render(NODES, '<Nodes />')

  await expect.poll(() => root.textContent).toBe('Loaded')
  expect(showError).not.toHaveBeenCalled()
})

test('useNodes shows a 403', async () => {
  start().control.fail({ status: 403 })
  const showError = vi.fn()
  vi.stubGlobal('showError', showError)
  await render(NODES, '<Nodes />')

  await expect.poll(() => showError).toHaveBeenCalledWith(403)
})
