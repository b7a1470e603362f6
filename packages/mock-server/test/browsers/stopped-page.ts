// Runs in a page, with msw 2 or 3, and without blockRealClusters(). The page's own server plays the real cluster.
import { KubeClient } from '@freshread/client'
import axios from 'axios'
import { bypass } from 'msw'
import { setupWorker } from 'msw/browser'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { kubeHandlers, setupKubeBrowser } from '../../src/hosts/browser.ts'
import { createKubeServer } from '../../src/index.ts'

const NODES = '/mock/api/v1/nodes'
const baseUrl = '/mock'
const via = new URLSearchParams(location.search).get('via')
const server = createKubeServer()
const worker = setupWorker(...kubeHandlers(server, { baseUrl }))
let stop: () => unknown

async function start(): Promise<void> {
  if (via === 'page' || via === 'worker') {
    stop = (await setupKubeBrowser({ via, server, baseUrl })).close
    return
  }
  await worker.start({ quiet: true })
  stop = () => worker.stop()
}

const remove = (input: string | Request): Promise<unknown> =>
  fetch(input, { method: 'DELETE' }).then(({ status }) => status, String)

void runChecks({
  beforeStart: () => remove(`${NODES}/before-start`),
  running: () => start().then(() => remove(`${NODES}/running`)),
  async atOnce() {
    const stopping = stop()
    // Many requests keep the worker busy until after its stop.
    const outcome = await Promise.all(Array.from({ length: 100 }, () => remove(`${NODES}/at-once`)))
    await stopping
    return outcome
  },
  fetch: () => remove(new Request(`${NODES}/fetch`)),
  xhr: () => axios.delete(`${NODES}/xhr`).catch(String),
  session: () =>
    new KubeClient({ baseURL: baseUrl, axios: axios.create() }).resource('v1', 'nodes').get('a').catch(String),
  socket: async () => new WebSocket(`ws://${location.host}/mock/api/v1/namespaces/default/pods/a/exec`),
  otherAddress: () => remove('/api/v1/nodes/other-address'),
  otherPath: () => remove('/mock/api/v1/orders'),
  bypassed: () => remove(bypass(`${location.origin}${NODES}/bypassed`)),
  restarted: () => start().then(() => remove(`${NODES}/restarted`)),
  async stoppedAgain() {
    await stop()
    return remove(`${NODES}/stopped-again`)
  },
})
