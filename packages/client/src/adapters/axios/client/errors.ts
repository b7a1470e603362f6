// Gives the failures of a connection the class, code and message that axios's own adapters would.
import { inheritHistory } from '../../../failures/write-outcome.ts'
import { isLoginError, markLoginError } from '../../../lib/login-errors.ts'
import { messageOf } from '../../../lib/platform.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { causeOf } from '../../../lib/timeout-error.ts'
import { asTermination } from '../../fetch/through-client.ts'
import { isNetworkFailure } from '../../network-error.ts'
import { isStream } from '../../streams.ts'
import type { BareInstance, Config } from '../attempt.ts'
import { errorClassesOf, timeoutCodeOf } from '../errors.ts'
import type { AxiosResult } from '../response.ts'
import { isForNode } from './options.ts'

/** The reason with which axios's `timeout` aborts an attempt. */
export const TIMED_OUT: object = {}

interface FailedAttempt {
  readonly signal: AbortSignal
  readonly config: Config
  readonly bare: BareInstance
  readonly request: object
  /** It is set if the headers have arrived. */
  readonly response: AxiosResult['response'] | undefined
}

export async function toAttemptError(error: unknown, attempt: FailedAttempt): Promise<unknown> {
  const { signal, config, bare, request, response } = attempt
  const { AxiosError } = await errorClassesOf(bare)
  if (signal.reason === TIMED_OUT) {
    const message = config.timeoutErrorMessage || `timeout of ${config.timeout}ms exceeded`
    return new AxiosError(message, timeoutCodeOf(config), config, request)
  }
  if (signal.aborted) return toCanceledError(signal.reason, config, bare, request)
  // This call's own limit or upload has failed. axios checks a body that is not a stream before it makes a request.
  if (fieldsOf(error).config === config)
    return Object.assign(error as Error, (response ?? isStream(config.data)) && { request })
  const isBroken = isNetworkFailure(error)
  let translated: Error
  if (isBroken && !isForNode(config)) {
    translated = new AxiosError('Network Error', 'ERR_NETWORK', config, request)
  } else if (isBroken && response) {
    translated = new AxiosError('stream has been aborted', 'ERR_BAD_RESPONSE', config, request, response)
  } else {
    // Node's fetch only says "fetch failed", and keeps the socket's error as the cause.
    const root = (messageOf(error) === 'fetch failed' && causeOf(error)) || error
    const { code, name } = fieldsOf(root) as Partial<NodeJS.ErrnoException>
    translated = new AxiosError(messageOf(root), isBroken ? socketCodeOf(code) : code, config, request, response)
    // Node's own errors have this name, whereas an error of a `headers` function keeps its own.
    translated.name = code && (isBroken || name === 'TypeError') ? 'Error' : (name ?? 'Error')
    if (code === 'ERR_FR_TOO_MANY_REDIRECTS') translated.name = `Error [${code}]`
  }
  if (isLoginError(error)) markLoginError(translated)
  return withCause(translated, error)
}

/** Programs and axios-retry know the codes of `node:http`, but not those of undici or HTTP/2. */
function socketCodeOf(code: string | undefined): string {
  if (!code) return 'ERR_NETWORK'
  if (!/^(ERR|UND)_/.test(code)) return code
  return code.includes('TIMEOUT') ? 'ETIMEDOUT' : 'ECONNRESET'
}

/** Translates the failure of the stream from which a request's body is read. */
export async function toUploadError(error: unknown, config: Config, bare: BareInstance): Promise<Error> {
  const { AxiosError, CanceledError } = await errorClassesOf(bare)
  const { code, name } = fieldsOf(error) as Partial<NodeJS.ErrnoException>
  if (code === 'ERR_STREAM_PREMATURE_CLOSE') return new CanceledError('Request stream has been aborted', config)
  return withCause(Object.assign(new AxiosError(messageOf(error), code, config), name && { name }), error)
}

/** Translates the failure of a body that the application streams. */
export async function toStreamError(
  error: unknown,
  signal: AbortSignal,
  config: Config,
  bare: BareInstance,
): Promise<unknown> {
  if (signal.aborted) {
    const isClosed = fieldsOf(signal.reason).code === 'ERR_CLIENT_CLOSED'
    return isClosed ? signal.reason : toCanceledError(signal.reason, config, bare)
  }
  if (!isForNode(config)) return asTermination(error)
  return isNetworkFailure(error) ? Object.assign(new Error('aborted', { cause: error }), { code: 'ECONNRESET' }) : error
}

async function toCanceledError(
  reason: unknown,
  config: Config,
  bare: BareInstance,
  request?: object,
): Promise<unknown> {
  if (config.cancelToken?.reason) return config.cancelToken.reason
  const { CanceledError } = await errorClassesOf(bare)
  const canceled = new CanceledError(undefined, config, request)
  inheritHistory(canceled, reason)
  return canceled
}

function withCause(error: Error, cause: unknown): Error {
  return Object.defineProperty(error, 'cause', { value: cause, writable: true, configurable: true })
}
