// Runs in a page, against the server of cross-origin.test.ts.
import axios from 'axios'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { attachFreshRead } from '../../src/axios.ts'
import { wrapFetch } from '../../src/fetch.ts'
import { FreshReadSession, KubeClient, waitFor } from '../../src/index.ts'

const baseURL = new URLSearchParams(location.search).get('server')!
const url = `${baseURL}/api/v1/namespaces/default/configmaps`
const kube = new KubeClient({ baseURL })
const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
const named = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } })
const post = (name: string): RequestInit => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(named(name)),
})

async function watchCreation(watchTransport: 'fetch' | 'websocket'): Promise<unknown> {
  const watched = new KubeClient({ baseURL, watchTransport }).resource('v1', 'configmaps', { namespace: 'default' })
  const [found] = await Promise.all([waitFor(watched, watchTransport, Boolean), maps.create(named(watchTransport))])
  return found?.metadata?.name
}

void runChecks({
  async plainFetch() {
    const { status, headers } = await fetch(url, post('plain'))
    return { status, retryAfter: headers.get('retry-after') }
  },
  create: async () => (await maps.create(named('client'))).metadata?.name,
  createByFetch: async () => (await wrapFetch(fetch, new FreshReadSession())(url, post('wrapped'))).status,
  async createByAxios() {
    const http = axios.create()
    attachFreshRead(http, new FreshReadSession())
    return (await http.post(url, named('axios'))).status
  },
  discover: async () => (await kube.discover()).resources.map(({ name }) => name),
  async prune() {
    const options = { fieldManager: 'page', namespace: 'default', prune: { applySet: 'shop' } }
    await kube.apply([named('kept'), named('pruned')], options)
    await kube.apply([named('kept')], options)
    const { items } = await maps.list({ labelSelector: 'applyset.kubernetes.io/part-of', metadataOnly: true }).all()
    return items.map(({ metadata }) => metadata?.name)
  },
  watchByFetch: () => watchCreation('fetch'),
  watchByWebSocket: () => watchCreation('websocket'),
  impersonate: () => kube.with({ impersonate: { user: 'other' } }).version({ maxWaitMs: 0 }),
})
