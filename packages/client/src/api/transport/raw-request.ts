import { withoutBodyTimeout } from '../../adapters/undici/internals.ts'
import { abortable } from '../../lib/deadline.ts'
import { isIdentityHeader } from './identity/identity-headers.ts'
import { KubeError } from '../kube-error.ts'
import type { KubeSender } from './kube-request.ts'
import { transportOf } from './transport.ts'

/** A request that is sent as it is written. */
export interface RawRequest {
  readonly method: string
  /** The escaped path and query, relative to the client's `baseURL`. */
  readonly target: string
  /** Headers by lower-case name. The client's own headers take precedence. */
  readonly headers?: Readonly<Record<string, string>> | undefined
  readonly body?: string | Uint8Array<ArrayBuffer> | undefined
  /** Aborts the request, including the response's body. */
  readonly signal?: AbortSignal | undefined
}

/** Matches paths that a URL parser would change, such as those with `..` or a backslash. */
const UNSAFE_PATH = /^(?!\/)|[\\#\s\p{Cc}]|\/(\.|%2e){1,2}(\/|$)/iu

/**
 * Sends a request with a client's credentials, and returns the response, whatever its status.
 *
 * - The request bypasses the session, so it is neither pinned nor retried.
 * - After a 401, it is resent once if the credentials can be refreshed.
 * - Redirects are not followed, unless the client uses axios.
 * - As with `fetch`, the body is decompressed but `Content-Encoding` and `Content-Length` remain.
 *
 * @throws TypeError for a path that leaves `baseURL`, or a header that authenticates or impersonates
 */
export async function sendRawRequest(client: KubeSender, request: RawRequest): Promise<Response> {
  const { method, target, headers: given = {}, body, signal } = request
  const transport = transportOf(client)
  const path = target.split('?', 1)[0]!
  if (UNSAFE_PATH.test(path)) throw new TypeError(`Invalid request path ${JSON.stringify(path)}; escape its segments`)
  const refused = Object.keys(given).find((name) => isIdentityHeader(name.toLowerCase()))
  if (refused) throw new TypeError(`A request cannot set the header "${refused}"; select its user with with()`)

  let unauthorized: KubeError | undefined
  const send = async (own: Record<string, string>): Promise<Response> => {
    const rejected = unauthorized?.response as Response | undefined
    rejected?.body?.cancel().catch(() => {})
    const response = await transport.fetch(transport.link.baseURL + target, {
      method,
      headers: { ...given, ...own },
      ...(body !== undefined && { body }),
      ...(signal && { signal }),
      redirect: 'manual',
      freshRead: false,
    })
    if (response.status !== 401) return response
    unauthorized = new KubeError(401, undefined, response)
    throw unauthorized
  }
  try {
    return await withoutBodyTimeout(path, () => abortable(transport.withHeaders(signal, send), signal))
  } catch (error) {
    if (!unauthorized || error !== unauthorized) throw error
    return unauthorized.response as Response
  }
}
