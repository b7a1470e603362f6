// The clients that the real server's figures compare.
import { FreshReadSession, type SessionOptions } from '@freshread/client'
import type { AxiosError } from 'axios'
import axiosRetry, { type IAxiosRetryConfig, exponentialDelay, isNetworkOrIdempotentRequestError } from 'axios-retry'
import { type Client, type Target, axiosFor, connectTo, overAxios, overClientNode, overKubeClient } from './clients.ts'

export interface Contender {
  readonly client: Client
  /** The attempts so far, including refused connections. */
  requests(): number
}

export const WAITING = 'FreshRead, waitForServerMs'

export const CONTENDERS: Readonly<Record<string, (target: Target) => Contender>> = {
  [WAITING]: (target) => freshRead(target, { waitForServerMs: 60_000, pinTimeoutMs: 250 }),
  'FreshRead, defaults': (target) => freshRead(target, {}),
  axios: (target) => counting(overAxios(axiosFor(target))),
  'axios-retry': (target) => withAxiosRetry(target),
  'axios-retry, retryCondition': (target) => withAxiosRetry(target, { retryCondition }),
  'axios-retry and FreshRead': (target) => withAxiosRetry(target, {}, new FreshReadSession()),
  'client-node': (target) => counting(overClientNode(target)),
}

function freshRead(target: Target, options: SessionOptions): Contender {
  const session = new FreshReadSession(options)
  return { client: overKubeClient(connectTo(target, session)), requests: () => session.stats().sent }
}

/** The default condition retries neither a starting server's 403 nor a throttled POST. */
function retryCondition(error: AxiosError): boolean {
  return isNetworkOrIdempotentRequestError(error) || error.response?.status === 403 || error.response?.status === 429
}

function withAxiosRetry(target: Target, options: IAxiosRetryConfig = {}, session?: FreshReadSession): Contender {
  const instance = axiosFor(target, session)
  let retries = 0
  axiosRetry(instance, { retries: 9, retryDelay: exponentialDelay, onRetry: () => void retries++, ...options })
  const { client, requests } = counting(overAxios(instance))
  return { client, requests: () => session?.stats().sent ?? requests() + retries }
}

function counting(send: Client): Contender {
  let requests = 0
  const client: Client = (message) => {
    requests++
    return send(message)
  }
  return { client, requests: () => requests }
}
