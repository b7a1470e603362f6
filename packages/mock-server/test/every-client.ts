// Each way in which a program can send a Kubernetes request. Every function must reject if its request is blocked.
import { once } from 'node:events'
import { get } from 'node:https'
import { get as getHttp } from 'node:http'
import { execInPod, followLogs, Informer, KubeCache, KubeClient, waitFor } from '@freshread/client'
import { attachFreshRead, FreshReadSession } from '@freshread/client/axios'
import { connect } from '@freshread/client/node'
import { freshReadInterceptor } from '@freshread/client/undici'
import { create } from 'axios'
import { Agent } from 'undici'
import { expect, it, onTestFinished } from 'vitest'
import { WebSocket as NodeWebSocket } from 'ws'
import { clientNodeVersions } from '../../client/test/support/client-node-versions.ts'
import { kubeconfigFor } from '../src/hosts/kubeconfig.ts'
import { MAP } from './fail-closed.ts'
import { ca, startListener } from './recording-listener.ts'

type Protocol = Parameters<typeof startListener>[0]
type Send = (url: string, session: FreshReadSession) => Promise<unknown>
type Row = readonly [name: string, protocol: Protocol, send: Send]

const namespace = 'default'
const kubeconfig = (url: string): string =>
  kubeconfigFor({ url, token: 'secret', ...(url.startsWith('https') && { ca }) })
const podsOf = (kube: KubeClient) => kube.resource('v1', 'pods', { namespace })

const KUBE_CALLS: Readonly<Record<string, (kube: KubeClient) => Promise<unknown>>> = {
  get: (kube) => podsOf(kube).get('a'),
  delete: (kube) => podsOf(kube).delete('a'),
  fetch: (kube) => kube.fetch(MAP, { method: 'DELETE' }),
  axios(kube) {
    const http = create()
    attachFreshRead(http, kube)
    return http.delete(MAP)
  },
  watch: (kube) => podsOf(kube).watch()[Symbol.asyncIterator]().next(),
  exec: (kube) => execInPod(podsOf(kube), 'a', ['true']),
  followLogs: (kube) => followLogs(podsOf(kube), 'a')[Symbol.asyncIterator]().next(),
  waitFor: (kube) => waitFor(podsOf(kube), 'a', Boolean),
  'a cached read': (kube) => new KubeCache().of(podsOf(kube)).get('a'),
  'an informer': (kube) =>
    new Informer(podsOf(kube))
      .on('error', () => {})
      .start()
      .whenSynced(),
}

function connected(url: string, session: FreshReadSession): KubeClient {
  const kube = connect({ config: kubeconfig(url), session })
  onTestFinished(() => kube.close())
  return kube
}

function kubeRows(client: string, protocol: Protocol, make: typeof connected): Row[] {
  return Object.entries(KUBE_CALLS).map(([name, call]) => [
    `${name} of ${client}`,
    protocol,
    (url, session) => call(make(url, session)),
  ])
}

function sessionRows(method: 'GET' | 'DELETE'): Row[] {
  const viaAxios = (adapter: 'http' | 'fetch'): Send => {
    return (baseURL, session) => {
      const http = create({ baseURL, adapter, proxy: false })
      attachFreshRead(http, session)
      return http.request({ method, url: MAP })
    }
  }
  const viaUndici: Send = async (origin, session) => {
    const agent = new Agent({ connect: { ca }, allowH2: true })
    onTestFinished(() => agent.destroy())
    return agent.compose(freshReadInterceptor(session)).request({ origin, method, path: MAP })
  }
  return [
    [`${method} of fetch`, 'http', (url, session) => session.fetch(url + MAP, { method })],
    [`${method} of axios`, 'http', viaAxios('http')],
    [`${method} of axios over fetch`, 'http', viaAxios('fetch')],
    [`${method} of undici`, 'https', viaUndici],
    [`${method} of undici`, 'h2', viaUndici],
  ]
}

const clientNodeRows = clientNodeVersions.flatMap(([version, { KubeConfig, CoreV1Api, Exec, Watch }]): Row[] => {
  const load = (url: string) => {
    const config = new KubeConfig()
    config.loadFromString(kubeconfig(url))
    return config
  }
  const watch: Send = (url) =>
    new Promise((resolve, reject) => void new Watch(load(url)).watch('/api/v1/pods', {}, resolve, reject))
  const exec: Send = (url) => {
    const config = load(url)
    const command = new Exec(config)
    // Under this repository's export conditions, client-node's own require('ws') does not return the class.
    Object.assign(command.handler, {
      socketFactory: (...args: [string, string[], object]) => new NodeWebSocket(...args),
    })
    return command.exec(namespace, 'a', 'main', 'true', null, null, null, false)
  }
  const pod = { namespace, name: 'a' }
  return [
    [`client-node ${version}`, 'https', (url) => load(url).makeApiClient(CoreV1Api).deleteNamespacedPod(pod)],
    [`a watch of client-node ${version}`, 'https', watch],
    [`an exec of client-node ${version}`, 'https', exec],
    [
      `a session with client-node ${version}`,
      'https',
      async (url, session) => {
        const { makeApi } = await import('@freshread/client/client-node')
        return makeApi(load(url), CoreV1Api, session).readNamespacedPod(pod)
      },
    ],
  ]
})

const ROWS: readonly Row[] = [
  ['node:http', 'http', (url) => once(getHttp(url + MAP), 'response')],
  ['node:https', 'https', (url) => once(get(url + MAP, { ca }), 'response')],
  ...sessionRows('GET'),
  ...sessionRows('DELETE'),
  ...kubeRows('KubeClient', 'http', (baseURL, session) => new KubeClient({ baseURL, session })),
  ...kubeRows('connect()', 'https', connected),
  ...kubeRows('connect()', 'h2', connected),
  [
    'a watch over a WebSocket',
    'http',
    (baseURL, session) => KUBE_CALLS['watch']!(new KubeClient({ baseURL, session, watchTransport: 'websocket' })),
  ],
  ...clientNodeRows,
]

/** The messages of an error and its causes. An error event of `ws` has a message too. */
export function messagesOf(error: unknown): string {
  const { message, cause } = Object(error) as Error
  return cause === undefined ? message : `${message}: ${messagesOf(cause)}`
}

/** @param guard runs the set-up for a cluster's URL, and leaves it in a state that must block every request */
export function itBlocksEveryClient(guard: (url: string) => unknown): void {
  it.each(ROWS)('%s (%s) fails at once with Blocked', async (_, protocol, send) => {
    const real = await startListener(protocol)
    await guard(real.url)
    const session = new FreshReadSession()
    onTestFinished(() => session.close())
    expect(await send(real.url, session).then(() => 'sent', messagesOf)).toMatch(/Blocked \w+ http/)
    expect(session.stats().wait).toBe(0)
    expect(await real.received()).not.toContain('/api/')
  })
}
