import isNetworkError from 'is-network-error'
import { type Requester, rememberTries, triesOf } from '../session/exchange.ts'
import type { Listener } from '../session/observe-stream.ts'
import type { RequestOptions } from '../session/options.ts'
import { isWebStream } from '../lib/platform.ts'

/** What `fetch` takes, and `freshRead` besides: how this request differs from its session, or `false`: not through it. */
export interface FreshRequestInit extends RequestInit {
  readonly freshRead?: RequestOptions | false
}

/** `fetch`, with a `freshRead` option. */
export type Fetch = (input: string | URL | Request, init?: FreshRequestInit) => Promise<Response>

/** A response, its body where the session has read it, and who is to hear it. */
interface Answer {
  readonly response: Response
  bytes?: ArrayBuffer
  readonly listener?: Listener
}

/**
 * `fetch` through a session. Requests that are not to a Kubernetes API pass untouched. Bodies are only read
 * where the session must know them.
 *
 * @throws TypeError for anything else than a session
 */
export function wrapFetch(
  fetch: (input: string | URL | Request, init?: RequestInit) => Promise<Response>,
  session: Requester,
): Fetch {
  if (!session?.request) throw new TypeError('FreshRead: not a session')
  return async (input, { freshRead, ...given } = {}) => {
    // A fetch that goes through a session of its own would wait for the other's waits.
    const init = { ...given, freshRead: false }
    if (freshRead === false) return fetch(input, init)
    const request = typeof input === 'object' && 'method' in input ? input : undefined
    const url = request?.url ?? String(input)
    const { body, signal = request?.signal, method = request?.method ?? 'GET', ...parts } = given
    const headers = new Headers(given.headers ?? request?.headers)
    const answer = await session.request<Answer>({
      method,
      url,
      contentType: headers.get('content-type'),
      body,
      // A Request is cloned for each try; a stream or a generator given by itself is gone after one.
      replayable: !(isWebStream(body) || Symbol.asyncIterator in Object(body)),
      signal,
      options: freshRead,
      // Not all that sets a Request apart can be seen everywhere.
      identity: !body && !request && [fetch, parts, [...headers]],
      async send(target) {
        const again = request?.clone()
        if (target === url) return { response: await fetch(again ?? input, init) }
        return { response: await fetch(again ? new Request(target, again) : target, init) }
      },
      async read(answer) {
        if (answer.response.body) answer.bytes ??= await answer.response.arrayBuffer()
        return answer.bytes
      },
      heard: (answer, listener) => ({ ...answer, listener }),
      isBroken: isNetworkFailure,
    })
    return responseOf(answer)
  }
}

/**
 * Whether the network is to blame for what `fetch` threw. Browsers and Node say so by a TypeError, as for a caller's
 * mistakes; other clients by a code of the system's.
 */
export function isNetworkFailure(error: unknown): boolean {
  const { code, cause } = Object(error) as { code?: unknown; cause?: { code?: unknown } }
  return isNetworkError(error) || /^(E[A-Z]+|UND_ERR_\w+)$/.test(String(code ?? cause?.code))
}

/** What the caller is given: the response itself where nobody has read of it, or is to. */
function responseOf({ response, bytes, listener }: Answer): Response {
  const body = bytes ? new Response(bytes).body : listener && response.body
  // Other implementations of fetch have other streams.
  if (!isWebStream(body)) return response
  return withOrigin(new Response(listener ? body.pipeThrough(new TransformStream(listener)) : body, response), response)
}

/** A made Response does not know where it came from, nor what was tried before it. */
function withOrigin(made: Response, origin: Response): Response {
  rememberTries(made, triesOf(origin))
  return Object.defineProperties(made, {
    url: { value: origin.url },
    redirected: { value: origin.redirected },
    type: { value: origin.type },
    clone: { value: () => withOrigin(Response.prototype.clone.call(made), made) },
  })
}
