// Runs in a page, against the server of browsers.test.ts. Each check depends on a behaviour in which engines differ.
import axios from 'axios'
import { runChecks } from '../../../../test/support/browser/run-checks.ts'
import { attachFreshRead } from '../../src/axios.ts'
import { wrapFetch } from '../../src/fetch.ts'
import { FreshReadSession, Informer, KubeClient, type ResourceClient } from '../../src/index.ts'

const baseURL = new URLSearchParams(location.search).get('server') ?? ''
const configMaps = (namespace: string, session = new FreshReadSession()): ResourceClient =>
  new KubeClient({ baseURL: baseURL || location.origin, session }).resource('v1', 'configmaps', { namespace })
const pathOf = (namespace: string): string => `${baseURL}/api/v1/namespaces/${namespace}/configmaps`
const kube = new KubeClient({ baseURL: baseURL || location.origin })
const urlOf = (namespace: string): string => `${kube.baseURL}/api/v1/namespaces/${namespace}/configmaps`
const http = axios.create()
attachFreshRead(http, kube)
const sizeOf = async (response: Response): Promise<number> => ((await response.json()) as { items: [] }).items.length
const nameOfError = (call: Promise<unknown>): Promise<unknown> => call.then(String, (error: Error) => error.name)

void runChecks({
  getAfterCutBody: async () => (await configMaps('cut-get').get('a')).metadata?.name,
  listAfterCutBody: async () => (await configMaps('cut-list').list().all()).items.length,
  async fetchAfterCutBody() {
    const response = await wrapFetch(fetch, new FreshReadSession())(`${pathOf('cut-fetch')}/a`)
    return response.status
  },
  async requestRepeated() {
    const request = new Request(pathOf('throttled'), { method: 'POST', body: '{"metadata":{"name":"sent"}}' })
    return (await wrapFetch(fetch, new FreshReadSession())(request)).json()
  },
  async sharedLongList() {
    const { fetch: send } = new FreshReadSession({ share: true })
    const list = async (): Promise<number> => sizeOf(await send(`${pathOf('long')}?resourceVersion=0`))
    return [await list(), ...(await Promise.all([list(), list()]))]
  },
  clientsLongList: async () => sizeOf(await kube.fetch(`${urlOf('long')}?resourceVersion=0`)),
  clientsRequest: async () =>
    (await kube.fetch(new Request(urlOf('echo'), { method: 'POST', body: '{"sent":true}' }))).json(),
  clientsRedirect: () => nameOfError(kube.fetch(urlOf('redirected'))),
  axiosWithClient: async () => (await http.post<unknown>(urlOf('echo'), { sent: true })).data,
  axiosRedirect: () => http.get(urlOf('redirected')).then(String, (error: Error) => error.message),
  axiosTimeout: () =>
    http
      .get(urlOf('no-headers'), { timeout: 200, freshRead: false })
      .then(String, (error: { code: string }) => error.code),
  async uploadCopies() {
    const request = new Request('/upload', { method: 'PUT', body: 'a large file' })
    let copies = 0
    request.clone = () => (copies++, Request.prototype.clone.call(request))
    await wrapFetch(fetch, new FreshReadSession())(request)
    return copies
  },
  timeoutBeforeHeaders: () => nameOfError(configMaps('no-headers').get('a', { timeoutMs: 200 })),
  timeoutInBody: () => nameOfError(configMaps('endless-body').get('a', { timeoutMs: 200 })),
  timeoutOfSignal: () =>
    nameOfError(
      configMaps('no-headers')
        .list({ signal: AbortSignal.timeout(200) })
        .all(),
    ),
  async timeoutOfWatch() {
    const events = configMaps('endless-body').watch({ resourceVersion: '1', signal: AbortSignal.timeout(200) })
    return nameOfError(events[Symbol.asyncIterator]().next())
  },
  async warningWithStack() {
    const { promise, resolve } = Promise.withResolvers<string>()
    function faultyIndex(): never {
      throw new Error('a bug')
    }
    const session = new FreshReadSession({ warn: resolve })
    const informer = new Informer(configMaps('default', session), { indexes: { owner: faultyIndex } }).start()
    return promise.finally(() => informer.stop())
  },
})
