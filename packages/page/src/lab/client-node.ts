import type { FreshReadSession } from '@freshread/client'
import { freshReadHttpLibrary } from '@freshread/client/client-node'
import {
  CoreV1Api,
  createConfiguration,
  ResponseContext,
  ServerConfiguration,
  wrapHttpLibrary,
} from '@kubernetes/client-node'
import type { Fetch } from './clients.ts'

/** Creates a client-node `CoreV1Api` that sends its requests through `fetch`. */
export function coreOver(fetch: Fetch, session: FreshReadSession | undefined): CoreV1Api {
  const library = wrapHttpLibrary({
    async send(request) {
      const body = request.getBody() as string | undefined
      const response = await fetch(request.getUrl(), {
        method: request.getHttpMethod(),
        headers: request.getHeaders(),
        ...(body !== undefined && { body }),
      })
      return new ResponseContext(response.status, Object.fromEntries(response.headers), {
        text: () => response.text(),
        binary: () => Promise.reject(new Error('the lab does not support binary responses')),
        stream: () => response.body,
      })
    },
  })
  const baseServer = new ServerConfiguration(location.origin, {})
  const httpApi = session ? freshReadHttpLibrary(session, library) : library
  return new CoreV1Api(createConfiguration({ baseServer, httpApi }))
}
