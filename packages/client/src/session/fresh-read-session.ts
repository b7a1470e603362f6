import type { EventEmitter } from 'eventemitter3'
import { type Fetch, wrapFetch } from '../adapters/fetch.ts'
import { type ExportedPins, exportPins, fromToken, importPins, toToken } from './pins.ts'
import type { Answered } from './exchange.ts'
import { isObjectRead } from '../protocol/request-path.ts'
import type { SessionEvents, SessionStats } from './session-events.ts'
import { type Call, type Result, Session } from './session.ts'
import { SingleFlight } from './single-flight.ts'

/**
 * A session with all that it needs in an application: it makes one request of identical reads, its pins travel to other
 * pages and processes, and it has a `fetch` of its own. Create one per view, or share one.
 */
export class FreshReadSession extends Session {
  /** `fetch` through this session; the global one, looked up at each call. */
  readonly fetch: Fetch = wrapFetch((input, init) => globalThis.fetch(input, init), this)
  readonly #inFlight = new SingleFlight()
  readonly #stats: { -readonly [K in keyof SessionStats]: number } = {
    sent: 0,
    pinned: 0,
    shared: 0,
    waitedMs: 0,
    pin: 0,
    try: 0,
    write: 0,
    wait: 0,
    retry: 0,
    unpin: 0,
    rewind: 0,
    throttled: 0,
    gone: 0,
    'give-up': 0,
  }

  /** Counters since the session began. */
  stats(): SessionStats {
    return { ...this.#stats }
  }

  /** The pins as plain JSON. */
  exportPins(): ExportedPins {
    return exportPins(this.knowledge)
  }

  /** Takes over pins of another session, keeping the newer of each. Throws a TypeError for anything else. */
  importPins(exported: ExportedPins): this {
    importPins(this.knowledge, exported)
    return this
  }

  /**
   * The pins as one short, header-safe token of at most 2 kB. If they are more than that, whoever takes it over reads
   * without a resource version first.
   */
  toToken(): string {
    return toToken(this.exportPins())
  }

  /** Takes over the pins in a token. Throws a TypeError for anything that is not one. */
  fromToken(token: string): this {
    return this.importPins(fromToken(token))
  }

  protected override run<A extends Answered>(call: Call<A>): Promise<Result<A>> {
    const { exchange, options, request } = call
    if (!options.share || !exchange.identity || !isObjectRead(request)) return super.run(call)
    return this.#inFlight.do(call, {
      resourceVersion: () => this.plan(call).resourceVersion,
      run: () => super.run(call),
      onJoin: () => this.#stats.shared++,
    })
  }

  override emit<E extends keyof SessionEvents>(event: E, ...args: EventEmitter.EventArgs<SessionEvents, E>): boolean {
    this.#stats[event]++
    const { pin, delayMs = 0 } = args[0] as { pin?: string; delayMs?: number }
    if (event === 'try' || event === 'retry') {
      this.#stats.sent++
      if (pin && pin !== '0') this.#stats.pinned++
    }
    this.#stats.waitedMs += delayMs
    return super.emit(event, ...args)
  }
}
