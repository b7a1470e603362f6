import type { HttpTransport, TransportRequest } from '../../adapters/http-transport.ts'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import type { FreshReadSession } from '../../session/fresh-read-session.ts'
import type { RequestOptions } from '../../session/options.ts'
import { type Reply, bufferReply, copyReply } from './reply.ts'

/** Sends a `KubeClient`'s request through its session, which calls the transport for each attempt. */
export function exchange(
  session: FreshReadSession,
  transport: HttpTransport,
  url: string,
  request: TransportRequest,
  options: RequestOptions,
): Promise<Reply> {
  const { method, headers, body, signal } = request
  return session.request<Reply>({
    method,
    url,
    headers: { get: (name) => headers[name] ?? transport.defaultHeader?.(name) },
    contentType: headers['content-type'],
    body,
    replayable: true,
    signal,
    options,
    identity: !body && [transport.fetch, headers],
    hasFixedIdentity: true,
    customTransport: !transport.shareable,
    send: async (target, override) => ({
      response: await transport.send(target, override ? { ...request, ...override } : request),
    }),
    read: bufferReply,
    heard: (reply, listener) => ({ ...reply, listener }),
    isBroken: isNetworkFailure,
    copy: copyReply,
  })
}
