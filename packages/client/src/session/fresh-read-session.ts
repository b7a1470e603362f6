// `session/` provides read-your-writes for any HTTP client. A session records the resource versions that it has written
// and seen. It pins a later read by adding such a version, so that the server cannot return an older state.
//
// `FreshReadSession`, in this file, is the public class. Read `session-core.ts` next, which has the route of a request:
//
// 1. An adapter or a `KubeClient` passes the request as an `Exchange` (`exchange.ts`).
// 2. A `ReadCall` or a `WriteCall` (`request/`) runs its attempts in the loop of `retry/`. `pin/` chooses a read's pin.
// 3. `request/observe-write.ts` and `request/observe-read.ts` record the response in the version tracker (`tracker/`).
//
// `token/` exports the recorded versions as a token for another process, and imports them. `options.ts` has the
// settings, and `session-events.ts` has the events. docs/internals/pinned-read.md follows one write and one read.
import type { EventEmitter } from 'eventemitter3'
import { type Fetch, globalFetch, wrapFetch } from '../adapters/fetch.ts'
import { type CompatibleExchange, sendLegacyExchange } from '../compat/legacy-exchange.ts'
import { HookedCore, type LegacyCall, type LegacyPlan, type LegacyResult } from '../compat/legacy-hooks.ts'
import { currentRequestOptions, publicOptions, withCurrentNames } from '../compat/options.ts'
import { isInstance, markInstances } from '../lib/across-copies.ts'
import { Emitter } from '../lib/emitter.ts'
import { instantNow } from '../lib/instant.ts'
import { logWarning, shareLoggedWarnings, skipWarning } from '../lib/warnings.ts'
import { SERVER_WAIT_MS } from '../retry/time-left.ts'
import type { Answered, Exchange, Requester } from './exchange.ts'
import { type ResolvedOptions, type SessionOptions, resolveSettings } from './options.ts'
import {
  type ExportedPins,
  type ImportOptions,
  collectPins,
  mergePins,
  pinsFromJson,
  pinsToJson,
} from './token/pins.ts'
import { SessionCore } from './session-core.ts'
import type { SessionEvents, SessionStats } from './session-events.ts'
import { decodeToken, encodeToken } from './token/token.ts'
import { type VersionTracker, trackerOf } from './tracker/version-tracker.ts'

/** The `fetch` of each session that is not of a subclass, as its constructor set it. */
const ownFetches = new WeakMap<FreshReadSession, Fetch>()

/** Whether a session is of a subclass or of another copy of this package, or its `fetch` or `request` was replaced. */
export function isCustomized(session: FreshReadSession): boolean {
  return ownFetches.get(session) !== session.fetch || session.request !== ORIGINAL_REQUEST
}

/**
 * One reader's view of Kubernetes: a page, a job or a controller. No read through a session is older than what the
 * session has already written or seen, and transient failures are retried as the server asks.
 * `docs/client/retries.md` has the rules.
 *
 * @example
 * ```ts
 * const session = new FreshReadSession()
 * const url = 'https://my.cluster/api/v1/namespaces/default/configmaps'
 * await session.fetch(`${url}/theme`, { method: 'DELETE' })
 * await session.fetch(`${url}?resourceVersion=0`) // reflects the delete
 * ```
 * @see {@link SessionOptions} for which version each read gets
 */
export class FreshReadSession extends Emitter<SessionEvents> implements Requester {
  /** Also accepts instances from other copies of this package. */
  static override [Symbol.hasInstance](value: unknown): boolean {
    return isInstance(value, this, FreshReadSession, 'FreshReadSession')
  }

  readonly options: ResolvedOptions
  /** The global `fetch`, sent through this session. */
  readonly fetch: Fetch = wrapFetch(globalFetch, this)
  /** @deprecated Use `exportPins`, `importPins` and `clear`. */
  // oxlint-disable-next-line typescript/no-explicit-any -- a subclass may have its own member of this name
  declare protected knowledge: any
  readonly #core: SessionCore
  readonly #tracker: VersionTracker
  #hasWarnedOfTimeout = false

  /** @throws TypeError for an unknown option or an invalid value */
  constructor(options?: SessionOptions) {
    super()
    const settings = resolveSettings(withCurrentNames(options))
    this.options = publicOptions(settings)
    // Only a subclass can use the deprecated protected members.
    this.#core = new.target === FreshReadSession ? new SessionCore(this, settings) : new HookedCore(this, settings)
    this.#tracker = this.#core.context.tracker
    if (this.#core instanceof HookedCore && !Reflect.has(this, 'knowledge')) this.knowledge = this.#core.knowledge
    if (new.target === FreshReadSession) ownFetches.set(this, this.fetch)
    markInstances(FreshReadSession, 'FreshReadSession')
  }

  /** Counters since the session was created. */
  stats(): SessionStats {
    return { ...this.#core.context.counters }
  }

  /** Drops the pins of one API server, given by URL or id, or of all. */
  clear(server?: string): void {
    this.#tracker.scopes.clear(server)
    this.#tracker.epoch++
  }

  /**
   * Returns the pins as plain JSON.
   *
   * Like a token, the result includes the time of each write, so an import does not restart `pinWindowMs`. Clock skew
   * between two machines can lengthen that window.
   */
  exportPins(): ExportedPins {
    return pinsToJson(collectPins(this.#tracker))
  }

  /** Merges another session's pins, keeping the newer of each. Invalid input throws a TypeError and changes nothing. */
  importPins(exported: ExportedPins): this {
    const now = instantNow(this.#core.settings.clock)
    mergePins(this.#tracker, pinsFromJson(exported, now.wall), now)
    return this
  }

  /**
   * Returns the pins as a header-safe string. It has at most 1,024 characters, because proxies such as nginx allow 4 kB
   * for all response headers. It drops the details of older writes first. If the versions of all its resources do not
   * fit (about 20 to 30), the recipient starts with consistent reads.
   *
   * A token is not encrypted. It contains cluster URLs, resource types, versions, and hashes of the names and labels of
   * recent objects. A cached read with `as` adds only versions and the objects that the user may read. It adds nothing
   * about Namespaces, so a replica that lags may still include one that has left the view.
   */
  toToken(): string {
    return encodeToken(collectPins(this.#tracker))
  }

  /** Merges the pins in a token that may be outdated. */
  fromToken(token: string, options: ImportOptions): this
  /** Merges the pins in a token. Invalid input, or over 524,288 characters, throws a TypeError and changes nothing. */
  fromToken(token: string): this
  fromToken(token: string, options?: ImportOptions): this {
    const now = instantNow(this.#core.settings.clock)
    mergePins(this.#tracker, decodeToken(token, now.wall), now, options)
    return this
  }

  /**
   * From now on, shares with `other` what it learns about the server's watch caches, so that only one of many short-lived
   * sessions waits to find out. A server warning is then also logged by only one. Pins are not shared.
   *
   * The sessions share the lag that their own writes reveal, and which clusters cannot serve a list's version. A version
   * from a token counts for the latter only once storage has confirmed it.
   */
  shareCapabilitiesWith(other: FreshReadSession): this {
    this.#tracker.health.shareWith(trackerOf(other).health)
    shareLoggedWarnings(this, other)
    return this
  }

  /** For adapters: warns once about a timeout that is too short for the server's three-second wait. */
  checkTimeout(timeoutMs: number | undefined): void {
    if (!timeoutMs || timeoutMs < 0 || timeoutMs > SERVER_WAIT_MS || this.#hasWarnedOfTimeout) return
    // The read drops its pin first.
    if (this.options.pinTimeoutMs < timeoutMs) return
    this.#hasWarnedOfTimeout = true
    skipWarning(this, 'pin', 'pinTimeoutMs')
    logWarning(
      this,
      'short timeout',
      `FreshRead: a timeout of ${timeoutMs} ms aborts reads before the server can report a lagging cache; ` +
        `use more than ${SERVER_WAIT_MS} ms, or set the option "pinTimeoutMs" below the timeout`,
    )
  }

  /** For adapters: sends a request with pins and retries. Anything but a Kubernetes resource request passes through. */
  request<A extends Answered>(exchange: Exchange<A>): Promise<A>
  /** Also accepts an exchange with the deprecated `view` and `share`. */
  request<A>(exchange: CompatibleExchange<A>): Promise<A>
  async request<A>(exchange: CompatibleExchange<A>): Promise<A> {
    const route = this.#core.route(exchange, currentRequestOptions(exchange.options, this))
    if (!route) return exchange.send(exchange.url)
    if (exchange.view)
      return sendLegacyExchange(exchange, route.request, (current) => this.#core.handle(current, route))
    return await this.#core.handle(exchange as Exchange<A & Answered>, route)
  }

  override emit<E extends keyof SessionEvents>(event: E, ...args: EventEmitter.EventArgs<SessionEvents, E>): boolean {
    this.#core.context.counters[event]++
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
    return (this.#core as HookedCore).inheritedRun(call)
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
    return (this.#core as HookedCore).inheritedPlan(call, needed)
  }
}

const ORIGINAL_REQUEST = /* @__PURE__ */ (() => FreshReadSession.prototype.request)()
