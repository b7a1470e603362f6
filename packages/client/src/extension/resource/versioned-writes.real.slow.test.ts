// Writes through two versions must not invent or erase a value. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import {
  type Release,
  type Spec,
  image,
  keyed,
  label,
  metadata,
  same,
  stamp,
} from '../../../test/support/resources/release.ts'
import { cluster, install } from '../../../test/support/resources/two-versions.ts'

afterEach(() => cluster.reset())
afterAll(() => cluster.close())

const user = { fieldManager: 'user' }

/** Applies two manifests, while a manager of the other version makes the server convert parts of the object. */
async function applyTwice(release: Release, version: 'v1' | 'v2', first: Spec, second: Spec) {
  const clients = await install(release)
  await clients[version].apply({ metadata, spec: first }, user)
  await clients[version === 'v1' ? 'v2' : 'v1'].status.apply(
    { metadata, status: { ok: true } },
    { fieldManager: 'operator' },
  )
  await clients[version].apply({ metadata, spec: second }, user)
  return (await clients[version].get('a')).spec
}

const access = z.enum(['Public', 'Private'])

describe.each<[string, Release]>([
  ['copied', { v1: { image, access: access.optional() }, v2: { image, access }, to: same, from: same }],
  [
    'computed',
    {
      v1: { image, public: z.boolean().optional() },
      v2: { image, access },
      to: (spec) => ({ image: spec.image, public: spec.access && spec.access === 'Public' }),
      from: (spec) => ({
        image: spec.image,
        access: spec.public === undefined ? undefined : spec.public ? 'Public' : 'Private',
      }),
    },
  ],
  [
    'copied beside a URL',
    {
      v1: { image, access },
      v2: { image, access },
      to: (spec) => ({ ...spec, image: spec.image && new URL(spec.image).href }),
      from: (spec) => ({ ...spec, image: spec.image && new URL(spec.image).href }),
    },
  ],
  [
    'combined with another',
    {
      v1: { image },
      v2: { image, access },
      to: (spec) => ({ image: spec.image && [spec.image, spec.access].join(' ').trim() }),
      from: (spec) => ({ image: spec.image?.split(' ')[0], access: spec.image?.split(' ')[1] }),
    },
  ],
])('a required field that is %s', (_, release) => {
  const spec = { image: 'https://example.com/a' }

  test('is not invented for a create', async () => {
    const { v2 } = await install({ ...release, mutate: stamp })
    await expect(v2.create({ metadata, spec })).rejects.toMatchObject({
      code: 422,
      message: expect.stringContaining('spec.access'),
    })
  })

  test('is not invented for an object that is older than the field', async () => {
    const { group, v1 } = await install({ v1: { image }, v2: { image }, to: same, from: same })
    await v1.create({ metadata, spec })
    const { v2 } = await install({ ...release, group, mutate: stamp })
    expect((await v2.patch('a', label)).spec).toEqual(spec)
    expect((await v1.get('a')).spec).toEqual(spec)
  })
})

test('the default of the storage version does not supply a field that the written version requires', async () => {
  const v1 = { image, access: access.default('Public') }
  const { v2 } = await install({ v1, v2: { image, access }, to: same, from: same, mutate: stamp })
  await expect(v2.create({ metadata, spec: { image: 'a' } })).rejects.toMatchObject({
    code: 422,
    message: expect.stringContaining('spec.access'),
  })
})

test('neither does the default of an object that holds the field', async () => {
  const { v2 } = await install({
    v1: { policy: z.object({ access }).default({ access: 'Public' }) },
    v2: { access },
    to: (spec) => ({ policy: spec.access && { access: spec.access } }),
    from: (spec) => ({ access: spec.policy?.access }),
    mutate: stamp,
  })
  await expect(v2.create({ metadata, spec: {} })).rejects.toMatchObject({ code: 422 })
})

describe('a value that a refinement rejects', () => {
  const keep = z.string().refine((text) => /^\d+[sm]$/.test(text), 'is not a duration')
  const duration = (to: (text: string) => number): Release => ({
    v1: { seconds: z.int() },
    v2: { keep },
    to(spec, kept) {
      kept.set('keep', spec.keep)
      return { seconds: spec.keep && to(spec.keep) }
    },
    from(spec, kept) {
      const written = kept.get<string>('keep')
      return { keep: written && to(written) === spec.seconds ? written : `${spec.seconds}s` }
    },
    mutate: stamp,
  })
  const lenient = duration((text) => Number.parseInt(text) * ({ s: 1, m: 60 }[text.at(-1)!] ?? 0))

  test('is denied as it was written', async () => {
    const { v2 } = await install(lenient)
    await expect(v2.create({ metadata, spec: { keep: '30d' } })).rejects.toMatchObject({
      code: 422,
      message: expect.stringContaining('spec.keep: is not a duration'),
    })
  })

  test('is denied even if mutate changes the field that it was converted to', async () => {
    const { v2 } = await install({ ...lenient, mutate: ({ spec }) => void (spec.seconds = Math.max(spec.seconds, 60)) })
    await expect(v2.create({ metadata, spec: { keep: '30d' } })).rejects.toThrow('spec.keep: is not a duration')
  })

  test('is named if toStorage throws for it', async () => {
    const { v2 } = await install(duration((text) => Number(/^(\d+)s$/.exec(text)![1])))
    await expect(v2.create({ metadata, spec: { keep: '30d' } })).rejects.toThrow('spec.keep: is not a duration')
  })

  test('keeps its spelling until the other version changes it', async () => {
    const { v1, v2 } = await install(lenient)
    expect((await v2.create({ metadata, spec: { keep: '2m' } })).spec).toEqual({ keep: '2m' })
    await v1.patch('a', { spec: { seconds: 5 } })
    expect((await v2.get('a')).spec).toEqual({ keep: '5s' })
  })
})

test('a value that toStorage normalises reads back as stored, and leaves no annotation', async () => {
  const { v1, v2 } = await install({
    v1: { image },
    v2: { image },
    to: (spec) => ({ image: spec.image?.trim() }),
    from: same,
  })
  expect((await v2.create({ metadata, spec: { image: 'a ' } })).spec).toEqual({ image: 'a' })
  expect((await v1.get('a')).metadata.annotations).toBeUndefined()
})

describe('a field that the other version lacks', () => {
  const optional = z.string().optional()
  const notes: Release = {
    v1: { image, note: optional, owner: optional },
    v2: { image, color: z.string().default('red'), backup: z.object({ at: optional, to: optional }).optional() },
    to({ image: name, color, backup }, kept) {
      for (const [key, value] of Object.entries({ color, at: backup?.at, to: backup?.to })) kept.set(key, value)
      return { image: name, note: kept.get('note'), owner: kept.get('owner') }
    },
    from({ image: name, note, owner }, kept) {
      for (const [key, value] of Object.entries({ note, owner })) kept.set(key, value)
      const [at, to] = [kept.get('at'), kept.get('to')]
      return { image: name, color: kept.get('color'), backup: (at ?? to) ? { at, to } : undefined }
    },
  }

  test.each([
    ['without webhooks', notes],
    ['with a webhook that replaces the annotations', { ...notes, mutate: stamp }],
  ])('survives writes through both versions, %s', async (_, release) => {
    const { v1, v2 } = await install(release)
    await v1.create({ metadata, spec: { image: 'a', note: 'hi' } })
    await v2.patch('a', label)
    await v2.patch('a', { spec: { image: 'b', color: 'blue' } })
    await v2.status.patch('a', { status: { ok: true } })
    expect((await v1.patch('a', { spec: { image: 'c' } })).spec).toEqual({ image: 'c', note: 'hi' })
    expect((await v2.get('a')).spec).toEqual({ image: 'c', color: 'blue' })
  })

  test('leaves no annotation in its own version', async () => {
    const { v1, v2 } = await install(notes)
    await v1.create({ metadata, spec: { image: 'a', note: 'hi' } })
    await v2.patch('a', label)
    expect(Object.keys((await v1.get('a')).metadata.annotations!)).toEqual(['kept.conversion.freshread.dev/color'])
  })

  test.each<['v1' | 'v2', Spec, Spec, Spec]>([
    ['v1', { note: 'a', owner: 'b' }, { owner: 'b' }, {}],
    ['v2', { color: 'blue' }, {}, { color: 'red' }],
    ['v2', { color: 'blue', backup: { at: 'a', to: 'b' } }, { color: 'blue', backup: { to: 'b' } }, {}],
  ])('is removed by an apply in %s: %j', async (version, first, second, defaults) => {
    const spec = await applyTwice(notes, version, { image: 'a', ...first }, { image: 'a', ...second })
    expect(spec).toEqual({ image: 'a', ...second, ...defaults })
  })
})

describe('an apply', () => {
  const retries = z.int().default(3)

  test.each<[string, string, (text: string) => string]>([
    ['a URL', 'https://example.com/', (text) => new URL(text).href],
    ['JSON', '{"a":true}', (text) => JSON.stringify(JSON.parse(text))],
  ])('resets an omitted field to its default, while the functions parse %s', async (_, text, parse) => {
    const release: Release = {
      v1: { source: z.string(), attempts: z.int() },
      v2: { text: z.string(), retries },
      to: (spec) => ({ source: spec.text && parse(spec.text), attempts: spec.retries && spec.retries + 1 }),
      from: (spec) => ({ text: spec.source && parse(spec.source), retries: spec.attempts && spec.attempts - 1 }),
    }
    expect(await applyTwice(release, 'v2', { text, retries: 9 }, { text })).toEqual({ text, retries: 3 })
  })

  test.each<[string[], Spec[], Spec[]]>([
    [['port', 'protocol'], [{ port: 80 }], [{ port: 80 }, { port: 81 }]],
    [
      ['port', 'protocol'],
      [{ port: 80 }, { port: 81 }],
      [{ port: 80 }, { port: 81 }],
    ],
    [['port'], [{ protocol: 'TCP' }], [{ protocol: 'TCP' }, { port: 81 }]],
    [['port'], [{ protocol: 'TCP' }, { port: 81 }], [{ protocol: 'TCP' }, { port: 81 }]],
  ])('keeps each item of a list whose key %j has a default only in its version: %j', async (keys, first, second) => {
    const release: Release = {
      v1: { ports: keyed(z.object({ port: z.int(), protocol: z.string() }), ...keys) },
      v2: { ports: keyed(z.object({ port: z.int().default(80), protocol: z.string().default('TCP') }), ...keys) },
      to: ({ ports }) => ({ ports: ports?.map((item: Spec) => ({ port: 80, protocol: 'TCP', ...item })) }),
      from: same,
    }
    const { ports } = await applyTwice(release, 'v2', { ports: first }, { ports: second })
    expect(ports).toEqual([80, 81].map((port) => ({ port, protocol: 'TCP' })))
  })

  test('keeps a field that is combined with a default', async () => {
    const release: Release = {
      v1: { url: z.string() },
      v2: { host: z.string(), port: z.int().default(8080) },
      to: (spec) => ({ url: spec.host && `https://${spec.host}:${spec.port ?? 8080}` }),
      from: ({ url }) => (url ? { host: new URL(url).hostname, port: Number(new URL(url).port) } : {}),
    }
    expect(await applyTwice(release, 'v2', { host: 'a' }, { host: 'b' })).toEqual({ host: 'b', port: 8080 })
  })

  test('keeps an empty object whose fields have defaults', async () => {
    const part = z.string().default('*')
    const release: Release = {
      v1: { cron: z.string() },
      v2: { schedule: z.object({ minute: part, hour: part }) },
      to: ({ schedule }) => ({ cron: schedule && `${schedule.minute ?? '*'} ${schedule.hour ?? '*'}` }),
      from: ({ cron }) => ({ schedule: cron && { minute: cron.split(' ')[0], hour: cron.split(' ')[1] ?? '*' } }),
    }
    expect(await applyTwice(release, 'v2', { schedule: {} }, { schedule: {} })).toEqual({
      schedule: { minute: '*', hour: '*' },
    })
  })
})
