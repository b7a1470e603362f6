import { newBadRequest, newMethodNotSupported, newNotFound, newUnsupportedMediaType } from '@freshread/core/apiserver'
import { onceForEach } from '../../lib/memoize.ts'
import type { ResourceRegistry } from '../resources/registry.ts'
import type { Resource, SubresourceInfo } from '../resources/resource.ts'
import {
  newPageNotFound,
  newPathMethodNotAllowed,
  newPathNotFound,
  newRouteNotAcceptable,
  newRouteUnsupportedMediaType,
  newServiceUnavailable,
} from '../wire/errors.ts'
import { routeAccepts, routeConsumes } from '../wire/media-type.ts'
import { CUSTOM_PATCH_TYPES, PATCH_TYPES } from '../wire/patch-types.ts'
import { CONNECT_METHODS } from '../resources/connect-methods.ts'
import { MEDIA_TYPES, STREAM_MEDIA_TYPES } from '../wire/negotiation.ts'
import type { RequestInfo } from '../wire/request-info.ts'

/** The verb of a resource request. */
export type Verb = 'get' | 'list' | 'watch' | 'create' | 'update' | 'patch' | 'delete' | 'deletecollection' | 'connect'

/** The result of routing a resource request: its verb and its target. */
export interface Route {
  readonly verb: Verb
  readonly resource: Resource
  /** The subresource, or `undefined` for the object itself. */
  readonly subresource: SubresourceInfo | undefined
  /** The namespace in the path, or `''` for a cluster-wide request. */
  readonly namespace: string
  /** The object's name, or `''` for a request on a collection. */
  readonly name: string
  /** The part of the path that follows the `proxy` subresource. Empty for all other requests. */
  readonly subpath: string
  /**
   * Whether the request uses a deprecated `/watch/` path. Such a request is a watch even without `watch=true`. However,
   * without `watch=true`, `sendInitialEvents` never defaults to true.
   */
  readonly watchPath: boolean
}

/** The request headers that affect routing. */
export interface RouteHeaders {
  readonly accept?: string | undefined
  readonly 'content-type'?: string | undefined
}

const CONNECT_PATHS = new Set(['proxy'])

interface Methods {
  [method: string]: Verb
}

const has = (resource: { readonly verbs: readonly string[] }, verb: string): boolean => resource.verbs.includes(verb)

const collectionMethods = onceForEach((resource: Resource): Methods => ({
  ...(has(resource, 'list') && { GET: 'list' }),
  ...(has(resource, 'create') && { POST: 'create' }),
  ...(has(resource, 'deletecollection') && { DELETE: 'deletecollection' }),
}))

const itemMethods = onceForEach((resource: { readonly verbs: readonly string[] }): Methods => ({
  ...(has(resource, 'get') && { GET: 'get' }),
  ...(has(resource, 'update') && { PUT: 'update' }),
  ...(has(resource, 'patch') && { PATCH: 'patch' }),
  ...(has(resource, 'delete') && { DELETE: 'delete' }),
}))

function subresourceMethods(subresource: SubresourceInfo): Methods {
  const methods = CONNECT_METHODS[subresource.name]
  if (methods) return Object.fromEntries(methods.map((method) => [method, 'connect']))
  return { ...itemMethods(subresource), ...(has(subresource, 'create') && { POST: 'create' }) }
}

interface Match {
  readonly methods: Methods
  readonly resource: Resource
  readonly subresource?: SubresourceInfo | undefined
  readonly namespace?: string
  readonly name?: string
  readonly subpath?: string
  readonly watchPath?: boolean
}

/** Matches a path against the routes of a built-in group version (`pkg/endpoints/installer.go`). */
function matchPath(tokens: readonly string[], find: (name: string) => Resource | undefined): Match | undefined {
  if (tokens[0] === 'watch' && tokens.length > 1) {
    const match = matchPath(tokens.slice(1), find)
    if (!match || match.subresource || !has(match.resource, 'watch')) return undefined
    return { ...match, methods: { GET: 'watch' }, watchPath: true }
  }
  if (tokens[0] === 'namespaces' && tokens.length > 2) {
    const namespaces = find('namespaces')
    const subresource = tokens.length === 3 ? namespaces?.subresources.get(tokens[2]!) : undefined
    if (namespaces && subresource) {
      return { methods: subresourceMethods(subresource), resource: namespaces, subresource, name: tokens[1]! }
    }
    const resource = find(tokens[2]!)
    if (!resource?.namespaced) return undefined
    return matchInScope(resource, tokens.slice(3), tokens[1]!)
  }
  const resource = find(tokens[0]!)
  if (!resource) return undefined
  if (!resource.namespaced) return matchInScope(resource, tokens.slice(1), '')
  if (tokens.length > 1 || !has(resource, 'list')) return undefined
  return { methods: { GET: 'list' }, resource }
}

function matchInScope(resource: Resource, rest: readonly string[], namespace: string): Match | undefined {
  const [name, sub, ...path] = rest
  if (name === undefined) return { methods: collectionMethods(resource), resource, namespace }
  if (sub === undefined) return { methods: itemMethods(resource), resource, namespace, name }
  const subresource = resource.subresources.get(sub)
  if (!subresource || (path.length > 0 && !CONNECT_PATHS.has(sub))) return undefined
  return { methods: subresourceMethods(subresource), resource, subresource, namespace, name, subpath: path.join('/') }
}

/** Returns the media types that a built-in route produces. */
function produces(verb: Verb, subresource: SubresourceInfo | undefined): readonly string[] {
  if (verb === 'connect') return ['*/*']
  if (verb === 'list' || verb === 'watch') return [...MEDIA_TYPES, ...STREAM_MEDIA_TYPES]
  return subresource?.name === 'log' ? ['text/plain', ...MEDIA_TYPES] : MEDIA_TYPES
}

function routeBuiltIn(method: string, info: RequestInfo, registry: ResourceRegistry, headers: RouteHeaders): Route {
  // Match every segment of the path, as upstream's router does. RequestInfo ignores extra segments, so routing by it
  // would accept paths that must return 404.
  const tokens = pathTokens(info)
  const match = matchPath(tokens, (name) => registry.find(info.apiGroup, info.apiVersion, name))
  if (!match || Object.keys(match.methods).length === 0) throw newPathNotFound()
  let verb = Object.hasOwn(match.methods, method) ? match.methods[method] : undefined
  if (verb === undefined) throw newPathMethodNotAllowed()
  if (verb === 'patch' && !routeConsumes(headers['content-type'] ?? '', PATCH_TYPES)) {
    throw newRouteUnsupportedMediaType()
  }
  const available = produces(verb, match.subresource)
  if (!routeAccepts(headers.accept ?? '', available)) throw newRouteNotAcceptable(available)
  if (verb === 'list' && info.verb === 'watch') verb = 'watch'
  // Upstream's router matches a path with an empty name, and the handler then rejects it. Hence a 400, not a 404.
  if (match.name === '') throw newBadRequest('name must be provided')
  const needsNamespace = match.name !== undefined || verb === 'deletecollection'
  if (needsNamespace && match.resource.namespaced && match.namespace === '') {
    throw newBadRequest('Namespace parameter required.')
  }
  return {
    verb,
    resource: match.resource,
    subresource: match.subresource,
    namespace: match.namespace ?? '',
    name: match.name ?? info.name,
    subpath: match.subpath ?? '',
    watchPath: match.watchPath ?? false,
  }
}

function pathTokens(info: RequestInfo): readonly string[] {
  return info.segments.slice(info.apiPrefix === 'api' ? 2 : 3)
}

/**
 * Routes a custom resource request. Unlike built-in routing, this uses only the parsed RequestInfo and does not match
 * the whole path (`apiextensions: customresource_handler.go`).
 */
function routeCustom(
  info: RequestInfo,
  registry: ResourceRegistry,
  headers: RouteHeaders,
  warn: (text: string) => void,
): Route {
  const resource = registry.find(info.apiGroup, info.apiVersion, info.resource)
  if (!resource) throw newPageNotFound()
  if (!resource.namespaced && info.namespace !== '') throw newPageNotFound()
  if (resource.namespaced && info.namespace === '' && info.verb !== 'list' && info.verb !== 'watch') {
    throw newPageNotFound()
  }
  for (const text of resource.requestWarnings ?? []) warn(text)
  const subresource = info.subresource === '' ? undefined : resource.subresources.get(info.subresource)
  if (info.subresource !== '' && !subresource) throw newNotFound(resource, info.name)
  const verbs: readonly string[] = subresource
    ? ['get', 'update', 'patch']
    : ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection']
  if (!verbs.includes(info.verb)) throw newMethodNotSupported(resource, info.verb)
  if (info.verb === 'patch') {
    const contentType = (headers['content-type'] ?? '').split(';')[0]!
    if (!(CUSTOM_PATCH_TYPES as readonly string[]).includes(contentType))
      throw newUnsupportedMediaType(CUSTOM_PATCH_TYPES)
  }
  return {
    verb: info.verb as Verb,
    resource,
    subresource,
    namespace: info.namespace,
    name: info.name,
    subpath: '',
    watchPath: info.verbViaPathPrefix,
  }
}

/**
 * Finds the route of a resource request. If there is none, throws a 404, 405, 406 or 415, as a Status or as plain text.
 *
 * @param warn receives a custom resource's deprecation warnings, which are sent even if routing fails
 */
export function selectRoute(
  method: string,
  info: RequestInfo,
  registry: ResourceRegistry,
  headers: RouteHeaders,
  warn: (text: string) => void = () => {},
): Route {
  // RequestInfo ignores extra leading slashes, but upstream's router returns 404 for them.
  if (info.path.startsWith('//')) throw newPageNotFound()
  if (registry.isRemote(info.apiGroup, info.apiVersion)) throw newServiceUnavailable()
  if (info.apiPrefix === 'api') return routeBuiltIn(method, info, registry, headers)
  const group = registry.groups().find((candidate) => candidate.name === info.apiGroup)
  if (!group || group.name === '') throw newPageNotFound()
  return group.builtIn ? routeBuiltIn(method, info, registry, headers) : routeCustom(info, registry, headers, warn)
}
