import type { Clock, TimerHandle } from '@freshread/core'
import { toError } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../../apiserver/wire/message.ts'
import type { CacheStatus, ServedResource } from '../cache-status.ts'
import type { Control, ControlState } from '../control.ts'
import type { ReportedEntry } from '../journal/details.ts'
import { accessOf, reported } from '../journal/entry.ts'
import type { Journal, JournalEntry } from '../journal/journal.ts'

/**
 * One message of the stream at `/_freshread/happenings`. It holds the mock server's current state and the changes since the
 * previous message. It is unrelated to Kubernetes Events and watch events.
 */
export interface ServerEvent {
  /** The server's time, in milliseconds since the epoch. */
  readonly time: number
  readonly state: ControlState
  /** The status of all caches. Present only if one of them has changed. */
  readonly caches?: readonly CacheStatus[]
  /** All served resources. Present only if they have changed. */
  readonly resources?: readonly ServedResource[]
  /** Requests that have arrived, received their response, or ended their stream. */
  readonly journal?: readonly ReportedEntry[]
  /** The requests with a lower id have left the journal, because it was cleared or full. */
  readonly firstId: number
  /** How many requests have left the journal because it was full, since it was last cleared. */
  readonly dropped: number
}

/** The state that a {@link ServerEventStream} reports. */
export interface ServerEventSources {
  readonly clock: Clock
  readonly control: Control
  readonly journal: Journal
  servedResources(): readonly ServedResource[]
}

/**
 * The interval at which the stream polls the server's state. It is short enough for a smooth dashboard. The stream
 * polls instead of sending an event for each change, so that a high request rate cannot flood the reader with events.
 */
const PERIOD_MS = 100

const encoder = new TextEncoder()

/** Streams server state changes as JSON lines, one {@link ServerEvent} per line. */
export class ServerEventStream implements BodyStream {
  readonly #sources: ServerEventSources
  readonly #onClose: (stream: ServerEventStream) => void
  #sink: BodySink | undefined
  #timer: TimerHandle | undefined
  /** The last state that was sent, as JSON. */
  #state = ''
  #caches = ''
  #resources = ''
  #firstId = 0
  #lastId = 0
  /** The entries that can still change, each with the phase in which it was last sent. */
  readonly #unfinished = new Map<JournalEntry, Phase>()
  #isFull = false
  #isClosed = false
  #sent = 0
  #acknowledged = 0

  /** @param onClose called when the stream ends */
  constructor(sources: ServerEventSources, onClose: (stream: ServerEventStream) => void) {
    this.#sources = sources
    this.#onClose = onClose
  }

  start(sink: BodySink): void {
    this.#sink = sink
    void this.#poll()
  }

  drain(): void {
    this.#isFull = false
  }

  /**
   * Receives a WebSocket message. Once the reader has sent `ack` for an event, each event waits until all earlier ones are
   * acknowledged. The dashboard needs that, because a browser buffers megabytes for a busy page.
   */
  receive(message: Uint8Array): void {
    if (new TextDecoder().decode(message) === 'ack') this.#acknowledged++
  }

  cancel(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#sources.clock.clearTimeout(this.#timer)
    this.#onClose(this)
  }

  /** Ends the stream cleanly. Called when the server closes. */
  end(): void {
    if (this.#isClosed) return
    this.cancel()
    this.#sink?.end()
  }

  async #poll(): Promise<void> {
    try {
      // Skip this poll while the reader is behind. The next event covers the skipped changes, except for entries
      // that the journal has dropped in the meantime.
      const isBehind = this.#isFull || (this.#acknowledged > 0 && this.#acknowledged < this.#sent)
      const event = isBehind ? undefined : await this.#nextEvent()
      if (this.#isClosed) return
      if (event !== undefined) {
        this.#sent++
        this.#isFull = !this.#sink!.write(encoder.encode(`${JSON.stringify(event)}\n`))
      }
      this.#timer = this.#sources.clock.setTimeout(() => void this.#poll(), PERIOD_MS)
    } catch (error) {
      if (this.#isClosed) return
      this.cancel()
      this.#sink!.fail(toError(error))
    }
  }

  async #nextEvent(): Promise<ServerEvent | undefined> {
    const { clock, control } = this.#sources
    const state = await control.state()
    const caches = control.caches()
    const resources = this.#sources.servedResources()
    const journal = this.#changedEntries().map(reported)
    const firstId = this.#sources.journal.entries()[0]?.id ?? this.#lastId + 1
    const { dropped } = this.#sources.journal
    const serialized = {
      state: JSON.stringify(state),
      caches: JSON.stringify(caches),
      resources: JSON.stringify(resources),
    }
    const isSame = serialized.state === this.#state && serialized.caches === this.#caches && firstId === this.#firstId
    if (isSame && serialized.resources === this.#resources && journal.length === 0) return undefined
    const event = {
      time: clock.now(),
      state,
      firstId,
      dropped,
      ...(serialized.caches !== this.#caches && { caches }),
      ...(serialized.resources !== this.#resources && { resources }),
      ...(journal.length > 0 && { journal }),
    }
    this.#firstId = firstId
    this.#state = serialized.state
    this.#caches = serialized.caches
    this.#resources = serialized.resources
    return event
  }

  #changedEntries(): readonly JournalEntry[] {
    const added = this.#sources.journal.since(this.#lastId)
    const advanced = [...this.#unfinished].filter(([entry, sent]) => phaseOf(entry) !== sent).map(([entry]) => entry)
    const changed = [...advanced, ...added]
    this.#lastId = added.at(-1)?.id ?? this.#lastId
    for (const entry of changed) {
      const phase = phaseOf(entry)
      if (phase === 'finished') this.#unfinished.delete(entry)
      else this.#unfinished.set(entry, phase)
    }
    return changed
  }
}

type Phase = 'pending' | 'streaming' | 'finished'

function phaseOf(entry: JournalEntry): Phase {
  if (entry.status === 0) return 'pending'
  return accessOf(entry)?.details.isOpen ? 'streaming' : 'finished'
}
