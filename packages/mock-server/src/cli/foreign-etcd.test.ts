import { StoredValue, type KV } from '@freshread/core'
import { EtcdKV } from '@freshread/core/etcd'
import { Command } from 'commander'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { recordsOf, releasesWith } from '../../../../test/compatibility/formats/records.ts'
import { externalTool } from '../../../../test/support/external-tool.ts'
import { runEtcd, type RunningEtcd } from '../../../../test/support/real-server/run-etcd.ts'
import { ask } from '../../test/requests.ts'
import type { ServedKubeServer } from '../hosts/http.ts'
import { addServerFlags } from './server-flags.ts'
import { startServer } from './start-server.ts'

const KEY = '/registry/example.com/things/a'
const ALL = { start: '/registry/', end: '/registry0' }
const binary = externalTool('etcd')

describe.skipIf(binary === undefined)('--etcd (skipped without an etcd: set FRESHREAD_ETCD)', () => {
  let etcd: RunningEtcd
  let kv: KV
  beforeAll(async () => {
    etcd = await runEtcd(binary!)
    kv = await EtcdKV.connect({ endpoints: etcd.endpoint })
  })
  afterAll(async () => {
    await kv.close()
    await etcd.stop()
  })
  beforeEach(async () => {
    const { kvs } = await kv.range(ALL)
    await Promise.all(kvs.map(({ key, modRevision }) => kv.txn({ key, expectedRevision: modRevision, put: undefined })))
  })

  const put = (key: string, value: string) =>
    kv.txn({ key, expectedRevision: 0, put: StoredValue.fromBytes(new TextEncoder().encode(value)) })

  async function start(...flags: string[]): Promise<ServedKubeServer> {
    const command = addServerFlags(new Command(), 0).parse(['--etcd', etcd.endpoint, ...flags], { from: 'user' })
    const served = await startServer(command.opts())
    onTestFinished(() => served.close())
    await served.server.ready()
    return served
  }

  it.each(['k8s\0protobuf', 'k8s:enc:aescbc:v1:', '{"metadata":{}}\n'])(
    'refuses to start beside the value %j, and writes nothing',
    async (value) => {
      await put(KEY, value)
      const { revision } = await kv.get(KEY)
      await expect(start('--cluster')).rejects.toThrow(/^Refusing to start: .*things\/a .*--allow-foreign-writes/)
      expect((await kv.get(KEY)).revision).toBe(revision)
    },
  )

  it('finds a foreign value behind many of its own', async () => {
    await Promise.all(Array.from({ length: 501 }, (_, index) => put(`/registry/a.dev/things/${index}`, '{}')))
    await put(KEY, 'k8s\0protobuf')
    await expect(start()).rejects.toThrow(KEY)
  })

  it('with --allow-foreign-writes, writes but refuses a reset', async () => {
    await put(KEY, 'k8s\0protobuf')
    const { server } = await start('--allow-foreign-writes')
    expect((await ask(server, 'POST', '/api/v1/namespaces', { metadata: { name: 'a' } })).code).toBe(201)
    await expect(server.reset()).rejects.toThrow('--allow-foreign-reset')
    expect((await kv.get(KEY)).kv).toBeDefined()
  })

  it('with --allow-foreign-reset, starts and resets', async () => {
    await put(KEY, 'k8s\0protobuf')
    await (await start('--allow-foreign-reset')).server.reset()
    expect((await kv.get(KEY)).kv).toBeUndefined()
  })

  it.each(releasesWith('etcd.jsonl'))('accepts the data of release %s', async (release) => {
    const records = recordsOf<{ key: string; value: string }>(release, 'etcd.jsonl')
    await Promise.all(records.map(({ key, value }) => put(key, value)))
    const { server } = await start()
    expect(await server.dump('widgets')).toMatchObject([{ status: { ready: true } }])
  })

  it('accepts its own keys that hold no object, such as a reserved node port', async () => {
    const { server } = await start()
    const spec = { type: 'NodePort', ports: [{ port: 80 }] }
    await ask(server, 'POST', '/api/v1/namespaces/default/services', { metadata: { name: 'a' }, spec })
    server.control.dropWatches({ expired: true })
    await server.ready()
    const replica = await start()
    expect((await ask(replica.server, 'GET', '/api/v1/namespaces/default/services/a')).code).toBe(200)
  })
})
