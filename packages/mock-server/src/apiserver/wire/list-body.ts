import type { StoredObject } from '@freshread/core'
import { goJSON, indentJSON } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'
import { CHUNK_BYTES, ChunkedBody, concatBytes } from './body-stream.ts'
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
 * A list's JSON: its head, then the bytes that each item was encoded to once.
 *
 * @param most a list of more bytes is streamed
 */
export function listBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  most?: number,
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
  return joinedBody(parts, most)
}

/**
 * A list in YAML. Its items are written when they are sent: to write all at once takes long.
 *
 * @param list not empty
 * @param most a list of more bytes is streamed; `bytes` then says no more than that
 */
export function yamlListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  most: number = CHUNK_BYTES,
): SizedBody {
  return lazyBody(yamlChunks(list, resource, metadata), most)
}

/** One object in YAML, written when it is sent: it may be as large as a list. */
export function yamlBody(object: unknown, most: number = CHUNK_BYTES): SizedBody {
  return lazyBody(encodedPieces(object), most)
}

function* encodedPieces(object: unknown): Generator<Uint8Array, void> {
  for (const piece of yamlPieces(object)) yield encoder.encode(piece)
}

/** A list in JSON over several lines. */
export function prettyListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  most: number = CHUNK_BYTES,
): SizedBody {
  return lazyBody(prettyChunks(list, resource, metadata), most)
}

function lazyBody(chunks: Generator<Uint8Array, void>, most: number): SizedBody {
  const first: Uint8Array[] = []
  let bytes = 0
  for (let next = chunks.next(); next.done !== true; next = chunks.next()) {
    first.push(next.value)
    bytes += next.value.length
    if (bytes > most) return { body: new ChunkedBody(chained(first, chunks)), bytes }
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
  // Without their last line and their first one, objects make parts of one.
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

/** Characters of a text that are written in one go. */
const TEXT_CHUNK = 64 * 1024

/** The metadata of a list's objects in JSON. */
export function partialListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  version: string,
  most?: number,
): SizedBody {
  const apiVersion = `"apiVersion":"meta.k8s.io/${version}"`
  const head = `{"kind":"PartialObjectMetadataList",${apiVersion},"metadata":${goJSON(metadata)},"items":`
  if (list.length === 0) return joinedBody([encoder.encode(`${head}null}\n`)], most)
  const open = `{"kind":"PartialObjectMetadata",${apiVersion},"metadata":`
  const next = encoder.encode(`},${open}`)
  const parts: Uint8Array[] = [encoder.encode(`${head}[${open}`)]
  for (const stored of list) {
    if (parts.length > 1) parts.push(next)
    parts.push(metadataBytes(stored, resource))
  }
  parts.push(encoder.encode('}]}\n'))
  return joinedBody(parts, most)
}

/** A list in protobuf, of items that were encoded once. */
export function protobufListBody(
  list: readonly StoredObject[],
  resource: Resource,
  metadata: ListMeta,
  most?: number,
): SizedBody {
  const items = list.map((stored) => listItemMessage(stored, resource))
  const [head, tail] = protobufEnvelope(
    { apiVersion: groupVersion(resource), kind: resource.listKind, metadata },
    items,
  )
  return joinedBody([head, ...items, tail], most)
}
