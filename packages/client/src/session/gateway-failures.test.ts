import { create } from 'axios'
import { describe, expect, it } from 'vitest'
import { LIST, OBJECT, after, setup, write } from '../../test/support/stubs/scripted-session.ts'
import { type Scripted, configMap, configMapList } from '../../test/support/stubs/scripted.ts'
import { POD, PODS, POD_LIST, reply } from '../../test/support/stubs/recording-server.ts'
import { connected } from '../../test/support/connected.ts'
import { attachFreshRead } from '../adapters/axios/axios.ts'
import { mayHaveBeenApplied } from '../failures/write-outcome.ts'

const BARE: Scripted = { status: 429, body: 'rate limited' }
const ROOT = 'https://h:6443'

describe("a gateway's 429 without Retry-After", () => {
  it.each([
    ['POST', LIST],
    ['PUT', `${OBJECT}/status`],
    ['PATCH', OBJECT],
    ['DELETE', OBJECT],
  ])('is retried for %s %s, with the backoff of reads', async (method, url) => {
    const { fetch, clock, times } = setup([BARE, BARE, configMap('a', '7')])
    expect((await after(clock, 1500, fetch(url, { ...write, method }))).status).toBe(200)
    expect(times()).toEqual([0, 500, 1500])
  })

  it('ends after ten retries, without doubt', async () => {
    const { fetch, clock, times } = setup(Array.from({ length: 12 }, () => BARE))
    expect(mayHaveBeenApplied(await after(clock, 120_000, fetch(LIST, write)))).toBe(false)
    expect(times()).toHaveLength(11)
  })

  it.each<[string, string, string, Scripted, object?]>([
    ['a Status', 'POST', LIST, { status: 429, body: { kind: 'Status' } }],
    ['an Audit-Id', 'POST', LIST, { ...BARE, headers: { 'audit-id': '1' } }],
    ['an eviction', 'POST', `${ROOT}${PODS}/a/eviction`, BARE],
    ['a collection delete', 'DELETE', LIST, BARE],
    ['a proxied application', 'POST', `${ROOT}${PODS}/a/proxy/orders`, BARE],
    ["an application's route", 'POST', `${ROOT}/api/v1/orders`, BARE],
    ['maxWaitMs: 0', 'POST', LIST, BARE, { maxWaitMs: 0 }],
  ])('is final with %s', async (_, method, url, response, freshRead = {}) => {
    const { fetch, clock, times } = setup([response])
    expect((await after(clock, 0, fetch(url, { ...write, method, freshRead }))).status).toBe(429)
    expect(times()).toEqual([0])
  })
})

describe.each([520, 521, 522, 523, 524, 530])("a gateway's %i", (status) => {
  it('is an outage for a read', async () => {
    const { fetch, clock } = setup([...Array.from({ length: 20 }, () => ({ status })), configMapList('7')], {
      warn() {},
    })
    expect((await after(clock, 30_000, fetch(LIST))).status).toBe(200)
  })

  it('leaves a write in doubt', async () => {
    const { fetch, clock, times } = setup([{ status }])
    expect(mayHaveBeenApplied(await after(clock, 0, fetch(LIST, write)))).toBe(true)
    expect(times()).toEqual([0])
  })
})

describe('JSON that a gateway has ended halfway', () => {
  const HALF = JSON.stringify(POD_LIST).slice(0, 50)

  async function start(body: string, headers = {}) {
    const server = await connected()
    server.replies.push(reply(200, body, headers))
    const own = create({ baseURL: server.url, proxy: false })
    attachFreshRead(own, server.kube.session)
    const lent = create()
    attachFreshRead(lent, server.kube)
    return { ...server, own, lent }
  }

  type Read = (scene: Awaited<ReturnType<typeof start>>, path: string) => Promise<unknown>

  describe.each<[string, Read]>([
    ['axios', async ({ own }, path) => (await own.get(path)).data],
    [
      "axios with fallback: 'unpin'",
      async ({ own }, path) => (await own.get(path, { freshRead: { fallback: 'unpin' } })).data,
    ],
    [
      'axios as bytes',
      async ({ own }, path) => JSON.parse((await own.get(path, { responseType: 'arraybuffer' })).data),
    ],
    ['axios through a client', async ({ lent }, path) => (await lent.get(path)).data],
    ['session.fetch', async ({ kube, url }, path) => (await kube.session.fetch(url + path)).json()],
    ['kube.fetch', async ({ kube }, path) => (await kube.fetch(path)).json()],
  ])('through %s', (_, read) => {
    it.each([
      [PODS, POD_LIST],
      [`${PODS}/a`, POD],
    ])('is read again for %s', async (path, whole) => {
      expect(await read(await start(HALF), path)).toEqual(whole)
    })
  })

  it('fails like a broken connection if it lasts', async () => {
    const { own } = await start(HALF)
    const call = own.get(PODS, { freshRead: { maxWaitMs: 0 } })
    await expect(call).rejects.toMatchObject({ isAxiosError: true, code: 'ECONNRESET' })
  })

  it.each([
    ['white space after its end', PODS, `{"items":[]}${'\n'.repeat(100)}`, {}],
    ['another type', PODS, HALF, { 'content-type': 'application/yaml' }],
    ['a log', `${PODS}/a/log`, HALF, {}],
    ['a proxied application', `${PODS}/a/proxy/b`, HALF, {}],
    ["an application's route", '/api/v1/users', HALF, {}],
  ])('is not assumed for %s', async (_, path, body, headers) => {
    const { own, requests } = await start(body, headers)
    await own.get(path)
    expect(requests).toHaveLength(1)
  })
})

describe('a 415', () => {
  const patch = (type: string) => ({ method: 'PATCH', body: '{}', headers: { 'content-type': type } })

  it('of a PATCH without a patch type warns once, and names the types', async () => {
    const warnings: string[] = []
    const { fetch } = setup([{ status: 415 }, { status: 415 }], { warn: (text) => warnings.push(text) })
    for (const name of 'ab') expect((await fetch(`${LIST}/${name}`, patch('application/json'))).status).toBe(415)
    expect(warnings).toEqual([expect.stringMatching(/merge-patch\+json.*json-patch\+json/)])
  })

  it.each([
    [OBJECT, 'application/strategic-merge-patch+json'],
    [`${ROOT}/api/v1/users/a`, 'application/json'],
    [`${ROOT}${PODS}/a/proxy/b`, 'application/json'],
  ])('of %s as %s does not warn', async (url, type) => {
    const warnings: string[] = []
    await setup([{ status: 415 }], { warn: (text) => warnings.push(text) }).fetch(url, patch(type))
    expect(warnings).toEqual([])
  })
})
