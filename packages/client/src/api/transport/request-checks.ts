// Finds the mistakes in a request that the server would accept without an error.
import type { OnLostValue } from '../../protocol/json.ts'
import { isPassedOn } from '../../protocol/request-path.ts'
import { type WarningSession, warnOfMistake, warnOnce } from '../../session/warnings.ts'
import { undefinedSelectorWarning } from '../explain/selectors.ts'
import { bodyWarnings, fieldAt, lostValueMessage } from '../explain/values.ts'
import { type CallOptions, type KubeRequest, requestInfo } from './kube-request.ts'

/** Bodies that fetch accepts, and that JSON would turn into `{}`. */
const NOT_JSON = /\b(ArrayBuffer|Blob|File|FormData|ReadableStream|URLSearchParams)]$/

/** Members that a request has in other HTTP clients. */
const FOREIGN_MEMBERS: readonly (readonly [names: readonly string[], remedy: string])[] = [
  [['headers'], 'use "accept" and "contentType", or pass headers to connect() or new KubeClient()'],
  [['params', 'qs', 'searchParams', 'labelSelector', 'fieldSelector', 'dryRun'], 'put parameters in "query"'],
  [['data', 'json'], 'use "body"'],
]

/** Warns of members of a request that are not sent, and of a selector that was built from `undefined`. */
export function warnOfRequest(session: WarningSession, request: KubeRequest, options: CallOptions): void {
  const { method = 'GET', path, query = {} } = request
  const misplaced = ['signal', 'timeoutMs'].find((name) => name in request && !(name in options))
  if (misplaced) {
    session.options.warn(`FreshRead: ignoring "${misplaced}" in ${method} ${path}; pass it in the second argument`)
  }
  for (const [names, remedy] of FOREIGN_MEMBERS) {
    const name = names.find((each) => Reflect.get(request, each) !== undefined)
    if (name) warnOfMistake(session, `FreshRead: ignoring "${name}" in a request; ${remedy}`)
  }
  warnOfMistake(session, undefinedSelectorWarning(query))
}

/** @throws TypeError for a body of bytes, or a stream */
export function checkBodyIsData({ method, path, body }: KubeRequest): void {
  const isStream = Symbol.asyncIterator in Object(body) || typeof Reflect.get(Object(body), 'pipe') === 'function'
  if (!isStream && !ArrayBuffer.isView(body) && !NOT_JSON.test(Object.prototype.toString.call(body))) return
  throw new TypeError(
    `The body of ${method} ${path} cannot be sent as JSON; pass plain data, or a string with a "contentType"`,
  )
}

/** Returns a function that warns of a value that JSON loses, or throws a TypeError if the loss would stop pods. */
export function lostValueHandler(session: WarningSession, request: KubeRequest): OnLostValue {
  return (path, value) => {
    const field = fieldAt(request.body, path)
    const message = lostValueMessage(field, value)
    const info = requestInfo(request)
    // The server reads null as zero replicas in a Scale, and as one in a workload.
    if (field === 'spec.replicas' && info && !isPassedOn(info) && ['update', 'patch'].includes(info.verb)) {
      throw new TypeError(`${request.method} ${request.path} was not sent, because it would scale down: ${message}`)
    }
    // One warning covers all items of a list.
    warnOfWrite(session, request, message, message.replaceAll(/\.\d+\b/g, ''))
  }
}

/** Warns of values that the server reads differently than they were meant. The body must not contain a cycle. */
export function warnOfBody(session: WarningSession, request: KubeRequest): void {
  const info = requestInfo(request)
  if (!info || isPassedOn(info)) return
  for (const message of bodyWarnings(request.body, request.contentType ?? '', info)) {
    warnOfWrite(session, request, message, message)
  }
}

function warnOfWrite(session: WarningSession, request: KubeRequest, message: string, key: string): void {
  const { method, path } = request
  const resource = requestInfo(request)?.resource
  warnOnce(session, session.options.warn, `${resource} ${key}`, `FreshRead: in ${method} ${path}, ${message}`)
}
