import { Readable } from 'node:stream'
import { FakeClock } from '@freshread/core/testing'
import axios from 'axios'
import { describe, expect, it } from 'vitest'
import { settle } from '../../../../test/support/clusters/cluster.ts'
import { delay } from '../../../lib/clock.ts'
import { FreshReadSession } from '../../../session/fresh-read-session.ts'
import { podLogs } from '../../../workloads/logs/pod-logs.ts'
import { KubeClient, type KubeClientOptions } from '../../kube-client.ts'

const POD = '/api/v1/namespaces/default/pods/a'

const TRANSPORTS = {
  fetch: (open) => ({ fetch: async () => new Response(Readable.toWeb(await open()) as ReadableStream) }),
  axios: (open) => ({
    axios: axios.create({
      adapter: async (config) => ({ status: 200, statusText: 'OK', headers: {}, config, data: await open() }),
    }),
  }),
} satisfies Record<string, (open: () => Promise<Readable>) => KubeClientOptions>

/** The headers and each of two chunks arrive after a pause, which is 100 s by default. */
function start(transport: keyof typeof TRANSPORTS, options: KubeClientOptions = {}, lastPauseMs = 100_000) {
  const clock = new FakeClock()
  async function* chunks(): AsyncGenerator<Buffer> {
    yield delay(clock, 100_000).then(() => Buffer.from('{'))
    yield delay(clock, lastPauseMs).then(() => Buffer.from('}'))
  }
  const http = TRANSPORTS[transport](() => delay(clock, 100_000).then(() => Readable.from(chunks())))
  const session = new FreshReadSession({ clock, warn: () => {} })
  return { clock, kube: new KubeClient({ baseURL: 'http://kube.test', session, ...http, ...options }) }
}

type Call = (kube: KubeClient, options?: { timeoutMs: number }) => Promise<unknown>

describe.each<[string, Call, unknown]>([
  ['podLogs', (kube, options) => podLogs(kube.resource('v1', 'pods', { namespace: 'default' }), 'a', options), '{}'],
  ['a GET of log', (kube, options) => kube.request({ method: 'GET', path: `${POD}/log` }, options), {}],
  ['a GET of proxy', (kube, options) => kube.request({ method: 'GET', path: `${POD}/proxy/x` }, options), {}],
  ['a POST to proxy', (kube, options) => kube.request({ method: 'POST', path: `${POD}/proxy/x` }, options), {}],
])('%s', (_, call, result) => {
  it.each(['fetch', 'axios'] as const)('continues while data arrives over %s', async (transport) => {
    const { kube, clock } = start(transport)
    expect(await settle(clock, call(kube))).toEqual(result)
  })

  it('times out two minutes after the last data', async () => {
    const { kube, clock } = start('fetch', {}, Infinity)
    const startedAt = clock.now()
    await expect(settle(clock, call(kube))).rejects.toThrow('Timed out after 120000 ms')
    expect((clock.now() - startedAt) / 1000).toBeCloseTo(320, -1)
  })

  it.each([
    ['client', { timeoutMs: 120_000 }, undefined],
    ['call', undefined, { timeoutMs: 120_000 }],
  ])("is limited as a whole by the %s's timeoutMs", async (_owner, ofClient, ofCall) => {
    const { kube, clock } = start('fetch', ofClient)
    await expect(settle(clock, call(kube, ofCall))).rejects.toThrow('Timed out after 120000 ms')
  })
})

it('limits other requests as a whole, even for an object named log', async () => {
  const { kube, clock } = start('fetch')
  const pod = kube.resource('v1', 'pods', { namespace: 'default' }).get('log')
  await expect(settle(clock, pod)).rejects.toThrow('Timed out after 120000 ms')
})
