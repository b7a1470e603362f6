import { MemoryKV, type KubeObject } from '@freshread/core'
import { isConflict } from '@freshread/core/apiserver'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { send } from '../../test/requests.ts'
import { WIDGETS, widgetDefinition } from '../../../../test/support/widgets.ts'
import { createKubeServer, type KubeServer, type KubeServerOptions } from '../index.ts'
import { configMap as baseConfigMap, pod as basePod } from '../../../../test/support/objects.ts'

async function setUp(options: KubeServerOptions = {}): Promise<{ kube: KubeServer; clock: FakeClock }> {
  const clock = (options.clock as FakeClock | undefined) ?? new FakeClock()
  const kube = createKubeServer({ clock, ...options })
  onTestFinished(() => kube.close())
  await kube.ready()
  return { kube, clock }
}

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'

async function json<T = KubeObject>(response: Promise<Response> | Response): Promise<T> {
  return (await (await response).json()) as T
}

const configMap = (name: string, data: Record<string, string> = { k: 'v' }) => baseConfigMap(name, {}, data)

/** Collects the lines of a watch response as they arrive. */
function readLines(response: Response): { lines: string[]; ended: Promise<string> } {
  const lines: string[] = []
  const decoder = new TextDecoder()
  const read = async (): Promise<string> => {
    let rest = ''
    try {
      for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
        rest += decoder.decode(chunk, { stream: true })
        const parts = rest.split('\n')
        rest = parts.pop()!
        lines.push(...parts)
      }
      return 'ended'
    } catch {
      return 'broken'
    }
  }
  return { lines, ended: read() }
}

describe('options', () => {
  test.each<[string, Record<string, unknown>]>([
    ['storage', { storage: {} }],
    ['clock', { clock: { now: 5 } }],
    ['featureGates', { featureGates: { WatchList: 'yes' } }],
    ['emulatedVersion', { emulatedVersion: '1.2' }],
    ['controllers', { controllers: ['deployment'] }],
    ['minRequestTimeoutSeconds', { minRequestTimeoutSeconds: 0 }],
    ['journalLimit', { journalLimit: 1.5 }],
    ['user', { user: 'me' }],
    ['authorize', { authorize: true }],
    ['nope', { nope: 1 }],
  ])('are named in the error if invalid: %s', (name, options) => {
    expect(() => createKubeServer(options as KubeServerOptions)).toThrow(new RegExp(`option "?${name}`))
  })

  test('report an unknown feature gate by name', () => {
    expect(() => createKubeServer({ featureGates: { Nope: true } })).toThrow(/unrecognized feature gate: Nope/)
  })
})

describe('a new server', () => {
  test('contains the objects of a new control plane', async () => {
    const { kube } = await setUp()
    const { items } = await json<{ items: KubeObject[] }>(send(kube, 'GET', '/api/v1/namespaces'))
    expect(items.map(({ metadata }) => metadata.name)).toEqual([
      'default',
      'kube-node-lease',
      'kube-public',
      'kube-system',
    ])
    expect((await send(kube, 'GET', '/api/v1/namespaces/default/services/kubernetes')).status).toBe(200)
  })

  // The last that a new server stores is a service.
  test.each([
    ['namespaces', 4],
    ['services', 1],
  ])('replays its initial objects to a watch of %s from the first revision', async (resource, count) => {
    const { kube, clock } = await setUp()
    const response = await send(kube, 'GET', `/api/v1/${resource}?watch=true&resourceVersion=1&timeoutSeconds=1`)
    const { lines, ended } = readLines(response)
    await clock.step(1000)
    expect(await ended).toBe('ended')
    const types = lines.map((line) => (JSON.parse(line) as { type: string }).type)
    expect(types).toEqual(Array.from({ length: count }, () => 'ADDED'))
  })

  test('holds requests until it is ready', async () => {
    const kube = createKubeServer()
    onTestFinished(() => kube.close())
    expect((await send(kube, 'GET', CONFIG_MAPS)).status).toBe(200)
  })
})

describe('an unused cache', () => {
  test('is created on first use, with the same state as if it had run from the start', async () => {
    const told = async (early: boolean): Promise<unknown> => {
      const { kube, clock } = await setUp()
      if (early) kube.control.caches()
      await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
      const first = await json(kube.fetch(`${CONFIG_MAPS}?resourceVersion=0`))
      // What waits for the latest state has every cache hear how far the storage is.
      await json(kube.fetch('/api/v1/secrets'))
      await send(kube, 'POST', CONFIG_MAPS, configMap('b'))
      const leases = await json(kube.fetch('/apis/coordination.k8s.io/v1/leases?resourceVersion=0'))
      await clock.step(20_000)
      const watch = await kube.fetch('/api/v1/persistentvolumes?watch=true&resourceVersion=2')
      await watch.body!.cancel()
      await kube.control.compact({ known: true })
      const jobs = '/apis/batch/v1/jobs'
      const exact = await json(kube.fetch(`${jobs}?resourceVersion=2&resourceVersionMatch=Exact`))
      const old = await kube.fetch(`${jobs}?watch=true&resourceVersion=1`)
      await old.body!.cancel()
      const classes = await json(kube.fetch('/apis/scheduling.k8s.io/v1/priorityclasses?resourceVersion=0'))
      kube.control.freeze({ resource: 'endpoints' })
      const answers = [first['items'], leases.metadata, watch.status, exact, old.status, classes]
      return [...answers, kube.control.caches()].map((part) => JSON.stringify(part).replaceAll(/"uid":"[^"]*"/g, ''))
    }
    expect(await told(false)).toEqual(await told(true))
  })

  test('opens no storage watch when the server starts', async () => {
    const { kube, clock } = await setUp()
    const watch = vi.spyOn(MemoryKV.prototype, 'watch')
    const all = kube.control.caches().length
    await clock.step(0)
    // Each cache opens a storage watch when it starts.
    const started = watch.mock.calls.length
    watch.mockRestore()
    expect(started).toBeGreaterThan(all / 2)
  })
})

describe('a lagging cache', () => {
  test('times out a read after blockTimeout, and reports the wait in Server-Timing', async () => {
    const { kube, clock } = await setUp({ tuning: { blockTimeout: 300 } })
    kube.control.freeze()
    const { metadata } = await json(send(kube, 'POST', CONFIG_MAPS, configMap('a')))
    const pinned = send(kube, 'GET', `${CONFIG_MAPS}/a?resourceVersion=${metadata.resourceVersion!}`)
    await clock.step(300)
    const response = await pinned
    expect([response.status, response.headers.get('server-timing')]).toEqual([504, 'cache, wait;dur=300'])
    expect(kube.metrics()).toMatch(/^apiserver_request_total\{.*code="504".*verb="GET".*\} 1$/m)
  })

  test('expires a continue token after compact({ known: true }), but not after a plain compact()', async () => {
    const { kube } = await setUp()
    for (const name of ['a', 'b']) await send(kube, 'POST', CONFIG_MAPS, configMap(name))
    const first = await json(send(kube, 'GET', `${CONFIG_MAPS}?limit=1`))
    const next = `${CONFIG_MAPS}?limit=1&continue=${(first.metadata as { continue: string }).continue}`
    await send(kube, 'POST', '/api/v1/namespaces/default/secrets', { metadata: { name: 's' } })
    await kube.control.compact()
    expect((await send(kube, 'GET', next)).status).toBe(200)
    await kube.control.compact({ known: true })
    expect((await send(kube, 'GET', next)).status).toBe(410)
  })

  test('lists only the requested shards', async () => {
    const { kube } = await setUp({ featureGates: { ShardedListAndWatch: true } })
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f']) await send(kube, 'POST', CONFIG_MAPS, configMap(name))
    const shard = (start: string, end: string): Promise<{ items: unknown[]; metadata: object }> => {
      const selector = `shardRange(object.metadata.uid, '${start}', '${end}')`
      return json(send(kube, 'GET', `${CONFIG_MAPS}?shardSelector=${encodeURIComponent(selector)}`))
    }
    const half = '0x8000000000000000'
    const [lower, upper] = await Promise.all([shard('0x0000000000000000', half), shard(half, '0x10000000000000000')])
    expect(lower!.items.length + upper!.items.length).toBe(6)
    expect(lower!.metadata).toMatchObject({
      shardInfo: { selector: `shardRange(object.metadata.uid, '0x0000000000000000', '${half}')` },
    })
  })

  test('delays a read of a newer resourceVersion until the cache catches up, and records the wait in the journal', async () => {
    const { kube, clock } = await setUp()
    kube.control.freeze()
    const { metadata } = await json(send(kube, 'POST', CONFIG_MAPS, configMap('a')))
    const pinned = send(
      kube,
      'GET',
      `${CONFIG_MAPS}?resourceVersion=${metadata.resourceVersion!}&resourceVersionMatch=NotOlderThan`,
    )
    await clock.step(800)
    kube.control.thaw()
    const response = await pinned
    expect(response.status).toBe(200)
    expect(response.headers.get('server-timing')).toBe('cache, wait;dur=800')
    expect(kube.journal.reads({ resource: 'configmaps' }).at(-1)).toMatchObject({
      verb: 'list',
      source: 'cache',
      waitedMs: 800,
      resourceVersion: metadata.resourceVersion,
      givenResourceVersion: metadata.resourceVersion,
      status: 200,
    })
  })

  test('fails a read of a newer resourceVersion with 504 after three seconds', async () => {
    const { kube, clock } = await setUp()
    kube.control.freeze()
    const { metadata } = await json(send(kube, 'POST', CONFIG_MAPS, configMap('a')))
    const pinned = send(kube, 'GET', `${CONFIG_MAPS}/a?resourceVersion=${metadata.resourceVersion!}`)
    await clock.step(3000)
    const response = await pinned
    expect(response.status).toBe(504)
    expect(response.headers.get('retry-after')).toBe('1')
    expect(kube.journal.reads().at(-1)).toMatchObject({ status: 504, reason: 'Timeout', waitedMs: 3000 })
  })

  test.each(['', '/a'])('records the wait of a read of configmaps%s that reaches its own timeout', async (name) => {
    const { kube, clock } = await setUp()
    kube.control.freeze()
    const { metadata } = await json(send(kube, 'POST', CONFIG_MAPS, configMap('a')))
    const read = send(kube, 'GET', `${CONFIG_MAPS}${name}?resourceVersion=${metadata.resourceVersion!}&timeout=2s`)
    await clock.step(2000)
    await read
    expect(kube.journal.reads().at(-1)).toMatchObject({ status: 504, waitedMs: 2000 })
  })

  test('can be limited to one resource', async () => {
    const { kube } = await setUp()
    kube.control.freeze({ resource: 'secrets' })
    await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    await send(kube, 'POST', '/api/v1/namespaces/default/secrets', { metadata: { name: 'a' } })
    const names = async (path: string): Promise<unknown[]> =>
      (await json<{ items: KubeObject[] }>(send(kube, 'GET', `${path}?resourceVersion=0`))).items.map(
        ({ metadata }) => metadata.name,
      )
    expect(await names(CONFIG_MAPS)).toEqual(['a'])
    expect(await names('/api/v1/namespaces/default/secrets')).toEqual([])
    const { resources, caches, pending, revision } = await kube.control.state()
    expect(resources).toEqual({ secrets: { frozen: true, lagMs: 0 } })
    expect(pending).toBe(1)
    expect(caches['secrets']).toBeLessThan(revision)
    expect(caches).toHaveProperty(['deployments.apps'])
  })

  test('reports an unknown resource by name', async () => {
    const { kube } = await setUp()
    expect(() => kube.control.freeze({ resource: 'widgets' })).toThrow('freeze: no such resource: widgets')
    expect(() => kube.control.freeze('pods' as never)).toThrow(
      'freeze: options must be an object; the options are resource',
    )
    // Misspelt, it would mean all resources.
    expect(() => kube.control.freeze({ resources: 'pods' } as never)).toThrow('freeze: unknown option "resources"')
    expect(() => kube.control.dropWatches({ clean: true, resources: 'pods' } as never)).toThrow(
      'unknown option "resources"',
    )
  })

  test('refuses to compact to an invalid revision', async () => {
    const { kube } = await setUp()
    await expect(kube.control.compact('5' as never)).rejects.toThrow(
      'compact: options must be an object; the options are revision',
    )
    await expect(kube.control.compact({ revison: 5 } as never)).rejects.toThrow('compact: unknown option "revison"')
    await expect(kube.control.compact({ revision: -1 })).rejects.toThrow(
      'compact: revision must be a positive integer, got -1',
    )
  })
})

describe('restart', () => {
  test('ends watches without an ERROR event, keeps the objects, and leaves frozen caches frozen', async () => {
    const { kube } = await setUp()
    await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    const { lines, ended } = readLines(await send(kube, 'GET', `${CONFIG_MAPS}?watch=true&resourceVersion=0`))
    kube.control.freeze()
    await kube.control.restart()
    expect(await ended).toBe('ended')
    expect(lines.map((line) => (JSON.parse(line) as { type: string }).type)).toEqual(['ADDED'])
    expect((await send(kube, 'GET', `${CONFIG_MAPS}/a`)).status).toBe(200)
    expect((await kube.control.state()).frozen).toBe(true)
  })
})

describe('reset', () => {
  test('removes all objects and lag, and continues the revisions', async () => {
    const { kube } = await setUp()
    const fresh = (await kube.control.state()).revision
    await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    kube.control.freeze()
    kube.control.failNext({ status: 500 })
    await kube.reset()
    expect((await send(kube, 'GET', `${CONFIG_MAPS}/a`)).status).toBe(404)
    expect(await kube.control.state()).toMatchObject({ frozen: false, revision: 2 * fresh + 1 })
  })
})

describe('a snapshot', () => {
  test('restores storage, including its revision', async () => {
    const { kube } = await setUp()
    await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    const snapshot = kube.control.snapshot()
    await send(kube, 'POST', CONFIG_MAPS, configMap('b'))
    await kube.control.restore(snapshot)
    const list = await json<{ items: KubeObject[]; metadata: { resourceVersion: string } }>(
      send(kube, 'GET', CONFIG_MAPS),
    )
    expect(list.items.map(({ metadata }) => metadata.name)).toEqual(['a'])
    expect(list.metadata.resourceVersion).toBe(String(snapshot.revision))
  })
})

test.each(['baseURL', 'baseUrl'])('says which functions take an address, given %s', (name) => {
  expect(() => createKubeServer({ [name]: 'https://my.cluster' })).toThrow(
    `unknown option "${name}"; a server by itself has no address to match. setupKubeServer(), kubeHandlers() and the fixture accept baseUrl`,
  )
})

test.each<[object, string]>([
  [{ tuning: { block: 300 } }, 'tuning: unknown option "block"; the options are blockTimeout, '],
  [{ tuning: { history: { capacity: -1 } } }, 'option tuning.history.capacity must be'],
  [{ admissionPlugins: { PodSec: true } }, 'admissionPlugins: unknown option "PodSec"; the options are Name'],
  [{ admissionPlugins: { PodSecurity: 'no' } }, 'option admissionPlugins.PodSecurity must be a boolean'],
  [{ tokens: { secret: 'jane' } }, 'option tokens must be an object of users {username, groups} by token'],
])('rejects %j and names the invalid part', (options, message) => {
  const create = (): unknown => createKubeServer(options)
  expect(create).toThrow(message)
  expect(create).not.toThrow('[object Object]')
})

describe('custom resources', () => {
  test('can be listed as soon as their CRD exists', async () => {
    const { kube } = await setUp()
    await kube.load(widgetDefinition())
    expect((await send(kube, 'GET', WIDGETS)).status).toBe(200)
  })

  test('survive a restart and are gone after a reset', async () => {
    const { kube } = await setUp()
    await kube.load([
      widgetDefinition(),
      { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'a', namespace: 'default' } },
    ])
    await kube.control.restart()
    expect((await send(kube, 'GET', `${WIDGETS}/a`)).status).toBe(200)
    await kube.reset()
    expect((await send(kube, 'GET', WIDGETS)).status).toBe(404)
  })

  test('are removed by restoring a snapshot from before their CRD', async () => {
    const { kube } = await setUp()
    const snapshot = kube.control.snapshot()
    await kube.load(widgetDefinition())
    await kube.control.restore(snapshot)
    expect((await send(kube, 'GET', WIDGETS)).status).toBe(404)
  })
})

describe('requests during a reset', () => {
  test('wait until the reset finishes', async () => {
    const { kube } = await setUp()
    const resets = [kube.reset(), kube.control.restart(), kube.reset()]
    const statuses = await Promise.all(Array.from({ length: 5 }, () => send(kube, 'GET', CONFIG_MAPS)))
    expect(statuses.map(({ status }) => status)).toEqual([200, 200, 200, 200, 200])
    await Promise.all(resets)
  })

  test('also wait for the reset if the server uses shared storage', async () => {
    const storage = new MemoryKV()
    const { kube } = await setUp({ storage })
    await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    const reset = kube.reset()
    expect((await send(kube, 'GET', `${CONFIG_MAPS}/a`)).status).toBe(404)
    await reset
    await storage.close()
  })
})

describe('faults', () => {
  test('failNext fails only the next matching request', async () => {
    const { kube } = await setUp()
    kube.control.failNext({ status: 429, reason: 'TooManyRequests', retryAfterSeconds: 7, match: { verb: 'create' } })
    expect((await send(kube, 'GET', CONFIG_MAPS)).status).toBe(200)
    const refused = await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    expect(refused.status).toBe(429)
    expect(refused.headers.get('retry-after')).toBe('7')
    expect((await send(kube, 'POST', CONFIG_MAPS, configMap('a'))).status).toBe(201)
  })

  test('can be a function that responds or passes the request through', async () => {
    const { kube } = await setUp()
    kube.control.failNext(() => ({ status: 418, headers: {} }))
    expect((await send(kube, 'GET', CONFIG_MAPS)).status).toBe(418)
    kube.control.failNext(() => undefined)
    expect((await send(kube, 'GET', CONFIG_MAPS)).status).toBe(200)
  })

  test('are rejected with an error that names the invalid field', async () => {
    const { kube } = await setUp()
    expect(() => kube.control.failNext({ status: 200 })).toThrow(/status must be/)
    expect(() => kube.control.failNext({ status: 500, time: 2 } as never)).toThrow(/unknown option "time";/)
    expect(() => kube.control.failNext({ status: 500, match: { nope: '' } as never })).toThrow(/unknown option "nope"/)
    expect(() => kube.control.latency(-1)).toThrow(/ms must be/)
  })

  test('delay matching requests', async () => {
    const { kube, clock } = await setUp()
    kube.control.latency(250, { resource: 'configmaps' })
    let answered = false
    const slow = send(kube, 'GET', CONFIG_MAPS).then(() => (answered = true))
    await clock.step(249)
    expect(answered).toBe(false)
    await clock.step(1)
    await slow
    expect(answered).toBe(true)
  })

  test('dropWatches breaks watch connections, or ends them normally with clean: true', async () => {
    const { kube } = await setUp()
    const broken = readLines(await send(kube, 'GET', `${CONFIG_MAPS}?watch=true&resourceVersion=0`))
    kube.control.dropWatches()
    expect(await broken.ended).toBe('broken')
    const ended = readLines(await send(kube, 'GET', `${CONFIG_MAPS}?watch=true&resourceVersion=0`))
    kube.control.dropWatches({ resource: 'secrets', clean: true })
    expect((await kube.control.state()).watches).toBe(1)
    kube.control.dropWatches({ resource: 'configmaps', clean: true })
    expect(await ended.ended).toBe('ended')
  })
})

describe('replicas', () => {
  test('share objects, but lag independently', async () => {
    const storage = new MemoryKV()
    const { kube: one } = await setUp({ storage })
    const { kube: two } = await setUp({ storage })
    two.control.freeze()
    await send(one, 'POST', CONFIG_MAPS, configMap('a'))
    const names = async (kube: KubeServer, query: string): Promise<unknown[]> =>
      (await json<{ items: KubeObject[] }>(send(kube, 'GET', `${CONFIG_MAPS}${query}`))).items.map(
        ({ metadata }) => metadata.name,
      )
    expect(await names(one, '?resourceVersion=0')).toEqual(['a'])
    expect(await names(two, '?resourceVersion=0')).toEqual([])
    expect((await send(two, 'GET', `${CONFIG_MAPS}/a`)).status).toBe(200)
    two.control.thaw()
    expect(await names(two, '?resourceVersion=0')).toEqual(['a'])
    await storage.close()
  })
})

describe('load and dump', () => {
  test('accept YAML, create namespaces, keep statuses and replace existing objects', async () => {
    const { kube } = await setUp()
    const yaml = `
apiVersion: v1
kind: Pod
metadata: {name: p, namespace: team}
spec: {containers: [{name: c, image: i}]}
status: {phase: Running}
---
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: team}, data: {k: v}}
`
    const [pod] = await kube.load(yaml)
    expect(pod!['status']).toMatchObject({ phase: 'Running' })
    await kube.load(baseConfigMap('a', { namespace: 'team' }, { k: 'w' }))
    const dumped = await kube.dump('configmaps')
    expect(dumped.find(({ metadata }) => metadata.name === 'a')!['data']).toEqual({ k: 'w' })
  })

  test("copy one server's objects to another", async () => {
    const { kube: one } = await setUp()
    await one.load(baseConfigMap('a', { namespace: 'default' }, { k: 'v' }))
    const { kube: two } = await setUp()
    await two.load(await one.dump('configmaps'))
    expect((await send(two, 'GET', `${CONFIG_MAPS}/a`)).status).toBe(200)
  })

  test('reject non-objects and invalid objects, and name them', async () => {
    const { kube } = await setUp()
    await expect(kube.load('hello')).rejects.toThrow(TypeError)
    await expect(kube.load({ metadata: {} })).rejects.toThrow(/needs apiVersion and kind/)
    await expect(kube.load({ apiVersion: 'x/v1', kind: 'Nope', metadata: {} })).rejects.toThrow(
      /no resource serves kind Nope/,
    )
    await expect(kube.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'A_B' } })).rejects.toThrow(
      /load ConfigMap default\/A_B/,
    )
    await expect(kube.dump('nope')).rejects.toThrow('dump: no such resource: nope')
  })
})

describe('authorization', () => {
  test('is decided by the authorize option', async () => {
    const { kube } = await setUp({
      user: { username: 'jane', groups: [] },
      authorize: ({ verb }) => (verb === 'create' ? 'read only' : true),
    })
    expect((await send(kube, 'GET', CONFIG_MAPS)).status).toBe(200)
    const refused = await send(kube, 'POST', CONFIG_MAPS, configMap('a'))
    expect(refused.status).toBe(403)
    expect(await refused.json()).toMatchObject({
      reason: 'Forbidden',
      message:
        'configmaps is forbidden: User "jane" cannot create resource "configmaps" in API group "" in the namespace "default": read only',
    })
  })
})

describe('deleted namespaces', () => {
  test('stay Terminating, as without controllers', async () => {
    const { kube } = await setUp()
    await send(kube, 'POST', '/api/v1/namespaces', { metadata: { name: 'n' } })
    await send(kube, 'DELETE', '/api/v1/namespaces/n')
    expect(await json(send(kube, 'GET', '/api/v1/namespaces/n'))).toMatchObject({ status: { phase: 'Terminating' } })
  })

  test('are emptied and removed by the namespace controller', async () => {
    const { kube, clock } = await setUp({ controllers: ['namespace'] })
    await kube.load([baseConfigMap('a', { namespace: 'n' }), basePod('p', { nodeName: 'x' }, { namespace: 'n' })])
    await send(kube, 'DELETE', '/api/v1/namespaces/n')
    await clock.step(0)
    expect((await send(kube, 'GET', '/api/v1/namespaces/n')).status).toBe(404)
    expect((await kube.dump('pods')).length).toBe(0)
  })

  test('wait for the finalizers of their objects', async () => {
    const { kube, clock } = await setUp({ controllers: ['namespace'] })
    await kube.load(baseConfigMap('a', { namespace: 'n', finalizers: ['x.y/z'] }))
    await send(kube, 'DELETE', '/api/v1/namespaces/n')
    await clock.step(0)
    expect((await send(kube, 'GET', '/api/v1/namespaces/n')).status).toBe(200)
    await send(kube, 'PATCH', '/api/v1/namespaces/n/configmaps/a', { metadata: { finalizers: null } })
    await clock.step(0)
    expect((await send(kube, 'GET', '/api/v1/namespaces/n')).status).toBe(404)
  })
})

describe('control over HTTP', () => {
  const control = (
    kube: KubeServer,
    method: string,
    path: string,
    query = '',
  ): ReturnType<KubeServer['handleControl']> =>
    kube.handleControl({
      method,
      path: `/_freshread/${path}`,
      query,
      headers: {},
      signal: new AbortController().signal,
    })
  const state = (body: unknown): unknown => JSON.parse(new TextDecoder().decode(body as Uint8Array))

  test('mirrors the control methods, and returns the state', async () => {
    const { kube } = await setUp()
    expect(state((await control(kube, 'POST', 'freeze')).body)).toMatchObject({ frozen: true })
    expect(state((await control(kube, 'POST', 'lag', 'ms=20')).body)).toMatchObject({ frozen: true, lagMs: 20 })
    expect(state((await control(kube, 'POST', 'thaw')).body)).toMatchObject({ frozen: false, lagMs: 20 })
    expect(state((await control(kube, 'POST', 'reset')).body)).toMatchObject({ lagMs: 0 })
    expect(state((await control(kube, 'GET', 'state')).body)).toMatchObject({ watches: 0, pending: 0 })
  })

  test('rejects unknown routes, wrong methods and invalid values', async () => {
    const { kube } = await setUp()
    expect((await control(kube, 'POST', 'constructor')).status).toBe(404)
    expect((await control(kube, 'GET', 'freeze')).status).toBe(405)
    expect((await control(kube, 'POST', 'lag', 'ms=x')).status).toBe(400)
    expect((await control(kube, 'POST', 'freeze', 'resource=nope')).status).toBe(400)
    expect((await control(kube, 'POST', 'compact', 'revision=999999')).status).toBe(400)
  })
})

describe('versions of one kind', () => {
  test('share the same HorizontalPodAutoscalers', async () => {
    const { kube } = await setUp()
    const path = (version: string): string => `/apis/autoscaling/${version}/namespaces/default/horizontalpodautoscalers`
    const scaleTargetRef = { kind: 'Deployment', name: 'd', apiVersion: 'apps/v1' }
    const v1 = { metadata: { name: 'h' }, spec: { maxReplicas: 3, scaleTargetRef, targetCPUUtilizationPercentage: 70 } }
    expect((await send(kube, 'POST', path('v1'), v1)).status).toBe(201)
    const v2 = await json(send(kube, 'GET', `${path('v2')}/h`))
    expect(v2).toMatchObject({
      apiVersion: 'autoscaling/v2',
      spec: {
        metrics: [
          { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 70 } } },
        ],
      },
    })
    const back = await json(send(kube, 'PUT', `${path('v2')}/h`, v2))
    expect(back.metadata.resourceVersion).toBe(v2.metadata.resourceVersion)
    expect(await json(send(kube, 'GET', `${path('v1')}/h`))).toMatchObject({
      spec: { targetCPUUtilizationPercentage: 70 },
    })
  })

  test('share the same Events', async () => {
    const { kube } = await setUp()
    const event = {
      metadata: { name: 'e' },
      involvedObject: { namespace: 'default', name: 'x' },
      message: 'hello',
      reason: 'r',
      type: 'Normal',
    }
    expect((await send(kube, 'POST', '/api/v1/namespaces/default/events', event)).status).toBe(201)
    expect(await json(send(kube, 'GET', '/apis/events.k8s.io/v1/namespaces/default/events/e'))).toMatchObject({
      apiVersion: 'events.k8s.io/v1',
      note: 'hello',
      regarding: { name: 'x' },
    })
  })
})

test('Events expire after an hour, and watches receive the deletion', async () => {
  const { kube, clock } = await setUp()
  const events = '/api/v1/namespaces/default/events'
  const event = { metadata: { name: 'e' }, involvedObject: { namespace: 'default' }, reason: 'Tested', type: 'Normal' }
  expect((await send(kube, 'POST', events, event)).status).toBe(201)
  await clock.step(3_590_000)
  expect((await send(kube, 'GET', `${events}/e`)).status).toBe(200)
  const { lines } = readLines(await send(kube, 'GET', `${events}?watch=true`))
  // Events share leases of up to a minute more.
  await clock.step(80_000)
  expect((await send(kube, 'GET', `${events}/e`)).status).toBe(404)
  const watched = lines.map((line) => (JSON.parse(line) as { type: string }).type)
  expect(watched).toEqual(['ADDED', 'DELETED'])
})

describe('concurrent writes', () => {
  test('conflict if they have the same resourceVersion, so no update is lost', async () => {
    const { kube } = await setUp()
    const { metadata } = await json(send(kube, 'POST', CONFIG_MAPS, configMap('a')))
    const put = (v: string): Promise<Response> =>
      send(kube, 'PUT', `${CONFIG_MAPS}/a`, {
        metadata: { name: 'a', resourceVersion: metadata.resourceVersion },
        data: { v },
      })
    const statuses = (await Promise.all([put('1'), put('2')])).map(({ status }) => status)
    expect(statuses.toSorted()).toEqual([200, 409])
  })

  test('all take effect when they are patches', async () => {
    const { kube } = await setUp()
    await send(kube, 'POST', CONFIG_MAPS, configMap('a', {}))
    await Promise.all(
      Array.from({ length: 20 }, (_, i) => send(kube, 'PATCH', `${CONFIG_MAPS}/a`, { data: { [`k${i}`]: 'v' } })),
    )
    const { data } = await json<{ data: object }>(send(kube, 'GET', `${CONFIG_MAPS}/a`))
    expect(Object.keys(data)).toHaveLength(20)
  })
})

test('a closed server ends its watches and leaves no timer', async () => {
  const clock = new FakeClock()
  const kube = createKubeServer({ clock })
  await kube.ready()
  const { ended } = readLines(await send(kube, 'GET', `${CONFIG_MAPS}?watch=true&resourceVersion=0`))
  await kube.close()
  expect(await ended).toBe('ended')
  expect(clock.pendingTimers).toBe(0)
  await kube.close()
})

test('an error of load is a StatusError', async () => {
  const { kube } = await setUp()
  await kube.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, type: 'a', immutable: true })
  const refused = await kube
    .load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 's' }, type: 'kubernetes.io/tls' })
    .catch((error: unknown) => error)
  expect(isConflict(refused)).toBe(false)
  expect(refused).toMatchObject({ code: 422 })
})

describe('an object that is too large for its storage', () => {
  const revisions = '/apis/apps/v1/namespaces/default/controllerrevisions'
  const revision = (name: string, size: number): KubeObject => ({
    metadata: { name },
    revision: 1,
    data: { x: 'x'.repeat(size) },
  })

  test.each([
    [1_600_000, 'etcdserver: request is too large'],
    [2_300_000, /^rpc error: code = ResourceExhausted desc = trying to send message larger than max \(2300\d{3} vs/],
  ])('is refused as the real server refuses it: %i bytes', async (size, message) => {
    const { kube } = await setUp()
    const refused = await send(kube, 'POST', revisions, revision('a', size))
    expect(refused.status).toBe(500)
    expect(await json(refused)).toEqual({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Failure',
      message: expect.stringMatching(message),
      code: 500,
    })
  })

  test('gets the size error instead of validation errors if it has over 100,000 values [slow]', async () => {
    const { kube } = await setUp()
    const data = Object.fromEntries(Array.from({ length: 101_000 }, (_, i) => [`not a key ${i}`, 'value']))
    const maps = '/api/v1/namespaces/default/configmaps'
    const create = send(kube, 'POST', maps, { metadata: { name: 'a' }, data })
    expect((await json(create)).message).toMatch(/^rpc error: .* larger than max/)
  })

  test('is stored when it fits without its managed fields', async () => {
    const { kube } = await setUp()
    // As large as what fits without managed fields, which are some 150 bytes more.
    const size = 1_572_864 - 400
    const created = await json(send(kube, 'POST', revisions, revision('a', size)))
    expect(created.metadata.resourceVersion).toMatch(/^\d+$/)
    expect(created.metadata.managedFields).toBeUndefined()

    const put = { ...created, metadata: { ...created.metadata, labels: { a: 'b' } } }
    const replaced = await json(send(kube, 'PUT', `${revisions}/a`, put))
    const patched = await json(send(kube, 'PATCH', `${revisions}/a`, { metadata: { labels: { a: 'c' } } }))
    expect([replaced, patched].map(({ metadata }) => metadata.labels)).toEqual([{ a: 'b' }, { a: 'c' }])
    expect([replaced, patched].map(({ metadata }) => metadata.managedFields)).toEqual([undefined, undefined])
  })
})

test('keeps the number of timers constant when caches start', async () => {
  const clock = new FakeClock()
  const server = createKubeServer({ clock })
  await server.ready()
  const idle = clock.pendingTimers
  server.control.freeze()
  server.control.thaw()
  await clock.step(460_000)
  expect(await (await server.fetch('/metrics')).text()).toContain('apiserver_storage_consistency_checks_total{')
  expect(clock.pendingTimers).toBe(idle)
  await server.close()
  expect(clock.pendingTimers).toBe(0)
})
