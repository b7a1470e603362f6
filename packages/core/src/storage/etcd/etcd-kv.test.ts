import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { KVError, type KV, type KVWatchResponse } from '../kv.ts'
import { StoredValue } from '../value.ts'
import { EtcdConnection } from './connection.ts'
import { EtcdKV } from './etcd-kv.ts'
import { externalTool } from '../../../../../test/support/external-tool.ts'
import { runEtcd, type RunningEtcd } from '../../../../../test/support/real-server/run-etcd.ts'
import { startRelay } from '../../../../../test/support/net/relay.ts'

const binary = externalTool('etcd')

async function put(kv: KV, key: string): Promise<number> {
  const expectedRevision = (await kv.get(key)).kv?.modRevision ?? 0
  return (await kv.txn({ key, expectedRevision, put: StoredValue.fromObject({ metadata: {} }) })).revision
}

/** Starts a watch and records its responses, so that a test can wait for them. */
function record(kv: KV, key: string, startRevision: number) {
  const responses: KVWatchResponse[] = []
  let wake: (() => void) | undefined
  const watch = kv.watch({
    key,
    prefix: true,
    previous: true,
    startRevision,
    onResponse: (response) => {
      responses.push(response)
      wake?.()
    },
  })
  const revisions = (): number[] =>
    responses.flatMap((response) =>
      response.type === 'events' ? response.events.map((event) => event.kv.modRevision) : [],
    )
  const until = async (done: () => boolean): Promise<void> => {
    while (!done()) await new Promise<void>((resolve) => (wake = resolve))
  }
  return { responses, revisions, until, cancel: () => watch.cancel() }
}

describe('EtcdKV', () => {
  it('rejects invalid endpoints', async () => {
    await expect(EtcdKV.connect({ endpoints: [] })).rejects.toThrow('etcd needs at least one endpoint')
    await expect(EtcdKV.connect({ endpoints: 'nonsense' })).rejects.toThrow('invalid etcd endpoint "nonsense"')
    await expect(EtcdKV.connect({ endpoints: 'ftp://x' })).rejects.toThrow(TypeError)
  })

  it('names the endpoint that it cannot reach', async () => {
    // Nothing listens on port 1.
    const connecting = EtcdKV.connect({ endpoints: 'http://127.0.0.1:1', connectTimeout: 50 })
    await expect(connecting).rejects.toThrow(
      'no etcd member responded: http://127.0.0.1:1: connect ECONNREFUSED 127.0.0.1:1',
    )
    await expect(connecting).rejects.toMatchObject({ code: 'unavailable' })
  })
})

describe.skipIf(binary === undefined)('EtcdKV on a real etcd (skipped without one: set FRESHREAD_ETCD)', () => {
  let etcd: RunningEtcd
  beforeAll(async () => {
    etcd = await runEtcd(binary!)
  })
  afterAll(() => etcd.stop())

  it("detects etcd's version and capabilities", async () => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    expect(kv.version).toMatch(/^3\.\d+\.\d+/)
    expect(kv.supportsProgress).toBe(true)
    await kv.close()
  })

  it.each<[string, (kv: KV, extra: object) => unknown]>([
    ['get', (kv, extra) => kv.get('a', extra)],
    ['range', (kv, extra) => kv.range({ start: 'a', end: 'b', ...extra })],
    ['txn', (kv, extra) => kv.txn({ key: 'a', expectedRevision: 0, put: undefined, ...extra })],
    ['watch', (kv, extra) => kv.watch({ key: 'a', startRevision: 1, onResponse() {}, ...extra })],
  ])('throws for an unknown option of %s', async (method, call) => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    onTestFinished(() => kv.close())
    await expect(async () => call(kv, { nonsense: 1 })).rejects.toThrow(`kv.${method}: unknown option "nonsense"`)
  })

  it('connects even if its first request times out', async () => {
    const late = new KVError('timeout', 'context deadline exceeded')
    vi.spyOn(EtcdConnection.prototype, 'call').mockRejectedValueOnce(late)
    vi.spyOn(EtcdConnection.prototype, 'faults').mockResolvedValueOnce(undefined)
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint, connectTimeout: 30_000 })
    expect(kv.version).toMatch(/^3/)
    await kv.close()
  })

  it('resumes a watch after a broken connection, without gaps or duplicates', async () => {
    const proxy = await startRelay(Number(new URL(etcd.endpoint).port))
    const kv = await EtcdKV.connect({ endpoints: `http://127.0.0.1:${proxy.port}` })
    const direct = await EtcdKV.connect({ endpoints: etcd.endpoint })
    const expected = [await put(direct, '/reconnect/a')]
    const watched = record(kv, '/reconnect/', expected[0]!)
    for (let round = 0; round < 3; round++) {
      await watched.until(() => watched.revisions().length === expected.length)
      proxy.disconnect()
      for (const key of ['a', 'b']) expected.push(await put(direct, `/reconnect/${key}`))
    }
    await watched.until(() => watched.revisions().length >= expected.length)
    expect(watched.revisions()).toEqual(expected)
    // Progress works on the new stream, too.
    await put(direct, '/elsewhere')
    while (!watched.responses.some((response) => response.type === 'progress')) {
      await kv.requestProgress()
      await new Promise((resolve) => setTimeout(resolve, 5))
    }
    await Promise.all([kv.close(), direct.close()])
    proxy.close()
  })

  it('recovers after etcd is killed and restarted', async () => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    const first = await put(kv, '/restart/a')
    const watched = record(kv, '/restart/', first)
    await watched.until(() => watched.revisions().length === 1)
    await etcd.kill()
    etcd.start()
    // A request waits for the connection.
    const second = await put(kv, '/restart/b')
    await watched.until(() => watched.revisions().length === 2)
    expect(watched.revisions()).toEqual([first, second])
    await kv.close()
  })

  it('reports progress to every watch, even a new watch with no writes since its start', async () => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    const revision = await put(kv, '/fresh/a')
    const old = record(kv, '/fresh/', revision)
    await old.until(() => old.revisions().length === 1)
    const fresh = record(kv, '/other/', revision + 1)
    while (!old.responses.some((response) => response.type === 'progress')) {
      await kv.requestProgress()
      await new Promise((resolve) => setTimeout(resolve, 5))
    }
    // The one that starts in the future is not there yet.
    expect(fresh.responses).toEqual([])
    await kv.close()
  })

  it.each(['compacted', 'future'])(
    'reports progress to one watch although another watch starts at a %s revision',
    async (kind) => {
      const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
      for (const key of ['/beside/a', '/beside/b']) await put(kv, key)
      const revision = await put(kv, '/beside/c')
      await kv.compact(revision - 1)
      const healthy = record(kv, '/beside/', revision)
      const other = record(kv, '/events/', kind === 'future' ? revision + 1000 : 1)
      if (kind === 'compacted') await other.until(() => other.responses.length > 0)
      await vi.waitUntil(
        () => kv.requestProgress().then(() => healthy.responses.some(({ type }) => type === 'progress')),
        { timeout: 4000 },
      )
      expect(healthy.responses).toContainEqual({ type: 'progress', revision })
      await kv.close()
    },
  )

  it('watches right after a compaction', async () => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    await put(kv, '/compacted/a')
    const revision = await put(kv, '/compacted/a')
    await kv.compact(revision)
    const watched = record(kv, '/compacted/', revision)
    await watched.until(() => watched.revisions().length === 1)
    expect(watched.responses).toMatchObject([{ type: 'events', events: [{ previous: undefined }] }])
    await kv.close()
  })

  it('reports that an object is too large', async () => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    const large = StoredValue.fromObject({ metadata: { name: 'x'.repeat(1_600_000) } })
    await expect(kv.txn({ key: '/large', expectedRevision: 0, put: large })).rejects.toMatchObject({
      code: 'too-large',
      message: 'etcdserver: request is too large',
    })
    const larger = StoredValue.fromObject({ metadata: { name: 'x'.repeat(2_200_000) } })
    await expect(kv.txn({ key: '/large', expectedRevision: 0, put: larger })).rejects.toMatchObject({
      code: 'too-large',
      message: expect.stringMatching(/trying to send message larger than max \(22000\d\d vs. 2097152\)$/),
    })
    await kv.close()
  })

  it('aborts a request when its signal aborts', async () => {
    const kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
    const aborted = new AbortController()
    const asked = kv.get('/a', { signal: aborted.signal })
    aborted.abort(new Error('given up'))
    await expect(asked).rejects.toThrow('given up')
    await kv.close()
  })
})
