// Runs in a page, with msw 2 or 3. The page's own server plays the real cluster.
import { execInPod, KubeClient } from '@freshread/client'
import axios from 'axios'
import { delay, http, HttpResponse, ws } from 'msw'
import { setupWorker } from 'msw/browser'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { blockRealClusters, kubeHandlers, setupKubeBrowser } from '../../src/hosts/browser.ts'
import { createKubeServer } from '../../src/index.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const WATCH = `/mock${MAPS}?watch=true`
const ATTACH = '/api/v1/namespaces/default/pods/a/attach'
const parameters = new URLSearchParams(location.search)
const via = parameters.get('via')
const isGuardLate = parameters.get('guard') === 'last'
const warnings: string[] = []
console.warn = (message) => void warnings.push(String(message))
const server = createKubeServer()
const slow = http.all('*', () => delay(5))
const handlers = [
  slow,
  http.get('/api/v1/events', () => HttpResponse.text('mine')),
  ws.link(/mock.*exec/).addEventListener('connection', ({ client }) => {
    client.addEventListener('message', ({ data }) => client.send(data))
  }),
]
let stop: () => unknown

const load = (name: string): Promise<unknown> =>
  server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
const outcome = (url: string, method = 'GET'): Promise<string> =>
  fetch(url, { method }).then((response) => response.text(), String)

/** Returns a socket's events, or the error of its constructor. The page's server accepts no upgrade. */
function socketOutcome(path: string): Promise<unknown> {
  return new Promise((resolve) => {
    const socket = new WebSocket(`ws://${location.host}${path}`)
    const events: string[] = []
    socket.addEventListener('open', () => events.push('open'))
    socket.addEventListener('error', (event) => events.push((event as ErrorEvent).message ?? 'error'))
    socket.addEventListener('close', () => resolve(events))
  }).catch(String)
}

/** WebKit holds back a watch that passes through the worker, so the checks that need its events would never end. */
const ifStreaming = (check: () => Promise<unknown>) => async (): Promise<unknown> =>
  parameters.has('buffers') ? undefined : check()

/** Returns the number of events at each of two progress reports, and then how the request ended. */
async function axiosWatch(end: (abort: AbortController) => void): Promise<unknown[]> {
  await server.reset()
  await load('a')
  const counts: number[] = []
  const abort = new AbortController()
  const result = await axios
    .get(WATCH, {
      signal: abort.signal,
      onDownloadProgress({ event }) {
        if (counts.length === 2) return
        counts.push(event.target.responseText.split('\n').length - 1)
        if (counts.length === 1) void load('b')
        else end(abort)
      },
    })
    .then(
      ({ status }) => status,
      ({ code }) => code,
    )
  return [...counts, result]
}

void runChecks({
  async start() {
    if (!isGuardLate) await blockRealClusters()
    if (via === 'page' || via === 'worker') {
      stop = (await setupKubeBrowser({ via, server, handlers, baseUrl: '/mock', onUnhandledFrame: 'error' })).close
    } else {
      const worker = setupWorker(...handlers, ...kubeHandlers(server, { baseUrl: '/mock' }))
      await worker.start()
      stop = () => worker.resetHandlers(slow)
    }
    if (isGuardLate) await blockRealClusters()
    return true
  },
  mocked: () => outcome(`/mock${MAPS}`),
  application: () => outcome('/api/v1/events'),
  otherAddress: () => outcome(MAPS, 'DELETE'),
  otherAddressByXhr: () => axios.delete(MAPS).catch(({ code }) => code),
  otherAddressBySocket: () => socketOutcome(ATTACH),
  otherAddressByExec() {
    const pods = new KubeClient({ baseURL: location.origin }).resource('v1', 'pods', { namespace: 'default' })
    return execInPod(pods, 'a', ['true'], { stdin: '' }).catch(String)
  },
  ownSockets: () => Promise.all(['/hmr', '/api/v1/events'].map(socketOutcome)),
  async socketWatch() {
    await load('a')
    const kube = new KubeClient({ baseURL: '/mock', watchTransport: 'websocket' })
    for await (const { type } of kube.resource('v1', 'configmaps', { namespace: 'default' }).watch()) return type
    return 'ended'
  },
  async warnings() {
    const before = warnings.filter((warning) => warning.includes('FreshRead'))
    for (let round = 0; round < 2; round++) await outcome(`${WATCH}&timeoutSeconds=1`)
    return { before, after: warnings.filter((warning) => warning.includes('FreshRead')) }
  },
  firstChunk: ifStreaming(async () => {
    await load('a')
    const reader = (await fetch(WATCH)).body!.getReader()
    return new TextDecoder().decode((await reader.read()).value)
  }),
  dropped: ifStreaming(() => axiosWatch(() => server.control.dropWatches())),
  ended: ifStreaming(() => axiosWatch(() => server.control.dropWatches({ clean: true }))),
  aborted: ifStreaming(() => axiosWatch((abort) => abort.abort())),
  link: () =>
    new Promise((resolve) => {
      const socket = new WebSocket(`ws://${location.host}/mock/api/v1/namespaces/default/pods/a/exec`)
      socket.addEventListener('open', () => socket.send('ping'))
      socket.addEventListener('message', ({ data }) => resolve(data))
      socket.addEventListener('close', ({ code }) => resolve(code))
    }),
  async afterwards() {
    await server.reset()
    await stop()
    return outcome(`/mock${MAPS}`, 'DELETE')
  },
  // A guard that came after the page's own worker depends on kubeHandlers, which are gone by now.
  socketAfterwards: async () => (via === 'setupWorker' && isGuardLate ? undefined : socketOutcome(`/mock${ATTACH}`)),
})
