// Old and new clients edit one object through `convert`. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { createHash } from 'node:crypto'
import { afterAll, afterEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { allowWarning, expectWarning } from '../../../../../test/setup/warnings.ts'
import { migrateStorage } from '../../extension.ts'
import { conversionWebhook } from '../webhooks/conversion.ts'
import { isRecord } from '../../lib/validate.ts'
import { certificate, evolutions } from '../../../test/support/resources/evolutions.ts'
import { type Release, type Spec, label, metadata, stamp } from '../../../test/support/resources/release.ts'
import { cluster, install } from '../../../test/support/resources/two-versions.ts'

afterEach(() => cluster.reset())
afterAll(() => cluster.close())

function patched(target: Spec = {}, patch: Spec): Spec {
  const changes = Object.entries(patch).map(([key, value]) => [
    key,
    isRecord(value) ? patched(target[key], value) : value,
  ])
  return Object.fromEntries(
    Object.entries({ ...target, ...Object.fromEntries(changes) }).filter(([, value]) => value !== null),
  )
}

/** The current values of the fields that a manager has set. */
function manifestOf(own: Spec, spec: Spec): Spec {
  const fields = Object.entries(own).filter(([key]) => key in spec)
  return Object.fromEntries(
    fields.map(([key, value]) => [key, isRecord(value) ? manifestOf(value, spec[key]) : spec[key]]),
  )
}

describe.each(Object.entries(evolutions))('%s', (_, evolution) => {
  describe.each(['v1', 'v2'] as const)('stored as %s', (storage) => {
    test.each([
      ['without webhooks', {}],
      ['with a webhook that replaces the annotations', { mutate: stamp }],
    ])('loses no value under any verb, %s', { timeout: 60_000 }, async (_title, webhooks) => {
      // Removing a disk through v1 leaves its tier unread.
      allowWarning(/did not read the value in \S+tier-of/)
      const clients = await install({ ...evolution, ...webhooks, storage })
      for (const name of ['update', 'patch', 'apply'] as const) {
        const expected: Record<'v1' | 'v2', Spec> = { v1: {}, v2: {} }
        const own = { ...expected }
        for (const [index, [version, patch, effect, verb = name]] of evolution.edits.entries()) {
          const [client, other] = [clients[version], version === 'v1' ? 'v2' : 'v1'] as const
          expected[version] = patched(expected[version], patch)
          expected[other] = patched(expected[other], effect)
          own[version] = patched(own[version], patch)
          const manifest = { metadata: { name }, spec: manifestOf(own[version], expected[version]) }
          const write = {
            update: async () => client.update({ ...(await client.get(name)), spec: expected[version] } as never),
            patch: () => client.patch(name, { spec: patch }),
            apply: () => client.apply(manifest, { fieldManager: version, force: true }),
          }
          const status = { ok: index % 2 === 0 }
          for (const step of [
            write[index === 0 ? 'apply' : verb],
            () => clients[other].status.apply({ metadata: { name }, status }, { fieldManager: other, force: true }),
            () => client.status.patch(name, { status: { ok: !status.ok } }),
          ]) {
            await step()
            const [v1, v2] = await Promise.all([clients.v1.get(name), clients.v2.get(name)])
            expect({ v1: v1.spec, v2: v2.spec }, `${name}, edit ${index}`).toEqual(expected)
          }
        }
      }
    })
  })
})

const explicit: Release = { ...certificate, storage: 'v2' }
const inV1 = { keySize: 1, organization: 'Acme' }
const inV2 = { privateKey: { size: 1, rotationPolicy: 'Always' } }
const KEPT = 'kept.conversion.freshread.dev/'

async function withBothValues(release: Release) {
  const installed = await install(release)
  await installed.v1.create({ metadata, spec: inV1 })
  await installed.v2.patch('a', { spec: inV2 })
  return installed
}

test('kept values outlast a change of the storage version, and migrateStorage names them', async () => {
  const { group } = await withBothValues({ ...explicit, storage: 'v1' })
  const { App, v1, v2 } = await install({ ...explicit, group })
  expectWarning('default/a have the kept value "organization" of v1')
  await migrateStorage(cluster.kube, App)
  expect((await v1.get('a')).spec).toEqual(inV1)
  expect((await v2.get('a')).spec).toEqual(inV2)
})

test('an annotation that a client replays in the storage version does not restore a removed value', async () => {
  const { v1, v2 } = await withBothValues(explicit)
  const { annotations } = (await v1.get('a')).metadata
  await v2.patch('a', { metadata: { annotations }, spec: { privateKey: { rotationPolicy: null } } })
  await v1.patch('a', label)
  expect((await v2.get('a')).spec).toEqual({ privateKey: { size: 1 } })
})

test('a value returns after a webhook without convert has stored its annotation unread', async () => {
  allowWarning('lacks the value in')
  const { App, group, v1 } = await withBothValues(explicit)
  const read = await v1.get('a')
  const passOn = async (object: Spec, apiVersion: string) => {
    const convert = apiVersion.endsWith('/v1') ? certificate.to : certificate.from
    return { ...object, apiVersion, spec: convert(object.spec ?? {}, { get: () => undefined, set() {} }) }
  }
  await cluster.install(App.crd, [conversionWebhook({ crd: App.crd.metadata.name, convert: passOn })])
  await v1.update({ ...read, spec: { keySize: 2 } } as never)
  const { v2 } = await install({ ...explicit, group })
  await v1.patch('a', label)
  expect((await v2.get('a')).spec).toEqual({ privateKey: { size: 2, rotationPolicy: 'Always' } })
})

test('a webhook validates a value that a client sets through its annotation', async () => {
  const v1 = { ...certificate.v1, organization: z.string().max(4).optional() }
  const { v2 } = await withBothValues({ ...explicit, v1, mutate() {} })
  const annotations = { [`${KEPT}organization`]: '{"format":1,"from":"v9","value":"too long"}' }
  await expect(v2.patch('a', { metadata: { annotations } })).rejects.toMatchObject({ code: 422 })
})

describe('a value that is larger than the annotations', () => {
  const noise = Array.from({ length: 8000 }, (_, at) => createHash('sha256').update(`${at}`).digest('base64')).join('')

  test('is read and migrated after the storage version has changed', async () => {
    const spec = { organization: 'Acme '.repeat(80_000) }
    const first = await install({ ...explicit, storage: 'v1' })
    await first.v1.create({ metadata, spec })
    const { App, v1 } = await install({ ...explicit, group: first.group })
    expectWarning('App default/a has large values')
    await migrateStorage(cluster.kube, App)
    expect((await v1.get('a')).spec).toEqual(spec)
  })

  test('fails its write if it cannot be compressed', async () => {
    const { v1 } = await install(explicit)
    await expect(v1.create({ metadata, spec: { organization: noise } })).rejects.toThrow('organization is too large')
  })

  test('can be read but not erased through the other version', async () => {
    const { v1, v2 } = await install(explicit)
    await v2.create({ metadata, spec: { privateKey: { size: 1, rotationPolicy: noise } } })
    expect((await v1.list().all()).items).toMatchObject([{ spec: { keySize: 1 } }])
    await expect(v1.patch('a', label)).rejects.toThrow('were too large')
  })
})
