import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { externalTool } from '../../../../../test/support/external-tool.ts'
import { KVError, type KV } from '../kv.ts'
import { StoredValue } from '../value.ts'
import { EtcdKV, type EtcdKVOptions } from './etcd-kv.ts'
import { runEtcd, runEtcdCluster, type RunningEtcd } from '../../../../../test/support/real-server/run-etcd.ts'

const binary = externalTool('etcd')

async function connect(options: EtcdKVOptions): Promise<EtcdKV> {
  const kv = await EtcdKV.connect({ connectTimeout: 30_000, ...options })
  onTestFinished(() => kv.close())
  return kv
}

/** Creates a key, and returns its revision. */
async function create(kv: KV, key: string): Promise<number> {
  return (await kv.txn({ key, expectedRevision: 0, put: StoredValue.fromObject({ metadata: {} }) })).revision
}

/** Creates keys sequentially until `stop` is called, and records the acknowledged writes. */
function writeAll(kv: KV, prefix: string) {
  const acknowledged = new Map<string, number>()
  const errors: unknown[] = []
  let stopped = false
  let wake: (() => void) | undefined
  const writing = (async () => {
    for (let i = 0; !stopped; i++) {
      const key = `${prefix}${String(i).padStart(6, '0')}`
      try {
        acknowledged.set(key, await create(kv, key))
        wake?.()
      } catch (error) {
        errors.push(error)
      }
    }
  })()
  return {
    acknowledged,
    errors,
    /** Resolves after `count` more writes are acknowledged. */
    more: async (count: number): Promise<void> => {
      const wanted = acknowledged.size + count
      while (acknowledged.size < wanted) await new Promise<void>((resolve) => (wake = resolve))
    },
    stop: (): Promise<void> => {
      stopped = true
      return writing
    },
  }
}

describe.skipIf(binary === undefined)('EtcdKV on three members (skipped without etcd: set FRESHREAD_ETCD)', () => {
  let members: readonly RunningEtcd[] = []
  beforeAll(async () => {
    members = await runEtcdCluster(binary!, 3)
  })
  afterAll(() => Promise.all(members.map((member) => member.stop())))

  it('starts though one member is dead', async () => {
    // Nothing listens on port 1.
    const kv = await connect({ endpoints: ['http://127.0.0.1:1', ...members.map(({ endpoint }) => endpoint)] })
    expect(await create(kv, '/start')).toBeGreaterThan(0)
  })

  it('neither loses nor repeats events while members restart or die in turn', { timeout: 120_000 }, async () => {
    const kv = await connect({ endpoints: members.map(({ endpoint }) => endpoint).join(',') })
    const seen: [key: string, revision: number][] = []
    const { revision } = await kv.get('/rolling/')
    kv.watch({
      key: '/rolling/',
      prefix: true,
      startRevision: revision + 1,
      onResponse: (response) => {
        if (response.type !== 'events') return
        for (const event of response.events) seen.push([event.kv.key, event.kv.modRevision])
      },
    })
    const writers = ['a', 'b', 'c'].map((name) => writeAll(kv, `/rolling/${name}/`))
    const first = members[0]!
    for (const [member, signal] of [...members.map((m) => [m, 'SIGTERM'] as const), [first, 'SIGKILL'] as const]) {
      await member.kill(signal)
      await Promise.all(writers.map((writer) => writer.more(20)))
      member.start()
      // It has caught up when it answers for itself.
      await (await connect({ endpoints: member.endpoint })).get('/rolling/')
    }
    await Promise.all(writers.map((writer) => writer.stop()))
    const last = await create(kv, '/rolling/last')
    while (seen.at(-1)?.[1] !== last) await new Promise((resolve) => setTimeout(resolve, 5))

    const { kvs } = await kv.range({ start: '/rolling/', end: '/rolling0' })
    const stored = new Map(kvs.map(({ key, modRevision }) => [key, modRevision]))
    for (const { acknowledged, errors } of writers) {
      for (const [key, at] of acknowledged) expect(stored.get(key)).toBe(at)
      // Of what was under way nobody knows whether it was done; nothing else may fail.
      for (const error of errors) expect(error).toMatchObject({ name: 'KVError', code: 'unavailable' })
    }
    expect(seen).toEqual([...stored].sort((a, b) => a[1] - b[1]))
  })

  it('fails over from a reachable member that has no leader', { timeout: 60_000 }, async () => {
    const [lonely, ...others] = await runEtcdCluster(binary!, 3)
    // Of another cluster, to be told apart by what it holds.
    const other = await runEtcd(binary!)
    onTestFinished(async () => {
      await Promise.all([lonely!, ...others, other].map((member) => member.stop()))
    })
    await create(await connect({ endpoints: other.endpoint }), '/other')
    await other.kill()
    const kv = await connect({ endpoints: [lonely!.endpoint, other.endpoint] })
    expect((await kv.get('/other')).kv).toBeUndefined()
    other.start()
    await connect({ endpoints: other.endpoint })
    await Promise.all(others.map((member) => member.kill()))
    while ((await kv.get('/other')).kv === undefined) continue
    expect(await create(kv, '/written')).toBeGreaterThan(0)
  })

  it('times out while its member is down, and never applies the write later', async () => {
    const kv = await connect({ endpoints: members[0]!.endpoint, timeout: 200 })
    await members[0]!.kill()
    const refused = { name: 'KVError', code: 'timeout', message: 'context deadline exceeded' }
    await expect(kv.get('/a')).rejects.toMatchObject(refused)
    await expect(create(kv, '/never')).rejects.toMatchObject(refused)
    members[0]!.start()
    const again = await connect({ endpoints: members[0]!.endpoint })
    // What was given up is not done later.
    expect((await again.get('/never')).kv).toBeUndefined()
  })
})

describe.skipIf(binary === undefined)(
  'EtcdKV with TLS and authentication (skipped without etcd: set FRESHREAD_ETCD)',
  () => {
    it('connects over TLS only to a trusted server', { timeout: 60_000 }, async () => {
      const etcd = await runEtcd(binary!, { tls: true })
      onTestFinished(() => etcd.stop())
      const certificate = join(etcd.folder, 'data/fixtures/client/cert.pem')
      let ca = ''
      // etcd makes the file before it fills it.
      while (!ca.includes('END CERTIFICATE')) ca = await readFile(certificate, 'utf8').catch(() => '')
      const kv = await connect({ endpoints: etcd.endpoint, tls: { ca: Buffer.from(ca) } })
      expect(await create(kv, '/tls')).toBeGreaterThan(0)
      await expect(EtcdKV.connect({ endpoints: etcd.endpoint, connectTimeout: 300 })).rejects.toThrow(
        /^no etcd member responded: https:.*: self-signed certificate/,
      )
      // This address reaches the same server, but is not in its certificate.
      const endpoints = etcd.endpoint.replace('127.0.0.1', '0.0.0.0')
      await expect(EtcdKV.connect({ endpoints, tls: { ca: Buffer.from(ca) }, connectTimeout: 300 })).rejects.toThrow(
        "0.0.0.0 is not in the cert's list",
      )
    })

    it('authenticates, and authenticates again when etcd invalidates its token', { timeout: 30_000 }, async () => {
      const etcd = await runEtcd(binary!)
      onTestFinished(() => etcd.stop())
      const user = { name: 'root', password: 'secret' }
      // Nobody asks yet.
      const early = await connect({ endpoints: etcd.endpoint, user })
      const startRevision = await create(early, '/early')
      const watching = await connect({ endpoints: etcd.endpoint, user })
      const anonymous = await connect({ endpoints: etcd.endpoint })
      for (const [path, body] of [
        ['user/add', user],
        ['role/add', { name: 'root' }],
        ['user/grant', { user: 'root', role: 'root' }],
        ['enable', {}],
      ] as const) {
        const response = await fetch(`${etcd.endpoint}/v3/auth/${path}`, { method: 'POST', body: JSON.stringify(body) })
        expect(response.status).toBe(200)
      }
      // Connections made before auth was enabled log in now, if they can.
      const firstResponse = (of: EtcdKV) =>
        new Promise((onResponse) => of.watch({ key: '/early', startRevision, onResponse }))
      expect(await create(early, '/late')).toBeGreaterThan(startRevision)
      expect(await firstResponse(watching)).toMatchObject({ type: 'events' })
      expect(await firstResponse(anonymous)).toMatchObject({ type: 'error' })
      const kv = await connect({ endpoints: etcd.endpoint, user })
      const events: string[] = []
      kv.watch({
        key: '/auth/',
        prefix: true,
        startRevision: (await kv.get('/auth/')).revision + 1,
        onResponse: (response) => {
          if (response.type === 'events') events.push(...response.events.map((event) => event.kv.key))
        },
      })
      await create(kv, '/auth/a')
      while (events.length < 1) await new Promise((resolve) => setTimeout(resolve, 5))
      await etcd.kill()
      etcd.start()
      // A write that meets the broken connection would fail.
      await kv.get('/auth/')
      await create(kv, '/auth/b')
      while (events.length < 2) await new Promise((resolve) => setTimeout(resolve, 5))
      expect(events).toEqual(['/auth/a', '/auth/b'])
      const wrong = EtcdKV.connect({ endpoints: etcd.endpoint, user: { name: 'root', password: 'wrong' } })
      await expect(wrong).rejects.toThrow(
        `etcd at ${etcd.endpoint}: etcdserver: authentication failed, invalid user ID or password`,
      )
      await expect(wrong).rejects.toBeInstanceOf(KVError)
    })
  },
)
