// Runs in a page of site.ts. It lists as it loads, and lets a test send more requests through the global `page`.
import axios from 'axios'
import { attachFreshRead } from '../../src/axios.ts'
import { FreshReadSession, KubeClient, type KubeObject } from '../../src/index.ts'

export type Client =
  | 'fetch'
  | `${'axios' | 'KubeClient through axios'} with ${Adapter}`
  | 'KubeClient'
  | 'kube.fetch'
  | 'axios through a client'
type Adapter = 'xhr' | 'fetch'
type Send = (method: string, path: string, body?: object) => Promise<unknown>

export interface Page {
  readonly session: FreshReadSession
  create(name: string): Promise<unknown>
  delete(name: string): Promise<unknown>
  /** Lists at version 0, unless the page's query has `plain`. Returns the names. */
  list(): Promise<string>
}

const PATH = '/api/v1/namespaces/default/configmaps'
const query = new URLSearchParams(location.search)
const baseURL = query.get('server') ?? location.origin
// A pinned list has another URL, so it does not replace the first list in the HTTP cache.
const plainReads = query.has('plain') ? 'after-write' : 'keep'
// Without sharing, simultaneous lists behave like those that start a moment apart.
const session = new FreshReadSession({ plainReads, share: false })
// A plain list needs a query, because a POST removes its own URL from the HTTP cache.
const listPath = `${PATH}?${query.has('plain') ? 'labelSelector=!hidden' : 'resourceVersion=0'}`
const keepalive = query.has('keepalive')
const createAxios = (adapter: Adapter) => axios.create({ baseURL, adapter, fetchOptions: { keepalive } })

const fetchSender =
  (fetch: typeof session.fetch): Send =>
  async (method, path, body) => {
    const content = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
    return (await fetch(baseURL + path, { method, keepalive, ...content })).json()
  }

function axiosSender(adapter: Adapter, target: FreshReadSession | KubeClient = session): Send {
  const http = createAxios(adapter)
  attachFreshRead(http, target)
  return async (method, url, data) => (await http.request<unknown>({ method, url, data })).data
}

function kubeSender(adapter?: Adapter): Send {
  const kube = new KubeClient(adapter ? { session, axios: createAxios(adapter) } : { session, baseURL })
  return (method, path, body) => kube.request({ method, path, body })
}

const senders: Record<Client, Send> = {
  fetch: fetchSender(session.fetch),
  'kube.fetch': fetchSender(new KubeClient({ session, baseURL }).fetch),
  'axios through a client': axiosSender('xhr', new KubeClient({ session, baseURL })),
  'axios with xhr': axiosSender('xhr'),
  'axios with fetch': axiosSender('fetch'),
  KubeClient: kubeSender(),
  'KubeClient through axios with xhr': kubeSender('xhr'),
  'KubeClient through axios with fetch': kubeSender('fetch'),
}
const send = senders[query.get('client') as Client]

const page: Page = {
  session,
  create: (name) => send('POST', PATH, { metadata: { name } }),
  delete: (name) => send('DELETE', `${PATH}/${name}`),
  async list() {
    const { items } = (await send('GET', listPath)) as { items: KubeObject[] }
    return items.map(({ metadata }) => metadata?.name).join()
  },
}
Object.assign(globalThis, { page })

// This listener keeps the page out of Firefox's back/forward cache, so that Back loads it again.
addEventListener('unload', () => {})

async function showList(): Promise<void> {
  const textContent = await page.list().catch(String)
  document.body.append(Object.assign(document.createElement('output'), { textContent }))
}

if (query.has('onload')) addEventListener('load', () => void showList())
else {
  // After Back, a browser prefers stored responses only until the load event has ended. This frame delays that event.
  const frame = document.body.appendChild(Object.assign(document.createElement('iframe'), { src: '/pending' }))
  void showList().then(() => frame.remove())
}
