import { StatusError, type Clock } from '@freshread/core'
import { isStackOverflow } from '@freshread/core/apiserver'
import type { Backend } from '../backend.ts'
import type { Exchanges } from '../../control/exchanges.ts'
import type { Faults } from '../../control/faults.ts'
import type { FlowControl } from '../controllers/flow-control.ts'
import type { Journal, JournalEntry } from '../../control/journal.ts'
import type { OpenStreams } from '../../control/open-streams.ts'
import { asksForHealth } from '../../apiserver/endpoints/discovery/health.ts'
import { respondDiscovery, type DiscoverySources } from '../../apiserver/endpoints/discovery/respond-discovery.ts'
import type { StorageHealth } from '../../apiserver/endpoints/discovery/storage-health.ts'
import type { MutableRegistry } from '../../apiserver/resources/mutable-registry.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { UserInfo } from '../../apiserver/resources/strategy.ts'
import { checkPatchType } from '../../apiserver/endpoints/verbs/patch.ts'
import type { RequestScope, VerbHost } from '../../apiserver/scope.ts'
import { AT_ONCE, encodeItems, negotiateFormat } from '../../apiserver/endpoints/wire/encode.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/endpoints/wire/message.ts'
import { withServerTiming } from '../../apiserver/endpoints/wire/server-timing.ts'
import { respondError } from '../../apiserver/endpoints/wire/status.ts'
import { auditDocument, auditError, auditResult, type Auditor } from './auditor.ts'
import { Gatekeeper } from './gatekeeper.ts'
import { handlerOf } from '../../apiserver/endpoints/handlers.ts'
import { CHANGES, takesLong, type Helper, type HelperAnswer } from './helper.ts'
import { beginEntry, endEntry } from './journal-entry.ts'
import { KnownWays, type Way } from './known-ways.ts'
import { LongLists } from '../../apiserver/filters/long-lists.ts'
import { RequestReader, type Call } from './read-request.ts'
import { RequestDeadline } from '../../apiserver/filters/request-deadline.ts'
import { dryRunLabel, measureAnswer, requestMetricLabels } from './request-metrics.ts'
import { isLongRunning, requestTimeout } from '../../apiserver/filters/request-timeout.ts'
import { respond } from '../../apiserver/endpoints/respond.ts'
import { selectRoute, type Route } from '../../apiserver/endpoints/routing.ts'

/** What a request meets on its way. */
export interface PipelineParts {
  readonly clock: Clock
  readonly journal: Journal
  /** Where the journal has headers and bodies from, if it is to have them. */
  readonly exchanges: Exchanges | undefined
  /** Undefined when nothing is audited. */
  readonly auditor: Auditor | undefined
  readonly faults: Faults
  readonly streams: OpenStreams
  readonly registry: MutableRegistry
  readonly backend: Backend
  readonly discovery: DiscoverySources
  readonly flowControl: FlowControl
  /** Looked at before a health endpoint is answered. */
  readonly health: StorageHealth
  /** What verbs run in. */
  readonly verbs: VerbHost
  /** Takes over what would keep others waiting. */
  readonly helper: Helper | undefined
}

/**
 * A request's way from its first byte to its answer. Both doors lead here: {@link fromOutside} is where clients come
 * in, {@link fromInside} where the server's own parts do.
 */
export class Pipeline {
  readonly #parts: PipelineParts
  readonly #reader: RequestReader
  readonly #gatekeeper: Gatekeeper
  readonly #longLists = new LongLists()
  readonly #ways: KnownWays

  constructor(parts: PipelineParts) {
    this.#parts = parts
    this.#reader = new RequestReader(parts.clock, (gate) => parts.verbs.enabled(gate))
    this.#gatekeeper = new Gatekeeper(parts.verbs, parts.flowControl, parts.auditor)
    this.#ways = new KnownWays(() => parts.registry.generation() + parts.flowControl.generation)
  }

  /** Answers a client's request: it is noted, may meet a fault, and must be allowed. Never rejects. */
  async fromOutside(request: KubeRequest): Promise<KubeResponse> {
    const { backend, clock, exchanges, faults, journal } = this.#parts
    const way = backend.isReady && faults.isIdle ? this.#ways.find(request) : undefined
    const call = way === undefined ? this.#reader.read(request) : this.#reader.again(request, way)
    if (!('info' in call)) return call
    const entry = beginEntry(journal, clock, call)
    let response: KubeResponse
    try {
      const fault = faults.isIdle ? undefined : await this.#meetFaults(call)
      response =
        fault ??
        (await this.#serve(call, (signal) =>
          way === undefined
            ? this.#answer(call, signal, () => this.#gatekeeper.admit(call), entry)
            : this.#runVerb(call, signal, way),
        ))
    } catch (error) {
      response = withServerTiming(respondError(call.context, error), call.trace)
      if (error instanceof StatusError) entry.reason = error.reason
      if (call.audit !== undefined) auditError(call.audit, error)
    }
    this.#parts.auditor?.end(call, response)
    endEntry(entry, clock, call.trace, response)
    this.#measure(call, entry.time, response)
    if (request.method === 'HEAD') response = { status: response.status, headers: response.headers }
    return exchanges?.keep(entry.id, request, response) ?? response
  }

  /** Answers a request of the server's own: no journal, no faults, no question whether it may. Never rejects. */
  async fromInside(request: KubeRequest, user: UserInfo): Promise<KubeResponse> {
    return (await this.help(request, user)).response
  }

  /** Answers a request that another server has let in. Never rejects. */
  async help(request: KubeRequest, user: UserInfo): Promise<HelperAnswer> {
    const call = this.#reader.read(request)
    if (!('info' in call)) return { response: call, trace: {} }
    const { context, trace } = call
    try {
      return { response: await this.#serve(call, (signal) => this.#answer(call, signal, async () => user)), trace }
    } catch (error) {
      return {
        response: respondError(context, error),
        trace,
        ...(error instanceof StatusError && { reason: error.reason }),
      }
    }
  }

  /** Waits as long as requests like this one are to be delayed; the answer of a fault, if one is due. */
  async #meetFaults({ request, info }: Call): Promise<KubeResponse | undefined> {
    const { faults, clock } = this.#parts
    const delayMs = faults.delayOf(request, info)
    if (delayMs > 0) await pause(clock, delayMs, request.signal)
    return faults.take(request, info)?.(request, info)
  }

  /** Answers within the request's time. Throws what {@link respondError} answers with. */
  async #serve(call: Call, answer: (signal: AbortSignal) => Promise<KubeResponse>): Promise<KubeResponse> {
    const { backend, clock } = this.#parts
    const { request, info, context } = call
    // A storage of our own keeps nobody waiting: there, only who asks for a limit needs one.
    if (isLongRunning(info) || (backend.ownsStorage && !context.query.has('timeout'))) {
      return await answer(request.signal)
    }
    const deadline = new RequestDeadline(clock, context, info.verb, requestTimeout(context.query), request.signal)
    return deadline.enforce(answer(deadline.signal))
  }

  /**
   * Discovery, or a verb of a resource.
   *
   * @param entry only what has one is left to the helper, and is a way for others
   */
  async #answer(
    call: Call,
    signal: AbortSignal,
    admit: () => Promise<UserInfo>,
    entry?: JournalEntry,
  ): Promise<KubeResponse> {
    const { backend, discovery, health, registry, helper } = this.#parts
    const { request, info, context } = call
    // Health is told at any time.
    if (asksForHealth(info.path)) await health.look()
    else if (!backend.isReady) await backend.ready()
    const user = await admit()
    if (!info.isResourceRequest) {
      const response = await respondDiscovery(context, request.method, info.path, discovery)
      if (call.audit !== undefined) auditDocument(call.audit, call, response)
      return response
    }
    const route = selectRoute(request.method, info, registry, request.headers, (text) => context.warnings.add(text))
    if (entry !== undefined && this.#ways.expects(request) && this.#gatekeeper.admitsAlike(call)) {
      const format = negotiateFormat(context, route.resource)
      this.#ways.remember(request, { info, route, user, format, headers: { ...context.headers } })
    }
    // A cache that is only beginning may be waited for; what is wrong with it, the verb will say.
    if (storesObjects(route.resource)) await backend.storages.starting(route.resource)?.catch(() => undefined)
    // What is audited is answered here, where its objects are seen.
    if (entry === undefined || helper === undefined || call.audit !== undefined) {
      return this.#runVerb(call, signal, { route, user })
    }
    if (!(await takesLong(request, route, backend.storages))) {
      try {
        return await this.#runVerb(call, signal, { route, user })
      } catch (error) {
        // What is nested very deeply needs more stack than this thread has.
        if (!isStackOverflow(error) || !CHANGES.has(route.verb)) throw error
      }
    }
    const { response, trace, reason } = await helper.answer({ ...request, signal }, user)
    Object.assign(call.trace, trace)
    if (reason !== undefined) entry.reason = reason
    return { ...response, headers: { ...response.headers, ...context.headers } }
  }

  async #runVerb(
    call: Call,
    signal: AbortSignal,
    { route, user, format: known }: Pick<Way, 'route' | 'user'> & Partial<Way>,
  ): Promise<KubeResponse> {
    const { request, context, trace, audit } = call
    const { verbs, streams, clock } = this.#parts
    const { resource, subresource, namespace, name, watchPath } = route
    const { query, warnings } = context
    const scope: RequestScope = {
      host: verbs,
      request,
      query,
      resource,
      subresource,
      namespace,
      name,
      watchPath,
      user,
      trace,
      warnings,
      signal,
      audit,
    }
    if (route.verb === 'patch') checkPatchType(scope)
    for (const text of resource.requestWarnings ?? []) warnings.add(text)
    const format = known ?? negotiateFormat(context, resource)
    if (route.verb === 'list') await this.#longLists.turn(resource)
    const began = clock.now()
    const result = await handlerOf(route)(scope)
    if (result.type === 'list' && result.list.items.length > AT_ONCE) {
      this.#longLists.note(resource)
      await encodeItems(context, result.list, resource, format)
    }
    const response = respond(scope, context, format, result, began)
    if (audit !== undefined) {
      const inJson = { ...format, mediaType: 'application/json', pretty: false } as const
      auditResult(audit, result, () => respond(scope, { ...context, local: true }, inJson, result, began))
    }
    const { body } = response
    if (!(isWatch(route) || query.has('watch')) || body === undefined || ArrayBuffer.isView(body)) return response
    return { ...response, body: streams.track(body, resource) }
  }

  #measure({ request, info, context }: Call, began: number, response: KubeResponse): void {
    const { clock, streams, backend, registry } = this.#parts
    const labels = requestMetricLabels(request, info, registry)
    if (labels === undefined) return
    const dryRun = dryRunLabel(context.query)
    measureAnswer({ clock, streams, metrics: backend.requestMetrics }, labels, { dryRun, began, response })
  }

  /** The answer to a request that meets this error instead of being served. */
  refuse(request: Pick<KubeRequest, 'headers' | 'query' | 'local'>, error: Error): KubeResponse {
    return respondError(this.#reader.newContext(request), error)
  }
}

function isWatch(route: Route): boolean {
  return route.verb === 'watch' || route.watchPath
}

/** Reviews and the like are answered, not stored. */
function storesObjects(resource: Resource): boolean {
  return resource.verbs.includes('watch')
}

function pause(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = clock.setTimeout(resolve, ms)
    signal.addEventListener('abort', () => (clock.clearTimeout(timer), resolve()), { once: true })
  })
}
