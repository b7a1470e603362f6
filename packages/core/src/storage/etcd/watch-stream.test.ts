import { EventEmitter } from 'node:events'
import { describe, expect, it } from 'vitest'
import { FakeClock } from '../../testing/fake-clock.ts'
import type { KVWatchResponse } from '../kv.ts'
import type { EtcdConnection } from './connection.ts'
import type { WatchResponse } from './proto.ts'
import { WatchPool } from './watch-pool.ts'
import { WatchStream } from './watch-stream.ts'

class FakeStream extends EventEmitter {
  readonly sent: Record<string, Record<string, unknown>>[] = []
  canceled = false

  write(request: Record<string, Record<string, unknown>>): void {
    this.sent.push(request)
  }

  cancel(): void {
    this.canceled = true
  }

  answer(response: Partial<WatchResponse>): void {
    const nothing = { watch_id: 0, created: false, canceled: false, compact_revision: 0, cancel_reason: '', events: [] }
    this.emit('data', { header: { revision: 100 }, ...nothing, ...response })
  }

  get created(): unknown[] {
    return this.sent.flatMap(({ create_request: request }) =>
      request ? [[request['watch_id'], request['start_revision']]] : [],
    )
  }
}

function setUp() {
  const clock = new FakeClock()
  const streams: FakeStream[] = []
  const watchStream: EtcdConnection['watchStream'] = async () => {
    streams.push(new FakeStream())
    return streams.at(-1) as unknown as Awaited<ReturnType<EtcdConnection['watchStream']>>
  }
  const connection = { watchStream, needsLogin: () => false }
  const watches = new WatchStream(connection, clock)
  const watch = async (startRevision: number) => {
    const responses: KVWatchResponse[] = []
    const cancel = watches.watch({
      key: '/a/',
      prefix: true,
      startRevision,
      onResponse: (told) => responses.push(told),
    })
    // The stream is opened meanwhile.
    await clock.step(0)
    return { responses, cancel }
  }
  const event = (revision: number): WatchResponse['events'][number] => {
    const key = Buffer.from('/a/x')
    const kv = { key, create_revision: 1, mod_revision: revision, version: 1, value: Buffer.from('{}'), lease: 0 }
    return { type: 'PUT', kv, prev_kv: null }
  }
  return { connection, clock, streams, watches, watch, event }
}

describe('WatchStream', () => {
  it("starts one revision early, and drops that revision's events", async () => {
    const { streams, watch, event } = setUp()
    const { responses } = await watch(50)
    streams[0]!.answer({ watch_id: 1, created: true })
    streams[0]!.answer({ watch_id: 1, events: [event(49)] })
    streams[0]!.answer({ watch_id: 1, events: [event(49), event(50)] })
    expect(streams[0]!.created).toEqual([[1, 49]])
    expect(responses).toMatchObject([{ type: 'events', events: [{ kv: { modRevision: 50 } }] }])
  })

  it('starts at the requested revision if the previous revision is compacted', async () => {
    const { streams, watch } = setUp()
    const { responses } = await watch(50)
    streams[0]!.answer({ watch_id: 1, canceled: true, compact_revision: 50 })
    expect(streams[0]!.created).toEqual([
      [1, 49],
      [2, 50],
    ])
    expect(responses).toEqual([])
    streams[0]!.answer({ watch_id: 2, canceled: true, compact_revision: 51 })
    expect(responses).toEqual([{ type: 'compacted', compactRevision: 51 }])
  })

  it('resumes after the last delivered event when the stream breaks, with backoff', async () => {
    const { clock, streams, watch, event } = setUp()
    await watch(50)
    streams[0]!.answer({ watch_id: 1, created: true })
    streams[0]!.answer({ watch_id: 1, events: [event(60)] })
    streams[0]!.emit('error', { code: 14, details: 'gone' })
    await clock.step(99)
    expect(streams).toHaveLength(1)
    await clock.step(1)
    expect(streams[1]!.created).toEqual([[1, 60]])
    streams[1]!.emit('error', { code: 14, details: 'gone' })
    await clock.step(199)
    expect(streams).toHaveLength(2)
    await clock.step(1)
    // What a broken stream says is no longer heard.
    streams[1]!.answer({ watch_id: 1, events: [event(70)] })
    streams[2]!.emit('end')
    await clock.step(400)
    expect(streams).toHaveLength(4)
    expect(streams[3]!.created).toEqual([[1, 60]])
  })

  it('ends its watches when the cluster has no leader', async () => {
    const { clock, streams, watch } = setUp()
    const { responses } = await watch(50)
    streams[0]!.emit('error', { code: 14, details: 'etcdserver: no leader' })
    expect(responses).toMatchObject([{ type: 'error', error: { message: 'etcdserver: no leader' } }])
    await clock.step(10_000)
    expect(streams).toHaveLength(1)
    await watch(50)
    expect(streams).toHaveLength(2)
  })

  it('reports a permission error to the right watch, although etcd omits the watch ID', async () => {
    const { streams, watch } = setUp()
    const permitted = await watch(50)
    const refused = await watch(50)
    streams[0]!.answer({ watch_id: 1, created: true })
    streams[0]!.answer({
      watch_id: -1,
      created: true,
      canceled: true,
      cancel_reason: 'rpc error: code = PermissionDenied desc = etcdserver: permission denied',
    })
    expect(refused.responses).toMatchObject([{ type: 'error', error: { message: 'etcdserver: permission denied' } }])
    expect(permitted.responses).toEqual([])
  })

  it('reports progress only to confirmed watches whose start revision is reached', async () => {
    const { streams, watch } = setUp()
    const [begun, future, unknown] = [await watch(50), await watch(101), await watch(50)]
    streams[0]!.answer({ watch_id: 1, created: true })
    streams[0]!.answer({ watch_id: 2, created: true })
    streams[0]!.answer({ watch_id: -1 })
    expect(begun.responses).toEqual([{ type: 'progress', revision: 100 }])
    expect([future.responses, unknown.responses]).toEqual([[], []])
  })

  it.each([50, 60])('sends a cancel request for a watch that is compacted at revision %i', async (revision) => {
    const { streams, watch } = setUp()
    await watch(50)
    await watch(90)
    streams[0]!.answer({ watch_id: 1, canceled: true, compact_revision: revision })
    expect(streams[0]!.sent).toContainEqual({ cancel_request: { watch_id: 1 } })
  })

  it('delivers nothing after cancel() to a watch that was recreated', async () => {
    const { streams, watch, event } = setUp()
    const { responses, cancel } = await watch(50)
    await watch(90)
    streams[0]!.answer({ watch_id: 1, canceled: true, compact_revision: 50 })
    cancel()
    streams[0]!.answer({ watch_id: 3, events: [event(60)] })
    expect(responses).toEqual([])
    expect(streams[0]!.sent.at(-1)).toEqual({ cancel_request: { watch_id: 3 } })
  })

  it('delivers nothing to a watch that an earlier listener has just canceled', async () => {
    const { streams, watch, watches } = setUp()
    watches.watch({ key: '/a', startRevision: 50, onResponse: () => second.cancel() })
    const second = await watch(50)
    for (const id of [1, 2]) streams[0]!.answer({ watch_id: id, created: true })
    streams[0]!.answer({ watch_id: -1 })
    expect(second.responses).toEqual([])
  })

  it('closes the stream when its last watch ends', async () => {
    const { clock, streams, watch, watches } = setUp()
    const [one, two] = [await watch(50), await watch(50)]
    one.cancel()
    expect(streams[0]!.sent.at(-1)).toEqual({ cancel_request: { watch_id: 1 } })
    expect(streams[0]!.canceled).toBe(false)
    two.cancel()
    expect(streams[0]!.canceled).toBe(true)
    const three = await watch(50)
    streams[1]!.emit('error', { code: 14, details: 'gone' })
    three.cancel()
    expect(clock.pendingTimers).toBe(0)
    watches.close()
    const late = await watch(50)
    expect(late.responses).toMatchObject([{ type: 'error', error: { code: 'closed' } }])
    await clock.step(0)
    expect(streams).toHaveLength(2)
  })
})

describe('WatchPool', () => {
  it('uses separate streams for cache watches, client watches and watches from a future revision', async () => {
    const { connection, clock, streams } = setUp()
    const pool = new WatchPool(connection, clock)
    const watch = (startRevision: number, progressNotify: boolean) =>
      pool.watch({ key: '/a', startRevision, progressNotify, onResponse: () => undefined }, 100)
    watch(100, true)
    watch(101, true)
    watch(3, false)
    const cancelFuture = watch(102, true)
    await clock.step(0)
    expect(streams.map(({ created }) => created.length)).toEqual([2, 1, 1])
    cancelFuture()
    expect(streams.map(({ canceled }) => canceled)).toEqual([false, false, true])
  })
})
