// connect() at the limits of a real kube-apiserver, over both protocols. `pnpm suite real-client` runs it.
import { randomBytes, randomUUID } from 'node:crypto'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { connect } from '../connect.ts'
import type { ConfigMap } from '../../../test/support/kube.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'

const server = process.env['KUBE_TLS_API']
const MAPS = '/api/v1/namespaces/kube-public/configmaps'

afterEach(() => void vi.unstubAllEnvs())

describe.runIf(server).each(['HTTP/2', 'HTTP/1.1'])('over %s', (protocol) => {
  function clientOf(options: Parameters<typeof connect>[0] = {}) {
    vi.stubEnv('DISABLE_HTTP2', protocol === 'HTTP/2' ? '' : '1')
    const kubeconfig = kubeconfigFile({ server, 'insecure-skip-tls-verify': true }, { token: 'oracle' })
    const kube = connect({ ...options, kubeconfig })
    return { kube, maps: kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'kube-public' }) }
  }

  it('receives the response to a write with more than 128 headers', async () => {
    // Each repeated variable causes a warning, and so does each of up to 100 unknown fields.
    const env = Array.from({ length: 100 }, () => ({ name: 'A' }))
    const unknown = Object.fromEntries(env.map((_, index) => [`f${index}`, 1]))
    const pod = { ...unknown, metadata: { name: 'a' }, spec: { containers: [{ name: 'c', image: 'i', env }] } }
    const { status, headers } = await clientOf().kube.fetch('/api/v1/namespaces/kube-public/pods?dryRun=All', {
      method: 'POST',
      freshRead: false,
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(pod),
    })
    expect(status).toBe(201)
    const warnings = headers.get('warning')!.match(/299 - /g)!
    expect(warnings.length + [...headers].length).toBeGreaterThan(128)
  })

  it.each([100_000, 900_000])('sends a URL of %i bytes as its first request', async (bytes) => {
    const labelSelector = `a in (${randomBytes(bytes / 2)
      .toString('hex')
      .replace(/.{60}/g, '$&,')}z)`
    expect(await clientOf().maps.list({ labelSelector }).all()).toHaveProperty('items', [])
  })

  it('sends 900 KB of headers, also in a WebSocket handshake', async () => {
    const headers = Array.from({ length: 900 }, (_, i): [string, string] => [
      `x-${i}`,
      randomBytes(500).toString('hex'),
    ])
    const { maps } = clientOf({ headers, watchTransport: 'websocket' })
    const { metadata } = await maps.create({ metadata: { name: randomUUID() } })
    const events = maps.watch({ fieldSelector: `metadata.name=${metadata.name}` })
    expect((await events.next()).value).toHaveProperty('type', 'ADDED')
    await events.return()
  })

  it('stores the largest object, and reports the refusal of a larger body', async () => {
    const { maps } = clientOf()
    const create = (bytes: number) => maps.create({ metadata: { name: randomUUID() }, data: { a: 'a'.repeat(bytes) } })
    const { metadata, data } = await create(2 ** 20)
    expect(data!['a']).toHaveLength(2 ** 20)
    await maps.delete(metadata.name!)
    for (const megabytes of [4, 8, 40]) await expect(create(megabytes * 2 ** 20)).rejects.toMatchObject({ code: 413 })
  })

  it("opens more watches at once than the server's stream limit", async () => {
    const { kube } = clientOf()
    const controller = new AbortController()
    onTestFinished(() => controller.abort())
    const query = { watch: true, fieldSelector: 'metadata.name=none' }
    const watch = () => kube.stream({ method: 'GET', path: MAPS, query }, { signal: controller.signal })
    expect(await Promise.all(Array.from({ length: 350 }, watch))).toHaveLength(350)
  })
})
