import type { KubeObject, StoredObject, WatchEvent } from '@freshread/core'
import { concatBytes } from '../../lib/concat-bytes.ts'
import type { Resource } from '../resources/resource.ts'
import { responseJSON } from './response-json.ts'
import { transformObject, type OutputFormat } from './encode.ts'
import { objectBytes, versionedObject } from './object-bytes.ts'
import { groupVersion } from '../resources/group-version.ts'
import { encodeProtobuf, encodeProtobufFrame } from './protobuf/envelope.ts'

const encoder = new TextEncoder()
const HEADS = {
  ADDED: encoder.encode('{"type":"ADDED","object":'),
  MODIFIED: encoder.encode('{"type":"MODIFIED","object":'),
  DELETED: encoder.encode('{"type":"DELETED","object":'),
}
const TAIL = encoder.encode('}\n')

type ChangeType = keyof typeof HEADS

/**
 * Limits on the cache of encoded watch events (frames), which all servers in the process share. Watchers usually need
 * the same frame at about the same time, so only recent frames are kept. Keeping every frame would use several times as
 * much memory as the objects themselves.
 */
const MAX_CACHED_FRAMES = 1024
const MAX_CACHED_BYTES = 64 * 1024 * 1024
const recent: { readonly object: StoredObject; readonly key: string; readonly frame: Frame }[] = []
let recentBytes = 0

function cacheFrame(object: StoredObject, key: string, frame: Frame): void {
  object.keepForm(key, frame)
  recent.push({ object, key, frame })
  recentBytes += frame.bytes.length
  while (recent.length > MAX_CACHED_FRAMES || recentBytes > MAX_CACHED_BYTES) {
    const oldest = recent.shift()!
    recentBytes -= oldest.frame.bytes.length
    if (oldest.object.form(oldest.key) === oldest.frame) oldest.object.dropForm(oldest.key)
  }
}

/** The encoded watch event for one version of an object in one format. It is cached on the object. */
interface Frame {
  /**
   * The Resource that the frame was encoded for. A CRD update replaces the Resource and may change the object's
   * encoding, so a frame for an older Resource is not reused.
   */
  readonly resource: Resource
  /**
   * The time at which a Table frame was encoded, in whole seconds. A Table shows ages, so the frame is reused only
   * within that second. Always 0 for other formats.
   */
  readonly second: number
  readonly bytes: Uint8Array
}

/** Encodes a watch's events in one format. Frames are shared by all watches of that format. */
export class WatchEncoder {
  readonly #resource: Resource
  readonly #format: OutputFormat
  readonly #now: () => number
  #headersSent = false
  /** For each event type, the key under which a frame in this format is cached on the object. */
  #keys: Readonly<Record<ChangeType, string>>

  constructor(resource: Resource, format: OutputFormat, now: () => number) {
    this.#resource = resource
    this.#format = format
    this.#now = now
    this.#keys = this.#identify()
  }

  /**
   * Builds cache keys that are unique to the format
   * (`pkg/endpoints/handlers/response.go: watchEmbeddedEncoder.Identifier`).
   */
  #identify(): Readonly<Record<ChangeType, string>> {
    const { convert, includeObject } = this.#format
    const version = `${groupVersion(this.#resource)}${this.#protobuf ? ' protobuf' : ''}`
    const table = convert?.kind === 'Table' ? ` ${includeObject} ${this.#headersSent}` : ''
    const identifier = convert ? `${version} ${convert.kind} ${convert.version}${table}` : version
    const key = (type: ChangeType): string => `${type} ${identifier}`
    return { ADDED: key('ADDED'), MODIFIED: key('MODIFIED'), DELETED: key('DELETED') }
  }

  /** Encodes an event, including the trailing newline for JSON. Watches with the same format share the returned array. */
  frame(event: WatchEvent): Uint8Array {
    if (event.type === 'ERROR') return this.#assemble('ERROR', { kind: 'Status', apiVersion: 'v1', ...event.status })
    if (event.type === 'BOOKMARK') return this.#bookmark(event.resourceVersion, event.initialEventsEnd)
    // The ages in a Table keep changing, so its frames are shared only within the same second.
    const second = this.#format.convert?.kind === 'Table' ? Math.floor(this.#now() / 1000) : 0
    const key = this.#keys[event.type]
    let frame = event.object.form(key) as Frame | undefined
    if (frame?.second !== second || frame.resource !== this.#resource) {
      frame = { resource: this.#resource, second, bytes: this.#encodeChange(event.type, event.object) }
      cacheFrame(event.object, key, frame)
    }
    this.#sent()
    return frame.bytes
  }

  get #protobuf(): boolean {
    return this.#format.mediaType === 'application/vnd.kubernetes.protobuf'
  }

  /** Encodes an ADDED, MODIFIED or DELETED event. Plain JSON reuses the object's cached encoding. */
  #encodeChange(type: ChangeType, stored: StoredObject): Uint8Array {
    if (!this.#format.convert && !this.#protobuf) {
      return concatBytes([HEADS[type], objectBytes(stored, this.#resource), TAIL])
    }
    return this.#assemble(type, this.#transform(versionedObject(stored, this.#resource), stored.object))
  }

  #assemble(type: string, object: unknown): Uint8Array {
    if (this.#protobuf) return encodeProtobufFrame(type, encodeProtobuf(object as Readonly<Record<string, unknown>>))
    return encoder.encode(`{"type":"${type}","object":${responseJSON(object)}}\n`)
  }

  #transform(object: KubeObject, stored: KubeObject = object): unknown {
    const internal = this.#resource.builtIn ? stored : object
    return transformObject({ object, internal }, this.#resource, this.#format, this.#now(), this.#headersSent)
  }

  #sent(): void {
    if (this.#headersSent || this.#format.convert?.kind !== 'Table') return
    this.#headersSent = true
    this.#keys = this.#identify()
  }

  #bookmark(resourceVersion: number, initialEventsEnd: boolean): Uint8Array {
    const { kind } = this.#resource
    const annotations = {
      ...this.#resource.strategy.emptyAnnotations,
      ...(initialEventsEnd && { 'k8s.io/initial-events-end': 'true' }),
    }
    const metadata = {
      resourceVersion: String(resourceVersion),
      ...(Object.keys(annotations).length > 0 && { annotations }),
    }
    const object = {
      kind,
      apiVersion: groupVersion(this.#resource),
      metadata,
      ...this.#resource.strategy.emptyObject?.(),
    }
    const bytes = this.#assemble('BOOKMARK', this.#transform(object))
    this.#sent()
    return bytes
  }
}
