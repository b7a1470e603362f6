import { FakeClock } from '@freshread/core/testing'
import { createKubeServer, rbacRules } from '@freshread/mock-server'
import { describe, expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { settle } from '../../../test/support/clusters/cluster.ts'
import { FreshReadSession, KubeClient } from '../../index.ts'
import { defineResource } from '../resource/define-resource.ts'
import { migrateStorage } from './migrate-storage.ts'

const names = { group: 'example.com', kind: 'Disk', plural: 'disks' }
const [v1, v2] = [
  z.object({ gib: z.int(), note: z.string().optional() }),
  z.object({ size: z.int(), note: z.string().optional() }),
]
const First = defineResource({ ...names, versions: { v1: { spec: v1 } } })
const Disk = defineResource({
  ...names,
  storage: 'v2',
  versions: {
    v1: {
      spec: v1,
      convert: {
        toStorage: ({ spec: { gib, ...rest } }) => ({ spec: { ...rest, size: gib } }),
        fromStorage: ({ spec: { size, ...rest } }) => ({ spec: { ...rest, gib: size } }),
      },
    },
    v2: { spec: v2 },
  },
})
const Last = defineResource({ ...names, versions: { v2: { spec: v2 } } })
const SPECS = [1, 2].map((size) => ({ size, note: 'x' }))

/** Runs before a request of the migration, and may respond in place of the server. */
type Hook = (request: Request, index: number) => Promise<Response | void> | Response | void

/** A server with two objects that were applied and stored in v1. */
async function start() {
  const clock = new FakeClock()
  const server = createKubeServer({ clock, webhookHandlers: { 'default/disks-conversion': [Disk.conversionWebhook] } })
  onTestFinished(() => server.close())
  const run = <T>(promise: Promise<T>) => settle(clock, promise)
  const connect = (hook: Hook = () => {}) => {
    let index = 0
    const fetch = async (url: string, init: RequestInit) =>
      (await hook(new Request(url, init), index++)) ?? server.fetch(url, init)
    return new KubeClient({ baseURL: 'https://cluster.test', fetch, session: new FreshReadSession({ clock }) })
  }
  const admin = connect()
  const crds = admin.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions')
  const install = ({ crd }: { crd: typeof Disk.crd }) => run(admin.apply(crd, { fieldManager: 'test' }))
  await install(First)
  for (const [gib, namespace] of [
    [1, 'default'],
    [2, 'kube-public'],
  ] as const) {
    await run(
      First.client(admin, { namespace }).apply(
        { metadata: { name: 'a' }, spec: { gib, note: 'x' } },
        { fieldManager: 'test' },
      ),
    )
  }
  await install(Disk)
  const disks = Disk.client(admin, { namespace: 'default' })
  return {
    server,
    admin,
    disks,
    run,
    connect,
    install,
    migrate: (hook?: Hook, options = {}) => run(migrateStorage(connect(hook), Disk, options)),
    storedVersions: async () => (await run(crds.get('disks.example.com'))).status?.storedVersions,
    /** Removes v1 and its conversion, after which only migrated objects can be read. */
    async specsAfterRemoval() {
      await install(Last)
      const { items } = await run(Last.client(admin).list().all())
      return items.map(({ spec }) => spec)
    },
  }
}

const isRewrite = ({ method, url }: Request) => method === 'PATCH' && url.includes('/default/disks/')
const failure = (code: number, message = 'no') => Response.json({ kind: 'Status', code, message }, { status: code })
/** The CRD, discovery, the list, two patches for each object, the CRD again, and its status. */
const REQUESTS = Array.from({ length: 9 }, (_, index) => index)

test('rewrites the objects of every namespace, and reports progress', async () => {
  const { migrate, storedVersions, specsAfterRemoval } = await start()
  const progress: unknown[] = []
  let requests = 0
  await migrate(() => void requests++, { onProgress: (report: unknown) => progress.push(report) })
  expect(requests).toBe(REQUESTS.length)
  expect(progress).toEqual([0, 1, 2].map((done) => ({ done, total: 2 })))
  expect(await storedVersions()).toEqual(['v2'])
  expect(await specsAfterRemoval()).toEqual(SPECS)
})

test('a second run changes nothing', async () => {
  const { migrate, disks, run } = await start()
  await migrate()
  const before = await run(disks.get('a'))
  await migrate()
  expect(await run(disks.get('a'))).toEqual(before)
})

test('a manager of v1 can still remove its fields after v1 has been removed', async () => {
  const { migrate, install, disks, run } = await start()
  await migrate()
  await install(Last)
  expect(
    (await run(disks.apply({ metadata: { name: 'a' }, spec: { size: 9 } }, { fieldManager: 'test' }))).spec,
  ).toEqual({ size: 9 })
})

test('repairs an object that was applied in v1 again, even after v1 has been removed', async () => {
  const { migrate, install, admin, disks, run } = await start()
  await migrate()
  await run(
    First.client(admin, { namespace: 'default' }).apply(
      { metadata: { name: 'a' }, spec: { gib: 3 } },
      { fieldManager: 'test' },
    ),
  )
  await install(Last)
  const apply = () => run(disks.apply({ metadata: { name: 'a' }, spec: { size: 9 } }, { fieldManager: 'test' }))
  await expect(apply()).rejects.toThrow('invalid group/version: example.com/v1')
  await run(migrateStorage(admin, Last))
  expect((await apply()).spec).toEqual({ size: 9 })
})

test('rbacRules has its permissions', async () => {
  const { server, admin, run } = await start()
  await run(migrateStorage(admin.with({ impersonate: { user: 'migrator' } }), Disk))
  expect(rbacRules(server.journal, { user: 'migrator' })).toEqual([
    { apiGroups: ['apiextensions.k8s.io'], resources: ['customresourcedefinitions'], verbs: ['get'] },
    { apiGroups: ['apiextensions.k8s.io'], resources: ['customresourcedefinitions/status'], verbs: ['patch'] },
    { apiGroups: ['example.com'], resources: ['disks'], verbs: ['list', 'patch'] },
  ])
})

describe.each(REQUESTS)('at request %i', (at) => {
  test('an abort leaves v1 stored, and the next run finishes', async () => {
    const { migrate, storedVersions, specsAfterRemoval } = await start()
    const stop = new AbortController()
    const abort: Hook = (_, index) => {
      if (index !== at) return
      stop.abort(new Error('stopped'))
      throw stop.signal.reason
    }
    await expect(migrate(abort, { signal: stop.signal })).rejects.toThrow('stopped')
    expect(await storedVersions()).toEqual(['v1', 'v2'])
    await migrate()
    expect(await specsAfterRemoval()).toEqual(SPECS)
  })

  test('a refusal leaves v1 stored', async () => {
    const { migrate, storedVersions } = await start()
    await expect(migrate((_, index) => (index === at ? failure(403, 'refused') : undefined))).rejects.toThrow('refused')
    expect(await storedVersions()).toEqual(['v1', 'v2'])
  })

  test("another client's write keeps its value and its owner", async () => {
    const { migrate, disks, run, specsAfterRemoval } = await start()
    const write = () => disks.patch('a', { spec: { size: 7 } }, 'merge', { fieldManager: 'other' })
    await migrate(async (_, index) => void (index === at && (await write())))
    expect((await run(disks.get('a'))).metadata.managedFields?.map(({ manager }) => manager)).toContain('other')
    expect(await specsAfterRemoval()).toEqual([{ size: 7, note: 'x' }, SPECS[1]])
  })

  test('a deleted object stays deleted', async () => {
    const { migrate, disks, specsAfterRemoval } = await start()
    await migrate(async (_, index) => void (index === at && (await disks.delete('a'))))
    expect(await specsAfterRemoval()).toEqual([SPECS[1]])
  })

  test('an object that is stored in v1 during a brief rollback is migrated too', async () => {
    const { migrate, admin, specsAfterRemoval } = await start()
    const versions = Disk.crd.spec.versions.map((version) => ({ ...version, storage: !version.storage }))
    await migrate(async (_, index) => {
      if (index !== at) return
      await admin.apply({ ...Disk.crd, spec: { ...Disk.crd.spec, versions } }, { fieldManager: 'test' })
      await First.client(admin, { namespace: 'kube-system' }).create({ metadata: { name: 'a' }, spec: { gib: 3 } })
      await admin.apply(Disk.crd, { fieldManager: 'test' })
    })
    expect(await specsAfterRemoval()).toEqual([...SPECS, { size: 3 }])
  })
})

test('names an object that is refused, and rewrites the others', async () => {
  const { migrate, admin, run } = await start()
  await expect(migrate((request) => (isRewrite(request) ? failure(422, 'invalid') : undefined))).rejects.toThrow(
    /cannot rewrite 1 of 2 disks.* default\/a: invalid/,
  )
  const { metadata } = await run(Disk.client(admin, { namespace: 'kube-public' }).get('a'))
  expect(metadata.managedFields).toMatchObject([{ apiVersion: 'example.com/v2' }])
})

test('does not take a missing namespace for a deleted object', async () => {
  const { migrate } = await start()
  const status = { kind: 'Status', code: 404, reason: 'NotFound', details: { kind: 'namespaces', name: 'default' } }
  const orphaned: Hook = (request) => (isRewrite(request) ? Response.json(status, { status: 404 }) : undefined)
  await expect(migrate(orphaned)).rejects.toThrow('cannot rewrite 1 of 2')
})

test('rewrites nothing while the server still reports the previous storage version', async () => {
  const { migrate } = await start()
  const methods = new Set<string>()
  const lagging: Hook = ({ url, method }) => {
    methods.add(method)
    const resources = [{ name: 'disks', storageVersionHash: 'old' }]
    return url.endsWith('/apis/example.com/v2') ? Response.json({ resources }) : undefined
  }
  await expect(migrate(lagging)).rejects.toThrow('waiting for the API server to store disks as example.com/v2')
  expect(methods).toEqual(new Set(['GET']))
})

test('refuses a CRD with another storage version', async () => {
  const { admin, run } = await start()
  await expect(run(migrateStorage(admin, First))).rejects.toThrow('stores v2, and not v1')
})

test('refuses to store objects that an unserved version reads without their fields', async () => {
  const { admin, run, install } = await start()
  expectWarning('Disk v1 is not served and has no conversion functions')
  const Stub = defineResource({
    ...names,
    storage: 'v2',
    versions: { v1: { spec: v2, served: false }, v2: { spec: v2 } },
  })
  await install(Stub)
  await expect(run(migrateStorage(admin, Stub))).rejects.toThrow('neither serves nor converts the stored version v1')
  await install(Disk)
  expect((await run(Disk.client(admin).list().all())).items.map(({ spec }) => spec)).toEqual(SPECS)
})

test.each<[unknown[], string]>([
  [[Disk], 'the first argument must be a KubeClient'],
  [[new KubeClient({ baseURL: 'https://cluster.test' }), Disk.crd], 'must be a result of defineResource()'],
  [[new KubeClient({ baseURL: 'https://cluster.test' }), Disk, { onProgress: true }], 'option "onProgress"'],
])('refuses wrong arguments (%#)', async (args, message) => {
  await expect(migrateStorage(...(args as Parameters<typeof migrateStorage>))).rejects.toThrow(message)
})
