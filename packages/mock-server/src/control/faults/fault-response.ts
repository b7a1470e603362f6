import { goQuote } from '@freshread/core/apiserver'
import type { BodyStream, KubeResponse } from '../../apiserver/wire/message.ts'
import { LOST_RESPONSE } from './lost-response.ts'

/**
 * A response that a function passed to `failNext` can return. A fetch `Response` is read to its end first, and
 * `Response.error()` breaks the connection.
 */
export type FaultResponse =
  | KubeResponse
  | Response
  | {
      readonly status: number
      readonly headers?: KubeResponse['headers'] | Headers | undefined
      /** A string or bytes are sent as they are, and any other object as JSON. */
      readonly body?: string | object | undefined
    }

const encoder = new TextEncoder()

/**
 * Converts the result of a function passed to `failNext` into a `KubeResponse`.
 *
 * @throws TypeError if the result has no valid HTTP status
 */
export async function toKubeResponse(given: FaultResponse): Promise<KubeResponse> {
  if ('isLost' in Object(given) && (given as KubeResponse).isLost) return given as KubeResponse
  if (given.status === 0 && 'type' in given && given.type === 'error') return LOST_RESPONSE
  const { status, body } = given
  if (!Number.isInteger(status) || status < 100 || status > 999) {
    const shown = typeof status === 'string' ? goQuote(status) : String(status)
    const problem = typeof given === 'object' ? `its status is ${shown}` : `it returned ${String(given)}`
    throw new TypeError(`failNext: a responder must return undefined or {status, headers, body}, but ${problem}`)
  }
  const headers = lowerCaseHeaders(given.headers ?? {})
  if ('arrayBuffer' in given) return { status, headers, body: new Uint8Array(await given.arrayBuffer()) }
  if (body === undefined || body === null) return { ...given, status, headers, body: undefined }
  if (isBodyStream(body)) return { ...given, status, headers, body }
  const bytes = await bytesOf(body)
  if (bytes !== undefined) return { ...given, status, headers, body: bytes }
  return {
    status,
    headers: { 'content-type': 'application/json', ...headers },
    body: encoder.encode(JSON.stringify(body)),
  }
}

function lowerCaseHeaders(headers: KubeResponse['headers'] | Headers): KubeResponse['headers'] {
  const entries = Symbol.iterator in headers ? [...(headers as Headers)] : Object.entries(headers)
  return Object.fromEntries(
    entries
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name.toLowerCase(), Array.isArray(value) ? value : String(value)]),
  )
}

function isBodyStream(body: string | object): body is BodyStream {
  return typeof (body as Partial<BodyStream>).start === 'function'
}

async function bytesOf(body: string | object): Promise<Uint8Array | undefined> {
  if (typeof body === 'string') return encoder.encode(body)
  if (Object.prototype.toString.call(body) === '[object Uint8Array]') return body as Uint8Array
  if (ArrayBuffer.isView(body)) return new Uint8Array(body.buffer, body.byteOffset, body.byteLength)
  // Check the `toString` tag, because `instanceof` fails for values that were created outside a test runner's sandbox.
  const isBinary = /ArrayBuffer|Blob|File|ReadableStream/.test(Object.prototype.toString.call(body))
  return isBinary ? new Uint8Array(await new Response(body as BodyInit).arrayBuffer()) : undefined
}
