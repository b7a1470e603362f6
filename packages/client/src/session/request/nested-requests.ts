// Adapters can be stacked, as with a KubeClient over a global dispatcher that has the interceptor. Only the outermost
// may pin and retry. No marker on a request survives every HTTP library, so the inner ones consult the call context.
import { nodeModule } from '../../lib/platform.ts'
import { sharedState } from '../../lib/shared-state.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { ExchangeRequest } from '../exchange.ts'

type Message = Pick<ExchangeRequest<unknown>, 'method' | 'url' | 'headers' | 'body' | 'customTransport'>

/** A request that an adapter has passed to its transport. */
export interface Outgoing extends Message {
  readonly session: object
  /** It was sent as written, as with `freshRead: false`, so other sessions may still handle it. */
  readonly isBypass?: boolean
}

/** Emptied when the transport responds, because sockets and timers keep the context that created them. */
type Context = Outgoing[]

/** The part of Node's `AsyncLocalStorage` that is used. */
interface ContextStorage {
  getStore(): Context | undefined
  run<T>(context: Context, callback: () => T): T
}

/** In browsers, the context lasts until the transport first awaits. */
class SynchronousStorage implements ContextStorage {
  #context: Context | undefined

  getStore(): Context | undefined {
    return this.#context
  }

  run<T>(context: Context, callback: () => T): T {
    const previous = this.#context
    this.#context = context
    try {
      return callback()
    } finally {
      this.#context = previous
    }
  }
}

const tracking = sharedState<{ storage?: ContextStorage }>('nestedRequests', () => ({}))

/** Starts tracking. This waits until a transport could contain an adapter: before Node 24 it slows every promise. */
export function expectNestedRequests(): void {
  tracking.storage ??= new (
    nodeModule<{ AsyncLocalStorage: new () => ContextStorage }>('node:async_hooks')?.AsyncLocalStorage ??
    SynchronousStorage
  )()
}

/** Calls a transport so that adapters inside it recognize the request. */
export async function trackOutgoing<T>(outgoing: Outgoing, send: () => Promise<T>): Promise<T> {
  if (outgoing.customTransport) expectNestedRequests()
  const { storage } = tracking
  const context = [...(storage?.getStore() ?? []), outgoing]
  try {
    return await (storage ? storage.run(context, send) : send())
  } finally {
    context.length = 0
  }
}

/**
 * What remains for `session` to do: everything, nothing, or to record the response of a request that another session
 * pins and retries. A transport's own requests, such as one for a token, are handled in full.
 */
export function roleOf(
  session: object,
  { method, body }: Message,
  request: RequestInfo,
  parse: (message: Message) => RequestInfo | undefined,
): 'handle' | 'forward' | 'observe' {
  let role: 'handle' | 'observe' = 'handle'
  for (const outgoing of tracking.storage?.getStore() ?? []) {
    const hasOtherBody = typeof body === 'string' && typeof outgoing.body === 'string' && body !== outgoing.body
    const outer = !hasOtherBody && outgoing.method.toUpperCase() === method.toUpperCase() && parse(outgoing)
    if (!outer || targetOf(outer) !== targetOf(request)) continue
    const isOwn = outgoing.session === session
    if (isOwn && (outgoing.isBypass || clusterKey(outer) === clusterKey(request))) return 'forward'
    if (isOwn || (!outgoing.isBypass && outer.server === request.server)) role = 'observe'
  }
  return role
}

/** Omits the server and most of the query, which a transport may rewrite. */
function targetOf({ group, resource, namespace, name, subresource, query }: RequestInfo): string {
  const keys = ['watch', 'resourceVersion', 'labelSelector', 'fieldSelector', 'shardSelector']
  const parameters = keys.map((key) => query.get(key))
  return JSON.stringify([group, resource, namespace, name, subresource, parameters])
}
