import type { DeprecatedRequestOptions, DeprecatedSessionOptions } from '../compat/deprecated-members.ts'
import { type Clock, systemClock } from '../lib/clock.ts'
import { optionsWith } from '../lib/option-places.ts'
import { BUILD_ID } from '../lib/shared-state.ts'
import { type Rules, atLeast, duration, ofType, oneOf, validateOptions, withMethods } from '../lib/validate.ts'
import { CONSOLE } from '../lib/warnings.ts'
import { type ClusterSelector, clusterFromProxyHeaders } from '../protocol/cluster.ts'
import { baseUrl } from '../protocol/request-path.ts'
import { RetryBudget, type RetryBudgetOptions } from '../retry/budget.ts'
import { DATED_DEFAULTS, DATE_RULE, type DatedDefaults } from './dated-defaults.ts'

/** Options for one request. They override the session's. */
export interface RequestOptions extends DeprecatedRequestOptions {
  /** `false` sends this read exactly as written. Default true. */
  readonly pin?: boolean
  /** Reads the server's current state: no pin is added, and `resourceVersion=0` is removed. Default false. */
  readonly consistent?: boolean
  /** If the watch cache lags behind the pin, `unpin` soon reads consistently, `wait` keeps waiting, and `error` fails. */
  readonly fallback?: 'unpin' | 'wait' | 'error'
  /**
   * Fails this call if it has no response after this many milliseconds, including all waits and retries. It replaces the
   * session's `timeoutMs` and `maxWaitMs`, and `Infinity` lifts both.
   */
  readonly timeoutMs?: number | undefined
  /** The time limit for retries, in milliseconds from the start of the call. It does not interrupt an attempt. */
  readonly maxWaitMs?: number
  /** How long this read may wait for the watch cache to reach its pin, including retries. It can be 0 or `Infinity`. */
  readonly pinTimeoutMs?: number
  /** Retries the 504 for your own `resourceVersion` or a later page until `maxWaitMs`. `fallback: 'wait'` implies it. */
  readonly waitForVersion?: boolean
  /** How long this call keeps trying while the server is unreachable or unavailable. 0 turns the wait off. */
  readonly waitForServerMs?: number
  /**
   * Declares that this write is safe to repeat. It is then retried like a read, even after a lost response. If the
   * first attempt was applied, a repeated create can fail with 409, and a repeated delete with 404. Default false.
   */
  readonly idempotent?: boolean
  /** Whether this write waits for the session's earlier writes to its object, and makes later ones wait. */
  readonly orderWrites?: boolean
  /** The budget that this request's retries draw from, instead of the session's. `false` removes the limit. */
  readonly retryBudget?: RetryBudget | RetryBudgetOptions | false
  /** Whether this read may share a request with an identical one. */
  readonly share?: boolean
  /** Declares that the application never sees this response. Later reads from a view may be older. Default false. */
  readonly background?: boolean
}

/**
 * Marks a call as one step of a longer operation, which continues if the call fails. All copies of this package share
 * the symbol.
 */
const IS_STEP: unique symbol = /* @__PURE__ */ Symbol.for('freshread.isStep')

/**
 * Options that disable retries and the `give-up` event. Use them for a request that is optional or has its own loop.
 */
export const SINGLE_ATTEMPT: RequestOptions = /* @__PURE__ */ (() => ({
  maxWaitMs: 0,
  waitForServerMs: 0,
  [IS_STEP]: true,
}))()

/** The key under which request options carry a `RetriedRequest`. Other versions of this package ignore it. */
export const RETRIED_REQUEST: unique symbol = /* @__PURE__ */ Symbol.for(`freshread.retriedRequest.${BUILD_ID}`)

const SKIPS_ADMISSION: unique symbol = /* @__PURE__ */ Symbol.for('freshread.skipsAdmission')

const HAS_OWN_TIMEOUT: unique symbol = /* @__PURE__ */ Symbol.for('freshread.hasOwnTimeout')

/** Exempts a `KubeClient`'s call from the session's `timeoutMs`, which the client has already taken into account. */
export function withOwnTimeout(options: RequestOptions): RequestOptions {
  return { ...options, [HAS_OWN_TIMEOUT]: true } as RequestOptions
}

export function hasOwnTimeout(settings: Settings): boolean {
  return HAS_OWN_TIMEOUT in settings
}

/** Makes the writes with these options fail at once if admission is unavailable. */
export function skipAdmissionWaits(options: RequestOptions): void {
  Object.assign(options, { [SKIPS_ADMISSION]: true })
}

export function waitsForAdmission(settings: Settings): boolean {
  return !!settings.resilient && !(SKIPS_ADMISSION in settings)
}

/** Whether options include {@link SINGLE_ATTEMPT}. */
export function isStep(options: object): boolean {
  return IS_STEP in options
}

/**
 * Options of a session.
 *
 * **Which version a read gets**
 *
 * A pin is a minimum `resourceVersion` that the session adds to a read. The session can pin a read that has
 * `resourceVersion=0`. If `plainReads` allows it, it can also pin a read without a `resourceVersion`.
 *
 * - A GET of an object that the session has written, read or listed gets the newest version that the session knows for
 *   the object, or for a list that covered it.
 * - After a newer list that had a selector, that GET is sent as a consistent read, because the list may or may not have
 *   covered the object.
 * - A GET of an object that the session knows nothing about is sent unchanged.
 * - The first page of a LIST gets the newest version that the session knows for the resource, with
 *   `resourceVersionMatch=NotOlderThan`. So does a watch with `resourceVersion=0` and `sendInitialEvents=true`.
 *
 * When the session replaces `resourceVersion=0` in a LIST, it also removes `limit`. The watch cache ignores `limit` at
 * version 0, so you get the same complete list as without a session. A list of Events keeps its `limit`, because Events
 * have no watch cache. An initializing cache does obey `limit`, so the session restores it if such a cache returns
 * 429.
 *
 * The session never pins these requests:
 *
 * - A read with a `resourceVersion` other than 0, or with a `continue` token.
 * - A watch, except in the case above.
 * - The subresources `log`, `exec` and `proxy`.
 * - A read from an API whose versions are not decimal numbers, as with some aggregated APIs.
 *
 * A watch cannot bypass a stalled cache, so a pinned watch can end with a 504 event. If the session knows that the cache
 * lags, it first lists one object at the pin. If that list gets a 504, the session emits `unpin` and sends the watch with
 * your original `resourceVersion=0`. The initial events may then lack your write, which arrives in a later event.
 *
 * **Changes without a version**
 *
 * Sometimes the session learns that an object has changed, but not its new version. The old pin could then return the
 * earlier state. Reads that cover the object are therefore sent as consistent reads, until one supplies a new pin.
 * These results have no version that the session can use:
 *
 * - A delete that returns a Status, before Kubernetes 1.38.
 * - A collection delete, an eviction or a binding.
 * - A 404 or a 409.
 * - A write whose outcome is unknown, for example after a lost connection.
 * - A YAML or protobuf body.
 * - A list whose body you did not read.
 * - A list whose version is more than 4,096 characters from both ends of the body.
 * - A watch event whose version is not within its first 4,194,304 characters.
 */
export interface SessionOptions extends DeprecatedSessionOptions {
  /**
   * Selects the defaults that FreshRead recommended at that date. **Pass `'2027-01'` in every new program.** Calls then
   * outlast a restart of the server, cached reads wait for a lagging cache, and a retry cannot undo a newer write.
   *
   * It stands for `{ resilient: true, fallback: 'wait', orderWrites: true }`. Views and controllers also wait for a
   * lagging cache, instead of listing from etcd. An option that you set wins over the date.
   *
   * A date keeps its meaning in every later release, so an upgrade does not change your program. Default: none, which
   * gives each option the default in its own comment.
   *
   * @see `docs/client/session-options.md`
   */
  readonly defaults?: '2027-01' | undefined
  /**
   * Makes calls wait out interruptions, such as an API server restart. Options that you set explicitly override the
   * values below. Default false, or true with `defaults`.
   *
   * - `waitForServerMs` is 60,000, `pinTimeoutMs` is 250, and `plainReads` is `keep`. A client's `timeoutMs` is 120,000.
   * - During an interruption, new writes wait before they are sent.
   * - A write waits if admission could not call a webhook or evaluate a quota.
   * - A read or an `idempotent` write is retried three times after a 408, or any 5xx except 501.
   *
   * This option does not mark any write as `idempotent`.
   *
   * **Held writes**
   *
   * While writes are held back, they test the server with probes, which are GETs of an absent object. Together they send
   * up to four probes a second. A 404 releases all writes. A 401 or 403 releases only one write: the same caller's oldest
   * write to the probed collection. That write may then overtake the caller's other writes.
   *
   * From Kubernetes 1.38, a probe waits for a lagging watch cache. If one is silent for 250 ms, the session therefore
   * also sends a list for that name at the exact version 1, which only etcd can respond to. The caller needs `get` and `list` for `freshread-probe`.
   *
   * A held write emits one `wait` event, and its probes emit no events.
   *
   * - Reads, access reviews, dry runs and an election's requests are never held. Neither is a write through your own
   *   adapter, or the first write through an undici dispatcher that hides its origin.
   * - A page's `keepalive` write is not held either, because the page may be closing.
   * - If one outage has held a write for two seconds beyond `waitForServerMs`, as in a frozen tab, the write fails unsent.
   * - An unavailable aggregated API, proxied pod or webhook holds up only its own calls.
   * - API groups take turns at probing, and so do the identities within a group. The session recognizes an identity by
   *   its `Authorization` and impersonation headers.
   * - After a recovery, 32 writes are sent at once. Another batch follows every 100 ms, each twice as large.
   *
   * @see `docs/client/restarts.md`
   */
  readonly resilient?: boolean
  /**
   * When to pin a plain read, which is a read without a `resourceVersion`. Without a pin, such a read is consistent.
   * - `after-write` (default without `defaults` or `resilient`): only within `pinWindowMs` of the session's own write,
   *   and at that write's version.
   * - `pin`: whenever the session has a pin. Other clients' writes appear once the watch cache has them.
   * - `keep` (default with either of those): never.
   */
  readonly plainReads?: 'after-write' | 'pin' | 'keep'
  /**
   * How long after a write `plainReads: 'after-write'` pins reads, in milliseconds. This also limits how stale those
   * reads can be. Default 10,000.
   *
   * The window is checked when a call starts, and the call's retries keep the pin.
   *
   * A patch that changes nothing returns an old version. If a patch might be such a no-op, a GET of that object is
   * still pinned. A list is pinned only if another write or a consistent read within the window shows that the version
   * is recent.
   */
  readonly pinWindowMs?: number
  /** Whether a caller's `resourceVersion=0` is replaced by the pin or left alone. Default `pin`. */
  readonly rv0?: 'pin' | 'leave'
  /** `any` adds `resourceVersion=0` to reads of data that the session has not seen. Default `consistent`. */
  readonly unpinned?: 'consistent' | 'any'
  /**
   * What to do if the watch cache does not reach a read's pin.
   * - `unpin` (default without `defaults`): send a consistent read after a few attempts, or after `pinTimeoutMs`. etcd may have to serve it.
   * - `wait` (default with `defaults`): keep the pin, and retry until `maxWaitMs`. This implies `waitForVersion`.
   * - `error`: fail the read after a few attempts.
   *
   * A waiting read ends with one consistent read in these cases:
   * - The next delay does not fit `maxWaitMs`, or would leave less than eight seconds of a `timeoutMs`.
   * - The resource's current pin has been missed for longer than both 30 seconds and `maxWaitMs`, even by earlier calls.
   * - The server rejects the pin, a 504 has no `Retry-After`, or an initializing cache needs the list's `limit`.
   *
   * A watch, and a call with a `timeoutMs` below eight seconds, treat `wait` as `unpin`.
   *
   * Each retry of a waiting read asks for the same version, even if the session has written again since. The read gives up
   * that version if the session detects that etcd was restored from a backup, or if you call `session.clear()`.
   *
   * While a list waits at the server, it counts as up to ten requests against the server's concurrency limit. For ten
   * seconds after a pinned read of a resource has got 504, the session therefore sends only one pinned list of that
   * resource at a time. The others wait in the client.
   *
   * @see `docs/client/retries.md#a-lagging-cache`
   */
  readonly fallback?: 'unpin' | 'wait' | 'error'
  /**
   * Fails a call that has no response after this many milliseconds, including all waits and retries. The error is a
   * `TimeoutError`, or axios's own timeout error, and its `cause` is the last failure. It is also the default `timeoutMs`
   * of a `KubeClient`. Default: no limit, even with `defaults`.
   *
   * Choose a minute or more, because a shorter limit leaves a list too little time to wait for a lagging cache. Give short
   * limits to single requests instead.
   *
   * Even two minutes can cut proxied long polls, uploads, downloads that axios buffers, the queued writes of a bulk job,
   * and tests that advance fake timers. Pass `freshRead: { timeoutMs: Infinity }` to lift the limit for such a request.
   *
   * - It never ends a body that you stream, or a watch or log that axios buffers.
   * - It applies only to Kubernetes resources, and to client-node's discovery. Your application's own routes are exempt.
   * - If it is below `maxWaitMs`, it replaces that limit too. If no further retry fits, you get the last response.
   * - Reads from a view, and waits such as `waitFor`, have only their own `timeoutMs`.
   *
   * @see `docs/client/retries.md#how-long-can-a-call-take`
   */
  readonly timeoutMs?: number | undefined
  /**
   * The time limit for retries, in milliseconds from the start of a call. Every delay between attempts must end by
   * then. It can be 0 or `Infinity`. It does not interrupt an attempt; use `timeoutMs` for that. Default 30,000.
   *
   * A call's own `timeoutMs` replaces this limit. If you set neither, throttling can extend the 30 seconds: whenever a
   * 429 asks for a longer delay than before, the call gets one more retry. This applies to delays of up to a minute,
   * during the first two minutes of the call. If another retry for the same resource has succeeded meanwhile, a throttled
   * call gets those whole two minutes, or 90% of its timeout. A 429 without `Retry-After` is retried at most ten times.
   *
   * `Retry-After` can give seconds or a date. If it has several values, the longest applies. An invalid value counts as
   * one second.
   */
  readonly maxWaitMs?: number
  /**
   * How long a read may wait for the watch cache to reach its pin, in milliseconds, including retries. The session then
   * abandons the pinned attempt and sends a consistent read. Default `Infinity`, which limits only the number of
   * attempts.
   *
   * Set this option if reads have a deadline that the session cannot see, such as `AbortSignal.timeout()` or a
   * gateway's timeout. Otherwise, the first read that meets a stalled cache waits for over four seconds. Leave three
   * more seconds before the deadline for a consistent LIST, which also waits for the cache.
   *
   * - A LIST shortens this limit by a random amount, so that many clients do not reach etcd together. The amount is at
   *   most one second, and at most half of the limit.
   * - The delay that a 429 asks for is never shortened.
   * - With axios, the time includes downloading the response body.
   * - The option has no effect with `fallback: 'error'`, or if you chose a `resourceVersion` other than 0.
   * - With `fallback: 'wait'`, it applies only to calls with a `timeoutMs` below eight seconds.
   *
   * If a call's `timeoutMs` is below eight seconds, the pin gets at most 0.8 s. If the server is merely slower than
   * that, it receives both the pinned and the consistent read, and the first response wins.
   *
   * The session warns once if a stalled cache makes a read fail. It does not warn about an `abort()` before the first
   * 504, which may be an ordinary cancellation.
   *
   * @see `docs/client/retries.md#a-lagging-cache`
   * @example
   * ```ts
   * const session = new FreshReadSession({ pinTimeoutMs: 250 })
   * await session.fetch('https://my.cluster/api/v1/namespaces/default', { signal: AbortSignal.timeout(2000) })
   * ```
   */
  readonly pinTimeoutMs?: number
  /**
   * Retries the 504 of a lagging cache until `maxWaitMs`, for a read at your own `resourceVersion` or a list's later page.
   * Otherwise, such a get has two attempts, and a list has five. Default false, or true with `fallback: 'wait'`.
   *
   * A waiting read holds a connection. The option does not affect pins, watches, or the lists of informers and views.
   *
   * @see `docs/reference/retry-rules.md#your-own-version-and-later-pages`
   */
  readonly waitForVersion?: boolean
  /**
   * How long a call keeps retrying while the server is unreachable or unavailable, in milliseconds from the call's
   * start. A write is retried only if it provably was not processed, or is `idempotent`. If you set `maxWaitMs`, that
   * also ends the wait. The default is 60,000 with `defaults` or `resilient`. Otherwise it is 0, and a read is retried
   * three times.
   *
   * Calls that share a retry budget wait in one queue, which sends at most five retries a second. If the error came
   * from the API server itself, a call's three default retries skip the queue while the budget lasts. Calls start to
   * resume within two seconds of the server's recovery, unless a `Retry-After` asks for longer. Each delay emits the
   * `wait` event, and an outage of more than five seconds logs one warning.
   *
   * An exec or port-forward first requests `/version`, to see whether the server is back. A 429 response to that
   * request causes no delay.
   *
   * A server that is still starting can return 403. Such a 403 is retried if a connection has recently failed.
   * Otherwise, a `KubeClient` requests `/readyz` to find out whether the server is starting.
   *
   * @see `docs/client/restarts.md`
   */
  readonly waitForServerMs?: number
  /**
   * Sends a write only after the session's earlier writes to the same object have ended, so that a retry cannot undo a
   * newer write. Default false, even with `resilient`, or true with `defaults`.
   *
   * An object is a cluster, group, resource, namespace and name. Its API versions, users and subresources share one
   * queue. The new session of `kube.with({ session })` inherits the option, but has its own queues.
   *
   * A signal, a `timeoutMs` or `close()` ends the wait. So does the larger of `maxWaitMs` and `waitForServerMs`, with the
   * code `ETIMEDOUT`. The write then fails unsent. A `maxWaitMs` that you set also limits `waitForServerMs`, and the
   * default one restarts after the wait. `waitForServerMs` does not restart. With `maxWaitMs: 0`, a write that would
   * have to wait fails at once.
   *
   * A write must not depend on a later write to its object, such as one that a mock's responder sends. That also happens
   * if this session is in two stacked adapters that do not recognize each other. Both writes would wait until that limit.
   *
   * These writes neither wait nor make others wait:
   * - Those that `maxConcurrentWrites` exempts, dry runs, and requests for an application's own routes.
   * - Collection deletes, and creates without a name. The name must be in a JSON body that can be resent, and that can
   *   be read within a second.
   * - A page's `keepalive` write, and a write with `orderWrites: false`.
   *
   * A write that can only fail waits for its turn, but the next write does not wait for it. That is a patch, or an update
   * with a `uid`, whose `resourceVersion` is older than a version of the object that the session has seen.
   *
   * The order is that in which writes reach the session. In these cases, a later call can arrive first, so await the
   * earlier one:
   * - An operation has several requests, and each joins its queue only when it is due. That applies to `kube.apply()`,
   *   `deleteManifests()`, `createOrUpdate()` and `restartRollout()`, and to a write that the client corrects and resends.
   * - A resource client looks up a missing `kind`, once: for an apply, or in an API group with a dot. It also reads the
   *   object before a write with a rounded 64-bit integer.
   * - An asynchronous `headers` function, authenticator or axios interceptor takes longer for the earlier call. The
   *   login of `connect()` keeps the order. So does a `KubeClient`'s resend after a 401, unless the session is a subclass,
   *   has a replaced method, or comes from another copy of this package.
   * - The calls use different HTTP clients, and start in the same tick.
   * - The later call is the first request of an undici dispatcher that hides its origin.
   *
   * @see `docs/client/retries.md#the-order-of-writes`
   */
  readonly orderWrites?: boolean
  /**
   * The most writes in flight for each cluster and identity. Set it for a bulk job, so that the server refuses few
   * requests and stays usable for others. Default: no limit, even with `defaults`.
   *
   * The actual limit starts at four, and grows with each success while writes wait. A throttling 429 halves it, and it
   * then grows by one a second. Other writes wait in call order, and retries go first.
   *
   * - A signal or a `timeoutMs` covers the wait. `maxWaitMs` and `waitForServerMs` start at the first attempt, and
   *   do not end a retry's wait for a place.
   * - A write that has waited is not sent in the last 50 ms of its `timeoutMs`.
   * - Sessions that set this option and share a retry budget share the limit.
   * - If adapters are stacked, only the outermost session's value applies.
   * - The session recognizes an identity by its `Authorization` and impersonation headers, and remembers the last 1,000.
   * - Writes of Leases, reviews, token requests, proxied requests and the opening of a stream never wait.
   * - Neither does a write that a transport or a `headers` function makes for another request. A browser cannot always
   *   recognize such a write, so send it through another session there.
   *
   * @see `docs/client/retries.md#bulk-jobs`
   */
  readonly maxConcurrentWrites?: number
  /** Limits the retries of failures without `Retry-After`. `false` removes the limit. Default: a budget per session. */
  readonly retryBudget?: RetryBudget | RetryBudgetOptions | false
  /**
   * Whether identical concurrent reads may share one request. By default they do, except through a custom fetch or
   * adapter, which could add each caller's credentials.
   *
   * Pass `true` to share reads through undici, a `KubeClient` with `fetch` or `axios`, or your own fetch, dispatcher,
   * agent, axios adapter, `transport`, `httpApi` or authenticator. `Request` objects, axios streams and client-node
   * clusters with `proxy-url` are never shared. Neither are an application's own routes, such as `/api/v1/users`.
   *
   * A read does not join a request that has been in flight for 400 ms, because that request may never end. A read with a
   * timeout or signal does not join a request that is waiting for a retry.
   *
   * If callers join an attempt that is already in flight, the first caller can still abort it. The others then send the
   * request again, within their remaining time.
   */
  readonly share?: boolean
  /**
   * The API servers, by URL including any path prefix: `['https://rancher/k8s/clusters/c']`. With ids, as in
   * `{ prod: 'https://cluster:6443' }`, tokens, events and `clear()` use the id. Requests to other URLs pass through
   * untouched. Default: every URL that looks like a Kubernetes API.
   *
   * A cluster may lie behind another API server's proxy, as with Karmada's `…/clusters/m1/proxy`. The session learns such
   * a URL from the base URL of a `KubeClient`, an axios instance or a `KubeConfig`. List the URL here if you use only
   * fetch or undici, or if axios reaches the cluster through a Service's proxy.
   *
   * Ids help if two processes reach one cluster at different URLs. Without an id, the recipient of a token cannot match
   * the pins to its cluster, and starts with consistent reads.
   *
   * The session inspects the responses of these servers, although it takes pins only from Kubernetes objects. If
   * another service streams endless `application/json` under `/api/v1/`, the session may wait for that body to end. Set
   * this option to exclude the service.
   */
  readonly servers?: readonly string[] | Readonly<Record<string, string>>
  /**
   * Distinguishes clusters behind one URL. It cannot see headers that a custom fetch adds later. Default: the value of
   * `Backstage-Kubernetes-Cluster`, `X-Kubernetes-Cluster` or Busola's `X-Cluster-Url`.
   *
   * For another header, pass a function such as `({ headers }) => headers.get('x-tenant')`.
   */
  readonly cluster?: ClusterSelector
  /**
   * How many objects the session tracks. Each namespace and resource type also counts as one. Above the limit, the
   * session discards details and falls back to consistent reads. Default 1,000.
   */
  readonly maxObjects?: number
  /** The source of time and timers. Default: the system clock. */
  readonly clock?: Clock
  /** Returns a number in [0, 1), for jitter. Default `Math.random`. */
  readonly random?: () => number
  /**
   * Receives warnings about how the client is used. It also receives the server's warnings, unless the session has a
   * `warning` listener. Default `console.warn`.
   *
   * Each message is one line of at most about 2,000 characters, sometimes followed by a stack trace. After 50 warnings
   * of one kind, the client logs only one per minute, and says how many it omitted. Events are not limited.
   */
  readonly warn?: (message: string) => void
}

/** The type of `session.options`: every option with its default filled in. */
export interface ResolvedOptions extends Required<
  Omit<
    SessionOptions,
    'servers' | 'defaults' | 'resilient' | 'waitForVersion' | 'orderWrites' | 'maxConcurrentWrites' | 'timeoutMs'
  >
> {
  /** Present only if the option was passed to the session. */
  readonly timeoutMs?: number | undefined
  /** Present only if the option was passed to the session. */
  readonly defaults?: SessionOptions['defaults']
  /** Present only if the option was passed to the session. */
  readonly maxConcurrentWrites?: number
  /** Present only if this option or `defaults` was passed to the session. */
  readonly resilient?: boolean
  /** Present only if the option was passed to the session. */
  readonly waitForVersion?: boolean
  /** Present only if this option or `defaults` was passed to the session. */
  readonly orderWrites?: boolean
  /** Server ids by URL. */
  readonly servers: ReadonlyMap<string, string> | undefined
  readonly retryBudget: RetryBudget
}

type Current<Options> = Omit<Options, keyof DeprecatedSessionOptions>

/** The options in effect for a call. `share` has no default here, because that depends on the transport. */
export type Settings = Current<Omit<ResolvedOptions, 'share'> & Omit<RequestOptions, 'retryBudget'>> & {
  /** An outer adapter retries this request. */
  readonly isNested?: boolean
  /** The application has set `maxWaitMs` neither for the session nor for the request. */
  readonly hasDefaultMaxWait?: boolean
  /** The session options that the application or its date set. They override the defaults of a client's `resilient`. */
  readonly given?: Partial<ResilientDefaults>
  /** The meaning of `defaults`. The session carries it, because another copy of this package may not know its date. */
  readonly dated?: DatedDefaults | undefined
}

/** The options whose defaults `resilient` changes. */
type ResilientDefaults = Pick<ResolvedOptions, 'waitForServerMs' | 'pinTimeoutMs' | 'plainReads'>

const PLAIN: ResilientDefaults = { waitForServerMs: 0, pinTimeoutMs: Infinity, plainReads: 'after-write' }
const RESILIENT: ResilientDefaults = { waitForServerMs: 60_000, pinTimeoutMs: 250, plainReads: 'keep' }

const DEFAULTS: Omit<Settings, 'servers' | 'retryBudget' | keyof ResilientDefaults> = {
  pinWindowMs: 10_000,
  rv0: 'pin',
  unpinned: 'consistent',
  fallback: 'unpin',
  maxWaitMs: 30_000,
  cluster: clusterFromProxyHeaders,
  maxObjects: 1000,
  clock: systemClock,
  // Looked up on each call, so that stubs installed later take effect.
  random: () => Math.random(),
  warn: CONSOLE.options.warn,
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

/** The options that determine what a session tracks and where it reports. One request cannot change them. */
export const SESSION_ONLY_RULES: Rules<
  Pick<SessionOptions, 'servers' | 'cluster' | 'maxObjects' | 'maxConcurrentWrites' | 'warn'>
> = {
  servers: {
    expected: 'an array or record of URLs',
    test: (value) => isObject(value) && Object.values(value).every((url: string) => URL.canParse(url, baseUrl())),
  },
  cluster: ofType('function'),
  maxObjects: atLeast(0),
  maxConcurrentWrites: {
    expected: 'a whole number, 1 or more',
    test: (value) => typeof value === 'number' && value >= 1 && Math.floor(value) === value,
  },
  warn: ofType('function'),
}

/** The options that each call reads. A session sets their defaults, and a request may override them. */
type CallOverrides = Omit<Current<SessionOptions & RequestOptions>, keyof typeof SESSION_ONLY_RULES | 'defaults'>

const CALL_RULES: Rules<CallOverrides> = {
  pin: ofType('boolean'),
  consistent: ofType('boolean'),
  background: ofType('boolean'),
  resilient: ofType('boolean'),
  plainReads: oneOf('after-write', 'pin', 'keep'),
  pinWindowMs: duration,
  rv0: oneOf('pin', 'leave'),
  unpinned: oneOf('consistent', 'any'),
  fallback: oneOf('unpin', 'wait', 'error'),
  // 0 is ambiguous, because it means "no limit" in axios.
  timeoutMs: {
    expected: 'a number of milliseconds above 0, or Infinity for no limit',
    test: (value) => typeof value === 'number' && value > 0,
  },
  maxWaitMs: duration,
  pinTimeoutMs: duration,
  waitForServerMs: duration,
  waitForVersion: ofType('boolean'),
  orderWrites: ofType('boolean'),
  idempotent: ofType('boolean'),
  retryBudget: { expected: 'a RetryBudget, its options or false', test: (value) => value === false || isObject(value) },
  share: ofType('boolean'),
  clock: withMethods('now', 'setTimeout', 'clearTimeout'),
  random: ofType('function'),
}

export function isRequestOption(name: string): boolean {
  return Object.hasOwn(CALL_RULES, name)
}

const DISTINCTIVE_OPTIONS = /* @__PURE__ */ optionsWith('warnsInConfig') as (keyof CallOverrides)[]

/** Returns a warning if an axios config or a fetch init has a request option outside `freshRead`, or in `freshread`. */
export function misplacedOptionWarning(config: object, { dated }: Settings): string | undefined {
  // Earlier programs may have their own `timeoutMs`. A new one probably expects the session to apply it.
  const names = dated ? [...DISTINCTIVE_OPTIONS, 'timeoutMs' as const] : DISTINCTIVE_OPTIONS
  const given = config as CallOverrides & Partial<Record<'freshRead' | 'freshread', CallOverrides>>
  const name = names.find(
    (each) => CALL_RULES[each].test(given[each] ?? given.freshread?.[each]) && given.freshRead?.[each] === undefined,
  )
  return name && `FreshRead: ignoring the request option "${name}"; pass it as { freshRead: { ${name}: … } }`
}

/** Validates a request's options and omits undefined values. Throws a TypeError for an unknown or invalid option. */
export function checkRequestOptions(options: RequestOptions): CallOverrides {
  const checked = validateOptions<CallOverrides>('FreshRead', options, CALL_RULES)
  for (const mark of [IS_STEP, RETRIED_REQUEST, SKIPS_ADMISSION, HAS_OWN_TIMEOUT]) {
    if (mark in options) Reflect.set(checked, mark, Reflect.get(options, mark))
  }
  return checked
}

/** Validates a session's options and fills in the defaults. */
export function resolveSettings(options: SessionOptions | undefined): Settings {
  // `idempotent` is not a session option, because only a write's caller knows whether it is safe to repeat.
  const { idempotent: _, ...rules } = { defaults: DATE_RULE, ...CALL_RULES, ...SESSION_ONLY_RULES }
  const { servers, retryBudget, ...own } = validateOptions<Current<SessionOptions>>('FreshRead', options, rules)
  const dated = own.defaults && DATED_DEFAULTS[own.defaults]
  const others = { ...dated?.options, ...own }
  return {
    ...DEFAULTS,
    ...(others.resilient ? RESILIENT : PLAIN),
    ...others,
    given: others,
    dated,
    servers: servers && serverIds(servers),
    retryBudget: toBudget(retryBudget),
    hasDefaultMaxWait: others.maxWaitMs === undefined,
  }
}

/** Validates a request's options and applies them to its session's settings. */
export function overrideSettings(settings: Settings, options: RequestOptions | undefined): Settings {
  if (!options) return settings
  const { retryBudget, ...others } = checkRequestOptions(options)
  return {
    ...settings,
    ...(others.resilient !== undefined && { ...(others.resilient ? RESILIENT : PLAIN), ...settings.given }),
    ...others,
    retryBudget: retryBudget === undefined ? settings.retryBudget : toBudget(retryBudget),
    hasDefaultMaxWait: !!settings.hasDefaultMaxWait && others.maxWaitMs === undefined,
  }
}

function serverIds(servers: NonNullable<SessionOptions['servers']>): Map<string, string> {
  return new Map(
    Object.entries(servers).map(([id, server]) => {
      const url = new URL(server, baseUrl()).href.replace(/\/+$/, '')
      return [url, Array.isArray(servers) ? url : id]
    }),
  )
}

function toBudget(option: SessionOptions['retryBudget']): RetryBudget {
  if (option instanceof RetryBudget) return option
  return new RetryBudget(option === false ? { capacity: Infinity } : option)
}
