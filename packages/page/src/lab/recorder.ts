import type { Fetch } from './clients.ts'
import type { LabServer } from './lab-server.ts'
import type { Experiment } from './scenarios.ts'
import { parseSchedule, printSchedule, splitEvent } from './schedule.ts'
import type { SentRequest, Side, TranscriptEvent, Update } from './transcripts.ts'

/** An endless loop must not send the page more than it can draw, or Stop would not respond. */
const MAX_EVENTS = 500

const isFreeze = (event: Parameters<typeof splitEvent>[0]): boolean => splitEvent(event).kind === 'stale'

/** Reports one side's requests and output as they happen. Its clock starts when it is created. */
export class Recorder {
  readonly #side: Side
  readonly #report: (update: Update) => void
  readonly #start = performance.now()
  #count = 0
  #inFlight = 0
  #comingFreeze: PromiseWithResolvers<void> | undefined

  constructor(side: Side, report: (update: Update) => void) {
    this.#side = side
    this.#report = report
    report({ kind: 'started', side })
  }

  /** Resolves at the request with the schedule's first `stale`. Undefined if there is none, or if it has been sent. */
  get comingFreeze(): Promise<void> | undefined {
    return this.#comingFreeze?.promise
  }

  say(text: string, isError = false): void {
    this.#put(this.#count++, { kind: 'said', at: this.now(), text, isError })
  }

  /** Reports a timed control. */
  control(text: string): void {
    this.#put(this.#count++, { kind: 'control', at: this.now(), text: `control: ${text}`, isError: false })
  }

  end(): void {
    if (this.#inFlight > 0) this.say('The code has ended while a request was in flight. Await each request.', true)
    this.#report({ kind: 'ended', side: this.#side, at: this.now() })
  }

  /**
   * Creates a `fetch` that records each request and its scheduled faults. With replicas, it alternates between the
   * servers.
   *
   * @param kill called for a scheduled crash. That request then never settles
   */
  fetchFrom(server: LabServer, { hasReplicas, schedule }: Experiment, kill: () => void): Fetch {
    const events = parseSchedule(schedule)
    if (events.some(isFreeze)) this.#comingFreeze = Promise.withResolvers()
    let count = 0
    return async (input, init) => {
      count++
      const faults = events.filter((event) => event.request === count)
      for (const fault of faults) this.say(`schedule: ${printSchedule([fault])}`)
      if (faults.some(isFreeze)) {
        this.#comingFreeze?.resolve()
        this.#comingFreeze = undefined
      }
      const request = new Request(typeof input === 'string' ? new URL(input, location.origin) : input, init)
      const { method, headers, signal } = request
      const { pathname, search } = new URL(request.url)
      const url = pathname + search
      const isReplica = hasReplicas && count % 2 === 0
      const path = url.replace(/^.*?namespaces\/[^/]*\//, '')
      const sent: SentRequest = { kind: 'sent', at: this.now(), method, path, isReplica }
      const index = this.#count++
      this.#put(index, sent)
      this.#inFlight++
      try {
        const body = await request.text()
        const reply = server.fetch(url, { method, headers, signal, ...(body !== '' && { body }) }, isReplica)
        if (faults.some((fault) => splitEvent(fault).kind === 'crash')) {
          await reply.catch(() => undefined)
          kill()
          return new Promise<never>(() => {})
        }
        const response = await reply
        sent.status = response.status
        sent.isStale = method === 'GET' && index < MAX_EVENTS && (await server.wasStale(url, sent.status, isReplica))
        const served = response.headers.get('server-timing')
        if (served !== null) sent.served = served
        return response
      } finally {
        this.#inFlight--
        this.#put(index, { ...sent, end: this.now() })
      }
    }
  }

  /** The milliseconds since the code started. */
  now(): number {
    return performance.now() - this.#start
  }

  #put(index: number, given: TranscriptEvent): void {
    if (index > MAX_EVENTS) return
    const text = `Only the first ${MAX_EVENTS} lines are shown.`
    const event: TranscriptEvent = index < MAX_EVENTS ? given : { kind: 'said', at: given.at, text, isError: false }
    this.#report({ kind: 'event', side: this.#side, index, event })
  }
}
