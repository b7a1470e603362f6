// A later release must keep the values and owners of an earlier one. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { type Kept, defineResource, migrateStorage } from '../../extension.ts'
import { uniqueName } from '../../../test/support/clusters/webhook-cluster.ts'
import {
  type Release,
  type Spec,
  define,
  image,
  keyed,
  label,
  metadata,
  same,
} from '../../../test/support/resources/release.ts'
import { cluster, install } from '../../../test/support/resources/two-versions.ts'

afterEach(() => cluster.reset())
afterAll(() => cluster.close())

const optional = z.string().optional()
const keepTier = ({ tier, ...rest }: Spec, kept: Kept): Spec => (kept.set('tier', tier), rest)
const showTier = (given: Spec, kept: Kept): Spec => ({ ...given, tier: given.tier ?? kept.get('tier') })
const withTier: Release = { v1: { image, tier: optional }, v2: { image, tier: optional }, to: same, from: same }
const spec = { image: 'a', tier: 'Fast' }

test('a kept value survives when the storage version gains it', async () => {
  const first = await install({ ...withTier, v1: { image }, to: keepTier, from: showTier })
  await first.v2.create({ metadata, spec })
  const { v1, v2 } = await install({ ...withTier, from: showTier, group: first.group })
  await v2.patch('a', label)
  expect((await v1.get('a')).spec).toEqual(spec)
})

test('the functions of the previous release keep a new field that they copy', async () => {
  const { App, group, v1, v2 } = await install(withTier)
  await v1.create({ metadata, spec })
  const previous = define({ group, v1: { image }, v2: { image }, to: same, from: same })
  await cluster.install(App.crd, [previous.conversionWebhook])
  await v2.patch('a', label)
  expect((await v1.get('a')).spec).toEqual(spec)
})

test('a new storage version gets the value that was kept for a third version', async () => {
  const group = `${uniqueName()}.example.com`
  const [poor, rich] = [z.object({ image }), z.object({ image, tier: optional })]
  const [keep, show, copy] = [keepTier, showTier, same].map((convert) => (object: Spec, kept: Kept) => ({
    spec: convert(object.spec, kept),
  }))
  const installStored = async (storage: string, versions: object) => {
    const App = defineResource({ group, kind: 'App', plural: 'apps', storage, versions } as never)
    await cluster.install(App.crd, [App.conversionWebhook])
  }
  const client = (version: string) =>
    cluster.kube.resource<Spec>(`${group}/${version}`, 'apps', { namespace: 'default' })
  const overPoor = { spec: rich, convert: { toStorage: keep, fromStorage: show } }
  await installStored('v1', {
    v1: { spec: poor },
    v2: overPoor,
    v3: { ...overPoor, spec: rich.extend({ note: optional }) },
  })
  await client('v2').create({ metadata, spec })
  await installStored('v3', {
    v1: { spec: poor, convert: { toStorage: show, fromStorage: keep } },
    v2: { spec: rich, convert: { toStorage: copy, fromStorage: copy } },
    v3: { spec: rich.extend({ note: optional }) },
  })
  expect((await client('v3').get('a')).spec).toEqual(spec)
})

describe('migrateStorage', () => {
  test('lists and migrates an object with a field that only the old version has, and warns of it', async () => {
    const release = { ...withTier, v2: { image }, to: showTier, from: keepTier }
    const { group, v1 } = await install(release)
    await v1.create({ metadata, spec })
    const { App } = await install({ ...release, group, storage: 'v2' })
    expectWarning('default/a have the kept value "tier" of v1')
    await migrateStorage(cluster.kube, App)
    expect((await v1.get('a')).spec).toEqual(spec)
  })

  const renaming: Release = {
    v1: {
      image,
      backup: z.object({ at: optional, target: optional }).optional(),
      env: z.record(image, image).optional(),
    },
    v2: {
      ref: image,
      backup: z.object({ at: optional, destination: optional }).optional(),
      env: keyed(z.object({ name: image, value: image }), 'name').optional(),
    },
    to: ({ ref, backup, env }) => ({
      image: ref,
      backup: backup && { at: backup.at, target: backup.destination },
      env: env && Object.fromEntries(env.map(({ name, value }: Spec) => [name, value])),
    }),
    from: ({ image: ref, backup, env }) => ({
      ref,
      backup: backup && { at: backup.at, destination: backup.target },
      env: env && Object.entries(env).map(([name, value]) => ({ name, value })),
    }),
  }

  test("lets a manager remove its own renamed fields, and no other manager's", async () => {
    const { group, v1 } = await install(renaming)
    const app = { fieldManager: 'app' }
    await v1.apply({ metadata, spec: { image: 'a', backup: { at: '3am' }, env: { A: '1' } } }, app)
    await v1.apply({ metadata, spec: { backup: { target: 's3' }, env: { B: '2' } } }, { fieldManager: 'platform' })
    const { App, v2 } = await install({ ...renaming, group, storage: 'v2' })
    await migrateStorage(cluster.kube, App)
    expect((await v2.apply({ metadata, spec: { ref: 'b' } }, app)).spec).toEqual({
      ref: 'b',
      backup: { destination: 's3' },
      env: [{ name: 'B', value: '2' }],
    })
  })

  test("refuses to rewrite an object whose version has been given the storage version's schema", async () => {
    const { group, v1 } = await install(withTier)
    await v1.create({ metadata, spec })
    const version = { spec: z.object({ ref: optional }) }
    const App = defineResource({
      group,
      kind: 'App',
      plural: 'apps',
      storage: 'v2',
      versions: { v1: version, v2: version },
    })
    await cluster.install(App.crd, [])
    await expect(migrateStorage(cluster.kube, App)).rejects.toThrow('default/a: rewriting it could erase spec.image')
    await install({ ...withTier, group })
    expect((await v1.get('a')).spec).toEqual(spec)
  })
})
