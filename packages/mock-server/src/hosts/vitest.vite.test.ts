/* oxlint-disable vitest/no-standalone-expect -- the linter does not recognise the fixture's `test` */
// `pnpm check recipes vitest` also runs this file against the tarballs on each supported vitest, so it imports public names.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { serve } from '@freshread/mock-server/http'
import { setupKubeServer } from '@freshread/mock-server/msw'
import { test, type KubeFixture } from '@freshread/mock-server/vitest'
import { startStandIn } from '../../test/stand-in.ts'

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

it('hands a child process the test kubeconfig, and no in-cluster address', () => {
  const program = 'console.log(process.env.KUBERNETES_SERVICE_HOST, fs.readFileSync(process.env.KUBECONFIG, "utf8"))'
  expect(String(execFileSync(process.execPath, ['-e', program]))).toMatch(/^undefined .*'https:\/\/cluster\.test'/s)
})

describe('outside the body of a test that uses kube', () => {
  const seen: Record<string, unknown> = { atImport }
  describe('hooks', () => {
    beforeAll(async () => void (seen['beforeAll'] = await remove()))
    beforeEach(async () => void (seen['beforeEach'] = await remove()))
    afterEach(async () => void (seen['afterEach'] = await remove()))
    afterAll(async () => void (seen['afterAll'] = await remove()))
    test('a test gets a mock server even if it does not use the kube fixture', async () => {
      expect(await remove()).toBe(404)
      expect(await remove(`${real.url}/k8s/clusters/c-1/api/v1/nodes/a`)).toBe(404)
    })
  })

  it('requests from beforeEach and afterEach reach the mock, but those from imports and suite hooks are blocked', async () => {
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
  it('a request loop that the previous test left running is blocked', () => expect(leftover).resolves.toBeUndefined())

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
  for (const prefix of ['/api/kubernetes', '/clusters/root', '/'])
    test(`is blocked under the prefix ${prefix}`, async () => {
      expect(await remove(`${real.url}${prefix}/api/v1/nodes/a`)).toContain('Set baseUrl')
    })

  const elsewhere = { baseUrl: 'https://mock.invalid' }
  test.extend({ kubeOptions: elsewhere })('is blocked outside baseUrl, unlike application paths', async () => {
    expect(await remove()).toEqual(BLOCKED)
    for (const path of ['/version', '/api/v1/events/1']) await remove(real.url + path)
    expect(real.received.splice(0)).toHaveLength(2)
  })

  test.extend({ kubeOptions: { ...elsewhere, onUnhandledRequest: () => 'bypass' } })(
    'reaches the network if onUnhandledRequest returns "bypass"',
    async () => {
      await remove()
      expect(real.received.splice(0)).toHaveLength(1)
    },
  )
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
    it('receives requests from a plain vitest test', async () => expect(await countReceived()).toBe(1))
    test('receives requests from a test that does not use the kube fixture', async () =>
      expect(await countReceived()).toBe(1))
    test('is mocked in a test that uses the kube fixture', async ({ kube }) => {
      expect(await countReceived()).toBe(0)
      expect(kube).toHaveReceivedRequest({ verb: 'delete' })
    })
  })
})

describe('consecutive tests', () => {
  let pin = '0'
  for (const round of [1, 2, 3])
    test(`accept a resourceVersion from the previous test (${round})`, async ({ kube }) => {
      expect((await fetch(`${real.maps}?resourceVersion=${pin}`)).status).toBe(200)
      pin = (await kube.load(MAP))[0]!.metadata.resourceVersion!
    })
})

describe('a failed test', () => {
  let printed = ''
  test.fails('fails on purpose, so that the next test can check the output', async () => {
    vi.spyOn(console, 'error').mockImplementation((text) => (printed = text))
    expect(await remove()).toBe(200)
  })
  it('prints the last requests that the mock server received', () => {
    vi.restoreAllMocks()
    expect(printed).toMatch(/#1 DELETE \S+configmaps\/a -> 404 NotFound/)
  })
})

describe('the report of a failed test', () => {
  let printed = ''
  const capture = () => void vi.spyOn(console, 'error').mockImplementation((text) => (printed = text))
  const waitForRollout = () =>
    fetch(`${real.url}/apis/apps/v1/namespaces/default/deployments?watch=true&fieldSelector=metadata.name=web`)
  afterEach(() => void vi.useRealTimers())
  afterAll(() => void vi.restoreAllMocks())

  test.fails('is captured from a test that waits for a rollout without a cluster', async () => {
    capture()
    expect((await waitForRollout()).status).toBe(0)
  })
  it('suggests cluster: true after a wait for a rollout', () => expect(printed).toContain('cluster: true'))
  it('does not mention timers if the test used real timers', () => expect(printed).not.toContain('timer'))

  describe('with a cluster', () => {
    test
      .extend({ kubeOptions: { cluster: true } })
      .fails('is captured from a test that waits for a rollout', async () => {
        capture()
        expect((await waitForRollout()).status).toBe(0)
      })
    it('does not suggest cluster: true', () => expect(printed).toMatch(/deployments\S+ -> 200[^\n]*$/))
  })

  test.fails('is captured from a test that times out under fake timers', async ({ kube }) => {
    capture()
    vi.useFakeTimers()
    await kube.fetch('/version')
    await new Promise((resolve) => setTimeout(resolve, 1000))
  }, 100)
  it('says that a timer is waiting if the test timed out under fake timers', () => {
    expect(printed).toContain('a timer is waiting')
  })
})

describe('a request that is still delayed when its test ends', () => {
  let hasEnded = false
  test('does not keep the test from finishing', async ({ kube }) => {
    kube.control.latency(20_000)
    void kube.fetch('/api/v1/pods').finally(() => (hasEnded = true))
    await vi.waitUntil(() => kube.journal.entries({ resource: 'pods' }).length > 0)
  })
  it('stays pending, so it causes no unhandled rejection', async () => {
    await new Promise((resolve) => setImmediate(resolve))
    expect(hasEnded).toBe(false)
  })
})

describe('a retried test', { retry: 1 }, () => {
  let attempts = 0
  test('gets a new server', async ({ kube }) => {
    vi.spyOn(console, 'error').mockReturnValue()
    expect(await remove()).toBe(404)
    await kube.load(MAP)
    expect(++attempts).toBe(2)
    vi.restoreAllMocks()
  })
})

describe('the server of a test', () => {
  test('is still open in onTestFinished', async ({ kube }) => {
    await kube.load(MAP)
    onTestFinished(async () => expect(await remove()).toBe(200))
  })
  it('is closed before the next test starts', async () => expect(await remove()).toEqual(BLOCKED))

  test('is left with an object by a test that calls skip(), as set-up for the next test', async ({ kube, skip }) => {
    expect(await kube.load(MAP)).toHaveLength(1)
    skip('on purpose, for the next test')
  })
  test('does not outlive a skipped test', async ({ kube }) => {
    expect(await remove()).toBe(404)
    expect(kube).toHaveReceivedRequest({ verb: 'delete' })
  })
})

describe('after a test that ends with', () => {
  const fail = () => Promise.reject(new Error('on purpose'))
  const hang = () => new Promise<void>(() => undefined)
  const useServer = ({ kube }: KubeFixture) => expect(kube.journal.entries()).toEqual([])
  const failing = test.extend<{ inSetup: unknown; inTeardown: unknown }>({
    inSetup: ({ kube }, use) => kube.ready().then(fail).then(use),
    inTeardown: ({ kube }, use) => use(kube).then(fail),
  })
  const endings: Record<string, () => void> = {
    'a failing beforeEach'() {
      beforeEach<KubeFixture>(({ kube }) => kube.ready().then(fail))
      test.fails('fails on purpose', useServer)
    },
    'a failing cleanup of beforeEach'() {
      beforeEach(() => fail)
      test.fails('fails on purpose', useServer)
    },
    'a failing afterEach'() {
      afterEach(fail)
      test.fails('fails on purpose', useServer)
    },
    'a timeout in afterEach'() {
      afterEach(hang, 1)
      test.fails('fails on purpose', useServer)
    },
    'a failing onTestFinished': () =>
      test.fails('fails on purpose', ({ kube }) => onTestFinished(() => kube.ready().then(fail))),
    'a failing set-up of a fixture': () => failing.fails('fails', ({ inSetup }) => expect(inSetup).toBeDefined()),
    'a failing teardown of a fixture': () =>
      failing.fails('fails', ({ inTeardown }) => expect(inTeardown).toBeTruthy()),
    'a timeout': () => test.fails('fails on purpose', ({ kube }) => kube.ready().then(hang), 1),
    'skip()': () => test('skips itself on purpose', ({ kube, skip }) => kube.ready().then(() => skip('on purpose'))),
  }

  for (const [ending, declare] of Object.entries(endings)) {
    for (const retry of [0, 1]) {
      describe(`${ending} and ${retry} retries`, () => {
        describe('the test', { retry }, () => {
          declare()
        })
        it('Kubernetes requests from a plain vitest test are blocked', async () =>
          expect(await remove()).toEqual(BLOCKED))
        test('the next test has its own server', async ({ kube }) => {
          expect(await remove()).toBe(404)
          expect(kube).toHaveReceivedRequest({ verb: 'delete' }, { times: 1 })
        })
      })
    }
  }

  describe('an afterEach that fails once', { retry: 1 }, () => {
    const servers: unknown[] = []
    afterEach(() => (servers.length === 1 ? fail() : undefined))
    test('the retry gets a new server', async ({ kube }) => {
      if (servers.push(kube) === 1) return
      expect(await remove()).toBe(404)
      expect(kube).toHaveReceivedRequest({ verb: 'delete' })
      expect(kube === servers[0]).toBe(false)
    })
  })
})

describe('concurrent tests', () => {
  const results: string[] = []
  let finish: () => void
  const finished = new Promise<void>((resolve) => (finish = resolve))
  const record = (result: string) => void (results.push(result) === 2 && finish())

  describe.concurrent('that share an address', () => {
    beforeEach(({ task, onTestFailed }) => onTestFailed(() => record(task.result!.errors![0]!.message)))
    // The test that gets the address keeps it until the other has failed.
    for (const name of ['a', 'b']) {
      test.fails(name, async ({ kube }) => {
        await kube.ready()
        record('ran')
        await finished
        throw new Error('on purpose')
      })
    }
  })
  it('cannot share an address, so one of the two fails with an explanation', () => {
    expect(results.toSorted()).toEqual([expect.stringContaining('Concurrent tests cannot share'), 'on purpose', 'ran'])
  })
})

describe('kubeOptions', () => {
  const minorOf = async (kube: KubeFixture['kube']) => (await (await kube.fetch('/version')).json()).emulationMinor
  const withMinor = test.extend<{ minor: string; wanted: string }>({
    wanted: '1.35',
    minor: async ({ kube }, use) => use(await minorOf(kube)),
  })
  const older = withMinor.extend({ kubeOptions: { emulatedVersion: '1.34' } })
  older('reach fixtures that were declared earlier', ({ minor }) => expect(minor).toBe('34'))
  older.extend({ other: 1 })('are inherited', ({ minor }) => expect(minor).toBe('34'))
  withMinor.extend({ other: 1 })('do not leak into a sibling', ({ minor }) => expect(minor).not.toBe('34'))

  older.extend<Pick<KubeFixture, 'kubeOptions'>>({
    kubeOptions: ({ wanted }, use) => use({ emulatedVersion: wanted }),
  })('can depend on another fixture', ({ minor }) => expect(minor).toBe('35'))

  older.extend<Pick<KubeFixture, 'kubeOptions'>>({
    kubeOptions: ({ kubeOptions }: Partial<KubeFixture>, use) => use({ ...kubeOptions, journalLimit: 5 }),
  })('can build on the inherited value', ({ minor }) => expect(minor).toBe('34'))

  describe.runIf('override' in test || 'scoped' in test)('of a suite', () => {
    const override = test.override ?? Reflect.get(test, 'scoped')
    override?.call(test, { kubeOptions: { emulatedVersion: '1.36' } })
    test('apply to its tests', async ({ kube }) => expect(await minorOf(kube)).toBe('36'))
  })

  describe.runIf('override' in test)('of a suite, after extend() with a type argument', () => {
    const extended = test.extend<Pick<KubeFixture, 'kubeOptions'>>({
      kubeOptions: { audit: 'Metadata' },
    })
    extended.override?.({ kubeOptions: { journalLimit: 5 } })
    extended('replace the extended options', ({ kubeOptions }) => expect(kubeOptions).toEqual({ journalLimit: 5 }))
  })
})

async function startApplication() {
  const received: unknown[] = []
  const server = createServer(({ url }, response) => response.end(String(received.push(url))))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { url, received, close: () => server.close().closeAllConnections() }
}

const application = await startApplication()

describe.each([false, true])('the option load, with cluster: %s', (cluster) => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'a' },
    spec: { containers: [{ name: 'a', image: 'a' }] },
  }
  const loaded = test.extend<Pick<KubeFixture, 'kubeOptions'>>({ kubeOptions: { cluster, load: [MAP, pod] } })
  let lastVersion = 0

  for (const round of [1, 2, 3])
    loaded(`gives a test its own objects, at rising versions (${round})`, async ({ kube }) => {
      expect(kube.journal.entries()).toEqual([])
      const { metadata } = await (await fetch(`${real.maps}/a`)).json()
      expect(Number(metadata.resourceVersion)).toBeGreaterThan(lastVersion)
      lastVersion = Number(metadata.resourceVersion)
      expect(await remove()).toBe(200)

      if (cluster) await kube.cluster.settled()
      const { status } = await (await kube.fetch('/api/v1/namespaces/default/pods/a')).json()
      expect(status.phase).toBe(cluster ? 'Running' : 'Pending')
    })

  const invalid = test.extend<Pick<KubeFixture, 'kubeOptions'>>({ kubeOptions: { cluster, load: 'kind: Pod' } })
  for (const round of [1, 2])
    invalid.fails(`fails a test if its input is invalid (${round})`, ({ kube }) => expect(kube).toBeDefined())
})

describe('a server in this process', () => {
  afterAll(application.close)
  const paths = ['/healthz', '/readyz/db', '/version', '/api', '/api/v1/users', '/apis/docs', '/openapi/v3']
  const deliveredPaths = async () => {
    for (const path of paths) await fetch(application.url + path, { method: 'POST', body: 'a' })
    return application.received.splice(0)
  }
  it('receives requests for non-resource paths from a plain vitest test', async () =>
    expect(await deliveredPaths()).toEqual(paths))
  test('receives requests for non-resource paths from a test without the kube fixture', async () =>
    expect(await deliveredPaths()).toEqual(paths))
  test('receives requests for non-resource paths from a test with the kube fixture', async ({ kube }) => {
    expect(await deliveredPaths()).toEqual(paths)
    expect(kube.journal.entries()).toEqual([])
  })
  test.extend({ kubeOptions: { baseUrl: application.url } })('is mocked if baseUrl names it', async () => {
    expect(await deliveredPaths()).toEqual([])
  })
  test('is replaced by the mock server for /healthz after it closes', async () => {
    const app = await startApplication()
    app.close()
    expect(await (await fetch(`${app.url}/healthz`)).text()).toBe('ok')
  })
})

describe('time', () => {
  afterEach(() => void vi.useRealTimers())

  test('a lagging cache still catches up while vi.setSystemTime() freezes the date', async ({ kube }) => {
    vi.setSystemTime(new Date('2020-01-01'))
    kube.control.lag(20)
    const { resourceVersion, creationTimestamp } = (await kube.load(MAP))[0]!.metadata
    expect(creationTimestamp).toBe('2020-01-01T00:00:00Z')
    expect((await fetch(`${real.maps}/a?resourceVersion=${resourceVersion}`)).status).toBe(200)
  })

  test.extend({ kubeOptions: { tuning: { blockTimeout: 20 } } })(
    'a read of a future resourceVersion still times out while vi.setSystemTime() freezes the date',
    async () => {
      vi.setSystemTime(new Date('2020-01-01'))
      expect((await fetch(`${real.maps}/a?resourceVersion=999999999`)).status).toBe(504)
    },
  )

  test('lag follows fake timers, even if the date is set back', async ({ kube }) => {
    vi.useFakeTimers()
    kube.control.lag(60_000)
    await kube.load(MAP)
    const readCached = async () => (await fetch(`${real.maps}/a?resourceVersion=0`)).status
    vi.setSystemTime(0)
    await vi.advanceTimersByTimeAsync(59_999)
    expect(await readCached()).toBe(404)
    await vi.advanceTimersByTimeAsync(1)
    expect(await readCached()).toBe(200)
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

  test('toHaveReceivedRequest counts requests, and throws for a filter that can never match, even with .not', async ({
    kube,
  }) => {
    await remove()
    expect(kube).toHaveReceivedRequest({ verb: 'delete', name: 'a' }, { times: 1 })
    expect(kube).not.toHaveReceivedRequest({ verb: 'delete' }, { times: 2 })
    expect(() => expect(kube).toHaveReceivedRequest({ verb: 'list' })).toThrow(
      /found 0.\nLast requests:\n {2}#1 DELETE/,
    )
    expect(() => expect(kube).not.toHaveReceivedRequest({ verb: 'DELETE' })).toThrow("Did you mean verb: 'delete'?")
  })

  test.extend({ kubeOptions: { journalLimit: 1 } })(
    'throw and suggest raising journalLimit if the journal has dropped entries',
    async ({ kube }) => {
      await Promise.all([remove(), remove()])
      expect(() => expect(kube).toHaveNoStaleReads()).toThrow('Raise journalLimit')
    },
  )
})

describe('an unknown option in kubeOptions', () => {
  const misspelt = test.extend<Pick<KubeFixture, 'kubeOptions'>>({ kubeOptions: { nonsense: 1 } as object })
  misspelt.fails('fails a test that would pass', ({ kube }) => expect(kube).toBeDefined())
})
