import { instantNow } from '../lib/instant.ts'
import { type RequestInfo, isObjectRead, isRead } from '../protocol/request-path.ts'
import { Call, type CallContext, type CallResult } from './call.ts'
import type { Answered, Exchange, Try } from './exchange.ts'
import { type Lag, LegacyKnowledge, type Moment } from './legacy-knowledge.ts'
import { type RequestOptions, type ResolvedOptions, type Settings, publicOptions } from './options.ts'
import { type Plan, planRead } from './read-planner.ts'
import { addressOf } from './scope-tree.ts'
import { CONSISTENT, type Freshness } from './version-tracker.ts'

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

type Send = (call: Call<Answered>) => Promise<CallResult<Answered>>

/** Routes a subclass's calls through its overrides of the deprecated `run` and `plan`. */
export class LegacyHooks {
  readonly knowledge: LegacyKnowledge
  readonly #session: Hooks
  readonly #context: CallContext
  readonly #send: Send
  readonly #warn: Settings['warn']
  #overridden: readonly string[] | undefined

  constructor(session: object, context: CallContext, { clock, warn }: Settings, send: Send) {
    this.knowledge = new LegacyKnowledge(context.tracker, clock)
    this.#session = session as Hooks
    this.#context = context
    this.#send = send
    this.#warn = warn
  }

  async send<A extends Answered>(call: Call<A>): Promise<CallResult<A>> {
    if (!this.#overrides('run') && !this.#overrides('plan')) return this.#send(call) as Promise<CallResult<A>>
    const { exchange, request, settings, calledAt } = call
    // For an override that builds its own result.
    const defaults = {
      plan: call.plan(),
      baseline: this.#context.tracker.baseline(addressOf(request), calledAt, false),
    }
    const { answer, ...result } = await (this.#overrides('run') ? this.#session : this).run({
      exchange,
      request,
      options: publicOptions(settings),
      lag: this.knowledge.lagOf(request),
      deadline: calledAt.wall + settings.maxWaitMs,
      tries: [],
    })
    const kind = answer && result.status < 400 ? 'ok' : 'failed'
    return { ...defaults, ...result, outcome: { kind }, reply: answer as A }
  }

  /** Implements `super.run()`. */
  async run(legacy: LegacyCall): Promise<LegacyResult> {
    const { exchange, request, options, deadline } = legacy
    const call = new Call(this.#context, exchange, request, { ...options, maxWaitMs: deadline - options.clock.now() })
    let sent = this.plan(legacy)
    call.tries = legacy.tries
    call.plan = (): Plan => {
      if (call.pinning.hasFallenBack) legacy.unpinned ??= call.tries.at(-1)?.outcome
      const isUnpinned = call.pinning.plan().resourceVersion === undefined && this.plan(legacy).resourceVersion
      sent = (this.#overrides('plan') ? this.#session : this).plan(legacy, isUnpinned ? '' : undefined)
      legacy.sentWith = sent.resourceVersion
      return { ...sent, resourceVersion: sent.resourceVersion || undefined }
    }
    try {
      const { reply, ...result } = await this.#send(call)
      return { ...result, answer: reply, sent }
    } catch (error) {
      return { error, status: call.tries.at(-1)?.status ?? 0 }
    }
  }

  /** Implements `super.plan()`. */
  plan({ exchange, request, options, unpinned }: LegacyCall, needed?: string): LegacyPlan {
    const calledAt = instantNow(options.clock)
    let required: Freshness = CONSISTENT
    if (needed) required = { kind: 'at-least', version: needed, writtenAt: calledAt }
    else if (needed === undefined && !unpinned) required = this.#context.tracker.requiredFreshness(addressOf(request))
    const { resourceVersion = '', ...plan } = planRead(
      { url: exchange.url, request, settings: options, calledAt },
      required,
    )
    const isCurrent = !resourceVersion && (isObjectRead(request) || !isRead(request))
    return { ...plan, ...this.knowledge.moment(request), resourceVersion, isCurrent }
  }

  #overrides(name: keyof Hooks): boolean {
    // Not in the constructor, which runs before a subclass has its fields.
    this.#overridden ??=
      (this.#session.constructor as { legacyHooks?: readonly string[] }).legacyHooks ??
      ['run', 'plan'].filter((hook) => this.#detectOverride(hook))
    return this.#overridden.includes(name)
  }

  #detectOverride(name: string): boolean {
    const method = subclassMember(this.#session, name)
    if (typeof method !== 'function') return false
    if (callsInherited(String(method), name)) return true
    this.#warn(
      `FreshRead: ${this.#session.constructor.name}.${name}() does not call super.${name}(), so the session does not call it. ` +
        `Declare static legacyHooks = ['${name}'] if it is an override, or [] if it is not`,
    )
    return false
  }
}

/** The member of the first subclass that defines `name`. */
function subclassMember(session: object, name: string): unknown {
  const definitions: unknown[] = []
  for (let owner: object | null = session; owner; owner = Reflect.getPrototypeOf(owner)) {
    const descriptor = Object.getOwnPropertyDescriptor(owner, name)
    if (descriptor) definitions.push(descriptor.value)
  }
  return definitions.at(-2)
}

/**
 * Whether a subclass's method calls the session's own, natively or as compilers rewrite
 * `super`. One release had no such methods, so its subclasses may use their names for code that must not run on every
 * request. Only the source distinguishes the two without running it.
 */
function callsInherited(source: string, name: string): boolean {
  const inheritedCall = new RegExp(String.raw`(\b(_?super|prototype)(\.|\[["'])|_super\w*\([^;]*["'])${name}\b`)
  return inheritedCall.test(source)
}
