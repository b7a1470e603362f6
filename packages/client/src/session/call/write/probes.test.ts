import { describe, expect, it } from 'vitest'
import { GATE, GENERATED, startLagging } from '../../../../test/support/clusters/lagging-cluster.ts'
import { LIST, OBJECT, setup, write } from '../../../../test/support/stubs/scripted-session.ts'
import { type Scripted, configMap } from '../../../../test/support/stubs/scripted.ts'

const HANGS = { after: 3_600_000 }
const EXPIRED = { status: 410, body: { kind: 'Status', reason: 'Expired' } }
const listAt = (resourceVersion: string) => ({ body: { metadata: { resourceVersion }, items: [] } })
const EXACT = 'resourceVersion=1&resourceVersionMatch=Exact&fieldSelector=metadata.name=freshread-probe'

/** Starts a write while a get is late. Every get hangs, and the probe's list gets `response`. */
async function holdWrite(response: Scripted, url = LIST, init: RequestInit = write) {
  const respond = ({ pathname, searchParams }: URL): Scripted => {
    if (searchParams.has('resourceVersionMatch')) return response
    if (searchParams.has('timeout')) return { status: 504, body: { kind: 'Status', reason: 'Timeout' } }
    return pathname.endsWith('/configmaps') ? configMap('new', '7') : HANGS
  }
  const context = setup(
    Array.from({ length: 200 }, () => respond),
    { warn() {} },
  )
  const { fetch, clock, queries, times } = context
  void fetch(OBJECT)
  await clock.step(1500)
  void fetch(url, init)
  const sentAt = (pattern: RegExp) => times().filter((_, index) => pattern.test(queries()[index]!))
  return { ...context, sentAt }
}

describe('the list that follows a silent probe', () => {
  it.each([
    ['a 200 at the first version', listAt('1')],
    ['a 410 for a compacted version', EXPIRED],
  ])('releases the held write if it gets %s', async (_, response) => {
    const { clock, sentAt } = await holdWrite(response)
    await clock.step(1000)
    expect(sentAt(/^POST/)).toEqual([1750])
  })

  it.each([
    ["the cache's version", listAt('9')],
    ['a page of a web server', { body: '<html>' }],
    ["a gateway's 410", { status: 410, body: 'Gone' }],
    ['a 403', { status: 403, body: { kind: 'Status', reason: 'Forbidden' } }],
    ['a 404', { status: 404, body: { kind: 'Status', details: { name: 'freshread-probe' } } }],
  ])('keeps the write held if it gets %s, and is not sent again', async (_, response) => {
    const { clock, sentAt } = await holdWrite(response)
    await clock.step(10_000)
    expect(sentAt(/^POST/)).toEqual([])
    expect(sentAt(/Exact/)).toEqual([1750])
  })

  it.each([
    ['a 503', { status: 503 }, [1750, 3750, 5750, 7750]],
    ['a 429, once its Retry-After has passed', { status: 429, headers: { 'retry-after': '3' } }, [1750, 5750]],
  ])('is sent again after %s', async (_, response, expected) => {
    const { clock, sentAt } = await holdWrite(response)
    await clock.step(7000)
    expect(sentAt(/Exact/)).toEqual(expected)
  })

  it('releases the write even if another request has failed since the list was sent', async () => {
    const { clock, fetch, sentAt } = await holdWrite({ ...EXPIRED, after: 100 })
    await clock.step(300)
    void fetch(`${LIST}?timeout=500ms`, { freshRead: { maxWaitMs: 0 } })
    await clock.step(700)
    expect(sentAt(/^POST/)).toEqual([1850])
  })

  it('is sent once for each probe while the server is silent', async () => {
    const { clock, sentAt } = await holdWrite(HANGS)
    await clock.step(5000)
    expect(sentAt(/^$/)).toEqual([0, 1500, 3500, 5500])
    expect(sentAt(/Exact/)).toEqual([1750, 3750, 5750])
  })

  it('emits no event, and sets no pin', async () => {
    const { clock, session } = await holdWrite(listAt('1'))
    const methods: string[] = []
    const pins: unknown[] = []
    session.on('response', ({ method }) => methods.push(method))
    session.on('pin', ({ resourceVersion }) => pins.push(resourceVersion))
    await clock.step(1000)
    expect(methods).toEqual(['POST'])
    expect(pins).toEqual(['7'])
  })

  it("keeps a gateway's parameter, but not the page or the selector of a collection delete", async () => {
    const url = `${LIST}?continue=token&cluster=a&fieldSelector=metadata.name%3Da`
    const { clock, queries } = await holdWrite(EXPIRED, url, { method: 'DELETE' })
    await clock.step(1000)
    expect(queries()).toContain(`?cluster=a&${EXACT}`)
  })
})

it('sends no list if the probe gets a response in time', async () => {
  const absent = { status: 404, body: { kind: 'Status', details: { name: 'freshread-probe' } }, after: 249 }
  const { fetch, clock, queries } = setup([HANGS, absent, configMap('new', '7')])
  void fetch(OBJECT)
  await clock.step(1500)
  await Promise.all([fetch(LIST, write), clock.step(1000)])
  expect(queries()).toEqual(['', '', 'POST '])
})

it("does not accept another request's 410 as proof that storage is up", async () => {
  const { fetch, clock, queries } = setup([{ status: 502 }, EXPIRED, HANGS])
  await fetch(LIST, write)
  await fetch(OBJECT)
  void fetch(LIST, write)
  await clock.step(100)
  expect(queries()).toEqual(['POST ', '', ''])
})

it.each([
  ['without', {}],
  ['with', GATE],
])('a frozen cache of Kubernetes 1.38 %s the gate holds a create for 250 ms', async (_, gate) => {
  const { server, clock, maps, others, timed, warnings } = await startLagging(0, {
    server: { emulatedVersion: '1.38', ...gate },
  })
  server.control.freeze()
  await timed(others.create({ metadata: { name: 'polled' } }))
  maps.get('polled').catch(() => {})
  await clock.step(1500)
  expect(await timed(maps.create(GENERATED, { timeoutMs: 2000 }))).toEqual({ value: expect.anything(), ms: 250 })
  expect(warnings).toEqual([])
})
