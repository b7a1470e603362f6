import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { FakeClock } from '@freshread/core/testing'
import { kubeMatchers } from '../hosts/matchers.ts'
import { createKubeServer, type KubeServerOptions } from '../server/kube-server.ts'
import { configMap } from '../../../../test/support/objects.ts'

const MAPS = '/api/v1/namespaces/default/configmaps'
const map = (name: string, app = 'web', value = '') => configMap(name, { labels: { app } }, { value })

function start(options?: KubeServerOptions) {
  const kube = createKubeServer(options)
  onTestFinished(() => kube.close())
  return kube
}

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

describe('stale reads', () => {
  it('marks a read as stale only if its result lacks a stored change', async () => {
    const kube = start()
    const loaded = await kube.load([map('same', 'db'), map('changed'), map('deleted', 'old')])
    const version = loaded.at(-1)!.metadata.resourceVersion
    kube.control.freeze()
    await kube.load([map('changed', 'api'), map('created', 'new'), map('brief', 'brief')])
    for (const name of ['deleted', 'brief']) await kube.fetch(`${MAPS}/${name}`, { method: 'DELETE' })
    const stale = [
      `${MAPS}?resourceVersion=0`,
      `${MAPS}?resourceVersion=${version}`,
      '/api/v1/configmaps?resourceVersion=0&limit=500',
      ...['changed', 'created', 'deleted'].map((name) => `${MAPS}/${name}?resourceVersion=0`),
      ...['web', 'api', 'old'].map((app) => `${MAPS}?resourceVersion=0&labelSelector=app=${app}`),
    ]
    const fresh = [
      `${MAPS}/changed`,
      ...['same', 'brief'].map((name) => `${MAPS}/${name}?resourceVersion=0`),
      `${MAPS}?resourceVersion=0&labelSelector=app=db`,
      `${MAPS}?resourceVersion=${version}&resourceVersionMatch=Exact`,
      '/api/v1/namespaces/def/configmaps?resourceVersion=0',
      '/api/v1/pods?resourceVersion=0',
    ]
    for (const url of [...stale, ...fresh]) await kube.fetch(url)
    kube.control.thaw()
    await kube.fetch(stale[0]!)
    expect(kube.journal.reads({ stale: true }).map(({ url }) => url)).toEqual(stale)
  })

  it('ignores writes that were made while the read waited', async () => {
    const clock = new FakeClock()
    const kube = start({ clock })
    await kube.ready()
    kube.control.lag(100)
    const [first] = await kube.load(map('first'))
    const reading = kube.fetch(`${MAPS}?resourceVersion=${first!.metadata.resourceVersion}`)
    await clock.step(50)
    await kube.load(map('second'))
    await clock.step(50)
    await reading
    expect(kube.journal.reads()).toMatchObject([{ waitedMs: 100, stale: false }])
  })
})

describe('filters that can never match', () => {
  const customKinds = [{ apiVersion: 'example.com/v1', kind: 'Widget' }]

  it.each([
    [{ resource: 'pod' }, "resource: 'pods'?"],
    [{ resource: 'ConfigMap' }, "resource: 'configmaps'?"],
    [{ resource: 'secrtes' }, "resource: 'secrets'?"],
    [{ resource: 'deployments.apps' }, "resource: 'deployments', group: 'apps'?"],
    [{ resource: 'pods/status' }, "resource: 'pods', subresource: 'status'?"],
    [{ verb: 'PATCH' }, "verb: 'patch'?"],
    [{ verb: 'post', resource: 'pods' }, "verb: 'create'?"],
    [{ method: 'get' }, "method: 'GET'?"],
    [{ group: 'apps/v1' }, "group: 'apps'?"],
    [{ resource: 'pods', subresource: 'logs' }, "subresource: 'log'?"],
    [{ status: '200' }, 'must be a number'],
    [{ resource: 'deployments', group: 'batch' }, "Use one of 'apps'"],
    [{ resource: 'roles', group: 'authorization.k8s.io' }, "Use one of 'rbac.authorization.k8s.io'"],
    [{ resource: 'deployments', version: 'apps/v1' }, "version: 'v1'?"],
    [{ resource: 'deployments', group: 'app' }, "group: 'apps'?"],
    [{ resource: 'ingress', group: 'extensions' }, "resource: 'ingresses'?"],
    [{ resource: 'gadgetry', version: 'V1' }, "version: 'v1'?"],
    [{ resource: 'pods', subresource: 'nonsense' }, 'Use one of'],
    [{ group: 'networking.k8s.oi' }, "group: 'networking.k8s.io'?"],
    [{ version: 'V1' }, "version: 'v1'?"],
    [{ resource: 'widget', group: 'example.com' }, "resource: 'widgets'?"],
    [{ resource: 'gadgetry', verb: 'PATCH' }, "verb: 'patch'?"],
    [{ resource: 'routes' }, 'For a CRD that is not installed, add its group'],
  ])('throw for %o', async (filter, hint) => {
    const { journal, ready } = start({ customKinds })
    await ready()
    for (const method of ['entries', 'writes'] as const) expect(() => journal[method](filter as never)).toThrow(hint)
  })

  it.each([
    { resource: 'pods', verb: 'patch', subresource: 'status', group: '' },
    { resource: 'certificates' },
    { resource: 'certificates', group: 'cert-manager.io', version: 'v1alpha9', subresource: 'status' },
    { resource: 'routes', group: 'route.openshift.io' },
    { resource: 'services', group: 'serving.knative.dev' },
    { resource: 'routes', group: 'example.com' },
    { resource: 'widgets', version: 'v9' },
    { group: 'tekton.dev' },
  ])('do not include %o, which can match once its CRD is installed', async (filter) => {
    const { journal, ready } = start({ customKinds })
    await ready()
    expect(journal.writes(filter)).toEqual([])
  })

  it.each([
    { group: 'policy', version: 'v1beta1' },
    { resource: 'horizontalpodautoscalers', version: 'v2beta2' },
    { resource: 'podsecuritypolicies', group: 'policy' },
    { resource: 'ingresses', group: 'extensions' },
    { group: 'extensions' },
    { resource: 'gadgets', group: 'example.com' },
    { resource: 'midgets', group: 'example.com' },
    { resource: 'widgets', group: 'examples.com' },
  ])('do not include %o, which a client can request although it is not served', async (filter) => {
    const kube = start({ customKinds })
    await kube.ready()
    expect(kube.journal.entries(filter)).toEqual([])
    expect(kubeMatchers.toHaveReceivedRequest(kube, filter).pass).toBe(false)
    const { version = 'v1', ...match } = filter
    kube.control.failNext({ status: 403, match })
    const path = `/apis/${match.group ?? 'autoscaling'}/${version}/${match.resource ?? 'things'}`
    expect((await kube.fetch(path)).status).toBe(403)
  })

  it('include an unknown resource without a group in a matcher', () => {
    expect(() => kubeMatchers.toHaveReceivedRequest(start(), { resource: 'unicorns' })).toThrow('add its group')
  })

  it('do not include a filter that finds a mistaken request', async () => {
    const kube = start()
    await kube.fetch('/api/v1/configmap')
    expect(kube.journal.entries({ resource: 'configmap' })).toMatchObject([{ status: 404 }])
  })

  it.each([
    ['writes', 'list', 'Did you mean reads()?'],
    ['reads', 'create', 'Did you mean writes()?'],
    ['writes', 'post', "Did you mean verb: 'create'?"],
  ] as const)('throw in %s() for the verb %s', (method, verb, hint) => {
    expect(() => start().journal[method]({ verb })).toThrow(hint)
  })

  it("do not include a fault for other paths, or for an absent CRD's group", async () => {
    const kube = start()
    kube.control.fail({ status: 503, match: { verb: 'post', resource: '' } })
    kube.control.fail({ status: 503, match: { group: 'tekton.dev' } })
    expect((await kube.fetch('/version', { method: 'POST' })).status).toBe(503)
    expect((await kube.fetch('/apis/tekton.dev/v1/tasks')).status).toBe(503)
  })

  it('suggests the correct resource, verb or method for a mistyped filter in freeze, failNext and latency', () => {
    const { control } = start()
    expect(() => control.freeze({ resource: 'pod' })).toThrow("Did you mean resource: 'pods'?")
    expect(() => control.failNext({ status: 500, match: { verb: 'PATCH' } })).toThrow("Did you mean verb: 'patch'?")
    expect(() => control.latency(1, { method: 'patch' })).toThrow("Did you mean method: 'PATCH'?")
  })
})

it.each([
  [{ debug: true }, '', 1],
  [{}, '1', 1],
  [{}, '0', 0],
  [{ debug: false }, '1', 0],
])('with %o and FRESHREAD_DEBUG=%s logs %i line per request', async (options, variable, lines) => {
  const log = vi.spyOn(console, 'error').mockReturnValue()
  vi.stubEnv('FRESHREAD_DEBUG', variable)
  await start(options).fetch(`${MAPS}/a`)
  expect(log.mock.calls.flat()).toEqual([expect.stringContaining(`#1 GET ${MAPS}/a -> 404 NotFound`)].slice(0, lines))
})

describe('resourceVersions', () => {
  const versionOf = async (kube: ReturnType<typeof start>, value = '') =>
    Number((await kube.load(map('a', 'web', value)))[0]!.metadata.resourceVersion)
  const firstEvent = async (response: Response) =>
    new Promise<string>((resolve) => {
      const sink = new WritableStream<string>({ write: resolve })
      void response.body!.pipeThrough(new TextDecoderStream()).pipeTo(sink)
    })

  it('keep rising across a reset, which expires older watches', async () => {
    const kube = start()
    const before = await versionOf(kube)
    await kube.reset()
    expect(await versionOf(kube)).toBeGreaterThan(before)
    expect(await firstEvent(await kube.fetch(`${MAPS}?watch=1&resourceVersion=${before}`))).toContain('"code":410')
    expect(await firstEvent(await kube.fetch(`${MAPS}?watch=1&resourceVersion=1`))).toContain('ADDED')
    expect(await firstEvent(await kube.fetch(`/api/v1/events?watch=1&resourceVersion=${before}`))).toContain(
      '"code":410',
    )
    expect((await kube.fetch(`${MAPS}?resourceVersion=1&resourceVersionMatch=Exact`)).status).toBe(200)
    expect(await versionOf(start())).toBe(before)
  })

  it('start again from initialResourceVersion after a reset, if that option is set', async () => {
    const kube = start({ initialResourceVersion: 1001 })
    const expected = (await versionOf(start())) + 1000
    expect(await versionOf(kube)).toBe(expected)
    await kube.reset()
    expect(await versionOf(kube)).toBe(expected)
  })

  it('expire in the cache and in storage when the history exceeds its size', async () => {
    const kube = start({ clock: new FakeClock(), tuning: { history: { maxBytes: 100_000 } } })
    const versions = []
    for (let i = 0; i < 30; i++) versions.push(await versionOf(kube, String(i).padEnd(10_000)))
    const exact = (version?: number) => kube.fetch(`${MAPS}?resourceVersion=${version}&resourceVersionMatch=Exact`)
    expect([(await exact(versions[5])).status, (await exact(versions[27])).status]).toEqual([410, 200])
    expect(await firstEvent(await kube.fetch(`${MAPS}?watch=1&resourceVersion=${versions[5]}`))).toContain('"code":410')
  })
})
