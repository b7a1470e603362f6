/* oxlint-disable vitest/no-standalone-expect -- the linter does not recognise the fixture's `test` */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { startStandIn } from '../../test/stand-in.ts'
import { serve } from './http.ts'
import { setupKubeServer } from './msw.ts'
import { test } from './vitest.ts'

const real = await startStandIn()
const remove = (url = `${real.maps}/a`) =>
  fetch(url, { method: 'DELETE' }).then(
    ({ status }) => status,
    (error) => String(error.cause),
  )
const BLOCKED = expect.stringContaining('Blocked DELETE')
const MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }
const atImport = await remove()

afterAll(() => {
  real.close()
  expect(real.received).toEqual([])
})

describe('outside the body of a test that uses kube', () => {
  const seen: Record<string, unknown> = { atImport }
  describe('hooks', () => {
    beforeAll(async () => void (seen['beforeAll'] = await remove()))
    beforeEach(async () => void (seen['beforeEach'] = await remove()))
    afterEach(async () => void (seen['afterEach'] = await remove()))
    afterAll(async () => void (seen['afterAll'] = await remove()))
    test('a test gets a server without asking', async () => {
      expect(await remove()).toBe(404)
      expect(await remove(`${real.url}/k8s/clusters/c-1/api/v1/nodes/a`)).toBe(404)
    })
  })

  it('per-test hooks reach the mock, and everything else is blocked', async () => {
    expect(seen).toEqual({ atImport: BLOCKED, beforeAll: BLOCKED, beforeEach: 404, afterEach: 404, afterAll: BLOCKED })
    expect(await remove(`${real.url}/any/prefix/apis/apps/v1/deployments`)).toEqual(BLOCKED)
  })

  let leftover: Promise<unknown>
  test('a test can leave a request loop running', async () => {
    expect(await remove()).toBe(404)
    leftover = (async () => {
      while (!String(await remove()).includes('Blocked'));
    })()
  })
  it('the loop is blocked after that test', () => expect(leftover).resolves.toBeUndefined())

  test('servers that the test starts itself take precedence', async () => {
    const served = await serve()
    await remove(`${served.url}/api/v1/nodes/a`)
    const own = await setupKubeServer()
    await remove()
    await Promise.all([served.close(), own.close()])
    expect(served.server).toHaveReceivedRequest({ resource: 'nodes' })
    expect(own).toHaveReceivedRequest({ resource: 'configmaps' })
  })
})

describe('a Kubernetes request that the running mock does not serve', () => {
  test.for(['/api/kubernetes', '/clusters/root', '/'])('is blocked under the prefix %s', async (prefix) => {
    expect(await remove(`${real.url}${prefix}/api/v1/nodes/a`)).toContain('Set baseUrl')
  })

  const elsewhere = { baseUrl: 'https://mock.invalid' }
  test.extend({ kubeOptions: elsewhere })('is blocked outside baseUrl, unlike application paths', async () => {
    expect(await remove()).toEqual(BLOCKED)
    for (const path of ['/version', '/api/v1/events/1']) await remove(real.url + path)
    expect(real.received.splice(0)).toHaveLength(2)
  })

  test.extend({ kubeOptions: { ...elsewhere, onUnhandledRequest: () => 'bypass' } })('follows a policy', async () => {
    await remove()
    expect(real.received.splice(0)).toHaveLength(1)
  })
})

describe('a server in another process', () => {
  afterEach(() => void vi.unstubAllEnvs())

  it('is blocked with an error that says how to allow it', async () => {
    vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', `nonsense,${real.url}/other`)
    expect(await remove()).toContain(`FRESHREAD_ALLOW_CLUSTERS=${real.url},`)
  })

  describe.each([
    ['a list', 'FRESHREAD_ALLOW_CLUSTERS', `https://other.invalid, ${real.url}/`],
    ['*', 'FRESHREAD_ALLOW_CLUSTERS', '*'],
    ['freshread run', 'FRESHREAD_URL', real.url],
  ])('allowed by %s', (_, name, value) => {
    const countReceived = async () => {
      vi.stubEnv(name, value)
      await remove()
      return real.received.splice(0).length
    }
    it('is reached by a plain test', async () => expect(await countReceived()).toBe(1))
    test('is reached by a test without kube', async () => expect(await countReceived()).toBe(1))
    test('is mocked in a test with kube', async ({ kube }) => {
      expect(await countReceived()).toBe(0)
      expect(kube).toHaveReceivedRequest({ verb: 'delete' })
    })
  })
})

describe('consecutive tests', () => {
  let pin = '0'
  test.for([1, 2, 3])('accept the resourceVersions of earlier ones (%i)', async (_, { kube }) => {
    expect((await fetch(`${real.maps}?resourceVersion=${pin}`)).status).toBe(200)
    pin = (await kube.load(MAP))[0]!.metadata.resourceVersion!
  })
})

describe('a failed test', () => {
  let attempts = 0
  let printed = ''
  test('prints its last requests', { retry: 1 }, async () => {
    if (attempts++ === 0) {
      vi.spyOn(console, 'error').mockImplementation((text) => (printed = text))
      await remove()
      throw new Error('the first attempt fails')
    }
    expect(printed).toEqual(expect.stringMatching(/#1 DELETE \S+configmaps\/a -> 404 NotFound/))
    vi.restoreAllMocks()
  })
})

describe('matchers', () => {
  test('toHaveNoStaleReads lists the stale reads', async ({ kube }) => {
    kube.control.freeze()
    await kube.load(MAP)
    expect(kube).toHaveNoStaleReads()
    await fetch(`${real.maps}?resourceVersion=0`)
    expect(() => expect(kube).toHaveNoStaleReads()).toThrow(/found 1:\n {2}#1 GET .*STALE/)
    expect(kube.journal).toHaveNoStaleReads({ resource: 'pods' })
  })

  test('toHaveReceivedRequest counts requests, and rejects impossible filters under not', async ({ kube }) => {
    await remove()
    expect(kube).toHaveReceivedRequest({ verb: 'delete', name: 'a' }, { times: 1 })
    expect(kube).not.toHaveReceivedRequest({ verb: 'delete' }, { times: 2 })
    expect(() => expect(kube).toHaveReceivedRequest({ verb: 'list' })).toThrow(
      /found 0.\nLast requests:\n {2}#1 DELETE/,
    )
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    expect(() => expect(kube).not.toHaveReceivedRequest({ verb: 'DELETE' })).toThrow("Did you mean verb: 'delete'?")
    warn.mockRestore()
  })

  test.extend({ kubeOptions: { journalLimit: 1 } })('do not pass on a truncated journal', async ({ kube }) => {
    await Promise.all([remove(), remove()])
    expect(() => expect(kube).toHaveNoStaleReads()).toThrow('Raise journalLimit')
  })
})
