import { instantNow } from '../lib/instant.ts'
import type { WarningSession } from '../lib/warnings.ts'
import { type RequestInfo, isObjectRead, isRead } from '../protocol/request-path.ts'
import type { CallResult, Route } from '../session/request/call.ts'
import { ReadCall } from '../session/request/read/read-call.ts'
import type { Answered, Exchange } from '../session/exchange.ts'
import type { Try } from '../session/history.ts'
import { observeWrite } from '../session/request/write/observe-write.ts'
import type { RequestOptions, ResolvedOptions, Settings } from '../session/options.ts'
import { planRead } from '../session/pin/read-planner.ts'
import { addressOf } from '../session/tracker/scope-tree.ts'
import { SessionCore } from '../session/session-core.ts'
import type { SessionEmitter } from '../session/session-events.ts'
import { CONSISTENT, type ReadRequirement } from '../session/tracker/version-tracker.ts'
import { type Lag, LegacyKnowledge, type Moment } from './legacy-knowledge.ts'
import { publicOptions } from './options.ts'
import { findOverrides } from './override-detection.ts'
import { classify } from '../retry/classify.ts'

/** The argument of the deprecated `run` and `plan`. */
export interface LegacyCall {
  readonly exchange: Exchange<Answered>
  readonly request: RequestInfo
  readonly options: ResolvedOptions & RequestOptions
  readonly lag: Lag
  /** The wall-clock time by which all waits must end. */
  readonly deadline: number
  readonly tries: Try[]
  sentWith?: string | undefined
  /** Why the pin was dropped. */
  unpinned?: string | undefined
}

/** The result of the deprecated `plan`. */
export interface LegacyPlan extends Moment {
  readonly url: string
  readonly resourceVersion: string
  readonly pin?: string | undefined
}

/** The result of the deprecated `run`. */
export interface LegacyResult {
  readonly status: number
  readonly answer?: Answered | undefined
  readonly body?: unknown
  readonly error?: unknown
  readonly tries?: readonly Try[]
  readonly sent?: Moment
}

/** A session's protected methods, which a subclass may have overridden. */
interface Hooks {
  run(call: LegacyCall): Promise<LegacyResult>
  plan(call: LegacyCall, needed?: string): LegacyPlan
}

/** The `SessionCore` for subclassed sessions. It calls the subclass's overrides of the deprecated `run` and `plan`. */
export class HookedCore extends SessionCore {
  readonly knowledge: LegacyKnowledge
  readonly #session: Hooks
  /** The requests that went through `super.run()`, which records writes itself. `handle` must not record them again. */
  readonly #sent = new WeakSet<RequestInfo>()
  #overridden: readonly string[] | undefined

  constructor(session: SessionEmitter & WarningSession, settings: Settings) {
    super(session, settings)
    this.knowledge = new LegacyKnowledge(this.context.tracker, settings.clock)
    this.#session = session as typeof session & Hooks
  }

  override async handle<A extends Answered>(exchange: Exchange<A>, route: Route): Promise<A> {
    if (!this.#overrides('run') && !this.#overrides('plan')) return await super.handle(exchange, route)
    const call = this.createCall(exchange, route)
    const { request, settings } = call
    const calledAt = call.time.start
    // An override of `run` may build its own result, which lacks these fields.
    const defaults = {
      plan: call.plan(),
      sentAt: calledAt.monotonic,
      baseline: this.context.tracker.baseline(addressOf(request), calledAt, false),
    }
    const legacy: LegacyCall = {
      exchange,
      request,
      options: publicOptions(settings),
      lag: this.knowledge.lagOf(request),
      deadline: calledAt.wall + settings.maxWaitMs,
      tries: [],
    }
    const { answer, ...returned } = await (this.#overrides('run')
      ? this.#session.run(legacy)
      : this.inheritedRun(legacy))
    const kind = answer && returned.status < 400 ? 'ok' : 'failed'
    const result: CallResult<A> = {
      ...defaults,
      facts: classify({ status: returned.status }, 0),
      ...returned,
      outcome: { kind },
      reply: answer as A,
    }
    if (!isRead(request) && !this.#sent.has(request)) observeWrite(this.context, call, result)
    return call.deliver(result)
  }

  /** Implements `super.run()`. */
  async inheritedRun(legacy: LegacyCall): Promise<LegacyResult> {
    const { exchange, request, options, deadline, tries } = legacy
    const settings = { ...options, maxWaitMs: deadline - options.clock.now() }
    const call = this.createCall(exchange, { request, settings, tries })
    const effective = this.#overrides('plan') ? this.#session.plan.bind(this.#session) : this.inheritedPlan.bind(this)
    const ownPlan = call.plan.bind(call)
    let sent = this.inheritedPlan(legacy)
    call.plan = () => {
      const hasLostPin = call instanceof ReadCall && (call.pinning.wasMissed || call.pinning.dropReason === 'rejected')
      if (hasLostPin) legacy.unpinned ??= legacy.tries.at(-1)?.outcome
      const isUnpinned = ownPlan().resourceVersion === undefined && this.inheritedPlan(legacy).resourceVersion
      sent = effective(legacy, isUnpinned ? '' : undefined)
      legacy.sentWith = sent.resourceVersion
      return {
        url: sent.url,
        resourceVersion: sent.resourceVersion || undefined,
        source: sent.pin === undefined ? 'caller' : 'pin',
        legacyPin: sent.pin,
      }
    }
    this.#sent.add(legacy.request)
    try {
      const { reply, ...result } = await call.execute()
      return { ...result, answer: reply, sent }
    } catch (error) {
      return { error, status: legacy.tries.at(-1)?.status ?? 0 }
    }
  }

  /** Implements `super.plan()`. */
  inheritedPlan({ exchange, request, options, unpinned }: LegacyCall, needed?: string): LegacyPlan {
    const calledAt = instantNow(options.clock)
    const moment = this.knowledge.moment(request)
    let required: ReadRequirement = CONSISTENT
    if (needed) required = { kind: 'at-least', version: needed, writtenAt: calledAt }
    else if (needed === undefined && !unpinned && moment.needed !== '')
      required = this.context.tracker.requiredFreshness(addressOf(request))
    const {
      url,
      resourceVersion = '',
      source,
    } = planRead({ url: exchange.url, request, settings: options, calledAt }, required)
    const isCurrent = !resourceVersion && (isObjectRead(request) || !isRead(request))
    return {
      url,
      ...(url !== exchange.url && { pin: source && resourceVersion }),
      ...moment,
      resourceVersion,
      isCurrent,
    }
  }

  #overrides(name: keyof Hooks): boolean {
    // Detect overrides on first use, because the constructor runs before a subclass's fields exist.
    this.#overridden ??= findOverrides(this.#session, ['run', 'plan'], { options: this.settings })
    return this.#overridden.includes(name)
  }
}
