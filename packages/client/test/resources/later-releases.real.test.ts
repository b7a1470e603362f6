// A later release must keep the values and owners of an earlier one. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { allowWarning, expectWarning } from '../../../../test/setup/warnings.ts'
import { defineResource, migrateStorage } from '../../src/extension.ts'
import {
  type Release,
  type Spec,
  cluster,
  define,
  image,
  install,
  keyed,
  label,
  metadata,
  same,
} from './two-versions.ts'
import { uniqueName } from '../support/clusters/webhook-cluster.ts'

afterEach(() => cluster.reset())
afterAll(() => cluster.close())
beforeEach(() => allowWarning('use the option "convert"'))

const optional = z.string().optional()
const onlyImage = (spec: Spec) => ({ image: spec.image })
const withTier: Release = { v1: { image, tier: optional }, v2: { image, tier: optional }, to: same, from: same }
const spec = { image: 'a', tier: 'Fast' }

test('a saved field survives when the storage version gains it', async () => {
  const first = await install({ ...withTier, v1: { image }, to: onlyImage, from: onlyImage })
  await first.v2.create({ metadata, spec })
  const { v1, v2 } = await install({ ...withTier, group: first.group })
  await v2.patch('a', label)
  expect((await v1.get('a')).spec).toEqual(spec)
})

test('the functions of the previous release keep a new field', async () => {
  const { App, group, v1, v2 } = await install(withTier)
  await v1.create({ metadata, spec })
  const previous = define({ group, v1: { image }, v2: { image }, to: onlyImage, from: onlyImage })
  await cluster.install(App.crd, [previous.conversionWebhook])
  await v2.patch('a', label)
  expect((await v1.get('a')).spec).toEqual(spec)
})

test('a new storage version gets the field that was saved for a third version', async () => {
  const group = `${uniqueName()}.example.com`
  const [poor, rich] = [z.object({ image }), z.object({ image, tier: optional })]
  const [drop, copy] = [onlyImage, same].map((convert) => (object: Spec) => ({ spec: convert(object.spec) }))
  const installStored = async (storage: string, versions: object) => {
    const App = defineResource({ group, kind: 'App', plural: 'apps', storage, versions } as never)
    await cluster.install(App.crd, [App.conversionWebhook])
  }
  const client = (version: string) =>
    cluster.kube.resource<Spec>(`${group}/${version}`, 'apps', { namespace: 'default' })
  const overPoor = { spec: rich, toStorage: drop, fromStorage: copy }
  await installStored('v1', {
    v1: { spec: poor },
    v2: overPoor,
    v3: { ...overPoor, spec: rich.extend({ note: optional }) },
  })
  await client('v2').create({ metadata, spec })
  await installStored('v3', {
    v1: { spec: poor, toStorage: copy, fromStorage: drop },
    v2: { spec: rich, toStorage: copy, fromStorage: copy },
    v3: { spec: rich.extend({ note: optional }) },
  })
  expect((await client('v3').get('a')).spec).toEqual(spec)
})

test('a saved value whose item is unclear does not fail the lists of a new storage version', async () => {
  const item = z.object({ host: image, port: z.int() })
  const release: Release = {
    v1: { to: z.array(item) },
    v2: { to: z.array(item.extend({ token: optional })) },
    to: ({ to }) => ({ to: to.map(({ host, port }: Spec) => ({ host, port })) }),
    from: same,
  }
  const { group, v1, v2 } = await install(release)
  await v2.create({ metadata, spec: { to: ['a', 'b'].map((host) => ({ host, port: 1, token: host })) } })
  const to = [
    { host: 'b', port: 2 },
    { host: 'c', port: 1 },
  ]
  await v1.patch('a', { spec: { to } })
  const next = await install({ ...release, group, storage: 'v2' })
  expect((await next.v2.list().all()).items).toMatchObject([{ spec: { to } }])
})

describe('migrateStorage', () => {
  test('lists and migrates an object with a field that only the old version has, and warns of it', async () => {
    const release = { ...withTier, v2: { image } }
    const { group, v1 } = await install(release)
    await v1.create({ metadata, spec })
    const { App } = await install({ ...release, group, storage: 'v2' })
    expectWarning('default/a have spec.tier of v1')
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

  test('fails for an object whose values cannot be converted without a missing field', async () => {
    const { group, v1 } = await install(withTier)
    await v1.create({ metadata, spec: { image: 'a' } })
    const { App } = await install({
      group,
      storage: 'v2',
      v1: { image, tag: image },
      v2: { ref: image },
      to: ({ ref }) => ({ image: ref.split(':')[0], tag: ref.split(':')[1] }),
      from: (old) => ({ ref: `${old.image}:${old.tag}` }),
    })
    await expect(migrateStorage(cluster.kube, App)).rejects.toThrow('it lacks spec.ref, while spec.image of v1')
  })
})
