// A client's limits also hold for the HTTP library to which it lends its connection.
import { PassThrough, Readable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { text } from 'node:stream/consumers'
import { type AxiosRequestConfig, create } from 'axios'
import { describe, expect, it } from 'vitest'
import { settle } from '../../../../test/support/clusters/cluster.ts'
import { POD, PODS, POD_LIST } from '../../../../test/support/stubs/recording-server.ts'
import { stubClient } from '../../../../test/support/stubs/stub-client.ts'
import { attachFreshRead } from '../../../adapters/axios/axios.ts'
import type { KubeClient } from '../../kube-client.ts'

const JSON_TYPE = { 'content-type': 'application/json' }
const LIST = `${JSON.stringify(POD_LIST)}\n`
const json = (body: BodyInit) => new Response(body, { headers: JSON_TYPE })

function axiosOf(kube: KubeClient) {
  const http = create()
  attachFreshRead(http, kube)
  return http
}

describe('maxResponseBytes', () => {
  const start = () => axiosOf(stubClient(() => json(LIST), { maxResponseBytes: LIST.length - 1 }).kube)

  it.each<AxiosRequestConfig>([
    { url: PODS },
    { url: `${PODS}/a/log`, responseType: 'arraybuffer' },
    { url: PODS, method: 'post', data: POD },
    { url: '/metrics', freshRead: false, maxContentLength: Infinity },
  ])("limits axios's request %j", async (config) => {
    await expect(start().request(config)).rejects.toThrow('that "maxResponseBytes" sets')
  })

  it.each([PODS, `${PODS}/a/log`])("does not limit axios's stream of %s", async (url) => {
    expect(await text((await start().get(url, { responseType: 'stream' })).data)).toBe(LIST)
  })
})

describe('an endless upload', () => {
  const PROXY = `${PODS}/a/proxy/upload`
  const post = (body: unknown) => ({ method: 'POST', body, duplex: 'half' }) as RequestInit
  const web = (source: Readable) => Readable.toWeb(source)
  type Send = (kube: KubeClient, source: Readable) => Promise<unknown>

  it.each<[string, Send]>([
    ['exceeds maxBodyLength', (kube, source) => axiosOf(kube).post(PROXY, source, { maxBodyLength: 100 })],
    ["reaches axios's timeout", (kube, source) => axiosOf(kube).post(PROXY, source, { timeout: 1 })],
    ['times out in axios', (kube, source) => axiosOf(kube).post(PROXY, source, { freshRead: { timeoutMs: 500 } })],
    ['times out in fetch', (kube, source) => kube.fetch(PROXY, { ...post(source), freshRead: { timeoutMs: 500 } })],
    [
      'times out in a Request',
      (kube, source) =>
        kube.fetch(new Request(kube.baseURL + PROXY, post(web(source))), { freshRead: { timeoutMs: 500 } }),
    ],
    ['is closed', (kube, source) => Promise.all([kube.fetch(PROXY, post(web(source))), kube.close()])],
    ['is refused', (kube, source) => kube.fetch('https://other/upload', post(source))],
  ])('is not read further once its call %s', async (_, send) => {
    const { kube, clock, requests } = stubClient(() => Response.json(POD))
    async function* endless() {
      for (;;) yield await setImmediate(new Uint8Array(64))
    }
    const source = Readable.from(endless(), { objectMode: false }).on('error', () => {})
    try {
      await expect(settle(clock, send(kube, source))).rejects.toThrow(/./)
      await expect.poll(() => source.destroyed).toBe(true)
      expect(requests).toEqual([])
    } finally {
      source.destroy()
    }
  })
})

it.each([
  ['Node', () => new PassThrough().end('{}')],
  ['web', () => new Blob(['{}']).stream()],
])('kube.fetch refuses a %s stream that has been read', async (_, createStream) => {
  const { kube, requests } = stubClient(() => Response.json(POD))
  const body = createStream()
  await text(body as never)
  await expect(kube.fetch(PODS, { method: 'POST', body: body as BodyInit })).rejects.toThrow('has already been read')
  expect(requests).toEqual([])
})

describe('a list through kube.fetch with a short deadline', () => {
  const freshRead = { timeoutMs: 5000 }
  const begun = (end: (controller: ReadableStreamDefaultController) => void) =>
    json(new ReadableStream({ start: (controller) => controller.enqueue(Buffer.from('{"kind"')), pull: end }))

  it('times out if its body stalls', async () => {
    const { kube, clock } = stubClient(() => begun(() => {}))
    await expect(settle(clock, kube.fetch(PODS, { freshRead }))).rejects.toThrow('Timed out after 5000 ms')
  })

  it('is retried if its body breaks', async () => {
    const responses = [begun((controller) => controller.error(new TypeError('terminated'))), json(LIST)]
    const { kube, clock } = stubClient(() => responses.shift()!)
    expect(await (await settle(clock, kube.fetch(PODS, { freshRead }))).text()).toBe(LIST)
  })

  it("is streamed with fallback: 'unpin'", async () => {
    const { kube } = stubClient(() => begun(() => {}))
    const response = await kube.fetch(PODS, { freshRead: { ...freshRead, fallback: 'unpin' } })
    expect(response.status).toBe(200)
    await response.body!.cancel()
  })
})

it("the client's timeoutMs ends a watch that axios streams, if no response begins", async () => {
  const { kube, clock } = stubClient(() => new Promise(() => {}), { timeoutMs: 5000 })
  const opening = axiosOf(kube).get(`${PODS}?watch=1`, { responseType: 'stream' })
  await expect(settle(clock, opening)).rejects.toMatchObject({ code: 'ECONNABORTED' })
})

it("the client's timeoutMs does not end that watch once it has begun", async () => {
  const events = new PassThrough()
  const { kube, clock } = stubClient(() => json(Readable.toWeb(events) as ReadableStream), { timeoutMs: 5000 })
  const { data } = await axiosOf(kube).get(`${PODS}?watch=1`, { responseType: 'stream' })
  await clock.step(60_000)
  events.end('{}\n')
  expect(await text(data)).toBe('{}\n')
})

it.each<[string, (kube: KubeClient) => Promise<unknown>, object]>([
  ['kube.fetch', (kube) => kube.fetch(PODS, { referrerPolicy: 'no-referrer' }), { referrerPolicy: 'no-referrer' }],
  [
    'a Request',
    (kube) => kube.fetch(new Request(kube.baseURL + PODS, { referrerPolicy: 'origin' })),
    { referrerPolicy: 'origin' },
  ],
  [
    "axios's fetch adapter",
    (kube) =>
      axiosOf(kube).get(PODS, { adapter: 'fetch', withCredentials: false, fetchOptions: { referrerPolicy: 'origin' } }),
    { credentials: 'omit', referrerPolicy: 'origin' },
  ],
  ['XHR', (kube) => axiosOf(kube).get(PODS, { withCredentials: false }), { credentials: 'same-origin' }],
])('the options of %s for referrers and cookies reach the transport', async (_, send, expected) => {
  const { kube, requests } = stubClient(() => json(LIST))
  await send(kube)
  expect(requests).toMatchObject([expected])
})

it('a cache plugin that was set up before attaching causes no warning', async () => {
  const { kube, warnings } = stubClient(() => json(LIST))
  const http = create()
  const cached = { data: 'cached', status: 200, statusText: 'OK', headers: {} }
  http.interceptors.request.use((config) => Object.assign(config, { adapter: async () => ({ ...cached, config }) }))
  attachFreshRead(http, kube)
  expect(await http.get(PODS)).toMatchObject({ data: 'cached' })
  expect(warnings).toEqual([])
})

it("the error for a generated client's own host names kube.baseURL", async () => {
  const { kube } = stubClient(() => json(LIST))
  await expect(kube.fetch(`http://localhost${PODS}`)).rejects.toThrow('Give a generated client kube.baseURL')
})
