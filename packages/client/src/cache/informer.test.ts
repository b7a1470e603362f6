import { array, assert, constantFrom, property } from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import {
  CONFIG_MAPS,
  type Cluster,
  breakConnection,
  settle,
  startCluster,
} from '../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../test/support/kube.ts'
import { Informer, type InformerOptions } from './informer.ts'
import type { KubeClient } from '../api/kube-client.ts'
import type { ResourceClient } from '../api/resource/resource-client.ts'
import { configMap } from '../../../../test/support/objects.ts'

let cluster: Cluster
let kube: KubeClient
let maps: ResourceClient<ConfigMap>
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const map = (name: string, data: Record<string, string> = {}): ConfigMap => ({
  metadata: { name, labels: { test: 'yes' } },
  data,
})

beforeEach(async () => {
  cluster = await startCluster()
  kube = clientOf(cluster)
  maps = kube.resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
})
afterEach(() => cluster.close())

interface Followed {
  readonly informer: Informer<ConfigMap>
  /** `add a`, `update a`, `delete a`, in order; errors apart. */
  readonly log: string[]
  readonly errors: unknown[]
  names(): string[]
}

async function follow(
  options: InformerOptions<ConfigMap> = {},
  client: ResourceClient<ConfigMap> = maps,
): Promise<Followed> {
  const informer = new Informer(client, { labelSelector: 'test=yes', ...options })
  const log: string[] = []
  const errors: unknown[] = []
  const note = (event: string) => (object: ConfigMap) => void log.push(`${event} ${object.metadata.name}`)
  informer.on('add', note('add')).on('update', note('update')).on('delete', note('delete'))
  informer.on('error', (error) => errors.push(error))
  informer.start()
  await run(informer.whenSynced())
  return {
    informer,
    log,
    errors,
    names: () =>
      informer.store
        .list()
        .map(({ metadata }) => metadata.name!)
        .sort(),
  }
}

const watches = (): string[] => cluster.sent.filter((path) => path.includes('watch=true'))
const errorEvent = (code: number, more: object = {}): Response =>
  new Response(`${JSON.stringify({ type: 'ERROR', object: { kind: 'Status', code, ...more } })}\n`, {
    headers: { 'content-type': 'application/json' },
  })

/** A connection that is dead on one side. */
function hang({ signal }: Request): Response {
  const start = (body: ReadableStreamDefaultController): void =>
    signal.addEventListener('abort', () => body.error(signal.reason))
  return new Response(new ReadableStream({ start }))
}

it('begins with a list in a browser, which reads only the first part of a compressed watch', async () => {
  class BrowserRequest extends Request {
    override readonly headers = new Headers()
  }
  vi.stubGlobal('Request', BrowserRequest)
  const informer = new Informer(maps)
  vi.unstubAllGlobals()
  await run(informer.start().whenSynced())
  expect(cluster.sent).toEqual([`${CONFIG_MAPS}?limit=500`, expect.stringMatching(/watch=true(?!.*sendInitialEvents)/)])
  informer.stop()
})

describe.each([
  ['with WatchList', true],
  ['with list and watch', false],
] as const)('an informer %s', (_, watchList) => {
  it('emits add for existing objects, then one event for each change', async () => {
    await run(maps.create(map('a')))
    const { informer, log, names } = await follow({ watchList })
    expect(log).toEqual(['add a'])
    await run(maps.create(map('b')))
    await run(maps.patch('a', { data: { k: '1' } }))
    await run(maps.delete('b'))
    await cluster.clock.step(200)
    expect(log).toEqual(['add a', 'add b', 'update a', 'delete b'])
    expect(names()).toEqual(['a'])
    expect(informer.store.get('a', 'default')?.data).toEqual({ k: '1' })
    informer.stop()
  })

  it('emits delete for an object that no longer matches its selector', async () => {
    await run(maps.create(map('a')))
    const { informer, log } = await follow({ watchList })
    await run(maps.patch('a', { metadata: { labels: { test: 'no' } } }))
    await run(maps.patch('a', { metadata: { labels: { test: 'yes' } } }))
    await cluster.clock.step(200)
    expect(log).toEqual(['add a', 'delete a', 'add a'])
    informer.stop()
  })

  it('resumes without a relist when the connection breaks or the server ends the watch', async () => {
    const { informer, log } = await follow({ watchList })
    for (const [i, clean] of [true, false, true].entries()) {
      await run(maps.create(map(`a${i}`)))
      await cluster.clock.step(200)
      cluster.kube.control.dropWatches({ clean })
      await run(maps.create(map(`b${i}`)))
      await cluster.clock.step(2000)
    }
    expect(log).toEqual(['add a0', 'add b0', 'add a1', 'add b1', 'add a2', 'add b2'])
    expect(cluster.sent.filter((path) => path.startsWith(`${CONFIG_MAPS}?`) && !path.includes('watch'))).toHaveLength(
      watchList ? 0 : 1,
    )
    informer.stop()
  })

  it('resumes from the last bookmark', async () => {
    const { informer } = await follow({ watchList })
    const before = informer.store.resourceVersion
    await run(kube.resource<ConfigMap>('v1', 'secrets', { namespace: 'default' }).create(map('s')))
    await run(maps.create({ metadata: { name: 'unselected' } }))
    await cluster.clock.step(70_000)
    const bookmark = informer.store.resourceVersion
    expect(Number(bookmark)).toBeGreaterThan(Number(before))
    cluster.kube.control.dropWatches()
    await cluster.clock.step(1000)
    expect(watches().at(-1)).toContain(`resourceVersion=${bookmark}`)
    informer.stop()
  })

  it('relists after a 410, and emits only the differences', async () => {
    for (const name of ['a', 'b', 'c']) await run(maps.create(map(name)))
    const { informer, log, errors, names } = await follow({ watchList })
    cluster.instead.push(breakConnection, breakConnection, breakConnection, breakConnection)
    cluster.kube.control.dropWatches()
    await cluster.clock.step(100)
    cluster.instead.length = 0
    cluster.instead.push(() => errorEvent(410, { reason: 'Expired' }))
    const direct = (request: Request): Promise<Response> => run(cluster.kube.fetch(request))
    await direct(new Request(`http://h${CONFIG_MAPS}/b`, { method: 'DELETE' }))
    await direct(
      new Request(`http://h${CONFIG_MAPS}/c`, {
        method: 'PATCH',
        headers: { 'content-type': 'application/merge-patch+json' },
        body: '{"data":{"k":"1"}}',
      }),
    )
    await cluster.clock.step(10_000)
    expect(log).toEqual(['add a', 'add b', 'add c', 'delete b', 'update c'])
    expect(names()).toEqual(['a', 'c'])
    expect(errors.at(-1)).toMatchObject({ code: 410 })
    informer.stop()
  })

  it('backs off if every watch gets a 410', async () => {
    const { informer } = await follow({ watchList })
    const from = cluster.sent.length
    for (let i = 0; i < 1000; i++) {
      cluster.instead.push((request) =>
        request.url.includes('watch=true') && !request.url.includes('sendInitialEvents')
          ? errorEvent(410)
          : cluster.kube.fetch(request),
      )
    }
    cluster.kube.control.dropWatches()
    for (let i = 0; i < 60; i++) {
      cluster.kube.control.dropWatches()
      await cluster.clock.step(1000)
    }
    expect(cluster.sent.length - from).toBeLessThan(45)
    expect(cluster.sent.length - from).toBeGreaterThan(5)
    informer.stop()
  })

  it.each([
    [
      504,
      { reason: 'Timeout', details: { causes: [{ reason: 'ResourceVersionTooLarge' }], retryAfterSeconds: 1 } },
      1000,
    ],
    [429, { reason: 'TooManyRequests', details: { retryAfterSeconds: 5 } }, 5000],
    [500, { reason: 'InternalError' }, 0],
  ])(
    'resumes the watch after an ERROR event with the code %i, once any retryAfterSeconds has passed',
    async (code, status, ms) => {
      const { informer, log, errors } = await follow({ watchList })
      cluster.instead.push(() => errorEvent(code, status))
      cluster.kube.control.dropWatches({ clean: true })
      while (!errors.length) await cluster.clock.step(100)
      const began = cluster.clock.now()
      const count = watches().length
      while (watches().length === count) await cluster.clock.step(10)
      expect(cluster.clock.now() - began).toBeGreaterThanOrEqual(ms)
      await run(maps.create(map('a')))
      await cluster.clock.step(200)
      expect(log).toEqual(['add a'])
      informer.stop()
    },
  )

  it('emits the missed changes before whenSynced() resolves after stop() and start()', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const { informer, log, names } = await follow({ watchList })
    informer.stop()
    await run(maps.delete('a'))
    await run(maps.create(map('c')))
    await cluster.clock.step(1000)
    log.length = 0
    await run(informer.start().whenSynced())
    expect(names()).toEqual(['b', 'c'])
    expect(log).toEqual(['delete a', 'add c'])
    informer.stop()
  })

  it('misses no event when the watch cache restarts', async () => {
    const { informer, log } = await follow({ watchList })
    await run(maps.create(map('a')))
    await run(cluster.kube.control.restart())
    await run(maps.create(map('b')))
    await cluster.clock.step(5000)
    expect(log).toEqual(['add a', 'add b'])
    informer.stop()
  })

  it("includes its session's earlier write in the first sync, although the cache lags", async () => {
    cluster.kube.control.lag(1000)
    await run(maps.create(map('a')))
    const { informer, names } = await follow({ watchList })
    expect(names()).toEqual(['a'])
    informer.stop()
  })

  it('relists after storage is restored from a backup, although the resumed watch reports no error', async () => {
    await run(maps.create(map('a')))
    const backup = cluster.kube.control.snapshot()
    const { informer, log, errors, names } = await follow({ watchList })
    for (const name of ['b', 'c', 'd']) await run(maps.create(map(name)))
    await cluster.clock.step(200)
    expect(names()).toEqual(['a', 'b', 'c', 'd'])
    await run(cluster.kube.control.restore(backup))
    await cluster.clock.step(10_000)
    expect(names()).toEqual(['a'])
    expect(log.slice(4).sort()).toEqual(['delete b', 'delete c', 'delete d'])
    expect(errors.map(String)).toEqual(['Error: the resourceVersion of the server went backwards'])
    informer.stop()
  })

  it('relists at once when a list through its session detects restored storage', async () => {
    const backup = cluster.kube.control.snapshot()
    const { informer, names } = await follow({ watchList })
    await run(maps.create(map('a')))
    await run(cluster.kube.control.restore(backup))
    await cluster.clock.step(500)
    await run(maps.list({ pin: false }).all())
    await cluster.clock.step(500)
    expect(names()).toEqual([])
    informer.stop()
  })

  it('replaces a watch request that never gets a response', async () => {
    const { informer, names } = await follow({ watchList })
    cluster.instead.push(hang)
    cluster.kube.control.dropWatches()
    await cluster.clock.step(1000)
    await run(maps.create(map('a')))
    await cluster.clock.step(200_000)
    expect(names()).toEqual(['a'])
    informer.stop()
  })

  it('replaces a watch that the server never ends', async () => {
    const { informer } = await follow({ watchList })
    const endless = (): Response => {
      const stream = new ReadableStream<Uint8Array>({
        start(body) {
          const tick = (): void => {
            if (informer.store.size) return
            const { resourceVersion } = informer.store
            body.enqueue(
              new TextEncoder().encode(
                `{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"${resourceVersion}"}}}\n`,
              ),
            )
            cluster.clock.setTimeout(tick, 60_000)
          }
          tick()
        },
      })
      return new Response(stream)
    }
    cluster.instead.push(endless)
    cluster.kube.control.dropWatches()
    await cluster.clock.step(1000)
    await run(maps.create(map('a')))
    await cluster.clock.step(660_000)
    expect(informer.store.size).toBe(1)
    informer.stop()
  })

  it('polls with lists if every watch closes immediately', async () => {
    const { informer, names } = await follow({ watchList })
    const closeWatches = (request: Request): Response | Promise<Response> => {
      cluster.instead.push(closeWatches)
      return request.url.includes('watch=true') ? new Response('') : cluster.kube.fetch(request)
    }
    cluster.instead.push(closeWatches)
    cluster.kube.control.dropWatches()
    await run(maps.create(map('a')))
    await cluster.clock.step(10_000)
    expect(names()).toEqual(['a'])
    await run(maps.create(map('b')))
    const from = cluster.sent.length
    await cluster.clock.step(30 * 60_000)
    expect(names()).toEqual(['a', 'b'])
    // At first more, then twice a minute.
    expect(cluster.sent.length - from).toBeLessThan(80)
    informer.stop()
  })

  it('relists every resyncMs, and emits only the changes that its watch missed', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const { informer, log, names } = await follow({ watchList, resyncMs: 60_000 })
    // A proxy that swallows events, but not bookmarks.
    cluster.instead.push(async (request) => {
      const watch = await cluster.kube.fetch(request)
      const decoder = new TextDecoder()
      const bookmarks = new TransformStream<Uint8Array, Uint8Array>({
        transform: (chunk, out) => void (decoder.decode(chunk).includes('"BOOKMARK"') && out.enqueue(chunk)),
      })
      return new Response(watch.body!.pipeThrough(bookmarks))
    })
    cluster.kube.control.dropWatches()
    await cluster.clock.step(1000)
    log.length = 0
    await run(maps.delete('b'))
    await run(maps.create(map('c')))
    await cluster.clock.step(50_000)
    expect(names()).toEqual(['a', 'b'])
    await cluster.clock.step(10_000)
    expect(log).toEqual(['delete b', 'add c'])
    const from = cluster.sent.length
    await cluster.clock.step(180_000)
    expect(cluster.sent.slice(from).filter((path) => !path.includes('watch=true'))).toHaveLength(3)
    expect(log).toHaveLength(2)
    informer.stop()
  })

  it('never misses or repeats a change under random faults [slow]', async () => {
    const steps = array(
      constantFrom(
        ...(['create', 'update', 'delete', 'drop', 'drop clean', 'restart', 'lag', 'no lag'] as const),
        ...(['410', 'break', 'hang', 'back up', 'restore', 'time'] as const),
      ),
      { minLength: 5, maxLength: 30 },
    )
    await assert(
      property(steps, async (script) => {
        await cluster.close()
        cluster = await startCluster()
        const writer = clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
        const { informer } = await follow(
          { watchList },
          clientOf(cluster).resource('v1', 'configmaps', { namespace: 'default' }),
        )
        const told = new Map<string, string>()
        const wrong: string[] = []
        const seen =
          (kind: string) =>
          ({ metadata: { name = '', resourceVersion = '' } }: ConfigMap): void => {
            const before = told.get(name)
            if ((before === undefined) !== (kind === 'add') || (kind === 'update' && before === resourceVersion)) {
              wrong.push(`${kind} ${name} ${resourceVersion} after ${before}`)
            }
            if (kind === 'delete') told.delete(name)
            else told.set(name, resourceVersion)
          }
        informer.on('add', seen('add')).on('update', seen('update')).on('delete', seen('delete'))
        let made = 0
        let alive: string[] = []
        let backup: { state: ReturnType<typeof cluster.kube.control.snapshot>; alive: string[] } | undefined
        for (const step of script) {
          const { control } = cluster.kube
          if (step === 'create') {
            alive = [...alive, `m${made}`]
            await run(writer.create(map(`m${made++}`)))
          } else if (step === 'update' && alive[0]) await run(writer.patch(alive[0], { data: { k: String(made++) } }))
          else if (step === 'delete' && alive[0]) {
            await run(writer.delete(alive[0]))
            alive = alive.slice(1)
          } else if (step === 'drop' || step === 'drop clean') control.dropWatches({ clean: step === 'drop clean' })
          else if (step === 'restart') await run(control.restart())
          else if (step === 'lag' || step === 'no lag') control.lag(step === 'lag' ? 700 : 0)
          else if (step === 'back up') backup = { state: control.snapshot(), alive }
          else if (step === 'restore' && backup) {
            await run(control.restore(backup.state))
            ;({ alive } = backup)
            // Once its versions have passed those from before, nothing tells a restored storage.
            cluster.instead.length = 0
            await cluster.clock.step(200_000)
          } else if (step === '410' || step === 'break' || step === 'hang') {
            cluster.instead.push((request) => {
              if (!request.url.includes('watch=true')) return cluster.kube.fetch(request)
              return step === '410' ? errorEvent(410) : step === 'hang' ? hang(request) : breakConnection()
            })
            control.dropWatches()
          } else if (step === 'time') await cluster.clock.step(1500)
        }
        // In the end all is well, but for a connection that is dead on one side: that is noticed after three minutes.
        cluster.instead.length = 0
        await cluster.clock.step(400_000)
        expect(wrong).toEqual([])
        expect([...told.keys()].sort()).toEqual([...alive].sort())
        expect(
          informer.store
            .list()
            .map(({ metadata }) => [metadata.name, metadata.resourceVersion])
            .sort(),
        ).toEqual([...told].sort())
        informer.stop()
      }),
      { numRuns: 12 },
    )
  })
})

describe('an informer', () => {
  it('falls back to a list where the server cannot send initial events', async () => {
    await run(maps.create(map('a')))
    cluster.instead.push(() =>
      Response.json(
        {
          kind: 'Status',
          code: 422,
          reason: 'Invalid',
          message: 'sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled',
        },
        { status: 422 },
      ),
    )
    const { informer, log } = await follow()
    expect(log).toEqual(['add a'])
    expect(watches()[1]).not.toContain('sendInitialEvents')
    informer.stop()
  })

  it.each([true, false])(
    'falls back to a list if the server ignores sendInitialEvents, with bookmarks: %j',
    async (has) => {
      if (!has) expectWarning('waited a minute for its WatchList')
      await run(maps.create(map('a')))
      const ignore = (request: Request): Response | Promise<Response> => {
        cluster.instead.push(ignore)
        const url = new URL(request.url)
        for (const name of ['sendInitialEvents', 'resourceVersionMatch', ...(has ? [] : ['allowWatchBookmarks'])]) {
          url.searchParams.delete(name)
        }
        return cluster.kube.fetch(new Request(url, request))
      }
      cluster.instead.push(ignore)
      const { informer, log } = await follow()
      expect(log).toEqual(['add a'])
      cluster.instead.length = 0
      informer.stop()
    },
  )

  it('syncs without an error although the watch cache is frozen', async () => {
    cluster.kube.control.freeze()
    await run(maps.create(map('a')))
    const { informer, names, errors } = await follow()
    expect(names()).toEqual(['a'])
    expect(errors).toEqual([])
    informer.stop()
  })

  it('finds objects by index', async () => {
    const { informer } = await follow({ indexes: { k: (object) => Object.values(object.data ?? {}) } })
    await run(maps.create(map('a', { x: '1', y: '2' })))
    await run(maps.create(map('b', { x: '1' })))
    await run(maps.patch('a', { data: { x: null } }))
    await cluster.clock.step(200)
    const found = (value: string): unknown[] => informer.store.byIndex('k', value).map(({ metadata }) => metadata.name)
    expect([found('1'), found('2'), found('3')]).toEqual([['b'], ['a'], []])
    expect(() => informer.store.byIndex('x', '1')).toThrow(TypeError)
    informer.stop()
  })

  it('throws for an unknown option, such as a misspelt labelSelector', () => {
    expect(() => new Informer(maps, { labelselector: 'app=web' } as never)).toThrow('unknown option "labelselector"')
  })

  it('keeps updating the store if a handler throws, and rethrows the error asynchronously', async () => {
    const thrown: unknown[] = []
    vi.stubGlobal('queueMicrotask', (callback: () => void) => {
      try {
        callback()
      } catch (error) {
        thrown.push(error)
      }
    })
    try {
      const { informer, names } = await follow()
      informer.on('add', () => {
        throw new Error('handler')
      })
      await run(maps.create(map('a')))
      await run(maps.create(map('b')))
      await cluster.clock.step(200)
      expect(names()).toEqual(['a', 'b'])
      expect(thrown).toHaveLength(2)
      informer.stop()
    } finally {
      vi.unstubAllGlobals()
    }
  })

  it('emits no buffered watch events after a handler calls stop()', async () => {
    for (const watchList of [true, false]) {
      const names = [`a${watchList}`, `b${watchList}`, `c${watchList}`]
      const { informer, log } = await follow({ watchList })
      log.length = 0
      informer.on('add', () => informer.stop())
      cluster.instead.push(
        () =>
          new Response(
            names.map((name) => `${JSON.stringify({ type: 'ADDED', object: { ...map(name) } })}\n`).join(''),
          ),
      )
      cluster.kube.control.dropWatches({ clean: true })
      await cluster.clock.step(2000)
      expect(log).toEqual([`add ${names[0]}`])
    }
  })

  it('emits no further initial events, and no synced, after a handler calls stop()', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    for (const watchList of [true, false]) {
      const informer = new Informer(maps, { watchList })
      const log: string[] = []
      informer.on('add', ({ metadata }) => (log.push(metadata.name!), informer.stop()))
      informer.on('synced', () => log.push('synced'))
      await run(
        informer
          .start()
          .whenSynced()
          .catch(() => {}),
      )
      expect(log).toHaveLength(1)
    }
  })

  it.each([
    { code: 500, reason: 'InternalError' },
    { code: 504, details: { causes: [{ reason: 'ResourceVersionTooLarge' }] } },
  ])('relists if resuming the watch fails repeatedly with %o', async (status) => {
    for (const watchList of [true, false]) {
      const { informer, log } = await follow({ watchList })
      log.length = 0
      const refuse = (request: Request): Response | Promise<Response> => {
        cluster.instead.push(refuse)
        const resumes = /watch=true.*resourceVersion=[1-9]/.test(request.url) && !request.url.includes('sendInitial')
        return resumes && !cured ? errorEvent(status.code, status) : cluster.kube.fetch(request)
      }
      let cured = false
      cluster.instead.push(refuse)
      cluster.kube.control.dropWatches({ clean: true })
      await run(maps.create(map(`new-${watchList}`)))
      await cluster.clock.step(15_000)
      expect(log).toEqual([`add new-${watchList}`])
      cured = true
      informer.stop()
      cluster.instead.length = 0
    }
  })

  it('treats an ERROR event with the reason Expired and no code as a 410', async () => {
    const { informer, errors } = await follow()
    cluster.instead.push(() => errorEvent(undefined as never, { reason: 'Expired' }))
    cluster.kube.control.dropWatches({ clean: true })
    while (!errors.length) await cluster.clock.step(100)
    await cluster.clock.step(1000)
    expect(errors[0]).toMatchObject({ code: 410 })
    expect(watches().at(-1)).toContain('sendInitialEvents=true')
    informer.stop()
  })

  it('closes the watch, rejects the waits and emits no more events after an abort and stop()', async () => {
    const controller = new AbortController()
    const { informer, log } = await follow({ signal: controller.signal })
    await cluster.clock.step(1000)
    const waiting = informer.waitForFresh('99999')
    waiting.catch(() => {})
    controller.abort()
    informer.stop()
    await expect(waiting).rejects.toMatchObject({ name: 'AbortError' })
    await expect(informer.whenSynced()).rejects.toMatchObject({ name: 'AbortError' })
    await run(maps.create(map('a')))
    await cluster.clock.step(5000)
    expect(log).toEqual([])
    expect((await run(cluster.kube.control.state())).watches).toBe(0)
  })
})

describe('waitForFresh', () => {
  it('resolves as soon as the store has the version and the handlers have run', async () => {
    const { informer, log } = await follow()
    cluster.kube.control.lag(500)
    const { resourceVersion } = (await run(maps.create(map('a')))).metadata
    const began = cluster.clock.now()
    let at: [number, string[]] | undefined
    const waiting = informer.waitForFresh(resourceVersion!).then(() => (at = [cluster.clock.now(), [...log]]))
    informer.on('add', () => queueMicrotask(() => log.push('after')))
    await run(waiting)
    expect(at![0] - began).toBeLessThanOrEqual(500)
    expect(at![1]).toContain('add a')
    await informer.waitForFresh(resourceVersion!)
    await informer.waitForFresh('1')
    informer.stop()
  })

  it.each([3, 600])('resolves within two seconds for a write outside its selector, among %i objects', async (count) => {
    const metadata = { namespace: 'default', labels: { test: 'yes' } }
    await run(cluster.kube.load(Array.from({ length: count }, (_, i) => configMap(`m${i}`, metadata))))
    const { informer, log } = await follow()
    await cluster.clock.step(20_000)
    log.length = 0
    const { resourceVersion } = (await run(maps.create({ metadata: { name: 'other' } }))).metadata
    const secret = await run(
      kube.resource<ConfigMap>('v1', 'secrets', { namespace: 'default' }).create({ metadata: { name: 's' } }),
    )
    const began = cluster.clock.now()
    const from = cluster.sent.length
    await run(informer.waitForFresh(resourceVersion!))
    await run(informer.waitForFresh(secret.metadata.resourceVersion!))
    expect(cluster.clock.now() - began).toBeLessThan(count > 500 ? 2000 : 1000)
    expect(cluster.sent.slice(from).filter((path) => !/[?&]limit=1$|continue=|watch=true/.test(path))).toHaveLength(1)
    expect(log).toEqual([])
    await run(maps.create(map('late')))
    await cluster.clock.step(200)
    expect(log).toEqual(['add late'])
    informer.stop()
  })

  it('does not resolve until an earlier change is in the store, with two lagging replicas', async () => {
    await cluster.close()
    cluster = await startCluster({ replicas: 2 })
    maps = clientOf(cluster).resource('v1', 'configmaps', { namespace: 'default' })
    const { informer, names } = await follow()
    for (const server of cluster.servers) server.control.lag(5000)
    await run(maps.create(map('a')))
    const { resourceVersion } = (await run(maps.create({ metadata: { name: 'other' } }))).metadata
    await run(informer.waitForFresh(resourceVersion!))
    expect(names()).toEqual(['a'])
    informer.stop()
  })

  it('rejects after timeoutMs or when its signal aborts, and leaves no timer', async () => {
    const { informer } = await follow()
    await cluster.clock.step(100)
    const timers = cluster.clock.pendingTimers
    const controller = new AbortController()
    const late = informer.waitForFresh('99999', { timeoutMs: 1000 })
    const aborted = informer.waitForFresh('99999', { signal: controller.signal, timeoutMs: 1000 })
    aborted.catch(() => {})
    controller.abort(new Error('enough'))
    await expect(aborted).rejects.toThrow('enough')
    await expect(run(late)).rejects.toMatchObject({ name: 'TimeoutError' })
    expect(cluster.clock.pendingTimers).toBeLessThanOrEqual(timers)
    informer.stop()
  })

  it.each(['', 'abc', '0'])('rejects the resourceVersion %j with a TypeError', async (resourceVersion) => {
    await expect(new Informer(maps).waitForFresh(resourceVersion)).rejects.toThrow(TypeError)
  })
})

describe('waitForSession', () => {
  it("waits for the session's creates and deletes, but not for writes to other resources", async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const { informer, names } = await follow()
    const from = cluster.sent.length
    await run(informer.waitForSession())
    await run(kube.resource<ConfigMap>('v1', 'secrets', { namespace: 'default' }).create(map('s')))
    await run(informer.waitForSession())
    expect(cluster.sent.slice(from)).toHaveLength(1)

    cluster.kube.control.lag(100)
    await run(maps.delete('a'))
    expect(names()).toEqual(['a', 'b'])
    const before = cluster.sent.length
    await run(informer.waitForSession())
    expect(names()).toEqual(['b'])
    // The deletion has arrived by itself.
    expect(cluster.sent).toHaveLength(before)

    cluster.kube.control.lag(1000)
    await run(maps.create(map('c')))
    expect(names()).toEqual(['b'])
    await run(informer.waitForSession())
    expect(names()).toEqual(['b', 'c'])
    informer.stop()
  })

  it('waits for a collection delete, and for a deleted object that another client has recreated', async () => {
    for (const name of ['a', 'b']) await run(maps.create(map(name)))
    const { informer, log, names } = await follow()
    cluster.kube.control.lag(700)
    await run(maps.deleteCollection({ labelSelector: 'test=yes' }))
    await run(informer.waitForSession())
    expect(names()).toEqual([])
    await run(maps.create(map('a')))
    await run(informer.waitForSession())
    await run(maps.delete('a'))
    const other = clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
    await run(other.create(map('a')))
    log.length = 0
    const began = cluster.clock.now()
    await run(informer.waitForSession())
    expect(log).toEqual(['delete a', 'add a'])
    expect(cluster.clock.now() - began).toBeLessThan(2000)
    informer.stop()
  })

  it('rejects with a TimeoutError after timeoutMs', async () => {
    const { informer } = await follow()
    cluster.kube.control.lag(60_000)
    await run(maps.create(map('a')))
    cluster.instead.push(...Array.from({ length: 9 }, () => breakConnection))
    await expect(run(informer.waitForSession({ timeoutMs: 500 }))).rejects.toMatchObject({ name: 'TimeoutError' })
    informer.stop()
  })
})

describe('an informer without an error listener', () => {
  it.each([
    ['is refused for ever', 403, 2],
    ['fails again and again', 500, 4],
  ])('warns once if it %s', async (_, code, tries) => {
    const warnings: string[] = []
    const client = clientOf(cluster, { warn: (message) => warnings.push(message) })
    const refuse = (): Response => {
      cluster.instead.push(refuse)
      return Response.json({ kind: 'Status', code, message: 'no way' }, { status: code })
    }
    cluster.instead.push(refuse)
    const informer = new Informer(client.resource('v1', 'secrets')).start()
    while (cluster.sent.length < tries) {
      expect(warnings).toEqual([])
      await cluster.clock.step(50)
    }
    await cluster.clock.step(130_000)
    expect(warnings).toEqual([expect.stringMatching(/Informer of secrets \(v1\) fails.*no way/)])
    informer.stop()
  })
})
