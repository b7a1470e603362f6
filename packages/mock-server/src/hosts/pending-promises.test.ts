// `vitest --detect-async-leaks` reports each promise that never settles, even if nothing refers to it.
import { createHook } from 'node:async_hooks'
import { once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { FreshReadSession, KubeClient } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { ws } from 'msw'
import { expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../index.ts'
import { setupKubeServer } from './msw.ts'

const MAPS = 'https://cluster.test/api/v1/namespaces/default/configmaps'
const MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }
const OWN_SOURCE = /packages.(client|core|mock-server).src/

/** Returns a function that lists the places where our code has since created a promise that is still pending. */
function trackPromises(): () => string[] {
  const pending = new Map<number, Error>()
  const hook = createHook({
    init(id, type) {
      if (type === 'PROMISE') pending.set(id, new Error('created'))
    },
    promiseResolve: (id) => void pending.delete(id),
  }).enable()
  onTestFinished(() => void hook.disable())
  return () => [...pending.values()].map(creatorOf).filter((at) => OWN_SOURCE.test(at) && !at.includes('.test.ts'))
}

/** The first frame below the hook that is not part of Node. */
function creatorOf({ stack = '' }: Error): string {
  const frames = stack.split('\n').slice(2)
  return frames.find((frame) => /\.m?[jt]s:/.test(frame)) ?? ''
}

async function callWebhook(server: KubeServer): Promise<void> {
  const webhook = {
    name: 'a.example.com',
    clientConfig: { url: 'https://hook.test' },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'], operations: ['CREATE'] }],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  }
  const kind = 'ValidatingWebhookConfiguration'
  await server.load({ ...MAP, apiVersion: 'admissionregistration.k8s.io/v1', kind, webhooks: [webhook] })
  const headers = { 'content-type': 'application/json' }
  const response = await server.fetch(MAPS, { method: 'POST', headers, body: JSON.stringify(MAP) })
  expect(await response.text()).toContain('failed calling webhook')
}

async function runShell(server: KubeServer): Promise<void> {
  const containers = [{ name: 'a', image: 'busybox', command: ['sh', '-c', 'echo a'] }]
  await server.load({ ...MAP, kind: 'Pod', spec: { restartPolicy: 'Never', containers } })
  await server.cluster.settled()
}

it.each<[string, KubeServerOptions, (server: KubeServer) => Promise<unknown>]>([
  ['a write', {}, (server) => server.load(MAP)],
  ['a request with a timeout', {}, (server) => server.fetch(`${MAPS}?timeout=60s`)],
  ['a webhook call', { webhooks: { 'https://hook.test': () => Promise.reject(new Error('down')) } }, callWebhook],
  ["a container's shell", { cluster: true }, runShell],
])('a closed server leaves no promise pending after %s', async (_, options, use) => {
  const pending = trackPromises()
  const server = createKubeServer(options)
  await use(server).finally(() => server.close())
  await setImmediate()
  expect(pending()).toEqual([])
})

it('a write that outlasts an outage leaves no promise pending', async () => {
  const pending = trackPromises()
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  const session = new FreshReadSession({ clock })
  const kube = new KubeClient({ baseURL: 'https://cluster.test', fetch: server.fetch, session })
  const end = server.control.outage()
  const write = kube.resource('v1', 'configmaps', { namespace: 'default' }).create(MAP)
  await clock.step(2000)
  await Promise.all([end(), clock.step(5000), write])
  await Promise.all([kube.close(), server.close()])
  await setImmediate()
  expect(pending()).toEqual([])
})

async function openAndClose(url: string): Promise<void> {
  const socket = new WebSocket(url)
  await once(socket, 'open')
  socket.close()
  await once(socket, 'close')
}

async function failInOutage(server: KubeServer): Promise<void> {
  server.control.outage()
  await expect(fetch(MAPS)).rejects.toThrow('fetch failed')
}

it.each<[string, (server: KubeServer) => Promise<unknown>]>([
  ['a WebSocket watch', () => once(new WebSocket(`${MAPS}?watch=true`), 'open')],
  ["a WebSocket of the test's own", () => openAndClose('wss://chat.test')],
  ['an outage', failInOutage],
])('a closed interception leaves no promise pending after %s', async (_, use) => {
  const pending = trackPromises()
  const server = await setupKubeServer({
    handlers: [ws.link('wss://chat.test').addEventListener('connection', () => {})],
  })
  await use(server).finally(() => server.close())
  await setImmediate()
  expect(pending()).toEqual([])
})
