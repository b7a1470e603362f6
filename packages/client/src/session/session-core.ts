import { onAbort } from '../lib/signal.ts'
import { withLastFailure } from '../lib/timeout-error.ts'
import type { WarningSession } from '../lib/warnings.ts'
import { selectCluster } from '../protocol/cluster.ts'
import { type RequestInfo, isRead, parseAmong } from '../protocol/request-path.ts'
import { isTimeout } from '../retry/classify.ts'
import { isRefused } from '../retry/refusals.ts'
import { knownServersOf } from './known-servers.ts'
import { Call, type CallContext, type CallResult } from './request/call.ts'
import { type Answered, type Exchange, type ExchangeRequest, rememberAbort, rememberTries } from './exchange.ts'
import { DoubtfulWrites } from './request/doubtful-writes.ts'
import { roleOf } from './request/nested-requests.ts'
import { observeNotFound, observeRead } from './request/observe-read.ts'
import { observeWrite } from './request/observe-write.ts'
import { type RequestOptions, type Settings, isStep, overrideSettings } from './options.ts'
import { reportTimeout } from './request/read-warnings.ts'
import { probeForRewind } from './request/rewind.ts'
import { type SessionEmitter, createCounters } from './session-events.ts'
import { SharedReads } from './request/shared-reads.ts'
import { probeForWatch, versionInDoubt } from './request/watch-probe.ts'
import { VersionTracker } from './tracker/version-tracker.ts'
import { WarningReporter } from './warnings.ts'
import { rememberDoubt } from './write-outcome.ts'

const API_METHOD = /^(GET|HEAD|OPTIONS|POST|PUT|PATCH|DELETE)$/i
/** Sends a request once and unchanged, and records its response. */
const OBSERVE_ONLY = { isNested: true, pin: false, consistent: false, share: false } as const

type Message = Omit<ExchangeRequest<unknown>, 'send' | 'replayable'>

/** A request that the session handles, and the settings for it. */
export interface Route {
  readonly request: RequestInfo
  readonly settings: Settings
}

/** A session's request path: route the request, send it with pins and retries, and record the response. */
export class SessionCore {
  readonly settings: Settings
  readonly context: CallContext
  readonly #doubtfulWrites = new DoubtfulWrites()
  readonly #sharedReads = new SharedReads(() => this.context.counters.shared++)

  /** @param session the public object, which emits the events and identifies the session */
  constructor(session: SessionEmitter & WarningSession, settings: Settings) {
    this.settings = settings
    this.context = {
      tracker: new VersionTracker(settings.maxObjects, session),
      events: session,
      counters: createCounters(),
      warnings: new WarningReporter(session),
    }
  }

  /**
   * Returns `undefined` for a request that passes through: it is not for a Kubernetes resource, or an outer adapter of
   * this session handles it.
   *
   * @throws TypeError for an unknown option or an invalid value
   */
  route(message: Message, options: RequestOptions | undefined): Route | undefined {
    const settings = overrideSettings(this.settings, options)
    const request = this.#parse(message)
    const role = request && roleOf(this.context.events, message, request, (outer) => this.#parse(outer))
    if (!request || role === 'forward') return undefined
    return { request, settings: role === 'observe' ? { ...settings, ...OBSERVE_ONLY } : settings }
  }

  /** Sends a request and returns its final response. Earlier attempts never reach the caller, so they pin nothing. */
  async run<A extends Answered>(exchange: Exchange<A>, { request, settings }: Route): Promise<A> {
    const call = new Call(this.context, exchange, request, settings)
    const result = await this.send(call)
    const { reply, error, tries } = result
    if (reply || error !== call.signal?.reason) rememberTries(reply ?? error, tries)
    observeNotFound(this.context.tracker, call, result)
    if (!reply) throw error
    return isRead(request) ? observeRead(this.context.tracker, call, result, reply) : reply
  }

  /** Runs a call's attempts. A write is recorded even if this rejects. */
  protected async send<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    const signal = call.settings.isNested || call.signal?.aborted ? undefined : call.signal
    const removeAbortListener = onAbort(signal, () => {
      const { triesSoFar, lastError } = call.leader ?? call
      withLastFailure(signal?.reason, lastError)
      // The loop that repeats a step has the whole history.
      if (!isStep(call.settings)) rememberAbort(signal?.reason, triesSoFar)
    })
    try {
      return await (isRead(call.request) ? this.#sendRead(call) : this.#sendWrite(call))
    } finally {
      removeAbortListener()
    }
  }

  async #sendRead<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    // The caller may see an abort before the transport reports it, and read again at once.
    const removeAbortListener = onAbort(call.signal, () => reportTimeout(call, call.signal?.reason))
    try {
      const { tracker } = this.context
      const version = versionInDoubt(tracker, call)
      if (version) await probeForWatch(call, version)
      const result = await this.#sharedReads.run(call)
      if (result.status === 0 && !call.signal?.aborted && isTimeout(result.error)) reportTimeout(call, result.error)
      const { wasMissed, observer } = call.pinning
      // After a single 504, the object's own version shows a rewind, unless the object is gone.
      const mayBeRewound = wasMissed || (observer.hasReceived504 && result.status === 404 && !result.plan.pin)
      if (result.reply && call.request.verb === 'get' && mayBeRewound && !call.log.giveUpReason) {
        void probeForRewind(tracker, call)
      }
      return result
    } finally {
      removeAbortListener()
    }
  }

  async #sendWrite<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    let recordedStatus: number | undefined
    const record = (): void => {
      const attempt = call.lastAttempt
      if (!attempt || attempt.status === recordedStatus) return
      recordedStatus = attempt.status
      const earlier = call.doubtfulAttempt
      // A refusal does not undo an earlier attempt.
      if (earlier && earlier !== attempt && isRefused(call.request, attempt.status))
        observeWrite(this.context, call, earlier)
      observeWrite(this.context, call, attempt)
    }
    const recordFailure = (failure: unknown): void => {
      rememberDoubt(failure, this.#doubtfulWrites.record(call))
      if (call.isInDoubt && !call.settings.idempotent) call.exchange.onUnrepeatable?.()
    }
    // The caller may see an abort before the transport reports it, and read at once.
    const removeAbortListener = onAbort(call.signal, () => {
      recordFailure(call.signal?.reason)
      record()
    })
    try {
      const result = await call.run()
      if (result.outcome.kind !== 'ok') recordFailure(result.reply ?? result.error)
      return result
    } finally {
      removeAbortListener()
      // The caller's clock, budget or adapter may have thrown after the server applied the write.
      record()
    }
  }

  #parse({ method, url, contentType, headers }: Message): RequestInfo | undefined {
    if (!API_METHOD.test(method)) return undefined
    const request = parseAmong(knownServersOf(this.context.events, this.settings.servers), method, url, contentType)
    const cluster = request && selectCluster(this.settings.cluster, url, headers)
    return cluster ? { ...request, cluster } : request
  }
}
