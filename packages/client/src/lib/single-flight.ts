import { abortable } from './deadline.ts'

/**
 * A request in flight that callers can share. `leader` describes the call that started it, so that later callers can
 * decide whether to join.
 */
export class Flight<Leader, Result> {
  readonly leader: Leader
  readonly result: Promise<Result>
  #controller: AbortController | undefined
  #callers = 0

  constructor(leader: Leader, send: (flight: Flight<Leader, Result>) => Promise<Result>) {
    this.leader = leader
    this.result = send(this)
  }

  /** Aborts once every caller that joined has aborted. */
  get signal(): AbortSignal {
    return (this.#controller ??= new AbortController()).signal
  }

  get isAborted(): boolean {
    return this.#controller?.signal.aborted ?? false
  }

  /** Settles like the request, or rejects when `signal` aborts. */
  async join(signal: AbortSignal | undefined): Promise<Result> {
    this.#callers++
    try {
      return await abortable(this.result, signal)
    } finally {
      if (--this.#callers === 0 && signal?.aborted) this.abort(signal.reason)
    }
  }

  /**
   * Resolves when the request succeeds or fails. This does not count as joining, so the request is still aborted if all
   * joined callers abort.
   */
  async ended(signal: AbortSignal | undefined): Promise<void> {
    await abortable(Promise.allSettled([this.result]), signal)
  }

  abort(reason: unknown): void {
    this.#controller?.abort(reason)
  }
}

/** The requests in flight by key, so that concurrent callers can share them. */
export class SingleFlight<Leader, Result> {
  readonly #flights = new Map<string, Flight<Leader, Result>[]>()

  /** The newest flight of `key` that passes `test`. */
  find(key: string, test: (leader: Leader) => boolean = () => true): Flight<Leader, Result> | undefined {
    return this.#flights.get(key)?.findLast((flight) => !flight.isAborted && test(flight.leader))
  }

  start(
    key: string,
    leader: Leader,
    send: (flight: Flight<Leader, Result>) => Promise<Result>,
  ): Flight<Leader, Result> {
    const flight = new Flight(leader, (started: Flight<Leader, Result>) =>
      send(started).finally(() => this.#remove(key, started)),
    )
    const flights = this.#flights.get(key)
    if (flights) flights.push(flight)
    else this.#flights.set(key, [flight])
    return flight
  }

  abortAll(reason: unknown): void {
    for (const flight of [...this.#flights.values()].flat()) flight.abort(reason)
  }

  #remove(key: string, flight: Flight<Leader, Result>): void {
    const flights = this.#flights.get(key)!
    flights.splice(flights.indexOf(flight), 1)
    if (flights.length === 0) this.#flights.delete(key)
  }
}
