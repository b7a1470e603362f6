// Sends an axios instance's attempts with a `KubeClient`'s server, credentials and connections. axios's own fetch
// adapter does the work, so `timeout`, `responseType`, the limits and the errors remain axios's. This file restores
// what differs from its adapter for Node.
import type { Readable } from 'node:stream'
import type { AxiosError } from 'axios'
import { type LinkedSignal, anySignal } from '../../lib/any-signal.ts'
import { isLoginError, markLoginError } from '../../lib/login-errors.ts'
import { isBytes, isWebStream, listOf, messageOf, nodeModule } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { isStreamUrl } from '../../protocol/request-path.ts'
import { inheritHistory, rememberDoubt } from '../../failures/write-outcome.ts'
import type { Connection, ConnectionCall } from '../connection.ts'
import { RawResponse, toFetchResponse } from '../http-transport.ts'
import { isNetworkFailure } from '../network-error.ts'
import { observeWebStream } from '../streams.ts'
import { type AxiosTransport, type BareInstance, type Config, type Transform, callAxios, urlOf } from './attempt.ts'
import { refuseOwnTransport } from './client-options.ts'
import { toAxiosError } from './errors.ts'
import type { AxiosResult } from './response.ts'

type Send = (input: string | Request, init: RequestInit | undefined) => Promise<unknown>

/** All clients share this function, because axios keeps every `env.fetch` for ever, and with it a user's token. */
const sharedFetch: Send = (input, init) => (init as { sendWith: Send }).sendWith(input, init)
const FULL_ENV = { fetch: sharedFetch }
/** Without these classes, axios creates no `Request` and no stream, which saves a quarter of a call's CPU time. */
const TEXT_ENV = { fetch: sharedFetch, Request: null, Response: null }

const checkedVersions = /* @__PURE__ */ new WeakMap<BareInstance, boolean | Promise<boolean>>()

/**
 * Prepares `config`, which belongs to this call alone, and passes it to `run`.
 *
 * @throws TypeError for a request that the client must not send, or cannot send as it is configured
 */
export async function throughClient(
  connection: Connection,
  config: Config,
  bare: BareInstance,
  run: (transport: AxiosTransport) => Promise<AxiosResult>,
): Promise<AxiosResult> {
  const isForNode = listOf(config.adapter)[0] !== 'fetch'
  try {
    const isSupported = checkedVersions.get(bare) ?? checkVersion(bare)
    if (isSupported !== true && !(await isSupported))
      throw new TypeError('attachFreshRead: a KubeClient needs axios 1.12 or later; upgrade axios')
    prepare(connection, config, bare)
  } catch (error) {
    rememberDoubt(error, false)
    throw error
  }
  // Ignore a signal without `addEventListener`. axios accepts an object that only has `aborted`.
  const callerSignal = config.signal?.addEventListener && (config.signal as AbortSignal)
  const call = connection.follow(callerSignal)
  const sender = connection.open()
  config.signal = call.signal
  try {
    const result = await run({
      send: (attempt, transform) => sendAttempt(sender, attempt, bare, transform),
      header: (name) => connection.header(name),
      isShareable: connection.isShareable,
      login: sender.login,
    })
    restoreData(result, isForNode, call)
    return result
  } catch (error) {
    call.release()
    if (!call.signal.aborted || callerSignal?.aborted) throw error
    throw await closedError(call.signal.reason as Error, config, bare)
  }
}

/** Before 1.12, axios ignores `env.fetch`, and would send the request without the client's identity. */
function checkVersion(bare: BareInstance): Promise<boolean> {
  const fetchOptions = { sendWith: async () => new Response(null, { status: 204 }) }
  const checked = (async () => bare.request({ url: 'data:,', adapter: 'fetch', env: FULL_ENV, fetchOptions }))()
    .then(
      ({ status }) => status === 204,
      () => false,
    )
    .then((isSupported) => (checkedVersions.set(bare, isSupported), isSupported))
  checkedVersions.set(bare, checked)
  return checked
}

function prepare(connection: Connection, config: Config, bare: BareInstance): void {
  refuseOwnTransport(config)
  const { baseURL = '', freshRead, responseType } = config
  if (!/^(\w+:)?\/\//.test(baseURL)) config.baseURL = `${connection.baseURL}/${baseURL.replace(/^\//, '')}`
  const url = urlOf(config, bare)
  connection.check(url, Object.keys(config.headers.toJSON()))
  if (freshRead === false) return
  const { timeoutMs, ...defaults } = connection.defaults
  // If axios buffers a watch or a followed log, the limit would end a healthy stream.
  const isLimited = timeoutMs !== undefined && (responseType === 'stream' || !isStreamUrl(url))
  const options = { ...defaults, ...(isLimited && { timeoutMs }), ...freshRead }
  if (Object.keys(options).length > 0) config.freshRead = options
}

async function sendAttempt(
  sender: ConnectionCall,
  config: Config,
  bare: BareInstance,
  transform: Transform | undefined,
): Promise<AxiosResult> {
  const isText = needsOnlyText(config)
  const isStream = config.responseType === 'stream'
  let failure: unknown
  const sendWith: Send = async (input, init) => {
    try {
      const response = await (isStream ? openStream(sender, input, init, config) : sender.send(input, init))
      return isText && response instanceof RawResponse ? response.toTextResponse() : toFetchResponse(response)
    } catch (error) {
      failure = error
      if (isNetworkFailure(error) || fieldsOf(error).name !== 'TypeError') throw error
      // axios would report a TypeError that mentions "fetch" as a network error, which is retried.
      throw Object.assign(new Error(messageOf(error), { cause: error }), { code: fieldsOf(error).code })
    }
  }
  const fetchOptions = { ...config.fetchOptions, sendWith }
  const attempt = { ...config, adapter: 'fetch', env: isText ? TEXT_ENV : FULL_ENV, fetchOptions } as Config
  // Programs test `error.request` to see whether a request was made.
  const request = { method: config.method!.toUpperCase() }
  try {
    const result = await callAxios(attempt, bare, transform)
    result.response.request ||= request
    if (result.error) result.error.request ||= request
    return result
  } catch (error) {
    if (isLoginError(failure)) markLoginError(error)
    if (fieldsOf(error).isAxiosError) restoreError(Object.assign(error as AxiosError, { request }), config)
    throw error
  }
}

function needsOnlyText({
  responseType,
  data,
  onDownloadProgress,
  onUploadProgress,
  maxContentLength,
}: Config): boolean {
  const isText = !responseType || responseType === 'json' || responseType === 'text'
  const isMeasured = onDownloadProgress ?? onUploadProgress ?? maxContentLength! > -1
  return isText && !isMeasured && (!data || typeof data === 'string')
}

/** The fetch adapter's `timeout` would also end a stream that is delivering data, so it applies only to the headers. */
async function openStream(
  sender: ConnectionCall,
  input: string | Request,
  init: RequestInit | undefined,
  config: Config,
): ReturnType<ConnectionCall['send']> {
  const own = anySignal([init?.signal ?? (input as Request).signal])
  const response = await sender.send(input, { ...init, signal: own.signal }).finally(own.release)
  const signal = config.signal as AbortSignal
  onAbort(signal, () => own.abort(signal.reason))
  return response
}

/** Gives a timeout the code and the message of axios's other adapters. axios-retry recognizes it by that code. */
function restoreError(error: AxiosError, { transitional, timeoutErrorMessage }: Config): void {
  if (error.code !== 'ETIMEDOUT' || !/^timeout .*exceeded/.test(error.message)) return
  if (!transitional?.clarifyTimeoutError) error.code = 'ECONNABORTED'
  if (timeoutErrorMessage) error.message = timeoutErrorMessage
}

/** In Node, a stream is a `Readable` and bytes are a `Buffer`. The call is released once the body has ended. */
function restoreData({ response }: AxiosResult, isForNode: boolean, { release, abort }: LinkedSignal): void {
  const { data } = response
  const streams = isForNode ? nodeModule<{ Readable: typeof Readable }>('node:stream') : undefined
  if (!isWebStream(data)) {
    if (streams && isBytes(data)) response.data = Buffer.from(data as ArrayBuffer)
    return release()
  }
  const observed = observeWebStream(data, { transform() {}, flush: release }, abort)
  response.data = streams ? streams.Readable.fromWeb(observed as never) : observed
}

async function closedError(reason: Error, config: Config, bare: BareInstance): Promise<Error> {
  const own = Object.assign(new Error(reason.message), { code: fieldsOf(reason).code })
  const error = await toAxiosError(own, config, bare)
  inheritHistory(error, reason)
  config['axios-retry'] = { ...config['axios-retry'], retries: 0 }
  return error
}
