// Lends a client's server, credentials and connections to an adapter.
import { clientAdapter } from '../../../adapters/axios/client/adapter.ts'
import type { Connection } from '../../../adapters/connection.ts'
import type { KubeSender } from '../kube-request.ts'
import { givenTimeoutMs } from '../options/default-timeout.ts'
import { transportOf } from '../transport.ts'
import { LentCall } from './lent-call.ts'
import { isOfServer } from './targets.ts'

export function createConnection(client: KubeSender): Connection {
  const transport = transportOf(client)
  const baseURL = transport.link.publicURL
  const timeoutMs = givenTimeoutMs(client)
  return {
    baseURL,
    defaults: transport.withDefaults(timeoutMs === undefined ? {} : { timeoutMs }),
    axiosAdapter: clientAdapter,
    includes: (url) => isOfServer(baseURL, url),
    open(request, onRelease) {
      try {
        return new LentCall(client, request, onRelease)
      } catch (error) {
        request.stopUpload?.()
        throw error
      }
    },
  }
}
