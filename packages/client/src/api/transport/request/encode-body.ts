import { jsonOf } from '../../../lib/platform.ts'
import { copyJson, knownDigits, rememberDigits, stringifyJson } from '../../../protocol/json.ts'
import type { FreshReadSession } from '../../../session/index.ts'
import { KubeError, isNotFound } from '../../kube-error.ts'
import { BEFORE_SEND, type BeforeSend, type CheckedRequest } from '../exchange.ts'
import { type CallOptions, type KubeRequest, requestInfo } from '../kube-request.ts'
import { checkValues, notSent, stringifyBody } from './request-checks.ts'

/** JSON allows these unescaped, but YAML rejects them or reads them as line breaks. */
const UNSAFE_IN_YAML = /[\x7f-\x9f\u2028\u2029\ufffe\uffff]/g

/** The part of a `Transport` that reads the stored object. */
interface ObjectReader {
  readonly session: FreshReadSession
  request(request: KubeRequest, options: CallOptions): Promise<object>
}

/**
 * Serializes a request's body. If a PUT or PATCH may contain a rounded integer, a GET recovers the exact value. That
 * happens when the write's turn has come, so that no later write passes it.
 */
export function encodeBody(
  reader: ObjectReader,
  request: CheckedRequest,
): [body: string | undefined, beforeSend: BeforeSend | undefined] {
  const { method, body, contentType, [BEFORE_SEND]: check } = request
  if (body === undefined || typeof body === 'string') {
    if (body?.includes('"stringData"')) checkValues(reader.session, { ...request, body: jsonOf(body) })
    return [body, check]
  }
  const escape = (text: string): string =>
    contentType?.endsWith('yaml')
      ? text.replace(UNSAFE_IN_YAML, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
      : text
  const { text, mayBeRounded } = stringifyBody(reader.session, request)
  if (!mayBeRounded || (method !== 'PUT' && method !== 'PATCH')) return [escape(text), check]

  // The caller may change the body before the write's turn has come.
  const copy = copyJson(body, (part) => 'toJSON' in part)
  const recover = async (signal: AbortSignal | undefined): Promise<string> => {
    await check?.(signal)
    const stored = await readStored(reader, request, signal)
    const original = Array.isArray(copy) ? copy.map((operation) => targetOf(operation, stored)) : stored
    return escape(stringifyJson(copy, original).text)
  }
  let exact: Promise<string> | undefined
  return [escape(text), (signal) => (exact ??= recover(signal))]
}

/** Reads the stored object to recover the exact values of 64-bit integers. A cloned body has only rounded values. */
async function readStored(
  reader: ObjectReader,
  request: KubeRequest,
  signal: AbortSignal | undefined,
  path: string = request.path,
): Promise<object | undefined> {
  try {
    return await reader.request({ method: 'GET', path }, { signal, consistent: true })
  } catch (error) {
    if (isNotFound(error)) return undefined
    if (!(error instanceof KubeError && [403, 405].includes(error.code))) throw error
    const info = requestInfo({ method: 'GET', path })
    // An application's own route has no stored object.
    if (!info || info.subresource === 'proxy') return undefined
    // An operator's role can usually get the object, but not its status.
    if (info.subresource === 'status') return readStored(reader, request, signal, path.slice(0, -'/status'.length))
    throw notSent(request, 'an integer above 2^53 may be rounded. Allow "get", or pass its exact digits as a bigint')
  }
}

/** Returns the stored value at the path of a JSON Patch's operation, in the shape of that operation. */
function targetOf(operation: { readonly path?: unknown } | undefined, stored: unknown): object {
  const target = { value: stored }
  for (const segment of String(operation?.path).split('/').slice(1)) {
    const parent = Object(target.value) as Record<string, unknown>
    const key = segment.replaceAll('~1', '/').replaceAll('~0', '~')
    const digits = knownDigits(parent, key)
    target.value = parent[key]
    if (digits) rememberDigits(target, 'value', digits)
  }
  return target
}
