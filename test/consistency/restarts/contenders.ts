// The clients that are compared on the real server.
import { FreshReadSession, type SessionOptions } from '@freshread/client'
import type { AxiosError } from 'axios'
import axiosRetry, { type IAxiosRetryConfig, exponentialDelay, isNetworkOrIdempotentRequestError } from 'axios-retry'
import { type Client, type Target, axiosFor, connectTo, overAxios, overClientNode, overKubeClient } from './clients.ts'
import { createOnce } from './create-once.ts'

export interface Contender {
  readonly client: Client
  /** The attempts so far, including refused connections. */
  requests(): number
  /**
   * Whether the client uses FreshRead. If so, it must never duplicate a write or report an applied write as not
   * applied.
   */
  readonly hasSession: boolean
  close?(): unknown
}

export const FRESHREAD = 'FreshRead'
/** The same session, whose creates follow the recipe in docs/client/writes.md. */
export const WITH_RECIPE = 'FreshRead, createOnce'

export const CONTENDERS: Readonly<Record<string, (target: Target) => Contender>> = {
  [FRESHREAD]: (target) => freshRead(target),
  [WITH_RECIPE]: withRecipe,
  'axios-retry': (target) => withAxiosRetry(target),
  'axios-retry, 403 and 429': (target) => withAxiosRetry(target, { retryCondition: isRefusal }),
  'axios-retry, also 5xx': (target) => withAxiosRetry(target, { retryCondition: isRefusalOr5xx }),
  'axios-retry and FreshRead': (target) => withAxiosRetry(target, {}, new FreshReadSession()),
  'client-node': (target) => counting(overClientNode(target)),
}

export function freshRead(target: Target, options: SessionOptions = {}, clientOf = overKubeClient): Contender {
  const session = new FreshReadSession(options)
  const kube = connectTo(target, session)
  return {
    client: clientOf(kube),
    requests: () => session.stats().sent,
    hasSession: true,
    close: () => kube.close(),
  }
}

function withRecipe(target: Target): Contender {
  return freshRead(target, {}, (kube) => {
    const send = overKubeClient(kube)
    const configMaps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    return (message) => {
      if (message.method !== 'POST') return send(message)
      return createOnce(configMaps, { ...message.body, metadata: { name: `new-${crypto.randomUUID()}` } })
    }
  })
}

/** Extends axios-retry's default condition, which retries neither a starting server's 403 nor a throttled POST. */
function isRefusal(error: AxiosError): boolean {
  return isNetworkOrIdempotentRequestError(error) || error.response?.status === 403 || error.response?.status === 429
}

/** Also retries every 5xx. This fails the fewest calls, but repeats a POST that a gateway may have forwarded. */
function isRefusalOr5xx(error: AxiosError): boolean {
  return isRefusal(error) || (error.response?.status ?? 0) >= 500
}

function withAxiosRetry(target: Target, options: IAxiosRetryConfig = {}, session?: FreshReadSession): Contender {
  const instance = axiosFor(target, session)
  let retries = 0
  axiosRetry(instance, { retries: 9, retryDelay: exponentialDelay, onRetry: () => void retries++, ...options })
  const { client, requests } = counting(overAxios(instance))
  return { client, requests: () => session?.stats().sent ?? requests() + retries, hasSession: session !== undefined }
}

function counting(send: Client): Contender {
  let requests = 0
  const client: Client = (message) => {
    requests++
    return send(message)
  }
  return { client, requests: () => requests, hasSession: false }
}
