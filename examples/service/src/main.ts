import { once } from 'node:events'
import { KubeCache } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { CLIENT_OPTIONS, createApp } from './app'

const SHUTDOWN_GRACE_MS = 2000

async function main(): Promise<void> {
  const { HOST = '127.0.0.1', PORT = '3000' } = process.env
  const cache = new KubeCache()
  const kube = connect(CLIENT_OPTIONS)
  const app = await createApp(kube, cache)
  const server = app.listen(Number(PORT), HOST)
  process.once('SIGTERM', () => {
    // Finish the requests in flight, then close the watches so that the process can exit. Close the session last,
    // because that drops its queued writes.
    server.close(() => void cache.close().then(() => kube.session.close()))
    // Closing a connection aborts the calls that are still waiting for it.
    setTimeout(() => server.closeAllConnections(), SHUTDOWN_GRACE_MS).unref()
  })
  await once(server, 'listening')
  console.log(`Listening on http://${HOST}:${PORT}`)
}

void main()
