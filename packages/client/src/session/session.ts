import pRetry from 'p-retry'
import { type Outcome, classify } from '../retry/classify.ts'
import { delay } from '../lib/clock.ts'
import { Emitter } from '../lib/emitter.ts'
import { type Answered, type Exchange, type Requester, type Try, rememberTries } from './exchange.ts'
import { Knowledge, type Moment, PRESENT } from './version-tracker.ts'
import type { Lag } from './lag.ts'
import { type Told, learnFromRead, learnFromWrite } from './observe-response.ts'
import {
  type RequestOptions,
  type ResolvedOptions,
  type SessionOptions,
  checkOptions,
  resolveOptions,
} from './options.ts'
import { type Plan, planRead } from './read-planner.ts'
import { jsonOf } from '../lib/platform.ts'
import { decide } from '../retry/policy.ts'
import { type RequestInfo, isObjectRead, isPassedOn, isRead, parseRequest } from '../protocol/request-path.ts'
import { lookForRewind } from './rewind.ts'
import type { SessionEvents } from './session-events.ts'

/** A try as it was sent. */
type Sent = Plan & Moment

/** What came of a request: an answer or an error. */
export interface Result<A> extends Told {
  readonly answer?: A | undefined
  readonly error?: unknown
  /** What was tried, where that is worth telling. */
  readonly tries?: readonly Try[]
}

/** A request on its way through the session. */
export interface Call<A extends Answered> {
  readonly exchange: Exchange<A>
  readonly request: RequestInfo
  readonly options: ResolvedOptions & RequestOptions
  /** What is known of the cache that it asks. */
  readonly lag: Lag
  /** Milliseconds of the session's clock by which waits must end. */
  readonly deadline: number
  readonly tries: Try[]
  /** The resource version that it carries now; `undefined` while it waits to be sent. */
  sentWith?: string | undefined
  /** Why the pin was given up. */
  unpinned?: Outcome['kind']
}

/** For how long a cache is taken for behind on a mere suspicion. */
const SUSPICION_MS = 1000

/** Has p-retry try again. */
const AGAIN = new Error()

/**
 * Remembers what was written and shown through it and asks for at least that when reading; treats "not yet" as a wait.
 * One session is one reader's view: a page, a job, a reconcile loop. This is all that the session guarantees need; most
 * programs want a `FreshReadSession`.
 */
export class Session extends Emitter<SessionEvents> implements Requester {
  readonly options: ResolvedOptions
  protected readonly knowledge: Knowledge
  #warned = false

  /** Throws a TypeError naming an option that is wrong or unknown. */
  constructor(options?: SessionOptions) {
    super()
    this.options = resolveOptions(options)
    this.knowledge = new Knowledge(this)
  }

  /** Forgets what it knows of an API server (origin and path prefix), or of all. */
  clear(server?: string): void {
    this.knowledge.clear(server)
  }

  checkTimeout(timeoutMs: number | undefined): void {
    if (!timeoutMs || timeoutMs > 3000 || this.#warned) return
    this.#warned = true
    this.options.warn(`FreshRead: a timeout of ${timeoutMs} ms hides "not yet"`)
  }

  /** Sends a request as the session sees fit. For adapters. */
  async request<A extends Answered>(exchange: Exchange<A>): Promise<A> {
    const { url } = exchange
    const request = parseRequest(exchange.method, url, exchange.contentType, this.options.servers)
    const options = { ...this.options, ...checkOptions(exchange.options) }
    if (!request) return exchange.send(url)
    const lag = this.knowledge.lagOf(request)
    const deadline = options.clock.now() + options.maxWaitMs
    const call: Call<A> = { exchange, request, options, lag, deadline, tries: [] }
    const result = await this.run(call)
    const { answer, error, status, tries } = result
    if (tries) rememberTries(answer ?? error, tries)
    // Only what the caller is shown teaches anything: answers that were tried again count for nobody.
    if (!isRead(request)) {
      const resourceVersion = learnFromWrite(this.knowledge, request, exchange.body, result)
      if (resourceVersion !== undefined) this.emit('write', { request, resourceVersion })
      // Refused for what its author had read, as likely as not in a cache that is behind.
      if (status === 409) lag.refused('1', options.clock.now(), SUSPICION_MS)
    }
    if (answer === undefined) throw error
    if (!isRead(request)) return answer
    if (request.verb === 'get' && call.unpinned && call.unpinned !== 'rejected') {
      // Nobody asked for it.
      lookForRewind(this.knowledge, exchange, request).catch(() => {})
    }
    return learnFromRead(this.knowledge, request, exchange, result, answer)
  }

  /** Tries until there is something for the caller. The waits are ours: p-retry's are on the machine's clock. */
  protected run<A extends Answered>(call: Call<A>): Promise<Result<A>> {
    return pRetry(
      async () => {
        // Identical reads that begin in the same turn are to find this one before it is sent.
        await undefined
        const result = await this.#try(call)
        if (result) return result
        throw AGAIN
      },
      {
        retries: Infinity,
        minTimeout: 0,
        onFailedAttempt: async ({ error }) => {
          if (error !== AGAIN) throw error
          const { waitedMs } = call.tries.at(-1)!
          if (waitedMs) await delay(this.options.clock, waitedMs, call.exchange.signal)
        },
      },
    ).catch((error: unknown) => ({ error, status: call.tries.at(-1)?.status ?? 0 }))
  }

  /** One try: answers what came of it, unless another is to follow. */
  async #try<A extends Answered>(call: Call<A>): Promise<Result<A> | undefined> {
    const { exchange, request, options, lag, tries, unpinned } = call
    const attempt = tries.length + 1
    let sent = this.plan(call)
    // With no other way to read, what surfaces has to be an answer.
    const mayUnpin = attempt === 1 && options.fallback !== 'error'
    if (mayUnpin && lag.isExpected(sent.pin, options.clock.now())) {
      sent = this.plan(call, PRESENT)
      this.emit('unpin', { request, attempt, reason: 'behind', delayMs: 0 })
    }
    this.emit(attempt > 1 ? 'retry' : 'try', { request, attempt, pin: sent.pin })
    const [result, outcome] = await this.#send(call, sent)
    const { kind } = outcome
    if (kind === 'ok') {
      if (unpinned === 'rejected') lag.refusesPins = true
      return result
    }
    const state = {
      verb: request.verb,
      replayable: exchange.replayable,
      fallback: options.fallback,
      pinned: !!sent.pin,
      last: !!unpinned,
      earlier: tries.filter((one) => one.outcome === kind).length,
      remainingMs: call.deadline - options.clock.now(),
      random: options.random(),
    }
    const { action, ms } = decide(state, outcome)
    tries.push({ resourceVersion: sent.resourceVersion, status: result.status, outcome: kind, waitedMs: ms })
    if (kind === 'throttled' || kind === 'gone') this.emit(kind, { request, attempt, outcome })
    if (action === 'surface') return attempt > 1 ? { ...result, tries } : result
    if (action === 'give-up') {
      this.emit(action, { request, attempt, outcome, tries })
      return { ...result, tries }
    }
    call.sentWith = undefined
    if (action === 'unpin') call.unpinned = kind
    this.emit(action, { request, attempt, reason: kind, delayMs: ms })
    return undefined
  }

  /** Sends a try, and says what came of it and what that means. */
  async #send<A extends Answered>(call: Call<A>, sent: Sent): Promise<[Result<A>, Outcome]> {
    const { exchange, request, options, lag, tries } = call
    const { clock } = options
    const { pin } = sent
    const { verb } = request
    const sentAt = clock.now()
    call.sentWith = sent.resourceVersion
    try {
      const answer = await exchange.send(sent.url)
      const { status, headers } = answer.response
      // The caller reads these as they come.
      const isStream = status < 400 && (verb === 'list' || verb === 'watch' || isPassedOn(request))
      const body = isStream ? undefined : jsonOf(await exchange.read(answer))
      // A watch carries a version in any case: it is refused for something else.
      let outcome = classify(status, headers, body, clock.now(), !!pin && verb !== 'watch')
      if (outcome.kind === 'ok') lag.answered(pin)
      if (pin && outcome.kind === 'behind') {
        const isKnown = lag.refused(pin, clock.now(), outcome.hintMs!, sentAt) && !tries.length
        // Waiting is in vain where others have waited, and for what only a list has shown: that may never come.
        if (this.knowledge.wasBehind(request, pin) || isKnown) outcome = { kind: 'storage-behind' }
      }
      return [{ sent, status, answer, body }, outcome]
    } catch (error) {
      const isBroken = !exchange.signal?.aborted && exchange.isBroken(error)
      return [{ sent, status: 0, error }, { kind: isBroken ? 'unavailable' : 'failed' }]
    }
  }

  /** How a try would be sent now, if its answer has to reflect what is `needed`. */
  protected plan<A extends Answered>({ request, exchange, options, unpinned }: Call<A>, needed?: string): Sent {
    const moment = this.knowledge.moment(request)
    const plan = planRead(request, exchange.url, options, needed ?? (unpinned || options.consistent ? PRESENT : moment.needed))
    return { ...plan, ...moment, isCurrent: !plan.resourceVersion && (isObjectRead(request) || !isRead(request)) }
  }
}
