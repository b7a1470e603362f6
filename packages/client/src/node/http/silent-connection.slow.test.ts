import { once } from 'node:events'
import { type Http2ServerResponse, createSecureServer } from 'node:http2'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { FakeClock } from '@freshread/core/testing'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { makeCertificate } from '../../../../mock-server/src/hosts/node/certificate.ts'
import { type Lease, LeaderElector } from '../../controller/election/leader-election.ts'
import { connect } from '../connect.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { kubeconfigFile } from '../../../test/support/kubeconfig-file.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'
import { listenOnLoopback } from '../../../../../test/support/net/listen.ts'

const certificate = await makeCertificate(['127.0.0.1'])

afterEach(() => void vi.useRealTimers())

/** A server that stores one Lease, and keeps every other request open. */
async function start(settings = {}) {
  let lease = ''
  const hooks = { respond: (response: Http2ServerResponse): unknown => response.end(lease) }
  const server = createSecureServer({ ...certificate, settings }, async (request, response) => {
    if (request.url.includes('watch')) return void response.write('\n')
    if (!request.url.includes('leases')) return
    lease = (await text(request)) || lease
    hooks.respond(response.writeHead(lease ? 200 : 404))
  })
  const relay = await startRelay(await listenOnLoopback(server))
  onTestFinished(() => {
    relay.close()
    server.close()
  })
  const cluster = { server: `https://127.0.0.1:${relay.port}`, 'certificate-authority-data': btoa(certificate.cert) }
  const clock = new FakeClock()
  const session = new FreshReadSession({ clock })
  const kube = connect({ kubeconfig: kubeconfigFile(cluster, { token: 't' }), session })
  const watch = () => kube.stream({ method: 'GET', path: '/open', query: { watch: true } })
  return { kube, clock, server, relay, hooks, watch }
}

it.each([
  ['before a renewal', 0],
  ['in the middle of a response', 0],
  ['before a renewal', 4],
])('keeps the lease if every connection goes silent %s, beside %i watches', async (moment, watches) => {
  const { kube, clock, relay, hooks, watch } = await start({ maxConcurrentStreams: 2 })
  const streams = await Promise.all(Array.from({ length: watches }, watch))
  // Each of the connections then has room for a renewal.
  for (const stream of streams.filter((_, index) => index % 2)) await (stream as ReadableStream).cancel()
  const leases = kube.resource<Lease>('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const elector = new LeaderElector(leases, { name: 'l', identity: 'a' })
  const stop = new AbortController()
  const leading = await new Promise<AbortSignal>((resolve) => {
    void elector.run((signal) => (resolve(signal), once(signal, 'abort')), { signal: stop.signal })
  })
  onTestFinished(() => stop.abort())

  const { respond } = hooks
  const silenced = new Promise((resolve) => {
    if (moment === 'before a renewal') return resolve(relay.dropTraffic())
    hooks.respond = (response) => {
      hooks.respond = respond
      response.write('{', () => response.stream.session!.ping(() => resolve(void relay.dropTraffic())))
    }
  })
  await clock.step(2000)
  await silenced
  const opened = relay.connections.length
  const requests = vi.spyOn(leases.client, 'request')
  await clock.step(5000)
  // The elector reads the Lease, and then writes it.
  await requests.mock.results[0]!.value
  await setImmediate()
  await requests.mock.results[1]!.value
  await setImmediate()
  // This is beyond the end of the term that began before the silence.
  await clock.step(6000)
  expect([leading.aborted, elector.isLeader, relay.connections.length]).toEqual([false, true, opened + 1])
})

it('keeps using a live connection after requests are aborted', async () => {
  const { kube, server, relay } = await start()
  for (let round = 0; round < 5; round++) {
    const controller = new AbortController()
    const request = kube.request({ method: 'GET', path: '/slow' }, { signal: controller.signal })
    await once(server, 'request')
    controller.abort('reason')
    await expect(request).rejects.toBe('reason')
  }
  expect(relay.connections).toHaveLength(1)
})

it('fails the watches of a silent connection 12 seconds after a request is abandoned', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const { kube, clock, relay, watch } = await start()
  const events = text((await watch()) as ReadableStream)
  const dropped = relay.dropTraffic()
  const request = kube.request({ method: 'GET', path: '/slow' }, { timeoutMs: 5000 }).catch(String)
  await dropped
  await clock.step(5000)
  expect(await request).toContain('Timed out')
  vi.advanceTimersByTime(12_000)
  await expect(events).rejects.toThrow('no reply to an HTTP/2 ping')
})
