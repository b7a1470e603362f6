import type { KubeObject, ListResult, ReadTrace, StoredObject } from '@freshread/core'
import { yieldMacrotask } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'
import { scalePrinter } from '../printers/scale.ts'
import { CHUNK_BYTES, ChunkedBody } from './body-stream.ts'
import { GZIP_THRESHOLD_BYTES, GzipBody } from './compression.ts'
import { newNotAcceptableTransform } from './errors.ts'
import { listBody, partialListBody, prettyListBody, protobufListBody, yamlBody, yamlListBody } from './list-body.ts'
import type { BodyStream, KubeResponse } from './message.ts'
import {
  allCodecs,
  allowsMetadataOnly,
  allowsTransform,
  negotiateOutput,
  type ConvertTarget,
  type Negotiated,
  type TransformRestriction,
} from './negotiation.ts'
import { internalObject, isEncoded, objectLine, versionedObject, type EncodedPart } from './object-bytes.ts'
import { groupVersion } from '../resources/group-version.ts'
import { acceptsGzip, responseHeaders, type ResponseContext } from './response-context.ts'
import { hasProtobuf } from './protobuf/envelope.ts'
import { encodeObject } from './serialize.ts'
import { serverTiming } from './server-timing.ts'
import { tableBody } from './table-body.ts'
import { includeObjectOption, partialObjectMetadata, tableOf, type ListMeta, type ObjectVersions } from './table.ts'
import { internalPackage } from './kind-errors.ts'

/** The response format of a request. It is negotiated once, before the handler reads or writes any object. */
export interface OutputFormat extends Negotiated {
  readonly includeObject: ReturnType<typeof includeObjectOption>
}

/** Negotiates the response format of a resource request. Throws a 406 if no accepted format is available. */
export function negotiateFormat(context: ResponseContext, resource: Resource): OutputFormat {
  const { accept, 'user-agent': userAgent } = context.requestHeaders
  const transforms = resource.verbs.includes('list') ? allowsTransform : allowsMetadataOnly
  // A custom resource has no protobuf encoding, but its PartialObjectMetadata has one. For a custom resource, therefore,
  // allow protobuf only if the Accept header also requests a conversion (`as=PartialObjectMetadata`).
  const allows: TransformRestriction = (mediaType, convert) =>
    transforms(mediaType, convert) &&
    (mediaType !== 'application/vnd.kubernetes.protobuf' ||
      convert !== undefined ||
      hasProtobuf(groupVersion(resource), resource.kind))
  const options = { allows, codecs: allCodecs }
  const negotiated = negotiateOutput({ accept, 'user-agent': userAgent }, context.query, options)
  return { ...negotiated, includeObject: 'Metadata' }
}

/**
 * For a Table response, adds the query's `includeObject` to the format, or throws a 400 if the value is invalid. Other
 * responses ignore that parameter.
 */
function withTransformOptions(context: ResponseContext, format: OutputFormat): OutputFormat {
  return format.convert?.kind === 'Table' ? { ...format, includeObject: includeObjectOption(context.query) } : format
}

function ok(
  context: ResponseContext,
  status: number,
  format: Negotiated,
  body: Uint8Array | BodyStream,
  options: { readonly bytes: number; readonly trace?: ReadTrace | undefined },
): KubeResponse {
  const timing = options.trace && serverTiming(options.trace)
  const headers = { 'content-type': format.mediaType, ...(timing !== undefined && { 'server-timing': timing }) }
  if (options.bytes <= GZIP_THRESHOLD_BYTES || !acceptsGzip(context)) {
    return { status, headers: responseHeaders(context, headers), body }
  }
  return {
    status,
    headers: responseHeaders(context, { ...headers, 'content-encoding': 'gzip', vary: 'Accept-Encoding' }),
    body: new GzipBody(ArrayBuffer.isView(body) ? new ChunkedBody([body]) : body),
  }
}

/** Responds with one stored object, converted to the resource's version. */
export function respondObject(
  context: ResponseContext,
  status: number,
  stored: StoredObject,
  resource: Resource,
  options: { readonly format: OutputFormat; readonly trace?: ReadTrace | undefined },
): KubeResponse {
  const { format, trace } = options
  if (format.convert === undefined && format.mediaType === 'application/json' && !format.pretty) {
    const body = objectLine(stored, resource)
    return ok(context, status, format, body, { bytes: body.length, trace })
  }
  const object = versionedObject(stored, resource)
  return respondValue(context, status, object, resource, { ...options, internal: internalObject(stored, resource) })
}

/** Responds with an object that does not come from storage, such as a dry-run result, a subresource or a review. */
export function respondValue(
  context: ResponseContext,
  status: number,
  object: KubeObject,
  resource: Resource,
  options: {
    readonly format: OutputFormat
    readonly trace?: ReadTrace | undefined
    /** The object in its storage version, if known. */
    readonly internal?: KubeObject
  },
): KubeResponse {
  const format = withTransformOptions(context, options.format)
  const { internal = storedForm(object, resource) } = options
  const shown = transformObject({ object, internal }, resource, format, context.clock.now())
  if (format.mediaType === 'application/yaml') {
    const { body, bytes } = yamlBody(shown, context.local === true ? Infinity : CHUNK_BYTES)
    return ok(context, status, format, body, { bytes, trace: options.trace })
  }
  const body = encodeObject(shown, format)
  return ok(context, status, format, body, { bytes: body.length, trace: options.trace })
}

/**
 * Converts a built-in object to its storage version. Custom resources, and objects whose kind differs from the
 * resource's (such as a Scale), are returned unchanged.
 */
function storedForm(object: KubeObject, resource: Resource): KubeObject {
  return resource.builtIn && object.kind === resource.kind ? resource.toStorage(object) : object
}

/**
 * Converts an object to the requested Table or PartialObjectMetadata
 * (`pkg/endpoints/handlers/response.go: doTransformObject`).
 */
export function transformObject(
  shown: ObjectVersions,
  resource: Resource,
  format: OutputFormat,
  now: number,
  noHeaders = false,
): unknown {
  const { convert, includeObject } = format
  const { object } = shown
  if (convert === undefined) return object
  const isScale = object.kind === 'Scale' && resource.kind !== 'Scale'
  if (convert.kind === 'PartialObjectMetadata') return partialObjectMetadata(shown.internal, convert.version, resource)
  if (convert.kind === 'Table') {
    const { resourceVersion } = object.metadata
    const metadata = resourceVersion === undefined ? {} : { resourceVersion }
    const printer = isScale ? scalePrinter(resource.builtIn) : undefined
    return tableOf([shown], metadata, { resource, target: convert, includeObject, noHeaders, now, printer })
  }
  if (!resource.builtIn && !isScale) throw new Error('content is not a list')
  const type = isScale ? `*${resource.builtIn ? 'autoscaling' : 'v1'}.Scale` : goType(resource, '')
  throw newNotAcceptableTransform(`you requested ${convert.kind}, but the requested object is not a list (${type})`)
}

/** Returns the Go type name that upstream's error messages print. For a built-in kind, this is the internal type. */
function goType(resource: Resource, suffix: string): string {
  return resource.builtIn
    ? `*${internalPackage(resource.group)}.${resource.kind}${suffix}`
    : `*unstructured.Unstructured${suffix}`
}

function listMeta(list: ListResult): ListMeta {
  return {
    ...(list.resourceVersion !== '' && { resourceVersion: list.resourceVersion }),
    ...(list.continue !== '' && { continue: list.continue }),
    ...(list.remainingItemCount !== undefined && { remainingItemCount: list.remainingItemCount }),
  }
}

/** Returns the metadata for a list of a built-in kind, or of partial metadata. A Table's lacks `shardInfo`. */
function typedListMeta(list: ListResult): ListMeta {
  return { ...listMeta(list), ...shardInfoOf(list) }
}

function shardInfoOf({ shardSelector }: ListResult): Pick<ListMeta, 'shardInfo'> {
  return shardSelector === undefined ? {} : { shardInfo: { selector: shardSelector } }
}

/** Returns the metadata for a list of custom resources, which includes `continue` even if the token is empty. */
function customListMeta(list: ListResult): ListMeta {
  const { continue: token, remainingItemCount, resourceVersion } = list
  return {
    continue: token,
    ...(remainingItemCount !== undefined && { remainingItemCount }),
    resourceVersion,
    ...shardInfoOf(list),
  }
}

/**
 * Returns which of each item's cached encodings is used to assemble a list in this format. Returns `undefined` if the
 * format does not use cached encodings.
 */
function encodedPart({ convert, mediaType, pretty }: OutputFormat): EncodedPart | undefined {
  if (pretty) return undefined
  if (mediaType === 'application/json') {
    if (convert === undefined) return 'line'
    return convert.kind === 'Table' ? 'row' : 'metadata'
  }
  return mediaType === 'application/yaml' || convert !== undefined ? undefined : 'message'
}

/** The number of items to encode before yielding to the event loop. */
export const ENCODE_BATCH_SIZE: number = 1000

/**
 * Pre-encodes the items of a long list in batches, so that other requests can run in between. {@link respondList} then
 * uses the cached bytes. Does nothing for formats that have no cached encoding.
 */
export async function encodeItems(
  context: ResponseContext,
  list: ListResult,
  resource: Resource,
  format: OutputFormat,
): Promise<void> {
  const { items } = list
  const part = encodedPart(format)
  if (part === undefined || isEncoded(items.at(-1)!, resource, part, context.clock.now())) return
  for (let at = 0; at < items.length; at += ENCODE_BATCH_SIZE) {
    const some = { ...list, items: items.slice(at, at + ENCODE_BATCH_SIZE) }
    respondList({ ...context, requestHeaders: {} }, some, resource, { format })
    await yieldMacrotask()
  }
}

/** Responds with a list. Where possible, it joins the cached encodings of the items into large chunks. */
export function respondList(
  context: ResponseContext,
  list: ListResult,
  resource: Resource,
  options: { readonly format: OutputFormat; readonly trace?: ReadTrace | undefined },
): KubeResponse {
  const format = withTransformOptions(context, options.format)
  const { trace } = options
  const { convert } = format
  // Never stream a list to an in-process client, because that client holds the whole body in memory anyway.
  const streamThreshold = context.local === true ? Infinity : CHUNK_BYTES
  if (convert === undefined && format.mediaType === 'application/json' && !format.pretty) {
    const metadata = resource.builtIn ? typedListMeta(list) : customListMeta(list)
    const { body, bytes } = listBody(list.items, resource, metadata, streamThreshold)
    return ok(context, 200, format, body, { bytes, trace })
  }
  if (convert === undefined && format.mediaType === 'application/vnd.kubernetes.protobuf') {
    const { body, bytes } = protobufListBody(list.items, resource, typedListMeta(list), streamThreshold)
    return ok(context, 200, format, body, { bytes, trace })
  }
  if (convert === undefined && list.items.length > 0) {
    const metadata = resource.builtIn ? typedListMeta(list) : customListMeta(list)
    const make = format.mediaType === 'application/yaml' ? yamlListBody : prettyListBody
    const { body, bytes } = make(list.items, resource, metadata, streamThreshold)
    return ok(context, 200, format, body, { bytes, trace })
  }
  if (convert?.kind === 'PartialObjectMetadataList' && format.mediaType === 'application/json' && !format.pretty) {
    const { body, bytes } = partialListBody(list.items, resource, typedListMeta(list), convert.version, streamThreshold)
    return ok(context, 200, format, body, { bytes, trace })
  }
  if (convert?.kind === 'Table' && format.mediaType === 'application/json' && !format.pretty) {
    const options = { resource, target: convert, includeObject: format.includeObject, now: context.clock.now() }
    const { body, bytes } = tableBody(list.items, listMeta(list), options, streamThreshold)
    return ok(context, 200, format, body, { bytes, trace })
  }
  const body = encodeObject(transformList(list, resource, convert, format, context.clock.now()), format)
  return ok(context, 200, format, body, { bytes: body.length, trace })
}

function transformList(
  list: ListResult,
  resource: Resource,
  convert: ConvertTarget | undefined,
  format: OutputFormat,
  now: number,
): unknown {
  const shown = list.items.map((stored) => ({
    object: versionedObject(stored, resource),
    internal: internalObject(stored, resource),
  }))
  if (convert?.kind === 'PartialObjectMetadata') {
    throw newNotAcceptableTransform(
      `you requested PartialObjectMetadata, but the requested object is a list (${goType(resource, 'List')})`,
    )
  }
  if (convert?.kind === 'PartialObjectMetadataList') {
    const items = shown.map(({ internal }) => partialObjectMetadata(internal, convert.version, resource))
    return {
      kind: 'PartialObjectMetadataList',
      apiVersion: `meta.k8s.io/${convert.version}`,
      metadata: typedListMeta(list),
      items: items.length === 0 ? null : items,
    }
  }
  if (convert)
    return tableOf(shown, listMeta(list), {
      resource,
      target: convert,
      includeObject: format.includeObject,
      list: true,
      now,
    })
  const objects = shown.map(({ object }) => object)
  const head = { kind: resource.listKind, apiVersion: groupVersion(resource), metadata: typedListMeta(list) }
  if (!resource.builtIn)
    return { apiVersion: head.apiVersion, items: objects, kind: head.kind, metadata: customListMeta(list) }
  return { ...head, items: objects.map(({ kind: _kind, apiVersion: _apiVersion, ...rest }) => rest) }
}
