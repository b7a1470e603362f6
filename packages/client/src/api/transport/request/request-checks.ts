// Finds the mistakes in a request that the server would accept without an error.
import { ownError } from '../../../lib/caller-stack.ts'
import { checkOptionName } from '../../../lib/validate.ts'
import { type WarningSession, warnOnce } from '../../../lib/warnings.ts'
import { type EncodedJson, type OnLostValue, stringifyJson } from '../../../protocol/json.ts'
import { isUnstoredSubresource } from '../../../protocol/request-path.ts'
import { moveStringData } from '../../values/string-data.ts'
import { explaining } from '../../explain/remedy.ts'
import { fieldAsLabelWarning, spacedValueWarning, undefinedSelectorWarning } from '../../explain/selectors.ts'
import { bodyProblems, fieldAt, lacksReplicas, lostValueMessage } from '../../explain/values.ts'
import { type KubeRequest, requestInfo } from '../kube-request.ts'

/** Bodies that fetch accepts, and that JSON would turn into `{}`. */
const NOT_JSON = /\b(ArrayBuffer|Blob|File|FormData|ReadableStream|URLSearchParams)]$/

/** The fields where a function is a forgotten call. Without them, an update or apply would erase the contents. */
const CONTENTS = /^(spec$|(data|stringData|binaryData)\b)/

const MEMBERS: Record<keyof KubeRequest, true> = {
  method: true,
  path: true,
  query: true,
  body: true,
  contentType: true,
  accept: true,
}

/** Options that are often put in a request, as other HTTP clients expect, with the remedy for each. */
const FOREIGN_MEMBERS: readonly (readonly [names: readonly string[], remedy: string])[] = [
  [['signal', 'timeoutMs'], 'Pass it in the options that follow the request'],
  [['headers'], 'Use "accept" and "contentType", or pass headers to connect() or new KubeClient()'],
  [['params', 'qs', 'searchParams', 'labelSelector', 'fieldSelector', 'dryRun'], 'Put parameters in "query"'],
  [['data', 'json'], 'Use "body"'],
]

/**
 * Warns of selectors that are probably mistakes.
 *
 * @throws TypeError for an unknown property, or if such a selector would include the objects that it means to exclude
 */
export function checkRequest(session: WarningSession, request: KubeRequest): void {
  for (const name of Object.keys(request)) {
    if (name in MEMBERS || Reflect.get(request, name) === undefined) continue
    explaining(
      () => checkOptionName('KubeRequest', name, MEMBERS),
      () => FOREIGN_MEMBERS.find(([names]) => names.includes(name))?.[1],
    )
  }
  const { query = {} } = request
  // The server would select the label "null".
  const unset = ['labelSelector', 'fieldSelector'].find((name) => (query[name] as unknown) === null)
  if (unset) throw notSent(request, `"${unset}" is null. Check its variable, or omit it`)
  const misspelling = fieldAsLabelWarning(query) ?? spacedValueWarning(query)
  const mistake = misspelling ?? undefinedSelectorWarning(query)
  const excludes = (): boolean => /!=|\bnotin\b/.test(`${query['labelSelector']},${query['fieldSelector']}`)
  // A read may exclude "undefined" on purpose, because its variable is optional.
  if (mistake && (misspelling || request.method === 'DELETE') && excludes()) throw notSent(request, mistake)
  warnOnce(session, 'selector', mistake)
}

/**
 * Writes a request's body as JSON, and warns of values that do not reach the server as they were meant.
 *
 * @throws TypeError if the body is not data, if JSON loses one of its values, or if it would not do what it says
 */
export function stringifyBody(session: WarningSession, request: KubeRequest): EncodedJson {
  checkBodyIsData(request)
  const { body } = request
  const contentType = request.contentType ?? ''
  const info = requestInfo(request)
  const onLost: OnLostValue = (keys, value) => {
    const field = fieldAt(body, keys)
    const message = lostValueMessage(field, value)
    // A status is computed again and again, and refusing it would hide its other fields.
    const isStatus = info?.subresource === 'status' || /^status\b/.test(field)
    // A function may be a method, and an application's own route may expect what JSON sends.
    const mayBeMethod = typeof value === 'function' && !CONTENTS.test(field)
    const mayBeMeant = mayBeMethod || !info || info.subresource === 'proxy'
    if (!isStatus && !mayBeMeant) throw notSent(request, message)
    // Warn only once per list or map. The deduplication key therefore omits list indexes and the last field name.
    warnOfBody(session, request, message, lostValueMessage(field.replaceAll(/\.\d+\b|\.[^.]*$/g, ''), value))
  }
  // Only the JSON is converted, so that warnings and redaction see the values as the caller wrote them.
  const isSecretApply = info?.group === '' && info.resource === 'secrets' && contentType.includes('apply-patch')
  const json = stringifyJson(isSecretApply ? moveStringData(body) : body, undefined, onLost)
  if (!info || isUnstoredSubresource(info)) return json
  for (const index of contentType.includes('json-patch') ? operationsWithoutValue(body) : []) {
    onLost([index, 'value'], undefined)
  }
  if (info.subresource === 'scale' && lacksReplicas(body, info.verb)) {
    throw notSent(request, 'spec.replicas is not set, which scales to zero. Pass a number')
  }
  checkValues(session, request)
  return json
}

/** Refuses or warns of a Secret's values that the server would not store as they were meant. */
export function checkValues(session: WarningSession, request: KubeRequest): void {
  const info = requestInfo(request)
  for (const { message, isRefused } of info ? bodyProblems(request.body, request.contentType ?? '', info) : []) {
    if (isRefused) throw notSent(request, message)
    warnOfBody(session, request, message, message)
  }
}

function warnOfBody(session: WarningSession, request: KubeRequest, message: string, key: string): void {
  const text = `in ${request.method} ${request.path}, ${message}`
  warnOnce(session, 'request body', text, `${requestInfo(request)?.resource} ${key}`)
}

export function notSent({ method, path }: KubeRequest, problem: string): TypeError {
  return ownError(new TypeError(`${method} ${path} was not sent: ${problem}`))
}

function operationsWithoutValue(patch: unknown): string[] {
  return Object.keys(Array.isArray(patch) ? patch : []).filter((index) => {
    const { op, value, toJSON } = Object(Reflect.get(patch as object, index)) as Record<string, unknown>
    return (op === 'add' || op === 'replace') && value === undefined && !toJSON
  })
}

function checkBodyIsData({ method, path, body }: KubeRequest): void {
  const { pipe, on, next, toJSON } = Object(body) as Record<string, unknown>
  const isIterator = Symbol.asyncIterator in Object(body) && typeof next === 'function'
  const isStream = !toJSON && (isIterator || (typeof pipe === 'function' && typeof on === 'function'))
  if (!isStream && !ArrayBuffer.isView(body) && !NOT_JSON.test(Object.prototype.toString.call(body))) return
  throw ownError(
    new TypeError(
      `The body of ${method} ${path} cannot be sent as JSON; pass plain data, or a string with a "contentType"`,
    ),
  )
}
