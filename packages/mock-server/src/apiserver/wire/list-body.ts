import type { StoredObject } from '@freshread/core'
import { goJSON, indentJSON } from '@freshread/core/apiserver'
import { concatBytes } from '../../lib/concat-bytes.ts'
import type { Resource } from '../resources/resource.ts'
import { CHUNK_BYTES, ChunkedBody } from './body-stream.ts'
import { joinedBody, type SizedBody } from './joined-body.ts'
import { listItemBytes, listItemMessage, metadataBytes, versionedObject } from './object-bytes.ts'
import { groupVersion } from '../resources/group-version.ts'
import { protobufEnvelope } from './protobuf/envelope.ts'
import type { ListMeta } from './table.ts'
import { toYAML, yamlPieces } from './yaml.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()
const OPEN = encoder.encode('{')
const NEXT = encoder.encode(',{')

/**
 * Encodes a list as JSON, from the cached encodings of its items.
 *
 * @param streamThreshold the size in bytes above which the body is streamed
 */
export function listBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  streamThreshold?: number,
): SizedBody {
  const apiVersion = JSON.stringify(groupVersion(resource))
  const kind = JSON.stringify(resource.listKind)
  const meta = goJSON(metadata)
  const head = resource.builtIn
    ? `{"kind":${kind},"apiVersion":${apiVersion},"metadata":${meta},"items":[`
    : `{"apiVersion":${apiVersion},"items":[`
  const parts: Uint8Array[] = [encoder.encode(head)]
  for (const stored of list) parts.push(parts.length === 1 ? OPEN : NEXT, listItemBytes(stored, resource))
  parts.push(encoder.encode(resource.builtIn ? ']}\n' : `],"kind":${kind},"metadata":${meta}}\n`))
  return joinedBody(parts, streamThreshold)
}

/**
 * Encodes a list as YAML. Items are encoded as they are sent, because encoding all at once would be slow.
 *
 * @param list must not be empty
 * @param streamThreshold the size in bytes above which the body is streamed. For a streamed body, the returned `bytes`
 *   is only a lower bound
 */
export function yamlListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  streamThreshold: number = CHUNK_BYTES,
): SizedBody {
  return lazyBody(yamlChunks(list, resource, metadata), streamThreshold)
}

/** Encodes one object as YAML, piece by piece as the body is sent, because a single object can be as large as a list. */
export function yamlBody(object: unknown, streamThreshold: number = CHUNK_BYTES): SizedBody {
  return lazyBody(encodedPieces(object), streamThreshold)
}

function* encodedPieces(object: unknown): Generator<Uint8Array, void> {
  for (const piece of yamlPieces(object)) yield encoder.encode(piece)
}

/** Encodes a list as indented JSON. */
export function prettyListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  streamThreshold: number = CHUNK_BYTES,
): SizedBody {
  return lazyBody(prettyChunks(list, resource, metadata), streamThreshold)
}

function lazyBody(chunks: Generator<Uint8Array, void>, streamThreshold: number): SizedBody {
  const first: Uint8Array[] = []
  let bytes = 0
  for (let next = chunks.next(); next.done !== true; next = chunks.next()) {
    first.push(next.value)
    bytes += next.value.length
    if (bytes > streamThreshold) return { body: new ChunkedBody(chained(first, chunks)), bytes }
  }
  return { body: concatBytes(first), bytes }
}

function* chained(first: readonly Uint8Array[], rest: Iterable<Uint8Array>): Generator<Uint8Array, void> {
  yield concatBytes(first)
  yield* rest
}

function* yamlChunks(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
): Generator<Uint8Array, void> {
  let text = `${toYAML({ apiVersion: groupVersion(resource) })}items:\n`
  for (const stored of list) {
    const { kind: _kind, apiVersion: _apiVersion, ...rest } = versionedObject(stored, resource)
    for (const piece of yamlPieces([resource.builtIn ? rest : versionedObject(stored, resource)])) {
      text += piece
      if (text.length < TEXT_CHUNK) continue
      yield encoder.encode(text)
      text = ''
    }
  }
  yield encoder.encode(text + toYAML({ kind: resource.listKind, metadata }))
}

function* prettyChunks(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
): Generator<Uint8Array, void> {
  const apiVersion = groupVersion(resource)
  const kind = resource.listKind
  // Serialize the fields before and after `items` as two objects. Drop the closing brace of the first and the opening
  // brace of the second, so that the items can be written between them.
  const before = indentJSON(goJSON(resource.builtIn ? { kind, apiVersion, metadata } : { apiVersion })).slice(0, -2)
  const after = resource.builtIn ? '\n}' : `,${indentJSON(goJSON({ kind, metadata })).slice(1)}`
  let text = `${before},\n  "items": [`
  let separator = ''
  for (const stored of list) {
    const item = `{${decoder.decode(listItemBytes(stored, resource))}`
    text += `${separator}\n    ${indentJSON(item, '    ')}`
    separator = ','
    if (text.length < TEXT_CHUNK) continue
    yield encoder.encode(text)
    text = ''
  }
  yield encoder.encode(`${text}\n  ]${after}`)
}

/** The number of characters to buffer before emitting a chunk. */
const TEXT_CHUNK = 64 * 1024

/** Encodes a list as a PartialObjectMetadataList in JSON. */
export function partialListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  version: string,
  streamThreshold?: number,
): SizedBody {
  const apiVersion = `"apiVersion":"meta.k8s.io/${version}"`
  const head = `{"kind":"PartialObjectMetadataList",${apiVersion},"metadata":${goJSON(metadata)},"items":`
  if (list.length === 0) return joinedBody([encoder.encode(`${head}null}\n`)], streamThreshold)
  const open = `{"kind":"PartialObjectMetadata",${apiVersion},"metadata":`
  const next = encoder.encode(`},${open}`)
  const parts: Uint8Array[] = [encoder.encode(`${head}[${open}`)]
  for (const stored of list) {
    if (parts.length > 1) parts.push(next)
    parts.push(metadataBytes(stored, resource))
  }
  parts.push(encoder.encode('}]}\n'))
  return joinedBody(parts, streamThreshold)
}

/** Encodes a list as protobuf, from the cached encodings of its items. */
export function protobufListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  streamThreshold?: number,
): SizedBody {
  const items = list.map((stored) => listItemMessage(stored, resource))
  const [head, tail] = protobufEnvelope(
    { apiVersion: groupVersion(resource), kind: resource.listKind, metadata },
    items,
  )
  return joinedBody([head, ...items, tail], streamThreshold)
}
