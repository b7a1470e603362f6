import { FreshReadSession } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { CoreV1Api, KubeConfig, type V1ConfigMap, type V1ConfigMapList } from '@kubernetes/client-node'
import { type AxiosInstance, create } from 'axios'

const namespace = 'default'
export const COLLECTION: string = `/api/v1/namespaces/${namespace}/configmaps`

export interface Client {
  readonly create: (name: string) => Promise<unknown>
  readonly get: (name: string) => Promise<V1ConfigMap>
  readonly list: () => Promise<V1ConfigMapList>
}

/** The README's set-up. */
const WITH_SESSION = { hasSession: true, attemptTimeoutMs: 10_000 } as const

/** Factories of new clients, by title. */
export const clients: Readonly<Record<string, (baseURL: string) => Client>> = {
  axios: (baseURL) => axiosClient(baseURL, {}),
  'axios, pinned by hand': (baseURL) => axiosClient(baseURL, { pinsByHand: true }),
  'FreshRead, plain read': (baseURL) => axiosClient(baseURL, WITH_SESSION),
  'FreshRead, cached read': (baseURL) => axiosClient(baseURL, { ...WITH_SESSION, resourceVersion: '0' }),
}

/** The clients of the pollers' scene. Without a session, only a list without a version includes the write. */
export const pollingClients: Readonly<Record<string, (baseURL: string, token: string) => Client>> = {
  'plain axios': (baseURL, token) => axiosClient(baseURL, { token }),
  FreshRead: (baseURL, token) => axiosClient(baseURL, { token, hasSession: true, resourceVersion: '0' }),
}

/** Without a token, the server's proxy authenticates the requests as the cluster admin, whom flow control exempts. */
export function httpOf(baseURL: string, token?: string): AxiosInstance {
  return create({ baseURL, proxy: false, headers: token ? { authorization: `Bearer ${token}` } : {} })
}

function axiosClient(
  baseURL: string,
  options: {
    pinsByHand?: boolean
    hasSession?: boolean
    attemptTimeoutMs?: number
    token?: string
    resourceVersion?: string
  },
): Client {
  const http = httpOf(baseURL, options.token)
  http.defaults.timeout = options.attemptTimeoutMs ?? 0
  if (options.hasSession) attachFreshRead(http, new FreshReadSession())
  let { resourceVersion } = options
  return {
    async create(name) {
      const { data } = await http.post<V1ConfigMap>(COLLECTION, { metadata: { name } })
      if (options.pinsByHand) resourceVersion = data.metadata?.resourceVersion
    },
    async get(name) {
      return (await http.get<V1ConfigMap>(`${COLLECTION}/${name}`, { params: { resourceVersion } })).data
    },
    async list() {
      const params = resourceVersion ? { resourceVersion, resourceVersionMatch: 'NotOlderThan' } : {}
      return (await http.get<V1ConfigMapList>(COLLECTION, { params })).data
    },
  }
}

export function clientNode(server: string, token?: string): Client {
  const config = new KubeConfig()
  // client-node refuses plain HTTP without skipTLSVerify.
  config.loadFromClusterAndUser(
    { name: 'benchmark', server, skipTLSVerify: true },
    { name: 'benchmark', ...(token && { token }) },
  )
  const api = config.makeApiClient(CoreV1Api)
  return {
    create: (name) => api.createNamespacedConfigMap({ namespace, body: { metadata: { name } } }),
    get: (name) => api.readNamespacedConfigMap({ namespace, name }),
    list: () => api.listNamespacedConfigMap({ namespace }),
  }
}
