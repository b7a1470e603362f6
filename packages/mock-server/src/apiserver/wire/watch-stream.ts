import type { Clock, ReadTrace, Status, Watch, WatchEvent } from '@freshread/core'
import { newResourceExpired, startTimer, toError } from '@freshread/core/apiserver'
import { concatBytes } from '../../lib/concat-bytes.ts'
import type { Resource } from '../resources/resource.ts'
import { gzipFlushed, gzipLast } from './compression.ts'
import type { OutputFormat } from './encode.ts'
import type { BodySink, BodyStream, KubeResponse } from './message.ts'
import { assertStreams } from './negotiation.ts'
import { acceptsGzip, responseHeaders, type ResponseContext } from './response-context.ts'
import { serverTiming } from './server-timing.ts'
import { includeObjectOption } from './table.ts'
import { WatchEncoder } from './watch-frames.ts'

/** Pending events are batched into writes of about this size. */
const FLUSH_BYTES = 64 * 1024

/** Observes the events that a watch sends. */
export interface WatchObserver {
  /** Called with the uncompressed size of each event. */
  sent(bytes: number): void
  /** Called when a WatchList request has sent all its initial events. */
  initialEventsEnd(): void
}

export interface WatchResponseOptions {
  readonly format: OutputFormat
  /** The milliseconds until the watch times out, or `undefined` for no timeout. */
  readonly timeoutMs?: number | undefined
  /**
   * Whether this is a WatchList request: it has `sendInitialEvents` (possibly by default) and allows bookmarks. Only
   * such a watch can be compressed with gzip.
   */
  readonly isWatchList?: boolean | undefined
  readonly trace?: ReadTrace | undefined
  readonly observer?: WatchObserver | undefined
  /** Called once when the stream ends, for any reason. */
  readonly onEnd?: (() => void) | undefined
}

/**
 * Responds to a watch (`pkg/endpoints/handlers/watch.go: HandleHTTP`). It sends the headers immediately, and then one
 * frame per event. The body ends cleanly when the watch ends, the timeout expires or the client disconnects.
 */
export function respondWatch(
  context: ResponseContext,
  watch: Watch,
  resource: Resource,
  options: WatchResponseOptions,
): KubeResponse {
  const format = watchFormat(context, watch, options.format)
  const compress = options.isWatchList === true && acceptsGzip(context, 'WatchListCompression')
  const timing = options.trace && serverTiming(options.trace)
  const { clock } = context
  const encoder = new WatchEncoder(resource, format, () => clock.now())
  const body = new WatchBody(watch, encoder, clock, {
    compress,
    isWatchList: options.isWatchList,
    timeoutMs: options.timeoutMs,
    observer: options.observer,
    onEnd: options.onEnd,
  })
  return {
    status: 200,
    headers: responseHeaders(context, {
      'content-type': format.mediaType === 'application/json' ? format.mediaType : `${format.mediaType};stream=watch`,
      ...(timing !== undefined && { 'server-timing': timing }),
      ...(compress && { 'content-encoding': 'gzip', vary: 'Accept-Encoding' }),
    }),
    isWatch: true,
    watchError: () => body.error,
    body,
  }
}

/** Validates the response format of a watch. The watch has already started, so it is stopped if the format is invalid. */
function watchFormat(context: ResponseContext, watch: Watch, format: OutputFormat): OutputFormat {
  try {
    const table = format.convert?.kind === 'Table'
    const checked = table ? { ...format, includeObject: includeObjectOption(context.query) } : format
    assertStreams(checked)
    return checked
  } catch (error) {
    watch.stop()
    throw error
  }
}

interface WatchBodyOptions {
  readonly compress: boolean
  readonly isWatchList?: boolean | undefined
  readonly timeoutMs: number | undefined
  readonly observer: WatchObserver | undefined
  readonly onEnd: (() => void) | undefined
}

/** Streams events from a watch to a sink, and respects backpressure. */
export class WatchBody implements BodyStream {
  /** The Status of the ERROR event, once it has been sent. */
  error: Status | undefined
  readonly #watch: Watch
  readonly #encoder: WatchEncoder
  readonly #clock: Clock
  readonly #options: WatchBodyOptions
  #sink: BodySink | undefined
  #cancelTimer: (() => void) | undefined
  /** Holds the 410 ERROR event that {@link expire} queues. Once it is set, the watch's other pending events are not sent. */
  #finalEvents: WatchEvent[] | undefined
  #full = false
  #pumping = false
  #finished = false
  /** Set while a batch is being compressed. The next batch waits for it, so that events stay in order. */
  #compressing: { readonly batch: Uint8Array; readonly done: Promise<void> } | undefined
  #hasEndedInitialEvents = false

  constructor(watch: Watch, encoder: WatchEncoder, clock: Clock, options: WatchBodyOptions) {
    this.#watch = watch
    this.#encoder = encoder
    this.#clock = clock
    this.#options = options
  }

  start(sink: BodySink): void {
    if (this.#finished) return
    this.#sink = sink
    const { timeoutMs } = this.#options
    if (timeoutMs !== undefined) this.#cancelTimer = startTimer(this.#clock, () => this.#end(), Math.max(0, timeoutMs))
    this.#watch.onReadable = () => this.#pump()
    this.#pump()
  }

  drain(): void {
    this.#full = false
    this.#pump()
  }

  cancel(): void {
    this.#sink = undefined
    this.#finish()
  }

  /**
   * Discards unsent events, and ends the stream with a 410 ERROR event, as if the watch's resourceVersion had been
   * compacted.
   */
  expire(): void {
    const { status } = newResourceExpired('The resourceVersion for the provided watch is too old.')
    this.#finalEvents ??= [{ type: 'ERROR', status }]
    this.#pump()
  }

  /**
   * Discards the queued events, and ends the stream with a bookmark. It writes synchronously and ignores backpressure,
   * because the connection may close next. Returns false and does nothing if the watch cannot accept a bookmark.
   */
  endWithBookmark(resourceVersion: number): boolean {
    const sink = this.#sink
    // The first bookmark of a WatchList must be the one that ends its initial events.
    const isLoading = this.#options.isWatchList === true && !this.#hasEndedInitialEvents
    if (sink === undefined || isLoading || this.#finalEvents) return false
    let bytes: Uint8Array
    try {
      bytes = this.#frame({ type: 'BOOKMARK', resourceVersion, initialEventsEnd: false })
    } catch {
      // As in `#pump`, an event that cannot be encoded is not sent.
      return false
    }
    if (this.#compressing) bytes = concatBytes([this.#compressing.batch, bytes])
    this.#finish()
    sink.write(this.#options.compress ? gzipLast(bytes) : bytes)
    sink.end()
    return true
  }

  #poll(): WatchEvent | undefined {
    return this.#finalEvents ? this.#finalEvents.shift() : this.#watch.poll()
  }

  #pump(): void {
    // Do nothing if the loop below is already running, which happens when a write calls `drain` synchronously. Also do
    // nothing while a batch is being compressed, because pumping resumes when the compression finishes.
    if (this.#pumping || this.#compressing) return
    this.#pumping = true
    try {
      while (this.#sink && !this.#full) {
        const bytes = this.#nextBatch()
        if (bytes === undefined) {
          if (this.#finalEvents || this.#watch.ended) this.#end()
          return
        }
        if (this.#options.compress) {
          this.#compress(bytes)
          return
        }
        this.#write(bytes)
      }
    } catch {
      // An event that cannot be encoded ends the watch, as it does upstream.
      this.#end()
    } finally {
      this.#pumping = false
    }
  }

  /** Encodes pending events, up to about `FLUSH_BYTES`, into one array. Returns `undefined` if no event is pending. */
  #nextBatch(): Uint8Array | undefined {
    const event = this.#poll()
    if (!event) return undefined
    const first = this.#frame(event)
    if (first.length >= FLUSH_BYTES) return first
    const parts = [first]
    for (let size = first.length; size < FLUSH_BYTES;) {
      const more = this.#poll()
      if (!more) break
      const bytes = this.#frame(more)
      parts.push(bytes)
      size += bytes.length
    }
    return parts.length === 1 ? first : concatBytes(parts)
  }

  #frame(event: WatchEvent): Uint8Array {
    const bytes = this.#encoder.frame(event)
    const { observer } = this.#options
    observer?.sent(bytes.length)
    if (event.type === 'ERROR') this.error = event.status
    if (event.type === 'BOOKMARK' && event.initialEventsEnd) {
      this.#hasEndedInitialEvents = true
      observer?.initialEventsEnd()
    }
    return bytes
  }

  #write(bytes: Uint8Array): void {
    if (this.#sink?.write(bytes) === false) this.#full = true
  }

  #compress(bytes: Uint8Array): void {
    const done = gzipFlushed(bytes).then(
      (member) => {
        this.#compressing = undefined
        this.#write(member)
        this.#pump()
      },
      (error: unknown) => {
        this.#compressing = undefined
        const sink = this.#sink
        this.#finish()
        sink?.fail(toError(error))
      },
    )
    this.#compressing = { batch: bytes, done }
  }

  #end(): void {
    const sink = this.#sink
    this.#finish()
    if (this.#compressing) void this.#compressing.done.then(() => sink?.end())
    else sink?.end()
  }

  #finish(): void {
    if (this.#finished) return
    this.#finished = true
    this.#sink = undefined
    this.#watch.onReadable = undefined
    this.#watch.stop()
    this.#cancelTimer?.()
    this.#options.onEnd?.()
  }
}
