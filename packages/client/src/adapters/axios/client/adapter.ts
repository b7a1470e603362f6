// An axios adapter over a `KubeClient`'s connection. Its results and errors are those of the adapter that axios would
// have chosen: `http` in Node, and `xhr` in a browser.
//
// - `request.ts` converts the config, and `options.ts` refuses what the connection cannot honour.
// - `attempt.ts` sends one attempt within axios's `timeout`.
// - `data.ts` reads the response's body, and `errors.ts` translates failures.
//
// The manual omits these rare differences from plain axios:
// - `proxy: false` is an error if `connect()` would send the request to `HTTP_PROXY`. Add the server to `NO_PROXY`.
// - `integrity` in `fetchOptions` is ignored, and so is `mode`, as it is in `kube.fetch`.
// - An upload's progress is reported once, when the response begins. Progress events have no XHR.
import { inheritHistory, rememberDoubt } from '../../../failures/write-outcome.ts'
import { isWebStream } from '../../../lib/platform.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { isStreamUrl } from '../../../protocol/request-path.ts'
import type { RequestOptions } from '../../../session/internal.ts'
import type { AxiosRoute, ClientAdapter, Connection, ConnectionCall } from '../../connection.ts'
import type { BareInstance, Config } from '../attempt.ts'
import { toAxiosError } from '../errors.ts'
import { sendAttempt } from './attempt.ts'
import { toCallerStream } from './data.ts'
import { toConnectionRequest } from './request.ts'

export const clientAdapter: ClientAdapter = async (connection, config, bare, run) => {
  const { signal: callerSignal, cancelToken } = config
  let call: ConnectionCall
  try {
    call = connection.open(toConnectionRequest(config, bare, connection), () => cancelToken?.unsubscribe(call.abort))
  } catch (error) {
    rememberDoubt(error, false)
    throw error
  }
  if (!call.signal.aborted) cancelToken?.subscribe(call.abort)
  config.signal = call.signal
  // The first attempt awaits the result, so that axios's `timeout` covers it, and writes keep their order.
  void call.loadHeaders()
  const requestOptions = config.freshRead || {}
  addDefaults(config, call.url, connection)
  try {
    const result = await run(routeOf(call, config, bare, requestOptions))
    const { response } = result
    if (isWebStream(response.data)) response.data = toCallerStream(response, call, config, bare)
    else call.release()
    return result
  } catch (error) {
    call.release()
    if (!call.signal.aborted || callerSignal?.aborted || cancelToken?.reason) throw error
    throw await closedError(call.signal.reason as Error, config, bare)
  }
}

function addDefaults(config: Config, url: string, connection: Connection): void {
  const { freshRead, responseType } = config
  if (freshRead === false) return
  const { timeoutMs, ...defaults } = connection.defaults
  // If axios buffers a watch or a followed log, the limit would end a healthy stream.
  const isLimited = timeoutMs !== undefined && (responseType === 'stream' || !isStreamUrl(url))
  const options = { ...defaults, ...(isLimited && { timeoutMs }), ...freshRead }
  if (Object.keys(options).length > 0) config.freshRead = options
}

function routeOf(call: ConnectionCall, config: Config, bare: BareInstance, requestOptions: RequestOptions): AxiosRoute {
  const description = call.describe()
  return {
    ...description,
    requestOptions,
    identity: description.identity && [bare, description.identity],
    send: (url, signal = call.signal, bypass) =>
      sendAttempt(config, bare, url, signal, (limited) => call.send(url, limited, bypass)),
    sendGet(url, signal) {
      const { data: _, onUploadProgress: _upload, onDownloadProgress: _download, ...probe } = config
      return sendAttempt({ ...probe, method: 'get' }, bare, url, signal, (limited) => call.sendGet(url, limited))
    },
  }
}

async function closedError(reason: Error, config: Config, bare: BareInstance): Promise<Error> {
  const own = Object.assign(new Error(reason.message), { code: fieldsOf(reason).code })
  const error = await toAxiosError(own, config, bare)
  inheritHistory(error, reason)
  config['axios-retry'] = { ...config['axios-retry'], retries: 0 }
  return error
}
