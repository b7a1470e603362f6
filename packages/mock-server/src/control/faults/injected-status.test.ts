import { afterEach, beforeEach, expect, it } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { createKubeServer, type KubeServer } from '../../server/kube-server.ts'

const PATH = '/api/v1/namespaces/default/configmaps'
const cause = 'ResourceVersionTooLarge'

let server: KubeServer
beforeEach(() => {
  const featureGates = { ConsistentListFromCacheSkipTimeoutFallback: true }
  server = createKubeServer({ featureGates, tuning: { blockTimeout: 1 } })
})
afterEach(() => server.close())

async function list(query = '') {
  const response = await server.fetch(PATH + query)
  return { status: response.status, retryAfter: response.headers.get('retry-after'), body: await response.text() }
}

async function create(name: string): Promise<string> {
  const init = { method: 'POST', headers: { 'content-type': 'application/json' } }
  const response = await server.fetch(PATH, { ...init, body: JSON.stringify({ metadata: { name } }) })
  return (await response.json()).metadata.resourceVersion
}

it.each([504, 429])(
  'a fault with the cause ResourceVersionTooLarge returns the same %i response as a lagging cache',
  async (status) => {
    await create('a')
    await list()
    server.control.freeze()
    const version = await create('b')
    const query = status === 504 ? `?resourceVersion=${version}` : ''
    const real = await list(query)
    expect(real).toMatchObject({ status, retryAfter: '1' })
    server.control.thaw()

    server.control.failNext({ status, cause })
    expect(await list(query)).toEqual(real)
    await server.fetch(`/_freshread/failNext?status=${status}&cause=${cause}`, { method: 'POST' })
    expect(await list(query)).toEqual(real)
    server.control.fail({ status, cause })
    expect(await list(query)).toEqual(real)
  },
)

it('retryAfterSeconds and message override the defaults of a ResourceVersionTooLarge fault', async () => {
  server.control.failNext({ status: 504, cause, retryAfterSeconds: 3, message: 'behind' })
  expect(await list()).toMatchObject({ retryAfter: '3', body: expect.stringContaining('"message":"behind"') })
})

it.each([
  ['ServerStarting', ''],
  [undefined, null],
] as const)('a 403 with the cause %s has the FlowSchema uid %j', async (given, uid) => {
  server.control.failNext({ status: 403, cause: given })
  const { status, headers } = await server.fetch(PATH)
  expect(status).toBe(403)
  expect(headers.get('x-kubernetes-pf-flowschema-uid')).toBe(uid)
})

it('rejects a fault with an unknown cause, or with a status that does not fit the cause', () => {
  expect(() => server.control.failNext({ status: 503, cause })).toThrow('needs the status 504 or 429, got 503')
  expect(() => server.control.fail({ status: 504, cause: 'Slow' as never })).toThrow(`or 'ServerStarting', got Slow`)
  expect(() => server.control.fail({ status: 503, cause: 'ServerStarting' })).toThrow('needs the status 403, got 503')
})

it('warns if ResourceVersionTooLarge is given as `reason` instead of `cause`, but still sends that reason', async () => {
  expectWarning(/Write failNext\(\{ status: 504, cause: 'ResourceVersionTooLarge' \}\)/)
  server.control.failNext({ status: 504, reason: cause })
  expect(JSON.parse((await list()).body).reason).toBe(cause)
})
