import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { KubeConfig } from '@kubernetes/client-node'
import { Agent, getGlobalDispatcher, setGlobalDispatcher } from 'undici'
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocketServer } from 'ws'
import { clientNodeVersions } from '../../../test/support/client-node-versions.ts'
import { type RecordingServer, startRecordingServer } from '../../../test/support/stubs/recording-server.ts'
import type { KubeClient } from '../../api/kube-client.ts'
import { makeKubeClient } from '../../client-node.ts'
import { connect } from '../../node.ts'
import * as proxies from '../../node/http/proxy.ts'
import * as inCluster from '../../node/kubeconfig/in-cluster.ts'

let directory: string
let server: RecordingServer

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'freshread-connect-'))
  server = await startRecordingServer()
  for (const name of ['KUBECONFIG', 'KUBERNETES_SERVICE_HOST', 'USERPROFILE', 'HOMEPATH']) vi.stubEnv(name, undefined)
  vi.stubEnv('HOME', directory)
  return () => {
    vi.unstubAllEnvs()
    vi.restoreAllMocks()
    server.close()
    rmSync(directory, { recursive: true })
  }
})

function write(name: string, content: string): string {
  writeFileSync(join(directory, name), content)
  return join(directory, name)
}

function writeKubeconfig(
  url: string,
  user: object = {},
  cluster: object = { 'insecure-skip-tls-verify': true },
): string {
  const config = {
    'current-context': 'x',
    clusters: [{ name: 'c', cluster: { server: url, ...cluster } }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
  }
  return write('config', JSON.stringify(config))
}

function simulatePod(): void {
  const { inClusterKubeconfig } = inCluster
  vi.spyOn(inCluster, 'inClusterKubeconfig').mockImplementation(() => inClusterKubeconfig(directory))
  write('namespace', 'pod')
  vi.stubEnv('KUBERNETES_SERVICE_HOST', '127.0.0.1')
}

function kubeConfigOf(file: string): KubeConfig {
  const config = new KubeConfig()
  config.loadFromFile(file)
  return config
}

async function userAgentOf(kube: KubeClient): Promise<string | undefined> {
  await kube.resource('v1', 'nodes').get('a')
  return server.requests.at(-1)!.headers['user-agent']
}

/** Sets a global dispatcher that sends every request to `origin`, and returns the paths that it receives. */
function redirectGlobally(origin: string): string[] {
  const [previous, agent] = [getGlobalDispatcher(), new Agent()]
  const paths: string[] = []
  setGlobalDispatcher(
    agent.compose((dispatch) => (options, handler) => {
      paths.push(options.path)
      return dispatch({ ...options, origin }, handler)
    }),
  )
  onTestFinished(async () => {
    setGlobalDispatcher(previous)
    await agent.destroy()
  })
  return paths
}

describe('connect()', () => {
  it('sends the User-Agent that names its field manager', async () => {
    const kube = connect({ kubeconfig: writeKubeconfig(server.url) })
    expect(await userAgentOf(kube)).toBe('freshread')
  })

  it('uses the proxy variables', async () => {
    const proxy = await startRecordingServer()
    onTestFinished(proxy.close)
    // The real function exempts loopback addresses.
    vi.spyOn(proxies, 'proxyFromEnvironment').mockReturnValue(new URL(proxy.url))
    await connect({ kubeconfig: writeKubeconfig(server.url) })
      .resource('v1', 'nodes')
      .get('a')
    expect([proxy.requests.length, server.requests.length]).toEqual([1, 0])
  })

  it('uses POD_NAMESPACE', () => {
    simulatePod()
    vi.stubEnv('POD_NAMESPACE', 'variable')
    expect(connect().namespace).toBe('variable')
  })

  it('uses the service account if the kubeconfig has no current-context', () => {
    simulatePod()
    vi.stubEnv('POD_NAMESPACE', undefined)
    expect(connect({ kubeconfig: write('config', 'contexts: []') }).namespace).toBe('pod')
  })
})

it.each(clientNodeVersions)('makeKubeClient() sends the User-Agent of client-node %s', async (version, k8s) => {
  const config = new k8s.KubeConfig()
  config.loadFromFile(writeKubeconfig(server.url))
  expect(await userAgentOf(makeKubeClient(config))).toBe(version === '2' ? 'undici' : undefined)
  expect(await userAgentOf(makeKubeClient(config, { headers: { 'User-Agent': 'own' } }))).toBe('own')
})

it('makeKubeClient() ignores the proxy variables', async () => {
  const proxy = await startRecordingServer()
  onTestFinished(proxy.close)
  vi.spyOn(proxies, 'proxyFromEnvironment').mockReturnValue(new URL(proxy.url))
  await makeKubeClient(kubeConfigOf(writeKubeconfig(server.url)))
    .resource('v1', 'nodes')
    .get('a')
  expect(proxy.requests).toEqual([])
})

describe('with a custom global dispatcher and no TLS settings, a WebSocket', () => {
  const request = { method: 'GET', path: '/exec' }
  /** Only the dispatcher can reach the plain HTTP server at this URL. */
  async function startSockets(): Promise<{ sockets: WebSocketServer; url: string; paths: string[] }> {
    const sockets = new WebSocketServer({ host: '127.0.0.1', port: 0 })
    onTestFinished(() => sockets.close())
    await once(sockets, 'listening')
    const host = `127.0.0.1:${(sockets.address() as AddressInfo).port}`
    return { sockets, url: `https://${host}`, paths: redirectGlobally(`http://${host}`) }
  }

  it('goes through it, with the credentials', async () => {
    const { sockets, url, paths } = await startSockets()
    sockets.on('connection', (socket, { headers }) => socket.send(String(headers.authorization)))
    const kube = connect({ kubeconfig: writeKubeconfig(url, { token: 't' }, {}) })
    const reader = (await kube.upgrade(request, ['v5.channel.k8s.io'])).messages.getReader()
    expect([new TextDecoder().decode((await reader.read()).value), paths]).toEqual([
      'Bearer t',
      ['/version?freshread=probe', '/exec'],
    ])
    await reader.cancel()
  })

  it('fails instead of joining impersonated groups', async () => {
    const { url } = await startSockets()
    const kube = connect({ kubeconfig: writeKubeconfig(url, { as: 'a', 'as-groups': ['b', 'c'] }, {}) })
    await expect(kube.upgrade(request, [])).rejects.toThrow(/several "impersonate-group" headers.*"proxy-url"/)
  })

  it('of makeKubeClient() connects directly', async () => {
    const { sockets, url } = await startSockets()
    const onConnection = vi.fn()
    sockets.on('connection', onConnection)
    const kube = makeKubeClient(kubeConfigOf(writeKubeconfig(url, {}, {})), { waitForServerMs: 0 })
    await expect(kube.upgrade(request, [])).rejects.toThrow()
    expect(onConnection).not.toHaveBeenCalled()
  })
})
