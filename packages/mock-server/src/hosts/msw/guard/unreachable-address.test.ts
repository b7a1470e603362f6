import { FreshReadSession } from '@freshread/client'
import { makeApi } from '@freshread/client/client-node'
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node'
import dns from 'node:dns'
import { setupServer } from 'msw/node'
import { Agent, request } from 'undici'
import { expect, it, onTestFinished, vi } from 'vitest'
import { messagesOf } from '../../../../test/every-client.ts'
import { createKubeServer } from '../../../server/kube-server.ts'
import { kubeHandlers } from '../../msw.ts'

function listen() {
  // No name is looked up on the network.
  const notFound = () =>
    Object.assign(new Error('getaddrinfo ENOTFOUND'), { code: 'ENOTFOUND', syscall: 'getaddrinfo' })
  const lookup = vi
    .spyOn(dns, 'lookup')
    .mockImplementation((...args: unknown[]) => process.nextTick(args.at(-1) as () => void, notFound()))
  const server = createKubeServer()
  const network = setupServer(...kubeHandlers(server, { baseUrl: 'https://cluster.test' }))
  network.listen()
  onTestFinished(() => {
    network.close()
    lookup.mockRestore()
    return server.close()
  })
}

it("client-node's call for an address that does not exist fails at once, and names the fixture", async () => {
  listen()
  const config = new KubeConfig()
  config.loadFromClusterAndUser({ name: 'a', server: 'https://cluster.test', skipTLSVerify: false }, { name: 'a' })
  await using session = new FreshReadSession()
  const call = makeApi(config, CoreV1Api, session).listNamespacedPod({ namespace: 'default' })
  expect(await call.then(() => 'sent', messagesOf)).toMatch(/Blocked GET https:\/\/cluster\.test.*fixture/)
  expect(session.stats().wait).toBe(0)
})

it.each(['https://cluster.test/healthy', 'https://other.test/api/v1/namespaces/default/pods'])(
  '%s keeps its network error',
  async (url) => {
    listen()
    await expect(request(url, { dispatcher: new Agent() })).rejects.toMatchObject({ code: 'ENOTFOUND' })
  },
)
