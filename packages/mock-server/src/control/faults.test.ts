import { afterAll, afterEach, expect, it } from 'vitest'
import { createKubeServer } from '../server/kube-server.ts'

const kube = createKubeServer()
afterEach(() => kube.control.clearFaults())
afterAll(() => kube.close())

const statusOf = async (path: string): Promise<number> => (await kube.fetch(`/api/v1/${path}`)).status

it('fail() fails every matching request until its own function ends it', async () => {
  const allowSecrets = kube.control.fail({ status: 403, match: { resource: 'secrets' } })
  kube.control.fail({ status: 500, match: { resource: 'pods' } })
  const paths = ['secrets', 'secrets?watch=true', 'secrets', 'services']
  expect(await Promise.all(paths.map(statusOf))).toEqual([403, 403, 403, 200])
  allowSecrets()
  allowSecrets()
  expect([await statusOf('secrets'), await statusOf('pods')]).toEqual([200, 500])
})

it.each(['clearFaults', 'reset'] as const)('the fail route lasts until %s', async (end) => {
  const { signal } = new AbortController()
  const request = { method: 'POST', path: '/_freshread/fail', query: 'status=403&resource=pods', headers: {}, signal }
  expect((await kube.handleControl(request)).status).toBe(200)
  expect([await statusOf('pods'), await statusOf('pods')]).toEqual([403, 403])
  await kube.control[end]()
  expect(await statusOf('pods')).toBe(200)
})

it('names the mistake in a lasting fault', () => {
  expect(() => kube.control.fail({ status: 403, times: 2 } as never)).toThrow('fail: unknown field times')
  expect(() => kube.control.fail({ status: 403, match: { resource: 'pod' } })).toThrow('fail: no such resource')
  expect(() => kube.control.failNext({ status: 403, times: Infinity })).toThrow('fail() has no limit')
})
