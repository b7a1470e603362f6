import type { AxiosError, AxiosHeaders, AxiosResponse } from 'axios'
import { copyError } from '../../lib/copy-error.ts'
import { isBlob, isBytes, isWebStream } from '../../lib/platform.ts'
import { bytesOf } from '../../protocol/body.ts'
import { type ByteStream, chunksOf } from '../../protocol/json-lines.ts'
import { cloneValue, toJsonText } from '../../protocol/json.ts'
import type { Listener } from '../../facts/observe-stream.ts'
import { cutOffError } from './cut-off.ts'
import { isNodeStream, observeNodeStream, observeWebStream } from '../streams.ts'

/** An axios response. If `validateStatus` rejected the status, `error` is the error that axios threw. */
export interface AxiosResult {
  readonly response: AxiosResponse<unknown> & { readonly headers: AxiosHeaders }
  readonly error?: AxiosError | undefined
  /** Ends a streamed body. If a request has a signal, axios's fetch adapter ignores `cancel()` until the next chunk. */
  readonly abort?: (reason: unknown) => void
}

/** The fields that describe the response, if the stream is Node's `IncomingMessage`. */
const MESSAGE_FIELDS = [
  'statusCode',
  'statusMessage',
  'httpVersion',
  'headers',
  'rawHeaders',
  'complete',
  'responseUrl',
]

/** Reads a body of any `responseType`. This consumes a streamed body, so the response gets a new, unread stream. */
export async function readBody({ response }: AxiosResult): Promise<unknown> {
  const { data } = response
  if (isBlob(data)) return data.text()
  const isNode = isNodeStream(data)
  if (!isNode && !isWebStream(data)) return data
  const bytes = await bytesOf(chunksOf(data as ByteStream), response.headers)
  const cutOff = cutOffError(response)
  if (cutOff) throw cutOff
  response.data = isNode ? data.constructor.from([bytes], { objectMode: false }) : new Response(bytes).body
  for (const name of MESSAGE_FIELDS)
    if (name in data) Reflect.set(response.data as object, name, Reflect.get(data, name))
  return bytes
}

/** Reports the body to `listener`: immediately if it is complete, otherwise as the caller reads it. */
export function observeBody(result: AxiosResult, listener: Listener): AxiosResult {
  const { data } = result.response
  if (isWebStream(data)) result.response.data = observeWebStream(data, listener, result.abort)
  else if (isNodeStream(data)) observeNodeStream(data, listener)
  else if (data) {
    listener.transform(typeof data === 'string' || isBytes(data) ? data : toJsonText(data))
    listener.flush()
  }
  return result
}

/** Copies a result for one caller of a shared read, because axios and its interceptors mutate responses and errors. */
export function copyResult({ response, error }: AxiosResult): AxiosResult {
  const HeadersClass = response.headers.constructor as typeof AxiosHeaders
  const headers = new HeadersClass({ ...response.headers } as AxiosHeaders)
  const copy = { ...response, headers, data: copyData(response.data) } as AxiosResult['response']
  return { response: copy, error: error && Object.assign(copyError(error), { response: copy }) }
}

function copyData(data: unknown): unknown {
  if (typeof data !== 'object' || isBlob(data)) return data
  // Copy bytes with `slice`, because `structuredClone` would turn a Buffer into a plain Uint8Array.
  return ArrayBuffer.isView(data) ? Uint8Array.prototype.slice.call(data) : cloneValue(data)
}
