import type { BodyStream, KubeResponse } from '../apiserver/endpoints/wire/message.ts'

/** A response that a responder can return. A fetch `Response` is read to its end first. */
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
 * Converts a responder's result to the form that hosts can send.
 *
 * @throws TypeError if it has no valid status
 */
export async function toKubeResponse(given: FaultResponse): Promise<KubeResponse> {
  const { status, body } = given
  if (!Number.isInteger(status) || status < 100 || status > 999) {
    throw new TypeError(
      `failNext: a responder must return undefined or {status, headers, body}, but its status is ${String(status)} (${typeof status})`,
    )
  }
  const headers = lowerCaseHeaders(given.headers ?? {})
  if ('arrayBuffer' in given) return { status, headers, body: new Uint8Array(await given.arrayBuffer()) }
  if (body === undefined || body === null) return { ...given, headers, body: undefined }
  if (isBodyStream(body)) return { ...given, headers, body }
  const bytes = await bytesOf(body)
  if (bytes !== undefined) return { ...given, headers, body: bytes }
  return {
    status,
    headers: { 'content-type': 'application/json', ...headers },
    body: encoder.encode(JSON.stringify(body)),
  }
}

function lowerCaseHeaders(headers: KubeResponse['headers'] | Headers): KubeResponse['headers'] {
  const entries = Symbol.iterator in headers ? [...(headers as Headers)] : Object.entries(headers)
  return Object.fromEntries(
    entries.map(([name, value]) => [name.toLowerCase(), Array.isArray(value) ? value : String(value)]),
  )
}

function isBodyStream(body: string | object): body is BodyStream {
  return typeof (body as Partial<BodyStream>).start === 'function'
}

async function bytesOf(body: string | object): Promise<Uint8Array | undefined> {
  if (typeof body === 'string') return encoder.encode(body)
  if (ArrayBuffer.isView(body)) return new Uint8Array(body.buffer, body.byteOffset, body.byteLength)
  // Unlike instanceof, the tag also identifies values from outside a test runner's sandbox.
  const isBinary = /ArrayBuffer|Blob|File|ReadableStream/.test(Object.prototype.toString.call(body))
  return isBinary ? new Uint8Array(await new Response(body as BodyInit).arrayBuffer()) : undefined
}
