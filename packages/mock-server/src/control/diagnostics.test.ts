import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { FakeClock } from '@freshread/core/testing'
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
  ])('warns once about %o', (filter, hint) => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    const { journal } = start()
    journal.entries({ resource: 'pods', verb: 'patch', subresource: 'status', group: '' })
    journal.entries(filter as never)
    journal.entries(filter as never)
    expect(warn.mock.calls).toEqual([[expect.stringContaining(hint)]])
  })

  it('suggests the correct resource, verb or method for a mistyped filter in freeze, failNext and latency', () => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue()
    const { control } = start()
    expect(() => control.freeze({ resource: 'pod' })).toThrow("Did you mean resource: 'pods'?")
    expect(() => control.failNext({ status: 500, match: { verb: 'PATCH' } })).toThrow("Did you mean verb: 'patch'?")
    control.latency(1, { method: 'patch' })
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("Did you mean method: 'PATCH'?"))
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
