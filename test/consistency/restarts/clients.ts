// The HTTP clients that the restart tests compare. Each rejects with its library's own error.
import { Agent as HttpsAgent } from 'node:https'
import { type FreshReadSession, KubeClient } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { makeApi } from '@freshread/client/client-node'
import { connect } from '@freshread/client/node'
import { freshReadInterceptor } from '@freshread/client/undici'
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import { type AxiosInstance, create } from 'axios'
import axiosRetry, { isNetworkOrIdempotentRequestError } from 'axios-retry'
import ky from 'ky'
import { Agent, type Dispatcher, RetryAgent } from 'undici'
import {
  type Send,
  axiosSender,
  fetchSender,
  kubeClientSender,
  undiciSender,
} from '../../../packages/client/test/support/http-clients.ts'

export interface ConfigMap {
  readonly metadata?: { readonly name?: string; readonly generateName?: string }
  readonly data?: Record<string, string>
}

/** A request for a ConfigMap in the namespace `default`. */
export interface Message {
  readonly method: 'GET' | 'POST' | 'PUT'
  readonly name?: string
  readonly body?: ConfigMap
  readonly idempotent?: boolean
  readonly signal?: AbortSignal
}

export type Client = (message: Message) => Promise<ConfigMap>

export interface Target {
  readonly url: string
  readonly token: string
}

export function pathOf(name?: string): string {
  return `/api/v1/namespaces/default/configmaps${name ? `/${name}` : ''}`
}

/** Connects without verifying TLS, because the test servers' certificates are self-signed. */
export function connectTo({ url, token }: Target, session: FreshReadSession): KubeClient {
  return connect({ config: kubeConfigOf({ url, token }).exportConfig(), trusted: true, session })
}

export function axiosFor({ url, token }: Target, session?: FreshReadSession): AxiosInstance {
  const httpsAgent = new HttpsAgent({ keepAlive: true, rejectUnauthorized: false })
  const instance = create({ baseURL: url, headers: { authorization: `Bearer ${token}` }, httpsAgent, proxy: false })
  if (session) attachFreshRead(instance, session)
  return instance
}

/** An axios instance that has only a client. */
export function axiosWith(kube: KubeClient): AxiosInstance {
  const instance = create()
  attachFreshRead(instance, kube)
  return instance
}

export function over(send: Send): Client {
  return async ({ name, ...request }) => {
    const response = await send({ ...request, path: pathOf(name) })
    return response.ok ? JSON.parse(await response.text()) : Promise.reject(response.native)
  }
}

export function overKubeClient(kube: KubeClient): Client {
  return over(kubeClientSender(kube))
}

export function overAxios(instance: AxiosInstance): Client {
  return over(axiosSender(instance))
}

export function overClientNode(target: Target, session?: FreshReadSession): Client {
  const config = kubeConfigOf(target)
  return overCoreApi(session ? makeApi(config, CoreV1Api, session) : config.makeApiClient(CoreV1Api))
}

export function overCoreApi(api: CoreV1Api): Client {
  return ({ method, name = '', body = {} }) => {
    const parameters = { namespace: 'default', name, body }
    if (method === 'GET') return api.readNamespacedConfigMap(parameters)
    return method === 'POST' ? api.createNamespacedConfigMap(parameters) : api.replaceNamespacedConfigMap(parameters)
  }
}

function kubeConfigOf({ url, token }: Target): KubeConfig {
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'test', server: url, skipTLSVerify: true }, { name: 'test', token })
  return config
}

function overUndici({ url }: Target, dispatcher: Dispatcher): Client {
  return over(undiciSender(url, dispatcher))
}

export interface Stack {
  create(target: Target, session: FreshReadSession): Client
  /** Whether the client can mark a single call as idempotent. */
  readonly hasOptions?: true
  /** Whether the library's own retries outlast an outage, even without `waitForServerMs`. */
  readonly hasOwnRetries?: true
  /**
   * Whether the session cannot read this client's request bodies, and so cannot tell a new create from a retry. After
   * one create with an unknown outcome, it reports that later creates may have been applied too.
   */
  readonly hidesBodies?: true
}

const OWN_RETRIES = 1000
const OWN_DELAY_MS = 20
const RETRY_AGENT = { maxRetries: OWN_RETRIES, minTimeout: OWN_DELAY_MS, maxTimeout: OWN_DELAY_MS }

function overAxiosRetry(instance: AxiosInstance): Client {
  axiosRetry(instance, {
    retries: OWN_RETRIES,
    retryDelay: () => OWN_DELAY_MS,
    // Keep axios-retry's default condition, which retries even a POST after a network error. This tests that the
    // session prevents that unsafe retry.
    retryCondition: (error) => !error.config?.signal?.aborted && isNetworkOrIdempotentRequestError(error),
  })
  return overAxios(instance)
}

function overKy(url: string, fetch: FreshReadSession['fetch']): Client {
  const retry = { limit: OWN_RETRIES, backoffLimit: OWN_DELAY_MS, afterStatusCodes: [] }
  return ({ name, body: json, method, signal = null }) =>
    ky(url + pathOf(name), { method, signal, json, fetch, retry, timeout: false }).json()
}

export const STACKS: Readonly<Record<string, Stack>> = {
  'connect()': { hasOptions: true, create: (target, session) => overKubeClient(connectTo(target, session)) },
  KubeClient: {
    hasOptions: true,
    create: ({ url }, session) => overKubeClient(new KubeClient({ baseURL: url, session })),
  },
  'KubeClient with axios': {
    hasOptions: true,
    create: (target, session) => overKubeClient(new KubeClient({ axios: axiosFor(target), session })),
  },
  fetch: { hasOptions: true, create: ({ url }, { fetch }) => over(fetchSender(url, fetch)) },
  axios: { hasOptions: true, create: (target, session) => overAxios(axiosFor(target, session)) },
  'client-node': { create: overClientNode },
  undici: { create: (target, session) => overUndici(target, new Agent().compose(freshReadInterceptor(session))) },
  'axios-retry': { hasOwnRetries: true, create: (target, session) => overAxiosRetry(axiosFor(target, session)) },
  ky: { hidesBodies: true, hasOwnRetries: true, create: ({ url }, { fetch }) => overKy(url, fetch) },
  'kube.fetch': {
    hasOptions: true,
    create: (target, session) => over(fetchSender('', connectTo(target, session).fetch)),
  },
  'axios with connect()': {
    hasOptions: true,
    create: (target, session) => overAxios(axiosWith(connectTo(target, session))),
  },
  'axios-retry with connect()': {
    hasOwnRetries: true,
    create: (target, session) => overAxiosRetry(axiosWith(connectTo(target, session))),
  },
  'ky with connect()': {
    hidesBodies: true,
    hasOwnRetries: true,
    create: (target, session) => overKy(target.url, connectTo(target, session).fetch),
  },
  'RetryAgent above': {
    hasOwnRetries: true,
    create: (target, session) =>
      overUndici(target, new RetryAgent(new Agent().compose(freshReadInterceptor(session)), RETRY_AGENT)),
  },
  // A transport below the session may retry only reads, because the session cannot see a write's earlier attempts.
  'RetryAgent below': {
    create: (target, session) =>
      overUndici(
        target,
        new RetryAgent(new Agent(), { ...RETRY_AGENT, maxRetries: 2, methods: ['GET'] }).compose(
          freshReadInterceptor(session),
        ),
      ),
  },
}
