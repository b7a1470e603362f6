import { createServer } from 'node:http'
import { once } from 'node:events'
import { setupServer } from 'msw-v2/node'
import { onTestFinished, vi } from 'vitest'
import { serve } from '../../src/hosts/http.ts'
import { kubeHandlers } from '../../src/hosts/msw.ts'
import { createKubeServer } from '../../src/index.ts'
import { startListener } from '../recording-listener.ts'
import { CLIENTS, SERVER_OPTIONS, type SetUp, describeTeardown } from './unfinished-tests.ts'

vi.mock('msw', () => import('msw-v2'))

async function behindMsw2(): Promise<SetUp> {
  const real = await startListener('http')
  const server = createKubeServer(SERVER_OPTIONS)
  const network = setupServer(...(kubeHandlers(server) as never[]))
  network.listen()
  async function close() {
    network.close()
    await server.close()
    return () => real.received()
  }
  return { server, url: real.url, close, isGuarded: true }
}

/** The next test's server takes over the port. */
async function onPort(): Promise<SetUp> {
  const served = await serve({ ...SERVER_OPTIONS, port: 0 })
  async function close() {
    await served.close()
    let received = ''
    const next = createServer(({ method, url }, response) => {
      received += `${method} ${url}\n`
      response.end('{}')
    })
    await once(next.listen(Number(new URL(served.url).port), '127.0.0.1'), 'listening')
    onTestFinished(() => next.close().closeAllConnections())
    return async () => received
  }
  return { server: served.server, url: served.url, close }
}

async function withClient(): Promise<SetUp> {
  const server = createKubeServer(SERVER_OPTIONS)
  let received: string | undefined
  const fetch: typeof server.fetch = (input, init) => {
    if (received !== undefined) received += `${init?.method} ${String(input)}\n`
    return server.fetch(input, init)
  }
  async function close() {
    await server.close()
    received = ''
    return async () => received!
  }
  return { server, url: 'https://cluster.test', fetch, close }
}

describeTeardown('kubeHandlers(), msw 2', behindMsw2, Object.keys(CLIENTS))
describeTeardown('serve()', onPort, Object.keys(CLIENTS))
describeTeardown('createKubeServer()', withClient, ['KubeClient'])
