import type { AxiosError, AxiosResponse, InternalAxiosRequestConfig } from 'axios'
import { type Requester, triesOf } from '../session/exchange.ts'
import type { RequestOptions } from '../session/options.ts'
import { isBytes } from '../lib/platform.ts'
import { type Answer, hearBody, readBody } from './axios-body.ts'

declare module 'axios' {
  interface AxiosRequestConfig {
    /** How this request differs from its FreshRead session; `false`: it does not go through it. */
    freshRead?: RequestOptions | false
  }
}

/** What is needed of an axios instance. Told by its shape: axios has other types for CommonJS than for ESM. */
export interface AxiosAttachable {
  readonly interceptors: {
    readonly request: {
      use(...handlers: never[]): number
      eject(id: number): void
    }
  }
}

const attached = new WeakSet<object>()

/**
 * Sends an axios instance's requests through a session, with any of its adapters. Interceptors,
 * `validateStatus`, `transformResponse`, `signal` and `timeout` (of each try) work as before.
 *
 * @returns a function that takes it off again; calling it twice is no error
 * @throws TypeError when the instance is attached to a session already: each would wait for the other's waits
 * @throws TypeError for anything else than an instance of axios 1 and a session
 */
export function attachFreshRead(instance: AxiosAttachable, session: Requester): () => void {
  if (!session?.request) throw new TypeError('FreshRead: not a session')
  const own = copyOf(instance)
  if (attached.has(instance)) throw new TypeError('FreshRead: already attached')
  attached.add(instance)
  // Whatever other interceptors do to the request, before or after this one, the adapter comes last.
  const id = instance.interceptors.request.use(((config: InternalAxiosRequestConfig) => {
    const { adapter, freshRead } = config
    if (freshRead === false) return config
    session.checkTimeout(config.timeout)
    config.adapter = (final) => send({ ...final, adapter } as typeof final, own, session)
    return config
  }) as never)
  return () => {
    instance.interceptors.request.eject(id)
    attached.delete(instance)
  }
}

async function send(config: InternalAxiosRequestConfig, own: Sender, session: Requester): Promise<AxiosResponse> {
  const { data, headers, cancelToken } = config
  const url = own.getUri(config)
  // Transformations are the instance's. Plain headers: before 1.2 it took no others.
  const plain = { ...config, headers: { ...headers }, transformRequest: [], transformResponse: [] }
  // One signal for both of the caller's ways to cancel, of which axios has just seen that neither was used.
  const caller = config.signal as AbortSignal | undefined
  const controller = new AbortController()
  const abort = (): void => controller.abort()
  caller?.addEventListener('abort', abort)
  cancelToken?.subscribe(abort)
  try {
    const { response, error } = await session.request<Answer>({
      // axios has filled it in.
      method: config.method!,
      url,
      contentType: headers.getContentType() as string | null,
      body: data,
      replayable: !data || typeof data === 'string' || isBytes(data),
      signal: controller.signal,
      options: config.freshRead as RequestOptions,
      identity: config.responseType !== 'stream' && [own, config],
      send: (target) =>
        // The session's URL has the query in it.
        own.request(target === url ? plain : { ...plain, url: target, baseURL: '', params: undefined }).then(
          (response) => ({ response }),
          (error: AxiosError & Partial<Answer>) => {
            // Not one with the session's pin in its URL: callers send it again.
            Object(error).config = config
            if (!error.response) throw error
            return { response: error.response, error }
          },
        ),
      read: readBody,
      heard: hearBody,
      isBroken,
    })
    response.config = config
    if (error) throw error
    return response
  } catch (error) {
    // What the session has given up is not to begin anew: each try of axios-retry's would be several of ours.
    if (triesOf(error)) (config as { 'axios-retry'?: object })['axios-retry'] = { retries: 0 }
    throw error
  } finally {
    caller?.removeEventListener('abort', abort)
    cancelToken?.unsubscribe(abort)
  }
}

/** Sends a request without interceptors and default headers. */
interface Sender {
  getUri(config: object): string
  request(config: object): Promise<Answer['response']>
}

/**
 * What sends by the instance's own copy of axios, so that its adapters, errors and headers are that copy's: a project may
 * have several, and has two where some of it is CommonJS.
 */
function copyOf(instance: AxiosAttachable): Sender {
  const { create, defaults } = instance as unknown as {
    create: () => Sender & { defaults: { headers?: unknown } }
    defaults?: { env?: { Blob?: unknown } }
  }
  // It does not tell its version, but 0.x knows no blobs.
  if (!defaults?.env?.Blob) throw new TypeError('FreshRead: not an axios 1 instance')
  const own = create()
  delete own.defaults.headers
  return own
}

/** Broken connections, by axios' code or the system's. Its own `timeout` is the caller's wish. */
function isBroken(error: unknown): boolean {
  const { code, message, config } = Object(error) as AxiosError
  if (message === config?.timeoutErrorMessage) return false
  return /^(ERR_NETWORK|E[A-Z]+) (?!timeout of)|^ERR.*aborted/.test(`${code} ${message}`)
}
