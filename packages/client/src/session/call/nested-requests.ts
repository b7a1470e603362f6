// Adapters can be stacked, as when a KubeClient uses a global dispatcher that has the interceptor. Only the outermost
// adapter may pin and retry. Inner adapters recognize its requests through the async context, because no marker on a
// request survives every HTTP library.
import { nodeModule } from '../../lib/platform.ts'
import { sharedState } from '../../lib/shared-state.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import type { RequestInfo } from '../../protocol/request-path.ts'
import type { ExchangeRequest } from '../exchange.ts'

type Message = Pick<ExchangeRequest<unknown>, 'method' | 'url' | 'headers' | 'body' | 'customTransport'>

/** A request that an adapter has passed to its transport. */
export interface Outgoing extends Message {
  readonly session: object
  /** The request bypassed its session, as with `freshRead: false`, so other sessions may still handle it. */
  readonly isBypass?: boolean
}

/**
 * The requests that outer adapters have in flight. Sockets and timers can keep this async context alive after a request
 * ends, so the array is emptied when the response arrives.
 */
type Context = Outgoing[]

/** The part of Node's `AsyncLocalStorage` that is used. */
interface ContextStorage {
  getStore(): Context | undefined
  run<T>(context: Context, callback: () => T): T
}

/** Replaces `AsyncLocalStorage` in browsers. Its context lasts only until the transport's first `await`. */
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

/** Stands for a request that is still being prepared. No other request matches it. */
const UNSENT: Outgoing = { session: {}, method: '', url: '' }

const tracking = sharedState<{ storage?: ContextStorage }>('nestedRequests', () => ({}))

/**
 * Starts tracking nested requests. Do not call this until a transport could contain an adapter, because
 * each request then pays for an async context.
 */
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

/** Calls an application's `headers` function, so that {@link isForAnotherRequest} recognizes its requests. */
export function trackPreparation<T>(prepare: () => T | Promise<T>): Promise<T> {
  return tracking.storage ? trackOutgoing(UNSENT, async () => prepare()) : Promise.resolve(prepare())
}

/** The requests that outer adapters have in flight, outermost first. */
export function outerRequests(): readonly Outgoing[] {
  return tracking.storage?.getStore() ?? []
}

/** Whether the caller is a transport or a `headers` function that another request is waiting for. */
export function isForAnotherRequest(): boolean {
  return outerRequests().length > 0
}

/**
 * Decides how `session` treats a request that may come from an outer adapter:
 * - `forward`: pass it on, because this session has already handled it.
 * - `observe`: only record the response, because the outer adapter pins and retries.
 * - `handle`: pin and retry it. This includes a transport's own requests, such as one for a token.
 */
export function roleOf(
  session: object,
  { method, body }: Message,
  request: RequestInfo,
  parse: (message: Message) => RequestInfo | undefined,
): 'handle' | 'forward' | 'observe' {
  let role: 'handle' | 'observe' = 'handle'
  for (const outgoing of outerRequests()) {
    const hasOtherBody = typeof body === 'string' && typeof outgoing.body === 'string' && body !== outgoing.body
    const outer = !hasOtherBody && outgoing.method.toUpperCase() === method.toUpperCase() && parse(outgoing)
    if (!outer || targetOf(outer) !== targetOf(request)) continue
    const isOwn = outgoing.session === session
    if (isOwn && (outgoing.isBypass || clusterKey(outer) === clusterKey(request))) return 'forward'
    if (isOwn || (!outgoing.isBypass && outer.server === request.server)) role = 'observe'
  }
  return role
}

/** Returns a key for comparing requests. It omits the server and most of the query, which a transport may rewrite. */
function targetOf({ group, resource, namespace, name, subresource, query }: RequestInfo): string {
  const keys = ['watch', 'resourceVersion', 'labelSelector', 'fieldSelector', 'shardSelector']
  const parameters = keys.map((key) => query.get(key))
  return JSON.stringify([group, resource, namespace, name, subresource, parameters])
}
