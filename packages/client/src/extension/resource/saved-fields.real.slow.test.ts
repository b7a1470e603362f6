// Objects with the saved fields of release 0.13.0 meet today's operator. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { allowWarning, expectWarning } from '../../../../../test/setup/warnings.ts'
import { defineResource, migrateStorage } from '../../extension.ts'
import { type Release, type Spec, image, label, same } from '../../../test/support/resources/release.ts'
import { SAMPLES, recorded } from '../../../test/support/resources/saved-field-samples.ts'
import { cluster, install } from '../../../test/support/resources/two-versions.ts'

afterEach(() => cluster.reset())
afterAll(() => cluster.close())

const tier = z.string().optional()

/** Installs a sample's resource with v1 as the storage version, and stores the recorded object. */
async function installRecorded(name: string, changes?: Partial<Release>) {
  const installed = await install({ ...SAMPLES[name]!, ...changes })
  const { metadata, spec } = recorded(name, 'v1')
  await installed.v1.create({ metadata, spec } as never)
  return installed
}

describe('a stored object', () => {
  const { spec } = SAMPLES['certificate']!

  test('keeps its saved fields in a write through the storage version', async () => {
    const { v1, v2 } = await installRecorded('certificate')
    await v1.patch('a', { spec: { keySize: 2 } })
    expect((await v2.get('a')).spec).toEqual({ privateKey: { size: 2, rotationPolicy: 'Always' } })
  })

  test('gets kept values instead, in a write through the version that has the fields', async () => {
    const { v1, v2 } = await installRecorded('certificate')
    await v2.patch('a', {})
    expect(Object.keys((await v1.get('a')).metadata.annotations!)).toEqual([
      'kept.conversion.freshread.dev/rotationPolicy',
    ])
    expect((await v2.get('a')).spec).toEqual(spec)
  })

  test('opens whole after the storage version has changed', async () => {
    const { group } = await installRecorded('certificate')
    const { App, v2 } = await install({ ...SAMPLES['certificate']!, group, storage: 'v2' })
    expect((await v2.get('a')).spec).toEqual(spec)
    await migrateStorage(cluster.kube, App)
    expect((await v2.get('a')).spec).toEqual(spec)
  })

  test('moves a saved field into the storage version when that version gains it', async () => {
    const { group } = await installRecorded('tier')
    const { v1, v2 } = await install({ group, v1: { image, tier }, v2: { image, tier }, to: same, from: same })
    await v2.patch('a', label)
    expect((await v1.get('a')).spec).toEqual({ image: 'a', tier: 'Fast' })
  })

  test('gives a new storage version the field that was saved for a third version', async () => {
    const { group } = await installRecorded('tier')
    const copy = ({ spec: given }: Spec) => ({ spec: given })
    const drop = ({ spec: given }: Spec) => ({ spec: { image: given.image } })
    const versions = {
      v1: { spec: z.object({ image }), convert: { toStorage: copy, fromStorage: drop } },
      v2: { spec: z.object({ image, tier }), convert: { toStorage: copy, fromStorage: copy } },
      v3: { spec: z.object({ image, tier, note: tier }) },
    }
    const App = defineResource({ group, kind: 'App', plural: 'apps', storage: 'v3', versions })
    await cluster.install(App.crd, [App.conversionWebhook])
    expect((await App.client(cluster.kube, { namespace: 'default' }).get('a')).spec).toEqual({
      image: 'a',
      tier: 'Fast',
    })
  })

  test('is listed in a new storage version, although it is unclear which item a saved value belongs to', async () => {
    allowWarning('is dropped')
    const { group, v1 } = await installRecorded('ports without keys')
    const ports = [
      { port: 2, weight: 2 },
      { port: 3, weight: 1 },
    ]
    await v1.patch('a', { spec: { ports } })
    const { v2 } = await install({ ...SAMPLES['ports without keys']!, group, storage: 'v2' })
    expect((await v2.list().all()).items).toMatchObject([{ spec: { ports } }])
  })
})

test('a client can write back an object that it has read through a replica of 0.13.0', async () => {
  const { v1, v2 } = await install({ ...SAMPLES['certificate']!, storage: 'v2' })
  const { metadata } = await v2.create({ metadata: { name: 'a' }, spec: SAMPLES['certificate']!.spec } as never)
  const { annotations } = recorded('certificate', 'v2').metadata
  await v1.update({ metadata: { ...metadata, annotations }, spec: { keySize: 2 } } as never)
  expect((await v2.get('a')).spec).toEqual({ privateKey: { size: 2, rotationPolicy: 'Always' } })
})

test('a webhook validates a field that a client sets through its annotation', async () => {
  const { v1 } = await installRecorded('tier', { v2: { image, tier: z.string().max(4).optional() }, mutate() {} })
  const annotations = JSON.parse(JSON.stringify((await v1.get('a')).metadata.annotations).replace('Fast', 'Faster'))
  await expect(v1.patch('a', { metadata: { annotations } })).rejects.toMatchObject({ code: 422 })
})

describe('migrateStorage', () => {
  test('warns of a saved field that the storage version lacks', async () => {
    const { App } = await installRecorded('tier')
    expectWarning('default/a have spec.tier of v2')
    await migrateStorage(cluster.kube, App)
  })

  test('fails for an object whose saved field may need a missing field', async () => {
    const { group } = await installRecorded('tier')
    const { App } = await install({ ...SAMPLES['tier']!, group, v1: { image, tag: image } })
    await expect(migrateStorage(cluster.kube, App)).rejects.toThrow('it lacks spec.tag, while spec.tier of v2')
  })
})

describe("the changelog's removal of a stored password", () => {
  const salted: Release['to'] = ({ password }, kept) => {
    const hash = kept.get('hash')
    return { hash: password === undefined ? hash : randomUUID() }
  }

  describe.each([
    ['a plain hash', {}],
    ['a salted hash', { to: salted }],
    ['admission webhooks', { mutate() {} }],
  ])('with %s', (_, changes) => {
    test('removes the password, and keeps the hash through later writes', async () => {
      allowWarning('the saved value of spec.password of v2 is dropped')
      const { App, v1, v2 } = await installRecorded('password', changes)
      expect(JSON.stringify(await v1.get('a'))).toContain('hunter2')

      const objects = App.client(cluster.kube, { version: 'v2' })
      for (const { metadata } of (await objects.list().all()).items) {
        await objects.in(metadata.namespace ?? '').patch(metadata.name!, {})
      }

      expect(JSON.stringify(await v1.get('a'))).not.toContain('hunter2')
      expect(JSON.stringify(await v2.get('a'))).not.toContain('hunter2')
      await v2.patch('a', label)
      expect((await v1.get('a')).spec).toEqual({ hash: 'hash of 7' })
    })
  })

  test('is needed, because a write through the storage version and migrateStorage keep the password', async () => {
    allowWarning('have spec.password of v2')
    const { App, v1 } = await installRecorded('password')
    await v1.patch('a', label)
    await migrateStorage(cluster.kube, App)
    expect(JSON.stringify(await v1.get('a'))).toContain('hunter2')
  })
})
