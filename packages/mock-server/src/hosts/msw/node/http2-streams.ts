import { subscribeAll } from '../../diagnostics.ts'
import { withoutQuery } from '../../without-query.ts'
import { isAllowedCluster } from '../allowed-clusters.ts'
import { BlockedError } from '../blocked-error.ts'
import { isClusterOnlyPath } from '../match.ts'
import { isBypass } from '../router.ts'
import { headersOf, namedUrlOf, type StreamCreated } from './http2-request.ts'
import { socketOfSession } from './node-internals.ts'
import { urlOnSocket } from './sockets.ts'

/**
 * Fails requests for Kubernetes resources that use `node:http2`, because MSW cannot intercept them. Node reports them
 * from versions 22.17 and 24.1. Returns a function that stops the blocking.
 */
export function blockHttp2(matches: (url: URL) => boolean): () => void {
  const onStream = (created: StreamCreated): void => {
    const { stream } = created
    const { session } = stream
    if (session === undefined) return
    const headers = headersOf(created)
    const path = headers.get(':path')!
    const socket = socketOfSession(session)
    // The authority can be another name for the address, such as the TLS server name, so check both.
    const named = namedUrlOf(stream, headers)
    const urls = [socket ? urlOnSocket(socket, path) : null, named].filter((url) => url !== null)
    const url = urls.find((one) => isClusterOnlyPath(one.pathname) && matches(one))
    if (url === undefined || urls.some(isAllowedCluster) || isBypass(headers.get('accept'))) return
    // A connected session has already queued the request, and would send it before the stream's reset.
    if (!stream.pending) socket?.destroy()
    stream.destroy(
      new BlockedError(
        `Blocked ${headers.get(':method')} ${withoutQuery(url)}: HTTP/2 is not intercepted, so it could reach a real cluster. ` +
          'Use HTTP/1.1 or serve(). To use that server on purpose, set the environment variable ' +
          `FRESHREAD_ALLOW_CLUSTERS=${url.origin}.`,
      ),
    )
  }
  return subscribeAll({ 'http2.client.stream.created': onStream })
}
