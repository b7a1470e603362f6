import { jsonOf } from '../../../lib/platform.ts'
import { stringifyJson } from '../../../protocol/json.ts'
import type { FreshReadSession } from '../../../session/index.ts'
import { KubeError, isNotFound } from '../../kube-error.ts'
import type { CallOptions, KubeRequest } from '../kube-request.ts'
import { checkValues, notSent, stringifyBody } from './request-checks.ts'

/** JSON allows these unescaped, but YAML rejects them or reads them as line breaks. */
const UNSAFE_IN_YAML = /[\x7f-\x9f\u2028\u2029\ufffe\uffff]/g

/** The part of a `Transport` that reads the stored object. */
interface ObjectReader {
  readonly session: FreshReadSession
  request(request: KubeRequest, options: CallOptions): Promise<object>
}

/** Serializes a request's body. If a PUT or PATCH may contain a rounded integer, a GET recovers the exact value. */
export async function encodeBody(
  reader: ObjectReader,
  request: KubeRequest,
  signal: AbortSignal | undefined,
): Promise<string> {
  const { method, body, contentType } = request
  if (typeof body === 'string') {
    if (body.includes('"stringData"')) checkValues(reader.session, { ...request, body: jsonOf(body) })
    return body
  }
  let json = stringifyBody(reader.session, request)
  if (json.mayBeRounded && (method === 'PUT' || method === 'PATCH')) {
    json = stringifyJson(body, await readStored(reader, request, signal))
  }
  if (!contentType?.endsWith('yaml')) return json.text
  return json.text.replace(UNSAFE_IN_YAML, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
}

/** Reads the stored object to recover the exact values of 64-bit integers. A cloned body has only rounded values. */
async function readStored(
  reader: ObjectReader,
  request: KubeRequest,
  signal: AbortSignal | undefined,
): Promise<object | undefined> {
  try {
    return await reader.request({ method: 'GET', path: request.path }, { signal, consistent: true })
  } catch (error) {
    if (isNotFound(error)) return undefined
    if (!(error instanceof KubeError && [403, 405].includes(error.code))) throw error
    throw notSent(request, 'an integer above 2^53 may be rounded. Pass it as a bigint, or allow "get"')
  }
}
