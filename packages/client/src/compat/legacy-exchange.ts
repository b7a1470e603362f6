import type { RequestInfo } from '../protocol/request-path.ts'
import type { ResponseHead } from '../retry/classify.ts'
import { type Answered, type Exchange, type ExchangeRequest, type ResponseAccess } from '../session/exchange.ts'
import { inheritHistory } from '../session/write-outcome.ts'
import { metadataOf } from '../session/observe-stream.ts'

/** The response interface of adapters that were written for the first release. */
interface LegacyView {
  readonly status: number
  /** @deprecated Provide `headers`. */
  header(name: string): string | null | undefined
  /** @deprecated Implement `Exchange.read`. */
  json(): unknown
}

/** The status and headers of an HTTP response. */
export type CompatibleView = (ResponseHead & Partial<LegacyView>) | (LegacyView & Partial<ResponseHead>)

/**
 * Describes one request that a custom adapter passes to a session. Its `send` method must resolve to an object with
 * `response: { status, headers }`. Also implement either `read`, `heard` and `isBroken`, or the deprecated `view`.
 */
export interface CompatibleExchange<A> extends ExchangeRequest<A>, Partial<ResponseAccess<A>> {
  /** @deprecated Implement `read` and `heard`. */
  view?(response: A): CompatibleView
  /** @deprecated Implement `copy`. */
  share?(response: A, count: number): Promise<A[]> | A[]
}

interface Wrapped<A> extends Answered {
  readonly original: A
  readonly view: LegacyView
  readonly list: unknown
  readonly isShared?: boolean
}

/** Sends an exchange that uses the deprecated `view` and `share`, by adapting it to the current contract. */
export async function sendLegacyExchange<A>(
  legacy: CompatibleExchange<A>,
  { verb }: RequestInfo,
  send: (exchange: Exchange<Wrapped<A>>) => Promise<Wrapped<A>>,
): Promise<A> {
  const { method, url, body, replayable, signal, options, identity } = legacy
  const reply = await send({
    method,
    url,
    body,
    replayable,
    signal,
    options,
    identity: identity !== undefined && legacy.share && [identity],
    async send(target) {
      const original = await legacy.send(target)
      const view = legacy.view!(original) as LegacyView
      // Legacy adapters cannot stream, so parse a list before the caller receives it.
      const list = verb === 'list' && view.status < 300 ? await view.json() : undefined
      return { original, view, list, response: { status: view.status, headers: { get: (name) => view.header(name) } } }
    },
    read: async ({ list, view }) => list ?? view.json(),
    heard(wrapped, listener) {
      if (wrapped.list) listener.transform(JSON.stringify({ metadata: metadataOf(wrapped.list) }))
      listener.flush()
      return wrapped
    },
    copy: (wrapped) => ({ ...wrapped, isShared: true }),
    isBroken: (error) => legacy.isBroken?.(error) ?? true,
  })
  // A shared response must be copied. Ask `share` for two and use the second, because the first may be the original.
  const response = reply.isShared ? (await legacy.share!(reply.original, 2)).at(-1)! : reply.original
  inheritHistory(response, reply)
  return response
}
