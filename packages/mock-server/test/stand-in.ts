import { createServer } from 'node:http'
import { listenOnLoopback } from '../../../test/support/net/listen.ts'

/** A loopback server that plays the developer's real cluster, and records what reaches it. */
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
