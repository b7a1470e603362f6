import type { Clock, TimerHandle } from '@freshread/core'
import { toError } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../apiserver/wire/message.ts'
import type { CacheStatus } from './cache-status.ts'
import type { Control, ControlState } from './control.ts'
import type { Journal, JournalEntry } from './journal.ts'

/** The changes in a server since the previous event. */
export interface ServerEvent {
  /** The server's time, in milliseconds since the epoch. */
  readonly time: number
  readonly state: ControlState
  /** Every cache, when one of them has changed. */
  readonly caches?: readonly CacheStatus[]
  /** Requests that have arrived or completed. */
  readonly journal?: readonly JournalEntry[]
}

/** @deprecated Use {@link ServerEvent}. */
export type Happening = ServerEvent

/** The state that a {@link ServerEventStream} reports. */
export interface ServerEventSources {
  readonly clock: Clock
  readonly control: Control
  readonly journal: Journal
}

/** Milliseconds between two looks at the server: smooth to the eye, and cheap however many requests come. */
const PERIOD_MS = 100

const encoder = new TextEncoder()

/** Streams server state changes as JSON lines, one {@link ServerEvent} per line. */
export class ServerEventStream implements BodyStream {
  readonly #sources: ServerEventSources
  readonly #forget: (stream: ServerEventStream) => void
  #sink: BodySink | undefined
  #timer: TimerHandle | undefined
  /** What was told last. */
  #state = ''
  #caches = ''
  #lastId = 0
  #unanswered: readonly JournalEntry[] = []
  #isFull = false
  #over = false

  /** @param forget told when the stream is over */
  constructor(sources: ServerEventSources, forget: (stream: ServerEventStream) => void) {
    this.#sources = sources
    this.#forget = forget
  }

  start(sink: BodySink): void {
    this.#sink = sink
    void this.#look()
  }

  drain(): void {
    this.#isFull = false
  }

  cancel(): void {
    if (this.#over) return
    this.#over = true
    this.#sources.clock.clearTimeout(this.#timer)
    this.#forget(this)
  }

  /** Ends the stream, as the server does that is closed. */
  end(): void {
    if (this.#over) return
    this.cancel()
    this.#sink?.end()
  }

  async #look(): Promise<void> {
    try {
      // Who reads slowly is told less often, and misses nothing but entries that the journal has forgotten.
      const event = this.#isFull ? undefined : await this.#nextEvent()
      if (this.#over) return
      if (event !== undefined) {
        this.#isFull = !this.#sink!.write(encoder.encode(`${JSON.stringify(event)}\n`))
      }
      this.#timer = this.#sources.clock.setTimeout(() => void this.#look(), PERIOD_MS)
    } catch (error) {
      if (this.#over) return
      this.cancel()
      this.#sink!.fail(toError(error))
    }
  }

  async #nextEvent(): Promise<ServerEvent | undefined> {
    const { clock, control } = this.#sources
    const state = await control.state()
    const caches = control.caches()
    const journal = this.#news()
    const told = { state: JSON.stringify(state), caches: JSON.stringify(caches) }
    if (told.state === this.#state && told.caches === this.#caches && journal.length === 0) return undefined
    const event = {
      time: clock.now(),
      state,
      ...(told.caches !== this.#caches && { caches }),
      ...(journal.length > 0 && { journal }),
    }
    this.#state = told.state
    this.#caches = told.caches
    return event
  }

  #news(): readonly JournalEntry[] {
    const added = this.#sources.journal.since(this.#lastId)
    const answered = this.#unanswered.filter(({ status }) => status !== 0)
    this.#lastId = added.at(-1)?.id ?? this.#lastId
    this.#unanswered = [...this.#unanswered, ...added].filter(({ status }) => status === 0)
    return [...answered, ...added]
  }
}
