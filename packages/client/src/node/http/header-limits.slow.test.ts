// A gateway that closes an HTTP/2 connection because of one large request, without announcing a limit, as nginx does.
import { type ServerHttp2Stream, type Settings, constants, createSecureServer } from 'node:http2'
import { KubeConfig } from '@kubernetes/client-node'
import { describe, expect, it, onTestFinished } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { makeKubeClient } from '../../client-node.ts'
import type { KubeClient } from '../../index.ts'
import { connect } from '../../node.ts'
import { POD, POD_LIST, instantSession } from '../../../test/support/stubs/recording-server.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const certificate = await makeCertificate(['127.0.0.1'])
const podsOf = (kube: KubeClient) => kube.resource('v1', 'pods', { namespace: 'default' })
const uuids = (count: number) =>
  Array.from({ length: count }, (_, index) => `123e4567-e89b-12d3-a456-${String(index).padStart(12, '0')}`)
const selectorOf = (count: number) => ({ labelSelector: `id in (${uuids(count).join(',')})` })

const clients: Record<string, (server: string) => KubeClient> = {
  'connect()': (server) => connect({ server, ca: certificate.cert, session: instantSession() }),
  'makeKubeClient()'(server) {
    const config = new KubeConfig()
    config.loadFromClusterAndUser({ name: 'c', server, skipTLSVerify: true }, { name: 'u' })
    return makeKubeClient(config, { session: instantSession() })
  },
}

describe.each(Object.keys(clients))('with %s', (name) => {
  async function setUp(settings: Settings = {}) {
    const counts = { connections: 0, refused: 0 }
    const watches: { write(text: string): void }[] = []
    const server = createSecureServer({ ...certificate, settings, maxHeaderListPairs: 2000 })
    server.on('session', () => counts.connections++)
    server.on('stream', (stream: ServerHttp2Stream, headers) => {
      stream.on('error', () => {})
      const sizes = Object.values(headers).map((value) => String(value).length)
      if (Math.max(...sizes) > (settings.maxHeaderListSize ?? 8192)) {
        counts.refused++
        const session = stream.session!
        session.goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM)
        return void setImmediate(() => session.destroy())
      }
      stream.respond({ ':status': 200, 'content-type': 'application/json' })
      if (headers[':path']!.includes('watch')) watches.push(stream)
      else stream.end(JSON.stringify(POD_LIST))
    })
    const kube = clients[name]!(`https://127.0.0.1:${await listenOnLoopback(server)}`)
    onTestFinished(() => kube.close().then(() => void server.close()))

    const opened = Promise.withResolvers<void>()
    const next = podsOf(kube).watch({ onOpen: opened.resolve }).next()
    next.catch(() => {})
    await opened.promise
    const nextEvent = async () => {
      watches[0]!.write(`${JSON.stringify({ type: 'ADDED', object: POD })}\n`)
      return (await next).value
    }
    return { kube, counts, nextEvent }
  }

  it.each<[string, (kube: KubeClient) => Promise<unknown>]>([
    ['list', (kube) => podsOf(kube).list(selectorOf(300)).all()],
    ['watch', (kube) => podsOf(kube).watch(selectorOf(300)).next()],
    ['write', (kube) => podsOf(kube).deleteCollection(selectorOf(300))],
    ['token', (kube) => podsOf(kube.with({ token: 't'.repeat(9000) })).get('a')],
    ['list of groups', (kube) => podsOf(kube.with({ impersonate: { user: 'u', groups: uuids(300) } })).get('a')],
  ])("an oversized %s fails once, and another caller's watch continues", async (_, call) => {
    const { kube, counts, nextEvent } = await setUp()
    await expect(call(kube)).rejects.toMatchObject({ code: 'HEADERS_TOO_LARGE' })
    expect(counts.refused).toBe(1)
    expect(await nextEvent()).toHaveProperty('type', 'ADDED')
  })

  it('of concurrent writes, only the oversized ones fail', async () => {
    const { kube } = await setUp()
    const counts = [300, 1, 150, 400, 150, 1, 300, 1]
    const results = await Promise.allSettled(counts.map((count) => podsOf(kube).deleteCollection(selectorOf(count))))
    expect(results.map(({ status }) => status)).toEqual(counts.map((count) => (count < 300 ? 'fulfilled' : 'rejected')))
  })

  it('requests with a large token share a connection once the gateway has accepted one', async () => {
    const { kube, counts } = await setUp()
    const pods = podsOf(kube.with({ token: 't'.repeat(6000) }))
    await pods.delete('a')
    await Promise.all(uuids(20).map((name) => pods.delete(name)))
    expect(counts.connections).toBe(2)
  })

  it('a large request needs no connection of its own if the server announces its limit', async () => {
    const { kube, counts } = await setUp({ maxHeaderListSize: 60_000 })
    await podsOf(kube).list(selectorOf(300)).all()
    expect(counts.connections).toBe(1)
  })
})
