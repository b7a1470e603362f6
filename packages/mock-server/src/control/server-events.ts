import type { Clock, TimerHandle } from '@freshread/core'
import { toError } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../apiserver/endpoints/wire/message.ts'
import type { CacheStatus } from './cache-status.ts'
import type { Control, ControlState } from './control.ts'
import type { Journal, JournalEntry } from './journal.ts'

/** What has changed in a server since the last time this was told. */
export interface Happening {
  /** The server's time, in milliseconds since the epoch. */
  readonly time: number
  readonly state: ControlState
  /** Every cache, when one of them has changed. */
  readonly caches?: readonly CacheStatus[]
  /** Requests that have come in, or been answered. */
  readonly journal?: readonly JournalEntry[]
}

/** What {@link Happenings} are told of. */
export interface HappeningSources {
  readonly clock: Clock
  readonly control: Control
  readonly journal: Journal
}

/** Milliseconds between two looks at the server: smooth to the eye, and cheap however many requests come. */
const PERIOD_MS = 100

const encoder = new TextEncoder()

/** Tells what happens in a server as it happens: a {@link Happening} a line, as JSON; nothing while nothing does. */
export class Happenings implements BodyStream {
  readonly #sources: HappeningSources
  readonly #forget: (stream: Happenings) => void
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
  constructor(sources: HappeningSources, forget: (stream: Happenings) => void) {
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
      const happening = this.#isFull ? undefined : await this.#happening()
      if (this.#over) return
      if (happening !== undefined) {
        this.#isFull = !this.#sink!.write(encoder.encode(`${JSON.stringify(happening)}\n`))
      }
      this.#timer = this.#sources.clock.setTimeout(() => void this.#look(), PERIOD_MS)
    } catch (error) {
      if (this.#over) return
      this.cancel()
      this.#sink!.fail(toError(error))
    }
  }

  async #happening(): Promise<Happening | undefined> {
    const { clock, control } = this.#sources
    const state = await control.state()
    const caches = control.caches()
    const journal = this.#news()
    const told = { state: JSON.stringify(state), caches: JSON.stringify(caches) }
    if (told.state === this.#state && told.caches === this.#caches && journal.length === 0) return undefined
    const happening = {
      time: clock.now(),
      state,
      ...(told.caches !== this.#caches && { caches }),
      ...(journal.length > 0 && { journal }),
    }
    this.#state = told.state
    this.#caches = told.caches
    return happening
  }

  #news(): readonly JournalEntry[] {
    const added = this.#sources.journal.since(this.#lastId)
    const answered = this.#unanswered.filter(({ status }) => status !== 0)
    this.#lastId = added.at(-1)?.id ?? this.#lastId
    this.#unanswered = [...this.#unanswered, ...added].filter(({ status }) => status === 0)
    return [...answered, ...added]
  }
}
