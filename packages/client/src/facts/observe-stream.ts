import { jsonOf } from '../lib/platform.ts'

/** The parts of an object's or a list's metadata that the session reads. */
export interface Metadata {
  readonly name?: string
  readonly generateName?: string
  readonly namespace?: string
  readonly uid?: unknown
  readonly labels?: Readonly<Record<string, string>> | null
  readonly resourceVersion?: unknown
  readonly deletionTimestamp?: unknown
  readonly deletionGracePeriodSeconds?: unknown
  readonly finalizers?: readonly unknown[] | null
}

export function metadataOf(object: unknown): Metadata | undefined {
  return (object as { metadata?: Metadata | null } | null | undefined)?.metadata ?? undefined
}

/** A string or an `AllowSharedBufferSource`. That DOM type is not used, because Node programs compile without it. */
type Chunk = string | ArrayBufferLike | ArrayBufferView

/** Observes a response body as the caller reads it. It can be passed to `new TransformStream()`. */
export interface Listener {
  /** Receives a chunk or the whole body, and forwards it unchanged to `stream`. */
  transform(chunk: Chunk, stream?: { enqueue(chunk: Chunk): void }): void
  /** Called at the end of the body. */
  flush(): void
}

/** Observes a watch. A caller that already parses the events can call `observe` instead of `transform`. */
export interface WatchListener extends Listener {
  readonly observe: (event: unknown) => void
}

export function isWatchListener(listener: Listener | undefined): listener is WatchListener {
  return 'observe' in Object(listener)
}

/** How many characters to keep from each end of a list body. The metadata must fit, including its continue token. */
const LIST_EDGE_LENGTH = 4096
/** Characters kept from the start of a watch event. etcd limits an object to 1.5 MiB by default. */
const MAX_EVENT_LENGTH = 4 * 1024 * 1024

const FIRST_VERSION = /"resourceVersion":\s*"\d+"/
const TRAILING_METADATA = /"metadata":\s*\{[^{}]*\}\s*\}\s*$/

/**
 * Extracts a list's metadata without buffering the list. The metadata is at the start of the body for built-in kinds,
 * and at the end for custom resources.
 */
export function observeList(onMetadata: (metadata: Metadata) => void, onUnreadable?: () => void): Listener {
  let head = ''
  let offset = 0
  let tail = ''
  let leading: Metadata | undefined
  return {
    transform(chunk, stream) {
      if (!leading && offset < LIST_EDGE_LENGTH) {
        head += sliceAsText(chunk, 0, LIST_EDGE_LENGTH - offset)
        leading = metadataOf(parseUpToVersion(head, 2))
      }
      offset += typeof chunk === 'string' ? chunk.length : chunk.byteLength
      if (!leading) tail = (tail + sliceAsText(chunk, -LIST_EDGE_LENGTH)).slice(-LIST_EDGE_LENGTH)
      stream?.enqueue(chunk)
    },
    flush() {
      const metadata = leading ?? trailingMetadata(tail)
      if (metadata) onMetadata(metadata)
      else onUnreadable?.()
    },
  }
}

/** Decodes part of a chunk. Splitting a multi-byte character is harmless, because a list's metadata is ASCII. */
function sliceAsText(chunk: Chunk, start: number, end?: number): string {
  if (typeof chunk === 'string') return chunk.slice(start, end)
  const bytes = ArrayBuffer.isView(chunk)
    ? new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.byteLength)
    : new Uint8Array(chunk)
  return new TextDecoder().decode(bytes.subarray(start, end))
}

/**
 * Finds the metadata of each watch event, in linear time and bounded memory.
 *
 * @param onUnreadable called for an event that is not JSON, or whose metadata lies beyond the length limit
 * @param onError also called for an ERROR event, with its Status
 */
export function observeWatch(
  onMetadata: (metadata: Metadata) => void,
  onUnreadable: () => void,
  onError?: (status: unknown) => void,
): WatchListener {
  const observe = (event: unknown): void => {
    const { type, object } = Object(event) as { type?: unknown; object?: unknown }
    if (type === 'ERROR') onError?.(object)
    const metadata = eventMetadata(event)
    if (metadata) onMetadata(metadata)
    else onUnreadable()
  }
  let line = ''
  const endLine = (): void => {
    const start = parseUpToVersion(line, 3)
    if (line.trim()) observe(eventMetadata(start) ? start : jsonOf(line))
    line = ''
  }
  const decoder = new TextDecoder()
  return {
    observe,
    transform(chunk, stream) {
      const text = typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true })
      for (const [index, part] of text.split('\n').entries()) {
        if (index > 0) endLine()
        line += part.slice(0, MAX_EVENT_LENGTH - line.length)
      }
      stream?.enqueue(chunk)
    },
    flush() {},
  }
}

/** Returns the `metadata.resourceVersion` of a request's body. If possible, it leaves the rest of the body unparsed. */
export function preconditionOf(body: unknown): unknown {
  const isText = typeof body === 'string'
  if (isText && !body.includes('"resourceVersion"')) return undefined
  return (metadataOf(isText && parseUpToVersion(body, 2)) ?? metadataOf(jsonOf(body)))?.resourceVersion
}

/**
 * Parses JSON only up to its first `resourceVersion`, which must be nested `depth` objects deep. The result includes
 * the name and namespace, because the server writes them earlier.
 */
function parseUpToVersion(json: string, depth: number): unknown {
  const match = FIRST_VERSION.exec(json)
  return match && jsonOf(json.slice(0, match.index) + match[0] + '}'.repeat(depth))
}

function trailingMetadata(json: string): Metadata | undefined {
  const match = TRAILING_METADATA.exec(json)
  return metadataOf(match && jsonOf(`{${match[0]}`))
}

function eventMetadata(event: unknown): Metadata | undefined {
  return metadataOf((event as { object?: unknown } | null | undefined)?.object)
}
