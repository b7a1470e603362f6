import { delay, KVError, MemoryKV, StoredValue, type KubeObject, type KV } from '@freshread/core'
import { FakeClock } from '@freshread/core/testing'
import { describe, expect, it, onTestFinished } from 'vitest'
import { createKubeServer, type KubeServer } from '../../index.ts'

/** Simulates a shared etcd, which can hold other clients' raw values and become unavailable. */
class SharedKV extends MemoryKV {
  /** While true, requests block unless their signal aborts. */
  away = false
  readonly #foreign = new Map<string, StoredValue>()

  override get(...args: Parameters<KV['get']>): ReturnType<KV['get']> {
    return this.#when(args[1]?.signal, async () => {
      const found = await super.get(...args)
      const value = found.kv && this.#foreign.get(found.kv.key)
      return value === undefined ? found : { ...found, kv: { ...found.kv!, value } }
    })
  }

  override range(...args: Parameters<KV['range']>): ReturnType<KV['range']> {
    return this.#when(args[0].signal, async () => {
      const found = await super.range(...args)
      return { ...found, kvs: found.kvs.map((kv) => ({ ...kv, value: this.#foreign.get(kv.key) ?? kv.value })) }
    })
  }

  override txn(...args: Parameters<KV['txn']>): ReturnType<KV['txn']> {
    return this.#when(args[0].signal, () => super.txn(...args))
  }

  /** Stores raw bytes, as another etcd client would. */
  async write(key: string, bytes: string): Promise<void> {
    this.#foreign.set(key, StoredValue.fromBytes(new TextEncoder().encode(bytes)))
    await super.txn({ key, expectedRevision: 0, put: StoredValue.fromText('{}') })
  }

  async #when<R>(signal: AbortSignal | undefined, work: () => Promise<R>): Promise<R> {
    while (this.away) await delay(this.clock, 100, signal)
    return work()
  }

  readonly clock: FakeClock

  constructor(clock: FakeClock) {
    super({ clock })
    this.clock = clock
  }
}

function setUp(): { kv: SharedKV; clock: FakeClock; start: () => KubeServer } {
  const clock = new FakeClock()
  const kv = new SharedKV(clock)
  const start = (): KubeServer => {
    const kube = createKubeServer({ storage: kv, clock })
    onTestFinished(() => kube.close())
    return kube
  }
  return { kv, clock, start }
}

const maps = '/api/v1/namespaces/default/configmaps'

function send(kube: KubeServer, method: string, path: string, body?: object): Promise<Response> {
  return kube.fetch(path, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  })
}

/** Advances the clock by `ms`, and returns the response's status and body. Fails if the response arrives earlier. */
async function after(clock: FakeClock, ms: number, asked: Promise<Response>): Promise<[status: number, text: string]> {
  let early = true
  const answered = asked.then(async (response): Promise<[number, string]> => {
    expect(early).toBe(false)
    return [response.status, await response.text()]
  })
  await clock.step(ms - 1)
  early = false
  await clock.step(1)
  return answered
}

describe('an object that cannot be read', () => {
  it('causes errors only for a get of that object and a list of its resource', async () => {
    const { kv, clock, start } = setUp()
    await start().ready()
    await kv.write('/registry/secrets/default/enc', 'k8s:enc:aescbc:v1:key1:…')
    const kube = start()
    await kube.ready()
    const why =
      'ResourceVersion: 0, AdditionalErrorMsg: data from the storage is not transformable revision=0: identity transformer tried to read encrypted data'
    const get = await send(kube, 'GET', '/api/v1/namespaces/default/secrets/enc')
    expect([get.status, ((await get.json()) as KubeObject)['message']]).toEqual([
      500,
      `Internal error occurred: StorageError: corrupt object, Code: 7, Key: /secrets/default/enc, ${why}`,
    ])
    const list = await send(kube, 'GET', '/api/v1/namespaces/default/secrets')
    expect([list.status, list.headers.get('retry-after'), ((await list.json()) as KubeObject)['message']]).toEqual([
      429,
      '1',
      `storage is (re)initializing: failed to list <unspecified>: failed to read one or more secrets from the storage: StorageError: corrupt object, Code: 7, Key: /registry/secrets/default/enc, ${why}`,
    ])
    const other = { metadata: { name: 'a' } }
    expect((await send(kube, 'POST', '/api/v1/namespaces/default/secrets', other)).status).toBe(201)
    expect((await send(kube, 'GET', '/api/v1/namespaces/default/secrets/a')).status).toBe(200)
    expect((await send(kube, 'GET', maps)).status).toBe(200)
    expect((await send(kube, 'GET', '/readyz')).status).toBe(200)
    await clock.step(0)
  })
})

describe('unreachable storage', () => {
  it('is reported by the health checks', async () => {
    const { kv, clock, start } = setUp()
    const kube = start()
    await kube.ready()
    kv.away = true
    const [status, text] = await after(clock, 2000, send(kube, 'GET', '/readyz'))
    expect([status, text.split('\n').filter((line) => line.startsWith('[-]'))]).toEqual([
      500,
      ['[-]etcd failed: reason withheld', '[-]etcd-readiness failed: reason withheld'],
    ])
    expect(await after(clock, 2000, send(kube, 'GET', '/livez/etcd'))).toEqual([
      500,
      'internal server error: error getting data from etcd: context deadline exceeded\n',
    ])
    kv.away = false
    await clock.step(100)
    expect((await send(kube, 'GET', '/readyz')).status).toBe(200)
  })

  it('delays requests until their timeout, and never applies a timed-out write', async () => {
    const { kv, clock, start } = setUp()
    const kube = start()
    await kube.ready()
    kv.away = true
    const slow = send(kube, 'POST', maps, { metadata: { name: 'slow' } })
    await clock.step(30_000)
    kv.away = false
    await clock.step(100)
    expect((await slow).status).toBe(201)
    kv.away = true
    const [status, text] = await after(clock, 34_000, send(kube, 'POST', maps, { metadata: { name: 'late' } }))
    expect([status, JSON.parse(text)]).toEqual([
      504,
      {
        kind: 'Status',
        apiVersion: 'v1',
        metadata: {},
        status: 'Failure',
        message: 'Timeout: request did not complete within requested timeout - context deadline exceeded',
        reason: 'Timeout',
        details: {},
        code: 504,
      },
    ])
    expect(await after(clock, 60_000, send(kube, 'GET', `${maps}/slow`))).toEqual([
      504,
      '{"metadata":{},"status":"Failure","message":"Timeout: request did not complete within the allotted timeout","reason":"Timeout","details":{},"code":504}\n',
    ])
    kv.away = false
    await clock.step(100)
    expect((await send(kube, 'GET', `${maps}/late`)).status).toBe(404)
  })

  it('keeps a starting server unready, but blocks neither /readyz nor close()', async () => {
    const { kv, clock, start } = setUp()
    kv.away = true
    const kube = start()
    const [status, text] = await after(clock, 2000, send(kube, 'GET', '/readyz'))
    expect(status).toBe(500)
    expect(text).toContain('[-]poststarthook/storage-readiness failed: reason withheld\n')
    expect((await after(clock, 60_000, send(kube, 'GET', maps)))[0]).toBe(504)
    await kube.close()
  })

  it('is retried by a starting server after an error', async () => {
    const { kv, clock, start } = setUp()
    const { range } = kv
    kv.range = async (options) => {
      if (options.countOnly === true) throw new KVError('unavailable', 'the connection to etcd broke')
      return range.call(kv, options)
    }
    const kube = start()
    const ready = kube.ready()
    await clock.step(500)
    kv.range = range
    await clock.step(500)
    await ready
    expect((await send(kube, 'GET', maps)).status).toBe(200)
  })
})

it('returns 429 with Retry-After to waiting reads when the caches restart', async () => {
  const { clock, start } = setUp()
  const kube = start()
  await kube.ready()
  const waiting = send(kube, 'GET', `${maps}?resourceVersion=1000`)
  await clock.step(1000)
  await kube.control.restart()
  const response = await waiting
  expect([response.status, response.headers.get('retry-after')]).toEqual([429, '1'])
})
