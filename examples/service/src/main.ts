import { once } from 'node:events'
import { KubeCache } from '@freshread/client'
import { connect } from '@freshread/client/node'
import { createApp } from './app'

async function main(): Promise<void> {
  const { HOST = '127.0.0.1', PORT = '3000' } = process.env
  const cache = new KubeCache()
  // Calls outlast a restart of the API server, and a stalled watch cache delays a read only briefly.
  const kube = connect({ resilient: true })
  const app = await createApp(kube, cache)
  const server = app.listen(Number(PORT), HOST)
  // Finish the requests in flight, then close the watches so that the process can exit.
  process.once('SIGTERM', () => server.close(() => cache.close()))
  await once(server, 'listening')
  console.log(`Listening on http://${HOST}:${PORT}`)
}

void main()
