import { getEventListeners } from 'node:events'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { INITIAL_EVENTS_END, bookmark, item, manualServer, track } from '../../../test/support/stubs/manual-server.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { abortable } from '../../lib/deadline.ts'
import { Informer } from '../informer.ts'

const failure = (code: number) => ({ kind: 'Status', code, message: `failed with ${code}` })

describe('WatchList', () => {
  it('syncs at the end of the initial events, without the objects that they deleted', async () => {
    const server = manualServer()
    const { informer } = await server.follow({ watchList: true })
    await server.send('ADDED', item('a', 5))
    await server.clock.step(50_000)
    await server.send('ADDED', item('b', 6))
    await server.clock.step(50_000)
    await server.send('DELETED', item('a', 7))
    expect([informer.synced, informer.connection, informer.hasReached('1')]).toEqual([false, 'connecting', false])
    await server.send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
    await server.clock.step(100_000)
    expect([informer.store.list(), informer.connection, server.takeRequests()]).toEqual([[item('b', 6)], 'live', []])
  })

  type Server = ReturnType<typeof manualServer>
  it.each<[string, (server: Server) => Promise<void>, string]>([
    ['a plain bookmark', (server) => server.send('BOOKMARK', bookmark(9)), 'list'],
    ['an early end', (server) => server.endWatch(), 'list'],
    ['a 422', (server) => server.send('ERROR', failure(422)), 'list'],
    ['a 500', (server) => server.send('ERROR', failure(500)), 'watch-list'],
  ])('falls back to a list after %s, and is retried only if the server may support it', async (_, fail, next) => {
    const server = manualServer()
    await server.follow({ watchList: true })
    await fail(server)
    expect(server.takeRequests()).toEqual(['list', 'watch 10'])
    await server.send('ERROR', failure(410))
    await server.clock.step(1000)
    expect(server.takeRequests()[0]).toBe(next)
  })
})

describe('a watch', () => {
  it.each([
    [429, ['watch 10', 'watch 10', 'watch 10']],
    [503, ['watch 10', 'watch 10', 'watch 10']],
    [500, ['watch 10', 'watch 10', 'list', 'watch 10']],
  ])('that fails three times with %i is followed by %j', async (code, expected) => {
    const server = manualServer()
    const { errors } = await server.follow()
    for (const _ of [1, 2, 3]) {
      await server.send('ERROR', failure(code))
      await server.clock.step(1000)
    }
    expect([server.takeRequests(), errors.length, server.watches.size]).toEqual([expected, 3, 1])
  })

  it('that ends empty three times in a row is followed by a list at the known version', async () => {
    const server = manualServer()
    await server.follow()
    for (const hasEvent of [false, false, true, false, false, false]) {
      if (hasEvent) await server.send('BOOKMARK', bookmark(10))
      await server.endWatch()
      await server.clock.step(4000)
    }
    expect(server.takeRequests()).toEqual([...Array(5).fill('watch 10'), 'list 10', 'watch 10'])
  })

  it.each([
    ['an event', 0, 11, 125],
    ['more than 30 seconds', 30_001, 10, 125],
    ['a bookmark without progress', 0, 10, 250],
  ])('resets the backoff only if it made progress or lasted long: after %s', async (_, lastsMs, version, delayMs) => {
    const server = manualServer()
    await server.follow()
    await server.endWatch()
    await server.clock.step(125)
    await server.send('BOOKMARK', bookmark(version))
    await server.clock.step(lastsMs)
    await server.endWatch()
    await server.clock.step(delayMs - 1)
    expect(server.watches.size).toBe(0)
    await server.clock.step(1)
    expect(server.watches.size).toBe(1)
  })

  it.each([
    [29_999, ['reconnecting', 'connect', 'live', 'stopped']],
    [30_000, ['connect', 'stopped']],
  ])('that ends after %i ms emits %j', async (lastsMs, expected) => {
    const server = manualServer()
    const { informer } = await server.follow()
    const events: string[] = []
    informer.on('connection', (state) => events.push(state)).on('connect', () => events.push('connect'))
    await server.clock.step(lastsMs)
    await server.endWatch()
    await server.clock.step(1000)
    informer.stop()
    await server.clock.step(0)
    expect([events, server.clock.pendingTimers]).toEqual([expected, 0])
  })

  it.each([
    [299_999, 0],
    [300_000, 1],
  ])('that ends after %i ms is followed by %i watches as soon as a caller waits', async (lastsMs, count) => {
    const server = manualServer()
    const { informer } = await server.follow()
    await server.clock.step(lastsMs)
    await server.endWatch()
    expect(server.watches.size).toBe(0)
    track(informer.waitForFresh('11'))
    await server.clock.step(0)
    expect(server.watches.size).toBe(count)
  })

  it('that expires during a wait is renewed at once, but the next one keeps its backoff', async () => {
    const server = manualServer()
    const { informer } = await server.follow()
    await server.clock.step(300_000)
    track(informer.waitForFresh('11'))
    await server.endWatch()
    expect(server.watches.size).toBe(1)
    await server.endWatch()
    expect(server.watches.size).toBe(0)
  })

  it('that fails after five minutes keeps its backoff during a wait', async () => {
    const server = manualServer()
    const { informer } = await server.follow()
    await server.clock.step(300_000)
    track(informer.waitForFresh('11'))
    await server.send('ERROR', failure(429))
    expect(server.watches.size).toBe(0)
  })

  it('that stays open until a probe replaces it resets the backoff', async () => {
    const server = manualServer()
    await server.follow()
    await server.endWatch()
    server.storage.version = 11
    await server.clock.step(125 + 180_000)
    await server.endWatch()
    await server.clock.step(125)
    expect(server.watches.size).toBe(1)
  })

  it('is probed after three silent minutes, and renewed only if storage has advanced', async () => {
    const server = manualServer()
    await server.follow()
    await server.clock.step(10_000)
    await server.send('BOOKMARK', bookmark(10))
    await server.clock.step(179_999)
    expect(server.takeRequests()).toEqual([])
    await server.clock.step(1)
    expect(server.takeRequests()).toEqual(['probe'])
    server.storage.version = 11
    await server.clock.step(180_000)
    expect(server.takeRequests()).toEqual(['probe', 'watch 10'])
  })

  it('ends when its probe fails', async () => {
    const server = manualServer()
    const { errors } = await server.follow()
    server.overrides.set('probe', () => statusResponse(403, { message: 'forbidden' }))
    await server.clock.step(181_000)
    expect([server.takeRequests(), errors]).toEqual([['probe', 'watch 10'], [expect.stringContaining('forbidden')]])
  })

  it('ends 30 seconds after its timeoutSeconds', async () => {
    const server = manualServer()
    const { errors } = await server.follow()
    expect(server.requests.at(-1)!.url).toContain('timeoutSeconds=450')
    await server.clock.step(479_999)
    expect(errors).toEqual([])
    await server.clock.step(1)
    expect(errors).toEqual(['The watch outlasted its timeout of 450 s'])
  })

  it('that resumes on restored storage rejects the waits and starts over', async () => {
    const server = manualServer()
    const { informer, errors } = await server.follow()
    const synced: string[] = []
    informer.on('synced', (version) => synced.push(version))
    await server.endWatch()
    await server.clock.step(4900)
    server.storage.version = 4
    const waiting = track(informer.waitForFresh('11'))
    await server.clock.step(1000)
    const message = 'the resourceVersion of the server went backwards'
    expect([waiting.state, errors, synced]).toEqual([message, [message], ['4']])
  })

  it.each([
    ['RENAMED', item('a', 11)],
    ['ADDED', null],
  ])('reports the event %s with %j as malformed', async (type, object) => {
    const server = manualServer()
    const { errors } = await server.follow()
    await server.send(type, object!)
    expect(errors).toEqual(['The watch of configmaps sent something that is not a watch event'])
  })

  it('resolves a wait for an event that arrives together with an error', async () => {
    const server = manualServer()
    const { informer } = await server.follow()
    const waiting = track(informer.waitForFresh('11'))
    await Promise.all([server.send('ADDED', item('a', 11)), server.send('ERROR', failure(500))])
    expect(waiting.state).toBe('resolved')
  })
})

describe('the probe of a resumed watch', () => {
  /** Returns the signal of each probe. The server never responds to one. */
  async function startProbe() {
    const server = manualServer()
    const { informer } = await server.follow()
    const probes: AbortSignal[] = []
    server.overrides.set('probe', ({ signal }) => {
      probes.push(signal)
      return abortable(new Promise<Response>(() => {}), signal)
    })
    await server.endWatch()
    await server.clock.step(6000)
    return { server, informer, probes }
  }

  it('continues after that watch ends, and is aborted by stop()', async () => {
    const { server, informer, probes } = await startProbe()
    await server.endWatch()
    await server.clock.step(4000)
    expect(probes.map(({ aborted }) => aborted)).toEqual([false])
    informer.stop()
    await server.clock.step(0)
    expect(probes.map(({ aborted }) => aborted)).toEqual([true])
    expect(server.clock.pendingTimers).toBe(0)
  })

  it('replaces an earlier probe that is stuck', async () => {
    const { server, probes } = await startProbe()
    await server.endWatch()
    await server.clock.step(6000)
    expect(probes.map(({ aborted }) => aborted)).toEqual([true, false])
  })
})

it('a watch that repeats its bookmark is not probed, because a healthy cache repeats it too', async () => {
  const server = manualServer()
  await server.follow()
  for (let minute = 0; minute < 5; minute++) {
    await server.clock.step(60_000)
    await server.send('BOOKMARK', bookmark(10))
  }
  expect(server.takeRequests()).toEqual([])
})

it('retryNow() ends the backoff, and stop() leaves no timer during one', async () => {
  const server = manualServer()
  const { informer } = await server.follow()
  await server.endWatch()
  informer.retryNow()
  await server.clock.step(0)
  expect(server.takeRequests()).toEqual(['watch 10'])
  await server.endWatch()
  informer.stop()
  informer.retryNow()
  await server.clock.step(0)
  expect([server.takeRequests(), server.clock.pendingTimers]).toEqual([[], 0])
})

it('reconnects when the browser goes offline or online, until it stops', async () => {
  const window = new EventTarget()
  const removeEventListener = vi.fn()
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window))
  vi.stubGlobal('removeEventListener', removeEventListener)
  onTestFinished(() => void vi.unstubAllGlobals())
  const server = manualServer()
  const { informer } = await server.follow()
  for (const [type, state] of Object.entries({ online: 'live', offline: 'reconnecting' })) {
    window.dispatchEvent(new Event(type))
    expect(informer.connection).toBe(state)
    await server.clock.step(0)
    expect(server.takeRequests()).toEqual(['watch 10'])
  }
  informer.stop()
  expect(removeEventListener.mock.calls.map(([type]) => type)).toEqual(['online', 'offline'])
})

it('resyncs at the known version without emitting synced, and lists the most recent state if that fails', async () => {
  const server = manualServer()
  const { informer } = await server.follow({ resyncMs: 1000 })
  const onSynced = vi.fn()
  informer.on('synced', onSynced)
  await server.clock.step(1000)
  expect(server.takeRequests()).toEqual(['list 10', 'watch 10'])
  expect(server.requests.at(-2)!.url).not.toContain('limit')
  server.overrides.set('list', () => statusResponse(500))
  await server.clock.step(1200)
  expect([server.takeRequests(), onSynced.mock.calls]).toEqual([['list 10', 'list'], []])
})

it('warns at the third failure of each series, or at once if a retry is unlikely to help', async () => {
  const server = manualServer()
  const { informer } = await server.follow()
  informer.removeAllListeners('error')
  const counts: number[] = []
  for (const code of [503, 503, 503, 503, 0, 403]) {
    await (code ? server.send('ERROR', failure(code)) : server.send('BOOKMARK', bookmark(11)))
    await server.clock.step(2000)
    counts.push(server.warnings.length)
  }
  expect(counts).toEqual([0, 0, 1, 1, 1, 2])
})

describe('start and stop', () => {
  it('sends one list with both selectors, however often it is started', async () => {
    const { maps, clock, requests } = manualServer()
    const informer = new Informer(maps, { watchList: false, labelSelector: 'a', fieldSelector: 'b=c' })
    expect([informer.connection, informer.synced, informer.store.resourceVersion]).toEqual(['stopped', false, ''])
    informer.start().start()
    await clock.step(0)
    informer.stop()
    expect(requests).toHaveLength(2)
    expect(requests[0]!.url).toContain('labelSelector=a&fieldSelector=b%3Dc')
    expect(maps.client.session.listenerCount('rewind')).toBe(0)
  })

  it.each(['before the constructor', 'before start()', 'while running'])(
    'a signal that aborts %s stops it',
    async (when) => {
      const { maps, clock, watches } = manualServer()
      const stop = new AbortController()
      if (when === 'before the constructor') stop.abort()
      const informer = new Informer(maps, { signal: stop.signal })
      const synced = informer.whenSynced().catch((error: unknown) => error)
      if (when === 'before start()') stop.abort()
      if (when !== 'before the constructor') informer.start()
      stop.abort()
      await clock.step(0)
      expect(await synced).toMatchObject({ name: 'AbortError', message: 'The Informer of configmaps is stopped' })
      expect([informer.running, watches.size]).toEqual([false, 0])
    },
  )

  it('can be stopped by a connection listener before its first request', async () => {
    const { maps, clock, requests } = manualServer()
    const informer = new Informer(maps)
    informer.on('connection', () => informer.stop()).start()
    await clock.step(0)
    expect(requests).toEqual([])
  })
})

it("a wait's timeout message says what it waited for, and the informer's state", async () => {
  const server = manualServer()
  const informer = new Informer(server.maps, { watchList: true })
  const limits = { timeoutMs: 10 }
  const timedOut = async (wait: Promise<void>) => {
    const tracked = track(wait)
    await server.clock.step(10)
    return tracked.state.replace('Timed out after 10 ms waiting for the Informer of configmaps to ', '')
  }
  expect(await timedOut(informer.waitForServer(limits))).toBe("reflect the server's state (call start() first)")
  informer.start()
  expect(await timedOut(informer.waitForSession(limits))).toBe("reflect the session's writes (still loading)")
  await server.send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
  expect(await timedOut(informer.waitForFresh('11', limits))).toBe('reach resourceVersion 11 (it is at 10)')
  await expect(informer.waitForFresh('latest')).rejects.toThrow('expected the numeric resourceVersion')
  informer.stop()
})

describe('waitForFresh', () => {
  it('sends only probes until storage reaches the version, then a metadata list', async () => {
    const server = manualServer()
    const { informer } = await server.follow()
    const waiting = track(informer.waitForFresh('12'))
    await server.clock.step(200)
    expect(server.takeRequests()).toEqual(['probe'])
    server.storage.version = 12
    await server.clock.step(400)
    expect(server.takeRequests()).toEqual(['probe', 'metadata list'])
    expect(waiting.state).toBe('resolved')
  })

  it('has one probe in flight at most', async () => {
    const server = manualServer()
    const { informer } = await server.follow()
    server.overrides.set('probe', () => new Promise(() => {}))
    track(informer.waitForFresh('12'))
    await server.clock.step(1000)
    expect(server.takeRequests()).toEqual(['probe'])
  })

  it('sends one metadata list, and relists if the watch has not delivered the change in three seconds', async () => {
    const server = manualServer()
    const { informer } = await server.follow()
    Object.assign(server.storage, { version: 12, items: [item('a', 12)] })
    const waiting = track(informer.waitForFresh('12'))
    await server.clock.step(2999)
    expect(server.takeRequests()).toEqual(['probe', 'metadata list', 'probe', 'probe'])
    await server.clock.step(1)
    expect([server.takeRequests(), waiting.state]).toEqual([['probe', 'list', 'watch 12'], 'resolved'])
  })

  it('does not probe while the collection is loading', async () => {
    const server = manualServer()
    const { informer } = await server.follow({ watchList: true })
    track(informer.waitForFresh('12'))
    await server.clock.step(1000)
    expect(server.takeRequests()).toEqual([])
  })
})

it.each([
  [{ indexes: 5 }, 'Informer: option "indexes" must be an object of functions'],
  [{ indexes: { a: () => [], b: 'spec.b' } }, 'must be an object of functions'],
  [{ watchList: 'yes' }, 'must be "auto" or a boolean'],
])('rejects the options %j', (options, message) => {
  const { maps } = manualServer()
  expect(() => new Informer(maps, options as never)).toThrow(message)
  expect(() => new Informer('pods' as never)).toThrow('Informer: expected a resource of a KubeClient')
  expect(new Informer(maps, { watchList: 'auto' }).running).toBe(false)
})

it('falls back to a list when the initial events stall for a minute', async () => {
  const server = manualServer()
  await server.follow({ watchList: true })
  await server.send('ADDED', item('a', 5))
  await server.clock.step(60_000)
  expect(server.takeRequests()).toEqual(['list', 'watch 10'])
})

it('syncs from a list although its watch has not opened, and forgets the error before it', async () => {
  const server = manualServer()
  server.overrides.set('list', () => statusResponse(500)).set('watch', () => new Promise(() => {}))
  const { informer } = await server.follow()
  expect([server.requests.length, informer.lastError]).toMatchObject([1, { code: 500 }])
  server.overrides.delete('list')
  await server.clock.step(200)
  expect([informer.synced, informer.lastError]).toEqual([true, undefined])
})

it.each(['its session', 'its own probe'])(
  'starts over when %s finds storage restored, and forgets earlier writes',
  async (finder) => {
    const server = manualServer()
    const { informer, errors } = await server.follow()
    await server.write(item('a', 11))
    server.storage.version = 4
    if (finder === 'its session') await server.maps.list({ consistent: true }).all()
    else server.kube.session.clear()
    await server.clock.step(finder === 'its session' ? 0 : 180_000)
    await informer.waitForSession()
    expect([informer.store.resourceVersion, errors.length]).toEqual(['4', 1])
  },
)

it('does not reload for a late write while it is backing off', async () => {
  const server = manualServer()
  const { informer } = await server.follow()
  await server.write(item('a', 11))
  track(informer.waitForSession())
  // The reload is due after 25 s.
  await server.clock.step(22_000)
  server.takeRequests()
  await server.send('ERROR', { ...failure(429), details: { retryAfterSeconds: 4 } })
  await server.clock.step(5000)
  expect(server.takeRequests()).toEqual(['watch 10'])
})

it('waitForSession() still lists after a collection delete and a resync, which may have come from a cache', async () => {
  const server = manualServer()
  const { informer } = await server.follow({ resyncMs: 1000 })
  await server.maps.deleteCollection()
  await server.clock.step(1000)
  server.takeRequests()
  await informer.waitForSession()
  expect(server.takeRequests()).toEqual(['metadata list'])
})

it('waitForSession() waits for a new sync after stop() and start()', async () => {
  const server = manualServer()
  const { informer } = await server.follow({ watchList: true })
  await server.send('BOOKMARK', bookmark(10, INITIAL_EVENTS_END))
  informer.stop()
  const waiting = track(informer.start().waitForSession())
  await server.clock.step(0)
  expect(waiting.state).toBe('pending')
})

it('leaves no listener on a signal that outlives it', async () => {
  const { signal } = new AbortController()
  const { informer } = await manualServer().follow({ signal })
  informer.stop()
  expect(getEventListeners(signal, 'abort')).toEqual([])
})

it('reports a transform that returns something other than an object', async () => {
  const { errors } = await manualServer([item('a', 5)]).follow({ transform: () => 'a' as never })
  expect(errors).toEqual([expect.stringContaining('"transform" must be synchronous, and return an object')])
})

it('does not pass bookmarks to the transform', async () => {
  const server = manualServer()
  const transform = vi.fn()
  const { informer } = await server.follow({ transform })
  await server.send('BOOKMARK', bookmark(11))
  expect([informer.store.resourceVersion, transform.mock.calls]).toEqual(['11', []])
})
