import { createServer } from 'node:http'
import type { KubeObject } from '@freshread/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listenOnLoopback } from '../../../test/support/net/listen.ts'
import { crd } from '../../../test/support/objects.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../src/index.ts'
import { ask } from './requests.ts'

const SERVICE = { service: { namespace: 'ops', name: 'convert' } }
const widgets = (version: string): string => `/apis/example.com/${version}/namespaces/shop/widgets`
const widget = (version: string, spec: object): KubeObject => ({
  apiVersion: `example.com/${version}`,
  kind: 'Widget',
  metadata: { name: 'a', namespace: 'shop' },
  spec,
})

/** v1 is stored and has `size`. v2 is the preferred version, and has `width` instead. */
function widgetCrd(clientConfig: object = SERVICE): KubeObject {
  const version = (name: string, field: string) => {
    const spec = { type: 'object', properties: { [field]: { type: 'integer' } } }
    return { name, storage: name === 'v1', schema: { openAPIV3Schema: { type: 'object', properties: { spec } } } }
  }
  const base = crd('Widget', { versions: [version('v1', 'size'), version('v2', 'width')] })
  const conversion = { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } }
  return { ...base, spec: { ...base.spec, conversion } }
}

async function start(options: KubeServerOptions = {}, object: KubeObject = widgetCrd()): Promise<KubeServer> {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  await server.load([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }, object])
  return server
}

describe('a conversion webhook without a handler', () => {
  it.each(['', '?dryRun=All'])('fails a create%s through another version, and names the remedy', async (query) => {
    const server = await start()
    const { code, message } = await ask(server, 'POST', widgets('v2') + query, widget('v2', { width: 3 }))
    expect(code).toBe(500)
    expect(message).toContain('pass its handler in webhookHandlers["ops/convert"]')
    expect(await server.dump('widgets')).toEqual([])
  })

  it('fails a load through another version', async () => {
    await expect((await start()).load(widget('v2', { width: 3 }))).rejects.toThrow('webhookHandlers')
  })

  it.each(['GET', 'PATCH'])('fails a %s through another version, and keeps the stored fields', async (method) => {
    const server = await start()
    await ask(server, 'POST', widgets('v1'), widget('v1', { size: 3 }))
    const patch = method === 'PATCH' ? { metadata: { labels: { a: 'b' } } } : undefined
    expect((await ask(server, method, `${widgets('v2')}/a`, patch)).code).toBe(500)
    expect(await ask(server, 'GET', `${widgets('v1')}/a`)).toMatchObject({ spec: { size: 3 } })
  })

  it.each<[string, KubeServerOptions]>([
    ['/apis/apiextensions.k8s.io/v1/customresourcedefinitions/widgets.example.com', {}],
    ['/api/v1/namespaces/shop', { controllers: ['namespace'] }],
    ['/api/v1/namespaces/shop', { cluster: true }],
  ])('does not hold up the deletion of %s with %o', async (path, options) => {
    const server = await start(options)
    await ask(server, 'POST', widgets('v1'), widget('v1', { size: 3 }))
    await ask(server, 'DELETE', path)
    await expect.poll(async () => (await ask(server, 'GET', path)).code).toBe(404)
  })

  it("is skipped in chart mode, where a chart's webhook server cannot run", async () => {
    const server = await start({ cluster: { mode: 'chart' } })
    expect((await ask(server, 'POST', widgets('v2'), widget('v2', {}))).code).toBe(201)
  })
})

describe('a webhook with a URL', () => {
  /** Returns the URL of a server that counts connections, and breaks them. */
  async function standIn(): Promise<{ readonly url: string; readonly connections: () => number }> {
    let connections = 0
    const listener = createServer().on('connection', (socket) => {
      connections++
      socket.destroy()
    })
    const port = await listenOnLoopback(listener)
    onTestFinished(() => void listener.close())
    return { url: `https://127.0.0.1:${port}/hook`, connections: () => connections }
  }

  const configuration = (url: string, failurePolicy = 'Fail'): KubeObject => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'a' },
    webhooks: [
      {
        name: 'a.example.com',
        clientConfig: { url },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
        failurePolicy,
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
      },
    ],
  })
  const createMap = (server: KubeServer) =>
    ask(server, 'POST', '/api/v1/namespaces/shop/configmaps', { metadata: { name: 'a' } })
  const webhookHandlers = { 'ops/other': [] }

  it.each([
    ['Fail', { code: 500, message: expect.stringContaining('webhooks: {}') }],
    ['Ignore', { code: 201 }],
  ])('is not called with webhookHandlers alone, so that its policy %s applies', async (policy, expected) => {
    const { url, connections } = await standIn()
    expect(await createMap(await start({ webhookHandlers }, configuration(url, policy)))).toMatchObject(expected)
    expect(connections()).toBe(0)
  })

  it.each([{}, { webhookHandlers }])('is not called for a conversion with %o', async (options) => {
    const { url, connections } = await standIn()
    const server = await start(options, widgetCrd({ url }))
    expect((await ask(server, 'POST', widgets('v2'), widget('v2', {}))).message).toContain('webhooks: {}')
    expect(connections()).toBe(0)
  })

  it('is called with the option webhooks', async () => {
    const { url, connections } = await standIn()
    await createMap(await start({ webhookHandlers, webhooks: {} }, configuration(url)))
    expect(connections()).toBe(1)
  })
})
