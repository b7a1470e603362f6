import { FieldSelector } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import { percentDecode, queryBoolean, firstValue, type Query } from './query.ts'
import type { RequestAttributes } from '../../lib/auth/attributes.ts'

/**
 * A request's parsed method and path (`pkg/endpoints/request/requestinfo.go: RequestInfo`). Missing parts are empty
 * strings.
 */
export interface RequestInfo {
  readonly isResourceRequest: boolean
  /** The percent-decoded path. */
  readonly path: string
  /** The API verb, such as `get`, `list` or `create`. For a non-resource request, it is the HTTP method in lower case. */
  readonly verb: string
  /** The first path segment: `api` for the core group, or `apis` for a named group. */
  readonly apiPrefix: string
  readonly apiGroup: string
  readonly apiVersion: string
  readonly namespace: string
  readonly resource: string
  readonly subresource: string
  readonly name: string
  /** The path's segments. */
  readonly segments: readonly string[]
  /** Whether the path has `/watch/` or `/proxy/` before the resource. */
  readonly verbViaPathPrefix: boolean
  readonly fieldSelector: string
  readonly labelSelector: string
}

export function requestAttributes(info: RequestInfo): RequestAttributes {
  return {
    verb: info.verb,
    group: info.apiGroup,
    version: info.apiVersion,
    resource: info.resource,
    subresource: info.subresource,
    namespace: info.namespace,
    name: info.name,
  }
}

/** Thrown if a path cannot be parsed into a RequestInfo. The response is a plain-text 500. */
export class RequestInfoError extends Error {
  override readonly name: string = 'RequestInfoError'
}

const SPECIAL_VERBS = new Set(['proxy', 'watch'])
const NAMESPACE_SUBRESOURCES = new Set(['status', 'finalize'])
const VERBS_WITH_SELECTORS = new Set(['list', 'watch', 'deletecollection'])
const VERBS: Readonly<Record<string, string>> = {
  POST: 'create',
  GET: 'get',
  HEAD: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

/** Decodes a request's path. Returns `undefined` for an invalid escape, which an HTTP server rejects with 400. */
export function decodePath(path: string): string | undefined {
  return percentDecode(path)
}

const SLASH = 0x2f

/** Splits a path into segments, ignoring leading and trailing slashes. Empty segments in the middle are kept. */
export function splitPath(path: string): readonly string[] {
  let start = 0
  let end = path.length
  while (start < end && path.charCodeAt(start) === SLASH) start++
  while (end > start && path.charCodeAt(end - 1) === SLASH) end--
  return start === end ? [] : path.slice(start, end).split('/')
}

/** Whether a name is valid as a path segment (`apimachinery: pkg/api/validation/path`). */
function isPathSegmentName(name: string): boolean {
  return name !== '.' && name !== '..' && !name.includes('/') && !name.includes('%')
}

/** Returns the exact `metadata.name` that a field selector requires, if any. */
function requiredName(selector: string): string | undefined {
  if (!selector.includes('metadata.name=')) return undefined
  try {
    return FieldSelector.parse(selector).requiresExactMatch('metadata.name')
  } catch {
    return undefined
  }
}

/**
 * Parses a request's method, decoded path and query. Throws a {@link RequestInfoError} if the path ends at `/watch` or
 * `/proxy`.
 *
 * @param uri the original path and query, for the error message
 */
export function newRequestInfo(method: string, path: string, query: Query, uri: string = path): RequestInfo {
  const info = {
    isResourceRequest: false,
    path,
    verb: method.toLowerCase(),
    apiPrefix: '',
    apiGroup: '',
    apiVersion: '',
    namespace: '',
    resource: '',
    subresource: '',
    name: '',
    segments: splitPath(path),
    verbViaPathPrefix: false,
    fieldSelector: '',
    labelSelector: '',
  }
  let parts = info.segments
  if (parts.length < 3 || (parts[0] !== 'api' && parts[0] !== 'apis')) return info
  if (parts[0] === 'apis' && parts.length < 4) return { ...info, apiPrefix: 'apis' }
  info.apiPrefix = parts[0]
  info.isResourceRequest = true
  let next = 1
  if (info.apiPrefix === 'apis') info.apiGroup = parts[next++]!
  info.apiVersion = parts[next++]!
  parts = parts.slice(next)

  if (SPECIAL_VERBS.has(parts[0]!)) {
    if (parts.length < 2) {
      throw new RequestInfoError(
        `Internal Server Error: ${goQuote(uri)}: failed to create RequestInfo: unable to determine kind and namespace from url, ${uri}`,
      )
    }
    info.verb = parts[0]!
    info.verbViaPathPrefix = true
    parts = parts.slice(1)
  } else info.verb = Object.hasOwn(VERBS, method) ? VERBS[method]! : ''

  if (parts[0] === 'namespaces' && parts.length > 1) {
    info.namespace = parts[1]!
    if (parts.length > 2 && !NAMESPACE_SUBRESOURCES.has(parts[2]!)) parts = parts.slice(2)
  }
  info.resource = parts[0] ?? ''
  info.name = parts[1] ?? ''
  if (info.verb !== 'proxy') info.subresource = parts[2] ?? ''

  if (info.name === '' && info.verb === 'get') {
    info.verb = queryBoolean(query, 'watch') === true ? 'watch' : 'list'
    const name = requiredName(firstValue(query, 'fieldSelector') ?? '')
    if (name !== undefined && isPathSegmentName(name)) info.name = name
  }
  if (info.name === '' && info.verb === 'delete') info.verb = 'deletecollection'
  if (!info.verbViaPathPrefix && VERBS_WITH_SELECTORS.has(info.verb)) {
    info.fieldSelector = firstValue(query, 'fieldSelector') ?? ''
    info.labelSelector = firstValue(query, 'labelSelector') ?? ''
  }
  return info
}
