import type { KubeObject, StoredObject } from '@freshread/core'
import { goJSON } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'
import { withAgeExpiry } from '../printers/human-duration.ts'
import { responseJSON, metadataJSON } from './response-json.ts'
import { encodeProtobufItem } from './protobuf/envelope.ts'
import { internalMetadata } from './table.ts'
import { groupVersion } from '../resources/group-version.ts'

const encoder = new TextEncoder()

/**
 * A stored object, converted to one API version, together with its encoded forms. This record is cached on the
 * StoredObject, so that all requests share it.
 */
interface Encodings {
  readonly object: KubeObject
  /** The object's JSON, with a trailing newline. */
  line: Uint8Array | undefined
  /** The slice of `line` that is used as a list item. */
  item: Uint8Array | undefined
  /** The JSON of the object's metadata. */
  metadata: Uint8Array | undefined
  /** The object's encoding as a protobuf list item. */
  message: Uint8Array | undefined
  row: CachedRow | undefined
}

/** A cached Table row. It is valid until one of its formatted ages, such as `5m30s`, changes. */
interface CachedRow {
  readonly bytes: Uint8Array
  /** The start of the validity period, in milliseconds since the epoch. */
  readonly from: number
  /** The exclusive end of the validity period. */
  readonly until: number
}

function encodingsOf(stored: StoredObject, resource: Resource): Encodings {
  let encodings = stored.form(resource) as Encodings | undefined
  if (encodings === undefined) {
    encodings = {
      object: resource.fromStorage(stored.object),
      line: undefined,
      item: undefined,
      metadata: undefined,
      message: undefined,
      row: undefined,
    }
    stored.keepForm(resource, encodings)
  }
  return encodings
}

/** Returns the object in the resource's version. This is the stored object itself if no conversion is needed. */
export function versionedObject(stored: StoredObject, resource: Resource): KubeObject {
  return encodingsOf(stored, resource).object
}

/**
 * Returns the object that Tables and partial metadata are built from. This is the storage version for a built-in kind,
 * and the requested version for a custom resource.
 */
export function internalObject(stored: StoredObject, resource: Resource): KubeObject {
  return resource.builtIn ? stored.object : versionedObject(stored, resource)
}

/** The object's JSON in the resource's version, with a trailing newline. */
export function objectLine(stored: StoredObject, resource: Resource): Uint8Array {
  return lineOf(encodingsOf(stored, resource))
}

/** The name of one of an object's cached encodings. */
export type EncodedPart = 'line' | 'metadata' | 'message' | 'row'

/** Whether an encoding is cached. A cached Table row counts only if its formatted ages are still correct at `now`. */
export function isEncoded(stored: StoredObject, resource: Resource, part: EncodedPart, now: number): boolean {
  const encodings = stored.form(resource) as Encodings | undefined
  return part === 'row' ? isCurrent(encodings?.row, now) : encodings?.[part] !== undefined
}

function isCurrent(row: CachedRow | undefined, now: number): row is CachedRow {
  return row !== undefined && now >= row.from && now < row.until
}

function lineOf(encodings: Encodings): Uint8Array {
  return (encodings.line ??= encoder.encode(`${responseJSON(encodings.object)}\n`))
}

/** Like {@link objectLine}, without the newline. */
export function objectBytes(stored: StoredObject, resource: Resource): Uint8Array {
  return objectLine(stored, resource).subarray(0, -1)
}

/**
 * Returns the object's JSON as a list item, without the opening brace. A built-in kind also omits `kind` and
 * `apiVersion`.
 */
export function listItemBytes(stored: StoredObject, resource: Resource): Uint8Array {
  const encodings = encodingsOf(stored, resource)
  return (encodings.item ??= lineOf(encodings).subarray(resource.builtIn ? typeFieldsLength(encodings.object) : 1, -1))
}

/** The object as a protobuf list item, including its field tag and length. */
export function listItemMessage(stored: StoredObject, resource: Resource): Uint8Array {
  const encodings = encodingsOf(stored, resource)
  return (encodings.message ??= encodeProtobufItem(groupVersion(resource), resource.kind, encodings.object))
}

/** Returns the JSON of the object's metadata, in the form that a PartialObjectMetadata or a Table row embeds. */
export function metadataBytes(stored: StoredObject, resource: Resource): Uint8Array {
  const encodings = encodingsOf(stored, resource)
  return (encodings.metadata ??=
    sliceMetadata(encodings, stored, resource) ??
    encoder.encode(metadataJSON(internalMetadata(internalObject(stored, resource), resource))))
}

/**
 * Returns the object's Table row as JSON, without the closing brace. The row is cached until one of its formatted ages
 * changes.
 *
 * @param row builds the row. Because the result is cached, it may depend only on the object and on its ages at `now`
 */
export function rowBytes(stored: StoredObject, resource: Resource, now: number, row: () => object): Uint8Array {
  const encodings = encodingsOf(stored, resource)
  if (isCurrent(encodings.row, now)) return encodings.row.bytes
  const { made, until } = withAgeExpiry(row)
  encodings.row = { bytes: openObject(made), from: now, until }
  return encodings.row.bytes
}

/** Encodes an object as JSON without the closing brace, so that the caller can append more fields. */
export function openObject(value: object): Uint8Array {
  return encoder.encode(goJSON(value).slice(0, -1))
}

const METADATA = encoder.encode('"metadata":')

/**
 * Returns the slice of the object's cached JSON that holds `metadata`, or `undefined` if no such slice can be reused.
 * For example, the slice is found only if `metadata` directly follows `kind` and `apiVersion`, which is not the case for
 * a custom resource.
 */
function sliceMetadata(encodings: Encodings, stored: StoredObject, resource: Resource): Uint8Array | undefined {
  if (!resource.builtIn || encodings.object !== stored.object || resource.strategy.emptyAnnotations !== undefined)
    return
  const line = lineOf(encodings)
  const start = typeFieldsLength(encodings.object)
  if (METADATA.some((byte, i) => line[start + i] !== byte)) return undefined
  return line.subarray(start + METADATA.length, endOfObject(line, start + METADATA.length))
}

/** Returns the offset just past the JSON object that begins at `start`. */
function endOfObject(json: Uint8Array, start: number): number {
  let depth = 0
  for (let at = start; ; at++) {
    const byte = json[at]
    if (byte === 0x22) {
      while (json[++at] !== 0x22) if (json[at] === 0x5c) at++
    } else if (byte === 0x7b) depth++
    else if (byte === 0x7d && --depth === 0) return at + 1
  }
}

/**
 * Returns the number of bytes at the start of an object's JSON that hold the opening brace, `kind` and `apiVersion`. The
 * list encoder skips these bytes, because list items of built-in kinds omit those two fields.
 */
function typeFieldsLength({ kind, apiVersion }: KubeObject): number {
  const fields = JSON.stringify({ kind, apiVersion })
  return fields === '{}' ? 1 : fields.length
}
