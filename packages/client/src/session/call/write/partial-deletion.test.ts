import axios from 'axios'
import axiosRetry from 'axios-retry'
import { describe, expect, it } from 'vitest'
import { GATE, startLagging } from '../../../../test/support/clusters/lagging-cluster.ts'
import { BASE, LIST, OBJECT, after, setup } from '../../../../test/support/stubs/scripted-session.ts'
import { attachFreshRead } from '../../../adapters/axios/axios.ts'
import { FreshReadSession, mayHaveBeenApplied } from '../../../index.ts'

const PODS = `${BASE}/api/v1/namespaces/default/pods`
const headers = { 'retry-after': '1' }
const LAG = {
  status: 429,
  headers,
  body: { kind: 'Status', message: 'Timeout: Too large resource version: 9, current: 7' },
}
const THROTTLED = { status: 429, headers, body: { kind: 'Status', message: 'Too many requests' } }
const CONFLICT = { status: 409, body: { kind: 'Status', reason: 'Conflict' } }
const BUDGET = {
  status: 429,
  body: { kind: 'Status', message: "Cannot evict pod as it would violate the pod's disruption budget." },
}

describe.each([
  ['a collection delete', 'DELETE', PODS],
  ["a pod's delete", 'DELETE', `${PODS}/a`],
  ['an eviction', 'POST', `${PODS}/a/eviction`],
])('%s', (_, method, url) => {
  it("is retried after a lagging cache's 429", async () => {
    const { fetch, clock } = setup([LAG, { body: {} }])
    expect((await after(clock, 60_000, fetch(url, { method }))).status).toBe(200)
  })

  it.each([
    ["a lagging cache's 429", true, [LAG]],
    ['a 429 in protobuf', true, [{ status: 429, headers: { 'content-type': 'application/vnd.kubernetes.protobuf' } }]],
    ["throttling's 429", false, [THROTTLED]],
  ])('that ends in %s may have been applied: %s', async (_name, expected, script) => {
    const { fetch, clock } = setup(script, { maxWaitMs: 0 })
    expect(mayHaveBeenApplied(await after(clock, 60_000, fetch(url, { method })))).toBe(expected)
  })

  it.each([
    ['a 409', CONFLICT],
    ["a disruption budget's 429", BUDGET],
  ])("may have been applied if %s follows a lagging cache's 429", async (_name, last) => {
    const { fetch, clock } = setup([LAG, last])
    expect(mayHaveBeenApplied(await after(clock, 60_000, fetch(url, { method })))).toBe(true)
  })

  it.each([
    ["a lagging cache's 429", '', [LAG]],
    ["a disruption budget's 429 after it", '', [LAG, BUDGET]],
    ["throttling's 429", '?resourceVersion=0', [{ ...THROTTLED, headers: {} }]],
  ])('that ends in %s is followed by a cached list with the query "%s"', async (_name, query, script) => {
    const { fetch, clock, queries } = setup([...script, { body: {} }], { maxWaitMs: 1000 * (script.length - 1) })
    await after(clock, 60_000, fetch(url, { method }))
    await after(clock, 0, fetch(`${PODS}?resourceVersion=0`))
    expect(queries().at(-1)).toBe(query)
  })

  it('cannot have been applied if it is a dry run', async () => {
    const { fetch, clock } = setup([LAG], { maxWaitMs: 0 })
    expect(mayHaveBeenApplied(await after(clock, 60_000, fetch(`${url}?dryRun=All`, { method })))).toBe(false)
  })
})

it.each([
  ['DELETE', OBJECT],
  ['PUT', `${PODS}/a`],
  ['DELETE', `${BASE}/apis/example.com/v1/namespaces/default/pods/a`],
])("a lagging cache's 429 proves that %s %s had no effect", async (method, url) => {
  const { fetch, clock } = setup([LAG], { maxWaitMs: 0 })
  expect(mayHaveBeenApplied(await after(clock, 60_000, fetch(url, { method })))).toBe(false)
})

it.each([
  ["a lagging cache's 429", '?limit=2', 1, LAG],
  ["a lagging cache's 429", '?limit=2&continue=token', 2, LAG],
  ["a lagging cache's 429", '?limit=2&dryRun=All', 2, LAG],
  ["throttling's 429", '?limit=2', 2, THROTTLED],
])('after %s, a collection delete with %s has %i attempts', async (_, query, attempts, failure) => {
  const { fetch, clock, queries } = setup([failure, { body: {} }])
  await after(clock, 60_000, fetch(LIST + query, { method: 'DELETE' }))
  expect(queries()).toHaveLength(attempts)
})

it.each([
  [`${PODS}/a`, 2],
  [PODS, 2],
  [`${PODS}?limit=2`, 1],
])("after a lagging cache's 429 for DELETE %s, axios-retry ends with %i attempts", async (url, attempts) => {
  let sent = 0
  const fetch = async () => (++sent === 1 ? Response.json(LAG.body, { status: 429 }) : Response.json({}))
  const http = axios.create({ adapter: 'fetch', env: { fetch } })
  attachFreshRead(http, new FreshReadSession({ maxWaitMs: 0 }))
  axiosRetry(http, { retryDelay: () => 0 })
  await http.delete(url).catch(() => {})
  expect(sent).toBe(attempts)
})

it('on Kubernetes 1.38 with the gate, deleteCollection deletes no more than its limit under lag', async () => {
  const { server, maps, others, timed } = await startLagging(0, { server: { emulatedVersion: '1.38', ...GATE } })
  for (const name of 'abcdefgh') await timed(others.create({ metadata: { name } }))
  server.control.lag(3600)
  const { error } = await timed(maps.deleteCollection({ limit: 2 }))
  expect(error).toMatchObject({ code: 429 })
  expect(mayHaveBeenApplied(error)).toBe(true)
  const { value } = await timed(maps.list({ resourceVersion: '0' }).all())
  expect(value!.items).toHaveLength(7)
})
