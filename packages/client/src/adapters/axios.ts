import type { AxiosError, AxiosResponse, InternalAxiosRequestConfig } from 'axios'
import { withCallerStack } from '../lib/caller-stack.ts'
import { copyError } from '../lib/copy-error.ts'
import { sharedState } from '../lib/shared-state.ts'
import { anySignal, releaseWith } from '../lib/any-signal.ts'
import { withoutBodyHeaders } from '../protocol/headers.ts'
import { type OwnExchange, type Requester, acceptingSignal, triesOf } from '../session/exchange.ts'
import { inheritHistory } from '../session/write-outcome.ts'
import { rememberServer } from '../session/known-servers.ts'
import { trackOutgoing } from '../session/request/nested-requests.ts'
import type { RequestOptions } from '../session/options.ts'
import { type AxiosResult, copyResult, observeBody, readBody } from './axios-response.ts'
import { type AxiosRetryState, withSessionRetries } from './axios-retry.ts'
import { checkSession } from './check-session.ts'
import { isNetworkFailure, ownIfFromNetwork } from './network-error.ts'
import { isStream } from './streams.ts'

/** An axios instance, described structurally because axios has different types for CommonJS and ESM. */
export interface AxiosAttachable {
  readonly interceptors: {
    readonly request: {
      use(...handlers: never[]): number
      eject(id: number): void
    }
  }
}

type Config = InternalAxiosRequestConfig & { freshRead?: RequestOptions | false; 'axios-retry'?: AxiosRetryState }

/** An axios instance without interceptors or defaults, which sends single attempts. */
interface BareInstance {
  readonly defaults: object
  getUri(config: object): string
  request(config: object): Promise<AxiosResult['response']>
}

const UNSUPPORTED = 'attachFreshRead: not an axios 1 instance; install axios 1.0 or later and pass axios.create()'

/**
 * Matches the proxy URL of a pod, service or node. Such a URL usually leads to an application such as Prometheus, whose
 * `/api/v1` must not be mistaken for the Kubernetes API.
 */
const APPLICATION_PROXY = /\/(pods|services|nodes)\/[^/]+\/proxy(\/|$)/

const attached = sharedState('attachedAxios', () => new WeakSet<object>())

/**
 * Sends an axios instance's requests through a session. Interceptors and transforms run once per request; `timeout`
 * applies to each attempt.
 *
 * @example
 * ```ts
 * const http = axios.create({ baseURL: 'https://my.cluster' })
 * const detach = attachFreshRead(http, new FreshReadSession())
 * ```
 * @remarks
 * - `response.config` and `error.config` do not contain the pin, so an interceptor can safely send them again.
 * - If one of your interceptors replaces `config.adapter`, add it after you call this function.
 * - axios buffers the response, so its size limit applies instead of FreshRead's.
 *
 * @returns an idempotent function that detaches the session
 * @throws TypeError if the instance is not from axios 1 or already has a session
 */
export function attachFreshRead(instance: AxiosAttachable, session: Requester): () => void {
  checkSession('attachFreshRead', session)
  const bare = createBareInstance(instance)
  if (attached.has(instance)) {
    throw new TypeError('attachFreshRead: this instance is already attached to a session; detach that one first')
  }
  // Wrap the adapter, because it runs after every request interceptor and so sees the final config.
  const wrapAdapter = (config: Config): Config => {
    const { adapter } = config
    config.adapter = (final) =>
      adaptRequest({ ...final, adapter } as Config, bare, session).catch((error: unknown) => {
        if (final.signal?.aborted) inheritHistory(final, error)
        throw error
      })
    return config
  }
  const id = instance.interceptors.request.use(...([wrapAdapter, null, { synchronous: true }] as never[]))
  attached.add(instance)
  let detached = false
  return () => {
    if (detached) return
    detached = true
    instance.interceptors.request.eject(id)
    attached.delete(instance)
  }
}

/** Derives a bare instance from the caller's, so that adapters and error classes come from the same copy of axios. */
function createBareInstance(instance: AxiosAttachable): BareInstance {
  const { create, defaults } = Object(instance) as { create?(): BareInstance; defaults?: { env?: { Blob?: unknown } } }
  // Detect axios 1 by its features, because an instance does not expose its version.
  if (!create || !defaults?.env?.Blob) throw new TypeError(UNSUPPORTED)
  const bare = create()
  // Clear the defaults, because each config already includes them. If axios merged them again, it would restore
  // settings that an interceptor has removed.
  for (const name of Object.keys(bare.defaults)) Reflect.deleteProperty(bare.defaults, name)
  return bare
}

async function adaptRequest(config: Config, bare: BareInstance, session: Requester): Promise<AxiosResponse> {
  // Reject the last axios 0.x releases. Their defaults look like 1.x, but they lack its AxiosHeaders.
  if (!config.headers.getContentType) throw new TypeError(UNSUPPORTED)
  try {
    const { response, error } =
      config.freshRead === false
        ? await bypassSession(config, bare, session)
        : await enterSession(config, bare, session)
    response.config = config
    if (error) throw Object.assign(error, { config })
    return response
  } catch (error) {
    const state = config['axios-retry']
    if (state && !config.signal?.aborted) config['axios-retry'] = withSessionRetries(state, triesOf(error) ?? [], error)
    const failure = ownIfFromNetwork(withConfig(error as AxiosError, config))
    // Put the caller's frames near the top of the stack. axios would only append them after the attempt's frames.
    throw withCallerStack(failure, config.signal as AbortSignal | undefined)
  }
}

function bypassSession(config: Config, bare: BareInstance, session: Requester): Promise<AxiosResult> {
  const outgoing = {
    session,
    method: config.method!,
    url: urlOf(config, bare),
    customTransport: hasCustomTransport(config),
    isBypass: true,
  }
  return trackOutgoing(outgoing, () => callAxios(config, bare))
}

async function enterSession(config: Config, bare: BareInstance, session: Requester): Promise<AxiosResult> {
  // `identity` is the part of the config that must be equal for two reads to share a request. It omits per-caller
  // settings. It also omits `params`, which are compared as part of the URL.
  const { signal, cancelToken, params: _, transformResponse: _transform, 'axios-retry': retry, ...identity } = config
  const url = urlOf(config, bare)
  if (config.baseURL && !APPLICATION_PROXY.test(config.baseURL)) rememberServer(session, config.baseURL, url)
  const { pinTimeoutMs = Infinity } = config.freshRead || {}
  // Let the session warn if the timeout is too short. Skip the check when axios-retry resends a request, because
  // axios-retry reduces the timeout on every retry.
  if (!(pinTimeoutMs < config.timeout!) && !retry?.retryCount) session.checkTimeout(config.timeout)
  // Ignore a signal without `addEventListener`. axios accepts an object that only has `aborted`.
  const callerSignal = signal?.addEventListener && (signal as AbortSignal)
  const cancellation = cancelToken && new AbortController()
  const abort = (): void => cancellation?.abort(cancelToken?.reason)
  cancelToken?.subscribe(abort)
  const linked = cancellation && anySignal([callerSignal, cancellation.signal])
  try {
    const exchange: OwnExchange<AxiosResult> = {
      method: config.method!,
      url,
      headers: config.headers,
      contentType: config.headers.getContentType() as string | null,
      body: config.data,
      replayable: !isStream(config.data),
      signal: linked?.signal ?? callerSignal,
      hasTimeout: config.timeout! > 0,
      earlierRetries: retry?.sessionRetries,
      onUnrepeatable: () => (config['axios-retry'] = { ...retry, retries: 0 }),
      options: config.freshRead || undefined,
      identity: config.responseType !== 'stream' && [bare, identity],
      hasFixedIdentity: true,
      customTransport: hasCustomTransport(config),
      send: acceptingSignal((target, replacement) => {
        const attempt = target === url ? config : withUrl(config, target, bare)
        return callAxios(replacement ? { ...attempt, signal: replacement } : attempt, bare)
      }),
      sendGet: (target, ended) => callAxios(asGet(config, target, ended), bare),
      read: readBody,
      heard: observeBody,
      copy: copyResult,
      isBroken: isNetworkFailure,
    }
    // Keep the signals linked for a streamed body, which the caller can abort after this function returns.
    if (linked && config.responseType === 'stream') releaseWith(exchange, linked)
    return await session.request(exchange)
  } finally {
    cancelToken?.unsubscribe(abort)
    if (config.responseType !== 'stream') linked?.release()
  }
}

async function callAxios(config: Config, bare: BareInstance): Promise<AxiosResult> {
  // Skip the transforms, which the caller's instance runs. Pass plain headers, as axios before 1.2 requires.
  const attempt = { ...config, headers: { ...config.headers }, transformRequest: [], transformResponse: [] }
  // fetch may be wrapped by another session, so pass `freshRead: false` to bypass that session. Browsers need this
  // flag: axios awaits before it calls fetch, and there a session cannot detect nesting across an `await`.
  if ([config.adapter].flat()[0] === 'fetch') attempt.fetchOptions = { ...config.fetchOptions, freshRead: false }
  try {
    return { response: await bare.request(attempt) }
  } catch (error) {
    const { response } = Object(error) as Partial<AxiosResult>
    // Rethrow a network failure even if the error has a response, which happens when the body is truncated.
    if (!response || isNetworkFailure(error)) throw error
    return { response, error: error as AxiosError }
  }
}

/** Returns a config's full URL. It passes only the URL fields, because `getUri` deep-copies its argument. */
function urlOf({ baseURL, url, allowAbsoluteUrls, params, paramsSerializer }: Config, bare: BareInstance): string {
  return bare.getUri({ baseURL, url, allowAbsoluteUrls, params, paramsSerializer })
}

/** Retargets a config at `url`. If possible, only `params` changes, because mock adapters match on `config.url`. */
function withUrl(config: Config, url: string, bare: BareInstance): Config {
  const query = new URLSearchParams(url.slice(url.indexOf('?') + 1))
  const params = { ...config.params } as Record<string, unknown>
  for (const name of ['resourceVersion', 'resourceVersionMatch']) {
    delete params[name]
    if (query.has(name)) params[name] = query.get(name)
  }
  // The session removes `limit` from a resourceVersion=0 read, where the server ignores it. Remove it here too.
  if (!query.has('limit')) delete params['limit']
  const pinned = { ...config, params }
  return urlOf(pinned, bare) === url ? pinned : { ...config, url, baseURL: '', params: undefined }
}

function asGet(config: Config, url: string, signal: AbortSignal): Config {
  const { data: _, onUploadProgress: _upload, onDownloadProgress: _download, ...others } = config
  const headers = withoutBodyHeaders(Object.entries(config.headers)) as Config['headers']
  return { ...others, method: 'get', url, baseURL: '', params: undefined, headers, signal }
}

/**
 * Returns the error with the caller's original config, because interceptors resend `error.config`. The attempt's config
 * may be pinned, or shared with other callers.
 */
function withConfig(error: AxiosError, config: Config): AxiosError {
  if (!error?.config || error.config === config) return error
  const copy = Object.assign(copyError(error), { config })
  if (error.response) copy.response = { ...error.response, config }
  inheritHistory(copy, error)
  return copy
}

function hasCustomTransport({ adapter, env, transport, fetchOptions }: Config): boolean {
  const hasCustomAdapter = [adapter].flat().some((candidate) => typeof candidate === 'function')
  return hasCustomAdapter || !!env?.fetch || !!transport || 'dispatcher' in Object(fetchOptions)
}
