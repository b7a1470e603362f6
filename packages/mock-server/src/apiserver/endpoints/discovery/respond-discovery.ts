import { bytesToHex } from '@noble/hashes/utils.js'
import { sha256 } from '@noble/hashes/sha2.js'
import type { MetricsRegistry } from '@freshread/core'
import { ISSUER } from '../../authentication/service-account-tokens.ts'
import type { TokenSigner } from '../../authentication/signed-tokens.ts'
import type { KubeResponse } from '../../wire/message.ts'
import {
  newPageNotFound,
  newPathMethodNotAllowed,
  newPathNotFound,
  newRouteNotAcceptable,
  newRouteUnsupportedMediaType,
  newServiceUnavailable,
} from '../../wire/errors.ts'
import { parseAccept, routeAccepts, routeConsumes } from '../../wire/media-type.ts'
import {
  allCodecs,
  MEDIA_TYPES,
  negotiateOutput,
  noTransform,
  type ConvertTarget,
  type Negotiated,
} from '../../wire/negotiation.ts'
import { firstValue } from '../../wire/query.ts'
import { splitPath } from '../../wire/request-info.ts'
import { acceptsGzip, responseHeaders, type ResponseContext } from '../../wire/response-context.ts'
import { encodeValue } from '../../wire/serialize.ts'
import { respondText } from '../../wire/status.ts'
import { GZIP_THRESHOLD_BYTES, GzipBody } from '../../wire/compression.ts'
import { ChunkedBody } from '../../wire/body-stream.ts'
import type { ResourceRegistry } from '../../resources/registry.ts'
import {
  apiGroup,
  apiGroupDiscoveryList,
  apiGroupList,
  apiResourceList,
  apiVersions,
  discoveredGroups,
} from './api-lists.ts'
import { checkHealth, type HealthChecks, type HealthProbe } from './health.ts'
import type { OpenApiDocument } from './openapi-documents.ts'
import type { OpenApi } from './openapi.ts'
import { rootPaths } from './root-paths.ts'
import type { VersionInfo } from './version.ts'

/** The data that {@link respondDiscovery} needs to serve non-resource paths, such as `/version` and `/metrics`. */
export interface DiscoverySources {
  readonly registry: ResourceRegistry
  readonly openApi: OpenApi
  readonly signer: TokenSigner
  readonly version: VersionInfo
  /** The `host:port` that is advertised to clients. */
  readonly serverAddress: string
  /** Metrics in Prometheus' text format. */
  readonly metrics: () => string
  /** The health check metrics, which `/metrics/slis` serves separately from the others. */
  readonly healthMetrics: MetricsRegistry
  readonly health: HealthProbe
  readonly healthChecks: HealthChecks
}

const encoder = new TextEncoder()
const PROTOBUF = 'application/vnd.kubernetes.protobuf'

/**
 * Serves a non-resource request: discovery, OpenAPI, version, health, metrics or `/`. Throws a Status or a plain-text
 * error for an unknown path or method. OpenAPI responses are asynchronous, because the documents load on demand.
 *
 * @param path the decoded path
 */
export function respondDiscovery(
  context: ResponseContext,
  method: string,
  path: string,
  sources: DiscoverySources,
): KubeResponse | Promise<KubeResponse> {
  const { registry, healthChecks } = sources
  const health = checkHealth(path, context.query, sources.health, healthChecks, sources.healthMetrics)
  if (health) return respondText(context, health.status, health.text)
  switch (path) {
    case '/':
    case '/index.html':
      return respondDocument(
        context,
        { paths: rootPaths(registry, healthChecks) },
        { mediaType: 'application/json', pretty: true },
      )
    case '/flagz':
    case '/statusz':
      return {
        status: 200,
        headers: responseHeaders(context, { 'content-type': 'text/plain; charset=utf-8' }),
        body: encoder.encode(debugPage(path, sources.version)),
      }
    case '/metrics':
    case '/metrics/slis':
      return {
        status: 200,
        headers: responseHeaders(context, {
          'content-type': 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores',
        }),
        body: encoder.encode(path === '/metrics' ? sources.metrics() : sources.healthMetrics.toText()),
      }
    case '/openapi/v3':
      return sources.openApi.index().then((index) => respondFile(context, method, index, 'text/plain; charset=utf-8'))
    case '/openapi/v2':
      return respondOpenApiV2(context, method, sources)
    case '/apis':
    case '/apis/':
      return respondGroups(context, () => apiGroupList(registry), false, registry)
  }
  if (path.startsWith('/openapi/v3/'))
    return respondOpenApiV3(context, method, path.slice('/openapi/v3/'.length), sources)

  const trimmed = path.endsWith('/') ? path.slice(0, -1) : path
  switch (trimmed) {
    case '/version':
      assertRoute(context, method, ['application/json'])
      return respondDocument(context, sources.version, { mediaType: 'application/json', pretty: true })
    case '/api':
      assertRoute(context, method, MEDIA_TYPES)
      return respondGroups(context, () => apiVersions(sources.serverAddress), true, registry)
    case '/.well-known/openid-configuration':
      assertRoute(context, method, ['application/json'], [])
      return respondKeys(context, 'application/json', {
        issuer: ISSUER,
        jwks_uri: `https://${sources.serverAddress}/openid/v1/jwks`,
        response_types_supported: ['id_token'],
        subject_types_supported: ['public'],
        id_token_signing_alg_values_supported: [sources.signer.algorithm],
      })
    case '/openid/v1/jwks':
      assertRoute(context, method, ['application/jwk-set+json'], [])
      return respondKeys(context, 'application/jwk-set+json', { keys: sources.signer.publicKeys() })
  }
  return respondGroupPath(context, method, path, registry)
}

/** Renders `/flagz` or `/statusz`. The mock lists no flags. */
function debugPage(path: string, version: VersionInfo): string {
  const title = path === '/flagz' ? 'apiserver flagz' : 'apiserver statusz'
  const lines =
    path === '/flagz'
      ? []
      : [
          '',
          `Binary version= ${version.gitVersion.slice(1)}`,
          `Emulation version= ${version.emulationMajor}.${version.emulationMinor}`,
          'Paths= /flagz /healthz /livez /metrics /readyz /statusz /version',
        ]
  return ['', title, ...lines, ''].join('\n')
}

/** An unknown path under one of these prefixes gets its 404 as a Status object instead of plain text. */
const ROUTED = ['/version/', '/openid/v1/jwks/', '/.well-known/openid-configuration/']

/** Serves `/api/VERSION`, `/apis/GROUP` and `/apis/GROUP/VERSION`. */
function respondGroupPath(
  context: ResponseContext,
  method: string,
  path: string,
  registry: ResourceRegistry,
): KubeResponse {
  const [prefix, ...rest] = splitPath(path)
  if (ROUTED.some((root) => path.startsWith(root))) throw newPathNotFound()
  // A path that starts with two slashes matches no route.
  if (path.startsWith('//') || (prefix !== 'api' && prefix !== 'apis')) throw newPageNotFound()
  const name = prefix === 'api' ? '' : rest.shift()!
  const [version, ...more] = rest
  if (version === undefined) {
    const listed = discoveredGroups(registry).find((candidate) => candidate.name === name)
    if (!listed) throw newPageNotFound()
    return respondNegotiated(context, apiGroup(listed))
  }
  if (registry.isRemote(name, version)) throw newServiceUnavailable()
  const group = registry.groups().find((candidate) => candidate.name === name)
  if (!group) throw newPageNotFound()
  if (more.length > 0 || !group.versions.includes(version)) throw group.builtIn ? newPathNotFound() : newPageNotFound()
  if (group.builtIn) assertRoute(context, method, MEDIA_TYPES)
  return respondNegotiated(context, apiResourceList(name, version, registry.resources(name, version)))
}

/**
 * Checks the method, Content-Type and Accept header, as upstream's router does. An empty `consumes` allows any
 * Content-Type.
 */
function assertRoute(
  context: ResponseContext,
  method: string,
  produces: readonly string[],
  consumes: readonly string[] = produces,
): void {
  if (method !== 'GET') throw newPathMethodNotAllowed()
  const contentType = context.requestHeaders['content-type'] ?? ''
  if (contentType !== '' && consumes.length > 0 && !routeConsumes(contentType, consumes)) {
    throw newRouteUnsupportedMediaType()
  }
  if (!routeAccepts(context.requestHeaders['accept'] ?? '', produces)) throw newRouteNotAcceptable(produces)
}

function negotiate(
  context: ResponseContext,
  allows: (convert: ConvertTarget | undefined) => boolean,
  codecs?: ReadonlySet<string>,
): Negotiated {
  const { accept, 'user-agent': userAgent } = context.requestHeaders
  return negotiateOutput({ accept, 'user-agent': userAgent }, context.query, {
    allows: (_type, convert) => allows(convert),
    ...(codecs && { codecs }),
  })
}

function respondNegotiated(context: ResponseContext, document: Readonly<Record<string, unknown>>): KubeResponse {
  const format = negotiate(context, (convert) => noTransform('application/json', convert), allCodecs)
  // Some documents have no apiVersion in JSON, but their protobuf envelope needs one.
  return respondDocument(context, format.mediaType === PROTOBUF ? { apiVersion: 'v1', ...document } : document, format)
}

function respondDocument(
  context: ResponseContext,
  document: unknown,
  format: Pick<Negotiated, 'mediaType' | 'pretty'>,
  headers: Readonly<Record<string, string>> = {},
): KubeResponse {
  const body = encodeValue(document, format)
  const all = responseHeaders(context, { 'content-type': format.mediaType, ...headers })
  if (body.length <= GZIP_THRESHOLD_BYTES || !acceptsGzip(context)) return { status: 200, headers: all, body }
  const vary = headers['vary'] === undefined ? 'Accept-Encoding' : `${headers['vary']}, Accept-Encoding`
  return {
    status: 200,
    headers: { ...all, 'content-encoding': 'gzip', vary },
    body: new GzipBody(new ChunkedBody([body])),
  }
}

interface Aggregated {
  readonly generation: number
  readonly document: Readonly<Record<string, unknown>>
  readonly etag: string
}

const aggregatedDocuments = new WeakMap<ResourceRegistry, Map<boolean, Aggregated>>()

/**
 * Returns the aggregated discovery document of the core group or of the other groups, cached until the registry
 * changes.
 */
function aggregated(registry: ResourceRegistry, core: boolean): Aggregated {
  const documents = aggregatedDocuments.getOrInsertComputed(registry, () => new Map())
  const known = documents.get(core)
  const generation = registry.generation()
  if (known?.generation === generation) return known
  const document = apiGroupDiscoveryList(registry, core)
  const hash = bytesToHex(sha256(new TextEncoder().encode(JSON.stringify(document))))
  const made = { generation, document, etag: `"${hash.toUpperCase()}"` }
  documents.set(core, made)
  return made
}

const isAggregated = (convert: ConvertTarget | undefined): boolean =>
  convert?.group === 'apidiscovery.k8s.io' && convert.version === 'v2' && convert.kind === 'APIGroupDiscoveryList'

/**
 * Serves `/api` and `/apis`, with aggregated discovery if the client accepts it
 * (`pkg/endpoints/discovery/aggregated/wrapper.go`).
 */
function respondGroups(
  context: ResponseContext,
  legacy: () => Readonly<Record<string, unknown>>,
  core: boolean,
  registry: ResourceRegistry,
): KubeResponse {
  if (
    !parseAccept(context.requestHeaders['accept'] ?? '').some(
      (clause) => clause.params['as'] === 'APIGroupDiscoveryList',
    )
  ) {
    return respondNegotiated(context, legacy())
  }
  let format: Negotiated
  try {
    format = negotiate(context, isAggregated)
  } catch {
    return respondNegotiated(context, legacy())
  }
  const { document, etag } = aggregated(registry, core)
  const headers = { 'cache-control': 'public', etag, vary: 'Accept' }
  if (context.requestHeaders['if-none-match'] === etag)
    return { status: 304, headers: responseHeaders(context, headers) }
  const { kind, group, version } = format.convert!
  const contentType = `${format.mediaType};g=${group};v=${version};as=${kind}`
  return respondDocument(context, document, format, { ...headers, 'content-type': contentType })
}

function respondKeys(context: ResponseContext, contentType: string, document: unknown): KubeResponse {
  return {
    status: 200,
    headers: responseHeaders(context, { 'cache-control': 'public, max-age=3600', 'content-type': contentType }),
    body: encoder.encode(JSON.stringify(document)),
  }
}

/** Serves a document like Go's `http.ServeContent`, with a 304 if `If-None-Match` equals its ETag. */
function respondFile(
  context: ResponseContext,
  method: string,
  content: string | Uint8Array,
  contentType: string,
  headers: Readonly<Record<string, string>> = {},
): KubeResponse {
  const all = responseHeaders(context, { 'accept-ranges': 'bytes', 'content-type': contentType, ...headers })
  const etag = headers['etag']
  if (
    etag !== undefined &&
    context.requestHeaders['if-none-match'] === etag &&
    (method === 'GET' || method === 'HEAD')
  ) {
    const { 'content-type': _type, 'accept-ranges': _ranges, ...rest } = all
    return { status: 304, headers: rest }
  }
  const body = typeof content === 'string' ? encoder.encode(content) : content
  return { status: 200, headers: all, body }
}

async function respondOpenApiV3(
  context: ResponseContext,
  method: string,
  name: string,
  { openApi }: DiscoverySources,
): Promise<KubeResponse> {
  const vary = { vary: 'Accept' }
  const document = await openApi.v3(name)
  if (!document) return { status: 404, headers: responseHeaders(context, {}), body: new Uint8Array() }
  const form = await formOf(context, document, 'v3')
  if (form === undefined) return { status: 406, headers: responseHeaders(context, vary), body: new Uint8Array() }
  const etag = `"${document.hash}"`
  const headers = { ...vary, etag }
  const hash = firstValue(context.query, 'hash') ?? ''
  if (hash === '') return respondFile(context, method, form.content, form.type, headers)
  if (hash !== document.hash) {
    const location = `/openapi/v3/${name}?hash=${document.hash}`
    const redirect = { ...headers, 'content-type': 'application/json', location }
    return { status: 301, headers: responseHeaders(context, redirect), body: new Uint8Array() }
  }
  const expires = new Date(context.clock.now() + 365 * 86_400_000).toUTCString()
  return respondFile(context, method, form.content, form.type, {
    ...headers,
    'cache-control': 'public, immutable',
    expires,
  })
}

async function respondOpenApiV2(
  context: ResponseContext,
  method: string,
  { openApi }: DiscoverySources,
): Promise<KubeResponse> {
  const document = await openApi.v2()
  const vary = { vary: 'Accept-Encoding, Accept' }
  const form = await formOf(context, document, 'v2')
  if (form === undefined) return { status: 406, headers: responseHeaders(context, vary), body: new Uint8Array() }
  return respondFile(context, method, form.content, form.type, { ...vary, etag: `"${document.hash}"` })
}

/** Returns the document in the first encoding that the client accepts (`kube-openapi: pkg/handler`). */
async function formOf(
  context: ResponseContext,
  document: OpenApiDocument,
  version: 'v2' | 'v3',
): Promise<{ readonly content: string | Uint8Array; readonly type: string } | undefined> {
  const accept = context.requestHeaders['accept'] ?? ''
  const protobuf = `com.github.proto-openapi.spec.${version}.v1.0+protobuf`
  for (const { type, subType } of parseAccept(accept === '' ? '*/*' : accept)) {
    if (type !== '*' && type !== 'application') continue
    if (subType === 'json' || subType === '*') return { content: document.text, type: 'application/json' }
    if (subType === protobuf || subType === protobuf.replace('.v1.0', '@v1.0')) {
      return { content: await document.protobuf(), type: `application/${protobuf}` }
    }
  }
  return undefined
}
