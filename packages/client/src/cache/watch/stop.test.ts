// Nothing is emitted or scheduled after `stop()`, wherever it is called, except the error of an earlier failure.
import { expect, it, vi } from 'vitest'
import { item, manualServer, track } from '../../../test/support/stubs/manual-server.ts'
import { Informer } from '../informer.ts'

const EVENTS = ['connect', 'add', 'update', 'delete', 'synced', 'connection', 'error'] as const

/** Loads, hides a deleted object whose event is late, receives changes, and fails. */
async function play(server: ReturnType<typeof manualServer>, informer: Informer) {
  await server.clock.step(0)
  await server.remove('a')
  server.storage.items = server.storage.items.slice(1)
  track(informer.waitForSession())
  await server.clock.step(500)
  await server.send('MODIFIED', item('b', 11))
  await server.send('DELETED', item('b', 12))
  await server.send('ERROR', { kind: 'Status', code: 410 })
  await server.clock.step(500)
}

it('stop() in any listener ends all events and timers', async () => {
  const stoppedIn = new Set<string>()
  for (let stopAt = 1, count = Infinity; stopAt <= count; stopAt++) {
    const server = manualServer([item('a', 5), item('b', 6), item('c', 7)])
    const informer = new Informer(server.maps, { watchList: false })
    const late: string[] = []
    const expected: string[] = []
    let hasStopped = false
    count = 0
    for (const event of EVENTS) {
      informer.on(event, () => {
        if (hasStopped) late.push(event)
        if (++count !== stopAt) return
        stoppedIn.add(event)
        if (event === 'connection' && informer.connection === 'reconnecting') expected.push('error')
        informer.stop()
        hasStopped = true
      })
    }
    await play(server, informer.start())
    informer.stop()
    await server.clock.step(0)
    expect({ stopAt, late, timers: server.clock.pendingTimers }).toEqual({ stopAt, late: expected, timers: 0 })
  }
  expect(stoppedIn).toEqual(new Set(EVENTS))
})

it('reports the failure after which a `connection` listener has stopped the informer', async () => {
  const server = manualServer()
  const informer = new Informer(server.maps, { watchList: false })
  const onError = vi.fn()
  informer.on('connection', (state) => state === 'reconnecting' && informer.stop())
  informer.on('error', onError).start()
  await server.clock.step(0)
  await server.send('ERROR', { kind: 'Status', code: 403 })
  expect(informer.connection).toBe('stopped')
  expect(onError.mock.calls).toEqual([[expect.objectContaining({ code: 403 })]])
  expect(server.clock.pendingTimers).toBe(0)
})

it('stop() leaves no timer while the store hides an object whose removal is late', async () => {
  const server = manualServer()
  const { informer } = await server.follow({ labelSelector: 'app=web' })
  await server.write(item('a', 12, { labels: {} }))
  await informer.waitForSession()
  await server.send('ADDED', item('a', 11))
  expect(informer.store.list()).toEqual([])
  informer.stop()
  await server.clock.step(0)
  expect(server.clock.pendingTimers).toBe(0)
})

it('a restart in the first `connection` listener opens one watch', async () => {
  const server = manualServer()
  const informer = new Informer(server.maps, { watchList: false })
  informer.once('connection', () => {
    informer.stop()
    informer.start()
  })
  informer.start()
  await server.clock.step(0)
  await server.endWatch()
  await server.clock.step(1000)
  informer.stop()
  expect(server.takeRequests()).toEqual(['list', 'watch 10', 'watch 10'])
})

it("stop() in the listener for an index function's error ends those errors", async () => {
  const server = manualServer([item('a', 5), item('b', 6)])
  const indexes = { broken: () => JSON.parse('{') as string[] }
  const informer = new Informer(server.maps, { watchList: false, indexes })
  const onError = vi.fn(() => informer.stop())
  informer.on('error', onError).start()
  await server.clock.step(0)
  expect(onError).toHaveBeenCalledOnce()
})
