import type { KubeObject, StoredObject } from '@freshread/core'
import { goJSON } from '@freshread/core/apiserver'
import type { Resource } from '../resources/resource.ts'
import { madeOfAges } from '../printers/human-duration.ts'
import { answerJSON, metadataJSON } from './answer-json.ts'
import { encodeProtobufItem } from './protobuf/envelope.ts'
import { shownMetadata } from './table.ts'
import { groupVersion } from '../resources/group-version.ts'

const encoder = new TextEncoder()

/** What a resource makes of one version of an object, kept with it for all who ask. */
interface Shown {
  readonly object: KubeObject
  /** Its JSON, a newline behind it. */
  line: Uint8Array | undefined
  /** The part of the line that a list has. */
  item: Uint8Array | undefined
  /** Its metadata alone, as JSON. */
  metadata: Uint8Array | undefined
  /** What a list in protobuf has of it. */
  message: Uint8Array | undefined
  row: KeptRow | undefined
}

/** The row of a Table, which stays the same for a while. */
interface KeptRow {
  readonly bytes: Uint8Array
  /** Milliseconds since the epoch. */
  readonly from: number
  /** The same, exclusive. */
  readonly until: number
}

function shownBy(stored: StoredObject, resource: Resource): Shown {
  let shown = stored.form(resource) as Shown | undefined
  if (shown === undefined) {
    shown = {
      object: resource.fromStorage(stored.object),
      line: undefined,
      item: undefined,
      metadata: undefined,
      message: undefined,
      row: undefined,
    }
    stored.keepForm(resource, shown)
  }
  return shown
}

/** The object in the version of the resource; the stored one itself where that is the same. */
export function versionedObject(stored: StoredObject, resource: Resource): KubeObject {
  return shownBy(stored, resource).object
}

/** The object whose metadata and columns are shown, whichever version is asked for. */
export function internalObject(stored: StoredObject, resource: Resource): KubeObject {
  return resource.builtIn ? stored.object : versionedObject(stored, resource)
}

/** The object as JSON in the version of the resource, with a newline behind it. */
export function objectLine(stored: StoredObject, resource: Resource): Uint8Array {
  return lineOf(shownBy(stored, resource))
}

/** What an answer has of an object. */
export type EncodedPart = 'line' | 'metadata' | 'message' | 'row'

/** Whether a part of the object is at hand; a row only where its ages are still those of `now`. */
export function isEncoded(stored: StoredObject, resource: Resource, part: EncodedPart, now: number): boolean {
  const shown = stored.form(resource) as Shown | undefined
  return part === 'row' ? isCurrent(shown?.row, now) : shown?.[part] !== undefined
}

function isCurrent(row: KeptRow | undefined, now: number): row is KeptRow {
  return row !== undefined && now >= row.from && now < row.until
}

function lineOf(shown: Shown): Uint8Array {
  return (shown.line ??= encoder.encode(`${answerJSON(shown.object)}\n`))
}

/** The same without the newline. */
export function objectBytes(stored: StoredObject, resource: Resource): Uint8Array {
  return objectLine(stored, resource).subarray(0, -1)
}

/** The object as an item of a list, without its opening brace. */
export function listItemBytes(stored: StoredObject, resource: Resource): Uint8Array {
  const shown = shownBy(stored, resource)
  return (shown.item ??= lineOf(shown).subarray(resource.builtIn ? typeFieldsLength(shown.object) : 1, -1))
}

/** The object as an item of a list in protobuf, its field's number and length before it. */
export function listItemMessage(stored: StoredObject, resource: Resource): Uint8Array {
  const shown = shownBy(stored, resource)
  return (shown.message ??= encodeProtobufItem(groupVersion(resource), resource.kind, shown.object))
}

/** The object's metadata as JSON, as partial objects and Tables show it. */
export function metadataBytes(stored: StoredObject, resource: Resource): Uint8Array {
  const shown = shownBy(stored, resource)
  return (shown.metadata ??=
    ownMetadata(shown, stored, resource) ??
    encoder.encode(metadataJSON(shownMetadata(internalObject(stored, resource), resource))))
}

/**
 * The object's row of a Table as JSON, without its closing brace. It is made anew when an age in it has changed.
 *
 * @param row makes it of the object alone, and of ages at `now`
 */
export function rowBytes(stored: StoredObject, resource: Resource, now: number, row: () => object): Uint8Array {
  const shown = shownBy(stored, resource)
  if (isCurrent(shown.row, now)) return shown.row.bytes
  const { made, until } = madeOfAges(row)
  shown.row = { bytes: openObject(made), from: now, until }
  return shown.row.bytes
}

/** JSON of an object without its closing brace. */
export function openObject(value: object): Uint8Array {
  return encoder.encode(goJSON(value).slice(0, -1))
}

const METADATA = encoder.encode('"metadata":')

/** The part of the line that is the metadata; custom resources have theirs in another order. */
function ownMetadata(shown: Shown, stored: StoredObject, resource: Resource): Uint8Array | undefined {
  if (!resource.builtIn || shown.object !== stored.object || resource.strategy.emptyAnnotations !== undefined) return
  const line = lineOf(shown)
  const start = typeFieldsLength(shown.object)
  if (METADATA.some((byte, i) => line[start + i] !== byte)) return undefined
  return line.subarray(start + METADATA.length, endOfObject(line, start + METADATA.length))
}

/** Where an object of JSON ends that begins at `start`. */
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

/** The length of the kind and apiVersion that start an object's JSON. The items of a typed list omit them. */
function typeFieldsLength({ kind, apiVersion }: KubeObject): number {
  const fields = JSON.stringify({ kind, apiVersion })
  return fields === '{}' ? 1 : fields.length
}
