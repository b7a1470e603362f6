// Runs in a page of site.ts. It lists as it loads, and lets a test send more requests through the global `page`.
import axios from 'axios'
import { attachFreshRead } from '../../src/axios.ts'
import { FreshReadSession, KubeClient, type KubeObject } from '../../src/index.ts'

export type Client = 'fetch' | `${'axios' | 'KubeClient through axios'} with ${Adapter}` | 'KubeClient'
type Adapter = 'xhr' | 'fetch'
type Send = (method: string, path: string, body?: object) => Promise<unknown>

export interface Page {
  readonly session: FreshReadSession
  create(name: string): Promise<unknown>
  delete(name: string): Promise<unknown>
  /** Lists at version 0, and returns the names. */
  list(): Promise<string>
}

const PATH = '/api/v1/namespaces/default/configmaps'
const query = new URLSearchParams(location.search)
const baseURL = query.get('server') ?? location.origin
// Without sharing, simultaneous lists behave like those that start a moment apart.
const session = new FreshReadSession({ resilient: true, fallback: 'wait', orderWrites: true, share: false })
const keepalive = query.has('keepalive')
const createAxios = (adapter: Adapter) => axios.create({ baseURL, adapter, fetchOptions: { keepalive } })

const sendByFetch: Send = async (method, path, body) => {
  const content = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  return (await session.fetch(baseURL + path, { method, keepalive, ...content })).json()
}

function axiosSender(adapter: Adapter): Send {
  const http = createAxios(adapter)
  attachFreshRead(http, session)
  return async (method, url, data) => (await http.request<unknown>({ method, url, data })).data
}

function kubeSender(adapter?: Adapter): Send {
  const kube = new KubeClient(adapter ? { session, axios: createAxios(adapter) } : { session, baseURL })
  return (method, path, body) => kube.request({ method, path, body })
}

const senders: Record<Client, Send> = {
  fetch: sendByFetch,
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
    const { items } = (await send('GET', `${PATH}?resourceVersion=0`)) as { items: KubeObject[] }
    return items.map(({ metadata }) => metadata?.name).join()
  },
}
Object.assign(globalThis, { page })

// After Back, Chromium prefers stored responses only until the load event. This frame delays that event.
const frame = document.body.appendChild(Object.assign(document.createElement('iframe'), { src: '/pending' }))
void page
  .list()
  .catch(String)
  .then((textContent) => frame.replaceWith(Object.assign(document.createElement('output'), { textContent })))
