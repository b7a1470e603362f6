import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { parse } from 'yaml'
import { systemClock } from '../lib/clock.ts'
import { type ConnectOptions, connect } from '../node.ts'
import { HttpClient } from './http/http-client.ts'
import { KUBECTL_PROFILE } from './profile.ts'
import { socksProxy } from '../../test/kubeconfig/proxies.ts'

afterEach(() => vi.unstubAllEnvs())

function configMapsOf(text: string, options?: ConnectOptions) {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-interception-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const kubeconfig = join(directory, 'config')
  writeFileSync(kubeconfig, text)
  return connect({ ...options, kubeconfig }).resource('v1', 'configmaps', { namespace: 'default' })
}

it.each([
  ['https', 'direct'],
  ['http', 'direct'],
  ['https', 'HTTPS_PROXY'],
  ['http', 'HTTP_PROXY'],
])('setupKubeServer intercepts %s requests and WebSockets (%s)', async (scheme, route) => {
  const closed = await serve({ port: 0 })
  await closed.close()
  if (route !== 'direct') vi.stubEnv(route, closed.url)
  const kube = await setupKubeServer()
  onTestFinished(() => kube.close())
  // Proxy variables do not apply to 127.0.0.1.
  const kubeconfig = closed.kubeconfig.replace('http://127.0.0.1', `${scheme}://0.0.0.0`)
  const configMaps = configMapsOf(kubeconfig, { watchTransport: 'websocket' })
  for (const name of ['a', 'b']) await configMaps.create({ metadata: { name } })
  const events = configMaps.watch({ fieldSelector: 'metadata.name=a' })[Symbol.asyncIterator]()
  expect((await events.next()).value).toMatchObject({ type: 'ADDED' })
  await events.return?.(undefined)
})

it('setupKubeServer keeps writes off earlier HTTP/2 connections', async () => {
  const real = await serve({ port: 0, tls: true })
  onTestFinished(() => real.close())
  const configMaps = configMapsOf(real.kubeconfig)
  await configMaps.create({ metadata: { name: 'a' } })
  // makeKubeClient() has these settings.
  const client = new HttpClient(
    { tls: { rejectUnauthorized: false }, profile: { ...KUBECTL_PROFILE, useProxyVariables: false } },
    systemClock,
  )
  const post = () => client.fetch({ url: new URL('/api/v1/namespaces', real.url), method: 'POST', headers: {} })
  await (await post()).text()

  const kube = await setupKubeServer({ baseUrl: real.url })
  onTestFinished(() => kube.close())
  // On the real server, this name is taken.
  await configMaps.create({ metadata: { name: 'a' } })
  await expect(post()).rejects.toThrow('Blocked POST')
})

it('setupKubeServer intercepts requests that have a SOCKS proxy-url', async () => {
  const real = await serve({ port: 0, tls: true })
  onTestFinished(() => real.close())
  const proxy = socksProxy(() => {}).listen(0, '127.0.0.1')
  onTestFinished(() => void proxy.close())
  await once(proxy, 'listening')
  const kubeconfig = parse(real.kubeconfig)
  kubeconfig.clusters[0].cluster['proxy-url'] = `socks5://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  const configMaps = configMapsOf(JSON.stringify(kubeconfig))
  await configMaps.create({ metadata: { name: 'a' } })

  const kube = await setupKubeServer({ baseUrl: real.url })
  onTestFinished(() => kube.close())
  await expect(configMaps.delete('a')).rejects.toMatchObject({ code: 404 })
})
