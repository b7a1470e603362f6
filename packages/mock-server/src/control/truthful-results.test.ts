// Results of the mock server that a test could mistake for a proof.
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it } from 'vitest'
import { failureReport } from '../hosts/failure-report.ts'
import { createKubeServer } from '../server/kube-server.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'

it('reset() clears the journal and the audit log', async () => {
  await using kube = createKubeServer({ audit: { rules: [{ level: 'Metadata' }] } })
  await kube.fetch(`${MAPS}/a`, { method: 'DELETE' })
  expect(kube.audit.events()).not.toEqual([])
  await kube.reset()
  expect(kube.journal.entries()).toEqual([])
  expect(kube.journal.dropped).toBe(0)
  expect(kube.audit.events()).toEqual([])
})

it.each(['before', 'during'])(
  'the journal keeps a write that is sent %s a reset, and applied after it',
  async (when) => {
    const clock = new FakeClock()
    await using kube = createKubeServer({ clock })
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"metadata":{"name":"a"}}' }
    await kube.fetch(MAPS)
    if (when === 'before') kube.control.latency(300)
    const resetting = when === 'during' && kube.reset()
    const write = kube.fetch(MAPS, init)
    await clock.step(0)
    await (resetting || kube.reset())
    await clock.step(300)
    expect((await write).status).toBe(201)
    expect((await kube.fetch(`${MAPS}/a`)).status).toBe(200)
    expect(kube.journal.entries()).toMatchObject([{ verb: 'create', status: 201 }, { verb: 'get' }])
  },
)

it("a failed test's report has the requests from before its hook's reset", async () => {
  await using kube = createKubeServer()
  await kube.fetch(`${MAPS}/a`, { method: 'DELETE' })
  await kube.reset()
  expect(failureReport(kube)).toMatch(/^Before the last reset\(\):\n.*DELETE/s)
})

describe('journal.writes()', () => {
  async function afterReads(method: string) {
    const kube = createKubeServer({ journalLimit: 3 })
    await kube.fetch(`${MAPS}/a`, { method })
    for (let read = 0; read < 3; read++) await kube.fetch(MAPS)
    return kube
  }

  it('throws instead of returning nothing if a write was dropped, until clear()', async () => {
    await using kube = await afterReads('DELETE')
    expect(() => kube.journal.writes()).toThrow('Raise journalLimit')
    expect(() => kube.journal.writes({ verb: 'delete' })).toThrow('Raise journalLimit')
    kube.journal.clear()
    expect(kube.journal.writes()).toEqual([])
  })

  it('is empty if only reads were dropped', async () => {
    await using kube = await afterReads('GET')
    expect(kube.journal.writes()).toEqual([])
  })
})

describe.each(['failNext', 'fail'] as const)('the Retry-After of %s', (method) => {
  it.each([
    [{ status: 429 }, MAPS, '1'],
    [{ status: 429, retryAfterSeconds: 0 }, MAPS, null],
    [{ status: 503 }, MAPS, null],
    [{ status: 429 }, '/api/v1/namespaces/default/pods/a/eviction', null],
    [{ status: 429, retryAfterSeconds: 10 }, '/api/v1/namespaces/default/pods/a/eviction', '10'],
  ])('with %j for %s is %s', async (fault, path, expected) => {
    await using kube = createKubeServer()
    kube.control[method](fault)
    expect((await kube.fetch(path, { method: 'POST' })).headers.get('retry-after')).toBe(expected)
  })
})
