import { createServer } from 'node:http'
import { listenOnLoopback } from '../../../test/support/net/listen.ts'

/** Starts a loopback server that stands in for the developer's real cluster, and records its requests. */
export async function startStandIn(): Promise<{ url: string; maps: string; received: string[]; close(): void }> {
  const received: string[] = []
  const server = createServer((request, response) => {
    received.push(`${request.method} ${request.url}`)
    response.end('stand-in')
  })
  const url = `http://127.0.0.1:${await listenOnLoopback(server)}`
  const close = (): void => server.close().closeAllConnections()
  return { url, maps: `${url}/api/v1/namespaces/default/configmaps`, received, close }
}
