import { setupServer } from 'msw/node'
import { kubeHandlers, setupKubeServer } from '../../src/hosts/msw.ts'
import { createKubeServer } from '../../src/index.ts'
import { startListener } from '../recording-listener.ts'
import { CLIENTS, SERVER_OPTIONS, type SetUp, describeTeardown } from './unfinished-tests.ts'

async function behindHandlers(): Promise<SetUp> {
  const real = await startListener('http')
  const server = createKubeServer(SERVER_OPTIONS)
  const network = setupServer(...kubeHandlers(server))
  network.listen()
  async function close() {
    network.close()
    await server.close()
    return () => real.received()
  }
  return { server, url: real.url, close, isGuarded: true }
}

async function intercepted(): Promise<SetUp> {
  const real = await startListener('http')
  const server = await setupKubeServer(SERVER_OPTIONS)
  async function close() {
    await server.close()
    return () => real.received()
  }
  return { server, url: real.url, close, isGuarded: true }
}

describeTeardown('kubeHandlers(), msw 3', behindHandlers, Object.keys(CLIENTS))
describeTeardown('setupKubeServer()', intercepted, Object.keys(CLIENTS))
