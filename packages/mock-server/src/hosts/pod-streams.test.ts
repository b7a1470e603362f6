import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createConnection } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { text } from 'node:stream/consumers'
import {
  evictPod,
  execInPod,
  followPodLogs,
  KubeClient,
  podLogs,
  waitForCondition,
  waitForDeletion,
  waitForRollout,
} from '@freshread/client'
import { connect } from '@freshread/client/node'
import { Exec, KubeConfig, PortForward } from '@kubernetes/client-node'
import { WebSocketHandler } from '@kubernetes/client-node/dist/web-socket-handler.js'
import { WebSocket } from 'ws'
import { describe, expect, it, onTestFinished } from 'vitest'
import { allowWarning } from '../../../../test/setup/warnings.ts'
import { startCluster } from '../../test/cluster.ts'
import { POD, podWith, startPod } from '../../test/pod-streams.ts'
import type { Images, KubeServer } from '../index.ts'
import { serve } from './http.ts'
import { kubeconfigFor } from './kubeconfig.ts'
import { setupKubeServer } from './msw.ts'

const images: Images = {
  async app({ stdout, sleep, restartCount, listen }) {
    listen(7, ({ readable, writable }) => readable.pipeTo(writable))
    for (const line of ['one', 'twö']) {
      stdout.write(`${line} ${restartCount}\n`)
      await sleep(10_000)
    }
    return 1
  },
  missing: { pullError: 'not found' },
}

const hosts: Record<string, (server: KubeServer) => Promise<{ client: KubeClient; kubeconfig: string }>> = {
  async 'a port'(server) {
    const served = await serve({ server })
    onTestFinished(() => served.close())
    return { client: new KubeClient({ baseURL: served.url, namespace: 'default' }), kubeconfig: served.kubeconfig }
  },
  async 'connect() over TLS'(server) {
    const served = await serve({ server, tls: true, clientCertificate: true })
    const folder = mkdtempSync(join(tmpdir(), 'freshread-'))
    onTestFinished(() => served.close().finally(() => rmSync(folder, { recursive: true })))
    writeFileSync(join(folder, 'config'), served.kubeconfig)
    return { client: connect({ kubeconfig: join(folder, 'config') }), kubeconfig: served.kubeconfig }
  },
  async MSW(server) {
    const url = 'https://cluster.test'
    const intercepted = await setupKubeServer({ server, baseUrl: url, onUnhandledRequest: 'error' })
    onTestFinished(() => intercepted.close())
    const kubeconfig = kubeconfigFor({ url, token: server.adminToken })
    return { client: new KubeClient({ baseURL: url, namespace: 'default' }), kubeconfig }
  },
}

async function start(host: string) {
  const cluster = await startCluster({ images })
  const { client, kubeconfig } = await hosts[host]!(cluster.kube)
  const pods = await client.kind('v1', 'Pod')
  await pods.create(podWith())
  await waitForCondition(pods, 'a', 'Ready')
  return { ...cluster, client, kubeconfig, pods }
}

describe.each(Object.keys(hosts))('clients of a cluster through %s', (host) => {
  it('read and follow logs', async () => {
    const { pods, step, clock } = await start(host)
    const lines = followPodLogs(pods, 'a')
    expect((await lines.next()).value).toBe('one 0')
    await step(10_000)
    expect((await lines.next()).value).toBe('twö 0')
    for (const options of [{ tailLines: 1 }, { sinceSeconds: 5 }, { sinceTime: new Date(clock.now() - 5000) }]) {
      expect(await podLogs(pods, 'a', options)).toBe('twö 0\n')
    }
    expect(await podLogs(pods, 'a', { limitBytes: 2 })).toBe('on')
    expect(await podLogs(pods, 'a', { timestamps: true })).toMatch(/^\d{4}-\S+\.\d{9}Z one 0\n/)
    await expect(podLogs(pods, 'a', { previous: true })).rejects.toThrow('previous terminated container "main"')
    await step(10_000)
    expect((await lines.next()).done).toBe(true)
    expect(await podLogs(pods, 'a', { previous: true })).toBe('one 0\ntwö 0\n')
  })

  it('run commands', async () => {
    const { pods } = await start(host)
    const result = await execInPod(pods, 'a', ['sh', '-c', 'cat; echo "a&b" >&2; exit 3'], { stdin: 'é' })
    expect(result).toEqual({ stdout: 'é', stderr: 'a&b\n', exitCode: 3 })
    expect((await execInPod(pods, 'a', ['sh', '-c', 'echo a >&2'], { tty: true })).stdout).toBe('a\r\n')
    expect((await execInPod(pods, 'a', ['no-such-command'])).exitCode).toBe(127)
    await expect(execInPod(pods, 'b', ['true'])).rejects.toMatchObject({ code: 404 })
  })

  it('run commands and forward ports with client-node', async () => {
    const config = new KubeConfig()
    config.loadFromString((await start(host)).kubeconfig)
    // Under this repository's export conditions, client-node's own require('ws') does not return the class.
    const sockets = new WebSocketHandler(config, (...args) => new WebSocket(...args))
    const [stdout, input, output] = [new PassThrough(), new PassThrough(), new PassThrough()]
    await new Exec(config, sockets).exec('default', 'a', 'main', ['echo', 'hi'], stdout, null, null, false)
    expect(await text(stdout)).toBe('hi\n')
    await new PortForward(config, true, sockets).portForward('default', 'a', [7], output, null, input)
    input.write('ping')
    await expect.poll(() => String(output.read())).toBe('ping')
  })
})

describe('a client from connect()', () => {
  it('waits for rollouts, and evicts pods within their budget', async () => {
    allowWarning('ImagePullBackOff')
    const { client, pods, api, settled, step } = await start('connect() over TLS')
    const selector = { matchLabels: { app: 'a' } }
    await api('poddisruptionbudgets').create({ metadata: { name: 'a' }, spec: { selector, minAvailable: 1 } })
    await settled()
    await expect(evictPod(pods, 'a')).rejects.toMatchObject({ code: 429 })

    const deployments = await client.kind('apps/v1', 'Deployment')
    const template = (image: string) => ({ metadata: { labels: selector.matchLabels }, spec: podWith({ image }).spec })
    await deployments.create({ metadata: { name: 'web' }, spec: { selector, template: template('idle') } })
    expect(await waitForRollout(deployments, 'web')).toMatchObject({ status: { availableReplicas: 1 } })
    await settled()
    await evictPod(pods, 'a')
    await waitForDeletion(pods, 'a')

    await deployments.patch('web', { spec: { template: template('missing'), progressDeadlineSeconds: 5 } }, 'merge')
    await step(7000)
    await expect(waitForRollout(deployments, 'web')).rejects.toThrow('progress deadline')
  })
})

describe('a proxied request whose client closes its side', () => {
  async function send(respond: () => Response | Promise<Response>) {
    const received = Promise.withResolvers<Request>()
    const { served } = await startPod((container) => {
      container.serve(80, (request) => {
        received.resolve(request)
        return respond()
      })
      return container.untilStopped()
    })
    const socket = createConnection(served.port, '127.0.0.1')
    socket.write(`GET ${POD}/proxy/ HTTP/1.1\r\nHost: localhost\r\n\r\n`)
    return { socket, request: await received.promise }
  }

  it.each([
    ['a quiet body', () => new Response(new ReadableStream())],
    ['no response yet', () => new Promise<never>(() => undefined)],
  ])('is cancelled if it has %s', async (_, respond) => {
    const { socket, request } = await send(respond)
    await text(socket.end())
    await expect.poll(() => request.signal.aborted).toBe(true)
  })

  it('still receives the response if the pod responds immediately', async () => {
    const response = Promise.withResolvers<Response>()
    const { socket } = await send(() => response.promise)
    expect(await text(socket.end(() => response.resolve(new Response('done'))))).toContain('done')
  })
})
