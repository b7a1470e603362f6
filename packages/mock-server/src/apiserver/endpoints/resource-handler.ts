import { monotonicNow } from '@freshread/core/apiserver'
import { auditResult } from './audit-response.ts'
import { LongLists } from './long-lists.ts'
import type { RequestContext } from '../request/request-context.ts'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { RequestScope, VerbHost } from '../request/scope.ts'
import { handlerOf } from './handlers.ts'
import { firstValue } from '../wire/query.ts'
import type { OpenStreams } from './open-streams.ts'
import { respond } from './respond.ts'
import type { Route } from './routing.ts'
import { checkPatchType } from './verbs/patch.ts'
import { ENCODE_BATCH_SIZE, encodeItems, negotiateFormat } from '../wire/encode.ts'
import type { KubeResponse } from '../wire/message.ts'

/** Runs the verb of an authorized resource request and encodes its result. */
export class ResourceHandler {
  readonly #host: VerbHost
  readonly #streams: OpenStreams
  readonly #longLists = new LongLists()

  constructor(host: VerbHost, streams: OpenStreams) {
    this.#host = host
    this.#streams = streams
  }

  async handle(call: RequestContext, route: Route, user: UserInfo, signal: AbortSignal): Promise<KubeResponse> {
    const { request, context, trace, audit } = call
    const { resource, subresource, namespace, name, watchPath } = route
    const { query, warnings } = context
    const scope: RequestScope = {
      host: this.#host,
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
    // Ignore the headers of a connect request when negotiating, because its Accept header is meant for the pod.
    const format = negotiateFormat(route.verb === 'connect' ? { ...context, requestHeaders: {} } : context, resource)
    if (route.verb === 'list') await this.#longLists.turn(resource)
    this.#reachFinalBookmark(scope)
    const began = monotonicNow(this.#host.clock)
    const result = await handlerOf(route)(scope)
    if (result.type === 'list' && result.list.items.length > ENCODE_BATCH_SIZE) {
      this.#longLists.note(resource)
      await encodeItems(context, result.list, resource, format)
    }
    const response = respond(scope, context, format, result, began)
    if (audit !== undefined) {
      const inJson = { ...format, mediaType: 'application/json', pretty: false } as const
      auditResult(audit, result, () => respond(scope, { ...context, local: true }, inJson, result, began))
    }
    const { body } = response
    if (body === undefined || ArrayBuffer.isView(body)) return response
    if (result.type === 'stream') {
      return { ...response, body: this.#streams.trackPodStream(body, subresource?.name === 'log') }
    }
    if (!(route.verb === 'watch' || watchPath || query.has('watch'))) return response
    const allowsBookmarks = result.type === 'watch' && result.allowsBookmarks === true
    return { ...response, body: this.#streams.track(body, resource, allowsBookmarks) }
  }

  /** A read at a final bookmark's version must not wait, although a cache without events has not reached it. */
  #reachFinalBookmark({ host, resource, query }: RequestScope): void {
    const version = firstValue(query, 'resourceVersion')
    if (query.has('watch') || !host.finalBookmarks?.has(resource, host.initialRevision(), version)) return
    void host.storageOf(resource).requestWatchProgress()
  }
}
