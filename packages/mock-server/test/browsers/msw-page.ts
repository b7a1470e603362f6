// Runs in a page, with msw 2 or 3. The page's own server plays the real cluster.
import axios from 'axios'
import { delay, http, HttpResponse, ws } from 'msw'
import { setupWorker } from 'msw/browser'
import { runChecks } from '../../../../scripts/browser/run-checks.ts'
import { blockRealClusters, kubeHandlers, setupKubeBrowser } from '../../src/hosts/browser.ts'
import { createKubeServer } from '../../src/index.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const WATCH = `/mock${MAPS}?watch=true`
const server = createKubeServer()
const slow = http.all('*', () => delay(5))
const handlers = [
  slow,
  http.get('/api/v1/events', () => HttpResponse.text('mine')),
  ws.link(/exec/).addEventListener('connection', ({ client }) => {
    client.addEventListener('message', ({ data }) => client.send(data))
  }),
]
let stop: () => unknown

const load = (name: string): Promise<unknown> =>
  server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
const outcome = (url: string, method = 'GET'): Promise<string> =>
  fetch(url, { method }).then((response) => response.text(), String)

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
    await blockRealClusters()
    const via = new URLSearchParams(location.search).get('via')
    if (via === 'page' || via === 'worker') {
      stop = (await setupKubeBrowser({ via, server, handlers, baseUrl: '/mock', onUnhandledFrame: 'error' })).close
    } else {
      const worker = setupWorker(...handlers, ...kubeHandlers(server, { baseUrl: '/mock' }))
      await worker.start()
      stop = () => worker.resetHandlers(slow)
    }
    return true
  },
  mocked: () => outcome(`/mock${MAPS}`),
  application: () => outcome('/api/v1/events'),
  otherAddress: () => outcome(MAPS, 'DELETE'),
  otherAddressByXhr: () => axios.delete(MAPS).catch(({ code }) => code),
  async firstChunk() {
    await load('a')
    const reader = (await fetch(WATCH)).body!.getReader()
    return new TextDecoder().decode((await reader.read()).value)
  },
  dropped: () => axiosWatch(() => server.control.dropWatches()),
  ended: () => axiosWatch(() => server.control.dropWatches({ clean: true })),
  aborted: () => axiosWatch((abort) => abort.abort()),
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
})
