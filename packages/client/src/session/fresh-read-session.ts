import type { EventEmitter } from 'eventemitter3'
import { type Fetch, globalFetch, wrapFetch } from '../adapters/fetch.ts'
import { Emitter } from '../lib/emitter.ts'
import { instantNow } from '../lib/instant.ts'
import { selectCluster } from '../protocol/cluster.ts'
import { type RequestInfo, isRead, parseRequest } from '../protocol/request-path.ts'
import { Call, type CallContext, type CallResult } from './call.ts'
import { type Answered, type Exchange, type ExchangeRequest, type Requester, rememberTries } from './exchange.ts'
import { type CompatibleExchange, sendLegacyExchange } from './legacy-exchange.ts'
import { type LegacyCall, LegacyHooks, type LegacyPlan, type LegacyResult } from './legacy-hooks.ts'
import { roleOf } from './nested-requests.ts'
import { observeRead } from './observe-read.ts'
import { observeWrite } from './observe-write.ts'
import {
  type ResolvedOptions,
  type SessionOptions,
  type Settings,
  checkOptions,
  publicOptions,
  resolveSettings,
} from './options.ts'
import { type ExportedPins, type ImportOptions, collectPins, mergePins, pinsFromJson, pinsToJson } from './pins.ts'
import { probeForRewind } from './rewind.ts'
import { type SessionEvents, type SessionStats, createCounters } from './session-events.ts'
import { SingleFlight } from './single-flight.ts'
import { decodeToken, encodeToken } from './token.ts'
import { VersionTracker } from './version-tracker.ts'
import { WarningReporter } from './warnings.ts'

/** How long kube-apiserver waits for its cache before it reports ResourceVersionTooLarge. */
const SERVER_WAIT_MS = 3000
const API_METHOD = /^(GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE)$/i
/** Sends a request once and unchanged, and records its response. */
const OBSERVE_ONLY = { isNested: true, pin: false, consistent: false, share: false } as const

/**
 * One reader's view of Kubernetes: a page, a job or a controller. No read through a session is older than what the
 * session has already written or seen, and transient failures are retried as the server asks.
 *
 * A session finds the version of a list within 4,096 characters of either end of the body, and that of a watch event
 * within its first 4,194,304. If the metadata lies elsewhere, reads that cover those objects are sent as consistent
 * reads until one supplies a new pin.
 *
 * @example
 * ```ts
 * const session = new FreshReadSession()
 * const url = 'https://my.cluster/api/v1/namespaces/default/configmaps'
 * await session.fetch(`${url}/theme`, { method: 'DELETE' })
 * await session.fetch(`${url}?resourceVersion=0`) // reflects the delete
 * ```
 */
export class FreshReadSession extends Emitter<SessionEvents> implements Requester {
  readonly options: ResolvedOptions
  /** The global `fetch`, sent through this session. */
  readonly fetch: Fetch = wrapFetch(globalFetch, this)
  /** @deprecated Use `exportPins`, `importPins` and `clear`. */
  // oxlint-disable-next-line typescript/no-explicit-any -- a subclass may have its own member of this name
  declare protected knowledge: any
  /** Only a subclass has them. */
  readonly #hooks: LegacyHooks | undefined
  readonly #settings: Settings
  readonly #tracker: VersionTracker
  readonly #context: CallContext
  readonly #counters = createCounters()
  readonly #singleFlight = new SingleFlight(() => this.#counters.shared++)
  #hasWarnedOfTimeout = false

  /** @throws TypeError for an unknown option or an invalid value */
  constructor(options?: SessionOptions) {
    super()
    this.#settings = resolveSettings(options)
    this.options = publicOptions(this.#settings)
    this.#tracker = new VersionTracker(this.#settings.maxObjects, this)
    const warnings = new WarningReporter(this)
    this.#context = { tracker: this.#tracker, events: this, counters: this.#counters, warnings }
    if (new.target !== FreshReadSession) {
      this.#hooks = new LegacyHooks(this, this.#context, this.#settings, (call) => this.#send(call))
      if (!Reflect.has(this, 'knowledge')) this.knowledge = this.#hooks.knowledge
    }
  }

  /** Counters since the session was created. */
  stats(): SessionStats {
    return { ...this.#counters }
  }

  /** Drops the pins of one API server, given by URL or id, or of all. */
  clear(server?: string): void {
    this.#tracker.scopes.clear(server)
  }

  /** Returns the pins as plain JSON. */
  exportPins(): ExportedPins {
    return pinsToJson(collectPins(this.#tracker))
  }

  /** Merges another session's pins, keeping the newer of each. Invalid input throws a TypeError and changes nothing. */
  importPins(exported: ExportedPins): this {
    const now = instantNow(this.#settings.clock)
    mergePins(this.#tracker, pinsFromJson(exported, now.wall), now)
    return this
  }

  /** The pins as a header-safe string of at most 2 kB. If they do not fit, the recipient starts with consistent reads. */
  toToken(): string {
    return encodeToken(collectPins(this.#tracker))
  }

  /** Merges the pins in a token that may be outdated. */
  fromToken(token: string, options: ImportOptions): this
  /** Merges the pins in a token. Invalid input, or over 524,288 characters, throws a TypeError and changes nothing. */
  fromToken(token: string): this
  fromToken(token: string, options?: ImportOptions): this {
    const now = instantNow(this.#settings.clock)
    mergePins(this.#tracker, decodeToken(token, now.wall), now, options)
    return this
  }

  /**
   * From now on, shares with `other` which clusters cannot serve a list's version, so that only one of many short-lived
   * sessions waits three seconds to find out. Pins are not shared.
   *
   * Before Kubernetes 1.31, an idle cache never reaches a list's version. After the first timeout on such a pin, a
   * session uses consistent reads in its place for that cluster.
   */
  shareCapabilitiesWith(other: FreshReadSession): this {
    this.#tracker.clustersWithIdleCaches = other.#tracker.clustersWithIdleCaches
    return this
  }

  /** For adapters: warns once about a timeout that is too short for the server's three-second wait. */
  checkTimeout(timeoutMs: number | undefined): void {
    if (!timeoutMs || timeoutMs < 0 || timeoutMs > SERVER_WAIT_MS || this.#hasWarnedOfTimeout) return
    this.#hasWarnedOfTimeout = true
    this.options.warn(
      `FreshRead: a timeout of ${timeoutMs} ms aborts reads before the server can report a lagging cache; ` +
        `use more than ${SERVER_WAIT_MS} ms`,
    )
  }

  /** For adapters: sends a request with pins and retries. Anything but a Kubernetes resource request passes through. */
  request<A extends Answered>(exchange: Exchange<A>): Promise<A>
  /** Also accepts an exchange with the deprecated `view` and `share`. */
  request<A>(exchange: CompatibleExchange<A>): Promise<A>
  async request<A>(exchange: CompatibleExchange<A>): Promise<A> {
    const settings = exchange.options ? { ...this.#settings, ...checkOptions(exchange.options) } : this.#settings
    const request = this.#parse(exchange)
    const role = request && roleOf(this, exchange, request, (outer) => this.#parse(outer))
    if (!request || role === 'forward') return exchange.send(exchange.url)
    const send = <B extends Answered>(current: Exchange<B>): Promise<B> =>
      this.#run(
        new Call(this.#context, current, request, role === 'observe' ? { ...settings, ...OBSERVE_ONLY } : settings),
      )
    return await (exchange.view
      ? sendLegacyExchange(exchange, request, send)
      : send(exchange as Exchange<A & Answered>))
  }

  override emit<E extends keyof SessionEvents>(event: E, ...args: EventEmitter.EventArgs<SessionEvents, E>): boolean {
    this.#counters[event]++
    return super.emit(event, ...args)
  }

  // TypeScript erases the type parameters of overloads, so these also admit a subclass's unrelated method of the same name.
  /** @deprecated Override `request`. */
  protected run<C extends LegacyCall, R extends Promise<LegacyResult> = Promise<LegacyResult>>(
    call: C,
    ...unused: never[]
  ): R
  /** @deprecated Override `request`. */
  protected run<C extends LegacyCall, R extends Promise<LegacyResult>>(call: C, ...unused: never[]): R
  protected run(call: LegacyCall): Promise<LegacyResult> {
    return this.#hooks!.run(call)
  }

  /** @deprecated Override `request`, and pass the `consistent` or `pin` option. */
  protected plan<C extends LegacyCall, V extends string, R extends LegacyPlan = LegacyPlan>(
    call: C,
    needed?: V,
    ...unused: never[]
  ): R
  /** @deprecated Override `request`, and pass the `consistent` or `pin` option. */
  protected plan<C extends LegacyCall, V extends string, R extends LegacyPlan>(
    call: C,
    needed?: V,
    ...unused: never[]
  ): R
  protected plan(call: LegacyCall, needed?: string): LegacyPlan {
    return this.#hooks!.plan(call, needed)
  }

  #parse({
    method,
    url,
    contentType,
    headers,
  }: Omit<ExchangeRequest<unknown>, 'send' | 'replayable'>): RequestInfo | undefined {
    if (!API_METHOD.test(method)) return undefined
    const request = parseRequest(method, url, contentType, this.#settings.servers)
    const cluster = request && selectCluster(this.#settings.cluster, url, headers)
    return cluster ? { ...request, cluster } : request
  }

  /** Runs a call and records its final result. Earlier attempts never reach the caller, so they pin nothing. */
  async #run<A extends Answered>(call: Call<A>): Promise<A> {
    const result = await (this.#hooks?.send(call) ?? this.#send(call))
    const { reply, error, tries } = result
    const isWrite = !isRead(call.request)
    rememberTries(reply ?? error, tries)
    if (isWrite) observeWrite(this.#context, call, result)
    if (!reply) throw error
    return isWrite ? reply : observeRead(this.#tracker, call, result, reply)
  }

  async #send<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    const result = await this.#singleFlight.run(call)
    if (result.reply && call.request.verb === 'get' && call.pinning.hasTimedOut && !call.giveUpReason) {
      void probeForRewind(this.#tracker, call)
    }
    return result
  }
}
