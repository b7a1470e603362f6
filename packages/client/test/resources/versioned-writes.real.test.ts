// Writes through two versions must not invent or erase a value. `KUBE_API=http://127.0.0.1:18080` uses a real server.
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest'
import { z } from 'zod'
import { allowWarning } from '../../../../test/setup/warnings.ts'
import {
  type Release,
  type Spec,
  cluster,
  image,
  install,
  keyed,
  label,
  metadata,
  same,
  stamp,
} from './two-versions.ts'

afterEach(() => cluster.reset())
afterAll(() => cluster.close())
beforeEach(() => allowWarning('use the option "convert"'))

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
      to: (spec) => ({ image: spec.image, public: spec.access === 'Public' }),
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
      to: (spec) => ({ ...spec, image: new URL(spec.image).href }),
      from: (spec) => ({ ...spec, image: new URL(spec.image).href }),
    },
  ],
  [
    'combined with another',
    {
      v1: { image },
      v2: { image, access },
      to: (spec) => ({ image: `${spec.image} ${spec.access}` }),
      from: (spec) => ({ image: spec.image.split(' ')[0], access: spec.image.split(' ')[1] }),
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
    to: (spec) => ({ policy: { access: spec.access } }),
    from: (spec) => ({ access: spec.policy.access }),
    mutate: stamp,
  })
  await expect(v2.create({ metadata, spec: {} })).rejects.toMatchObject({ code: 422 })
})

describe('an object that lacks a required field', () => {
  const example = 'https://example.com/a'
  const [optional, size] = [z.string().optional(), z.int().optional()]

  test.each<[string, z.ZodRawShape, z.ZodRawShape, (spec: Spec) => Spec]>([
    ['a threshold', { size: z.int() }, { tier: optional }, (spec) => ({ tier: spec.size > 100 ? 'large' : 'small' })],
    [
      'the parts of a URL',
      { url: z.string().meta({ examples: [example] }) },
      { host: optional, port: size },
      (spec) => ({ host: new URL(spec.url).hostname, port: Number(new URL(spec.url).port || 443) }),
    ],
  ])('does not show %s of the stand-in', async (_, added, derived, derive) => {
    const { group, v1 } = await install({ v1: { image }, v2: { image }, to: same, from: same })
    await v1.create({ metadata, spec: { image: 'a' } })
    const from = (spec: Spec) => ({ image: spec.image, ...derive(spec) })
    const { v2 } = await install({
      group,
      v1: { image, ...added },
      v2: { image, ...derived },
      to: (spec) => ({ image: spec.image }),
      from,
    })
    expect((await v2.get('a')).spec).toEqual({ image: 'a' })
  })

  test.each([
    [z.string(), {}],
    [z.string().default('none:latest'), { ref: null }],
  ])('hides a field that also has a real value, which a write keeps: %#', async (ref, shown) => {
    const { group, v1 } = await install({ v1: { image }, v2: { image }, to: same, from: same })
    await v1.create({ metadata, spec: { image: 'a' } })
    const { v2 } = await install({
      group,
      v1: { image, tag: z.string() },
      v2: { ref },
      to: (spec) => ({ image: spec.ref.split(':')[0], tag: spec.ref.split(':')[1] }),
      from: (spec) => ({ ref: `${spec.image}:${spec.tag}` }),
    })
    expect((await v2.get('a')).spec).toEqual(shown)
    await v2.patch('a', label)
    expect((await v1.get('a')).spec).toEqual({ image: 'a' })
  })
})

describe('a value that a refinement rejects', () => {
  const keep = z.string().refine((text) => /^\d+[sm]$/.test(text), 'is not a duration')
  const duration = (to: (text: string) => number): Release => ({
    v1: { seconds: z.int() },
    v2: { keep },
    to: (spec) => ({ seconds: to(spec.keep) }),
    from: (spec) => ({ keep: `${spec.seconds}s` }),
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

test('a value of the wrong type is not converted into a valid one', async () => {
  const { v2 } = await install({
    v1: { access },
    v2: { public: z.boolean() },
    to: (spec) => ({ access: spec.public ? 'Public' : 'Private' }),
    from: (spec) => ({ public: spec.access === 'Public' }),
    mutate: stamp,
  })
  await expect(v2.create({ metadata, spec: { public: 'false' } })).rejects.toMatchObject({ code: 422 })
})

test('a list that is stored as a map keeps its order', async () => {
  const { v2 } = await install({
    v1: { env: z.record(image, image) },
    v2: { env: z.array(z.object({ name: image, value: image })) },
    to: (spec) => ({ env: Object.fromEntries(spec.env.map(({ name, value }: Spec) => [name, value])) }),
    from: (spec) => ({ env: Object.entries(spec.env).map(([name, value]) => ({ name, value })) }),
  })
  const env = ['HOST', 'DSN'].map((name) => ({ name, value: 'a' }))
  expect((await v2.create({ metadata, spec: { env } })).spec).toEqual({ env })
})

test('an edit of the only item that the other version shows keeps the rest of the list', async () => {
  const { v1, v2 } = await install({
    v1: { port: z.int() },
    v2: { backends: z.array(z.object({ port: z.int(), tls: z.boolean().optional() })) },
    to: (spec) => ({ port: spec.backends[0]?.port ?? 0 }),
    from: (spec) => ({ backends: [{ port: spec.port }] }),
  })
  await v2.create({ metadata, spec: { backends: [{ port: 1, tls: true }, { port: 2 }] } })
  await v1.patch('a', { spec: { port: 9 } })
  expect((await v2.get('a')).spec).toEqual({ backends: [{ port: 9, tls: true }, { port: 2 }] })
})

test('a write fails if a saved value could belong to several edited items', async () => {
  const item = z.object({ host: image, port: z.int() })
  const { v1, v2 } = await install({
    v1: { to: z.array(item.extend({ token: image.optional() })) },
    v2: { to: z.array(item) },
    to: same,
    from: (spec) => ({ to: spec.to.map(({ host, port }: Spec) => ({ host, port })) }),
  })
  await v1.create({ metadata, spec: { to: ['a', 'b'].map((host) => ({ host, port: 1, token: host })) } })
  const to = [
    { host: 'b', port: 2 },
    { host: 'c', port: 1 },
  ]
  await expect(v2.patch('a', { spec: { to } })).rejects.toThrow('cannot restore spec.to')
})

test('a webhook validates the fields that a client sets through their annotation', async () => {
  const only = (spec: Spec) => ({ image: spec.image })
  const { v1, v2 } = await install({
    v1: { image },
    v2: { image, size: z.int().max(5).optional() },
    to: only,
    from: only,
    mutate() {},
  })
  await v2.create({ metadata, spec: { image: 'a', size: 3 } })
  const annotations = JSON.parse(JSON.stringify((await v1.get('a')).metadata.annotations).replace(':3', ':999'))
  await expect(v1.patch('a', { metadata: { annotations } })).rejects.toMatchObject({ code: 422 })
})

describe('the functions decide', () => {
  test('an optional field that fromStorage computes or supplies', async () => {
    const { v2 } = await install({
      v1: { host: image },
      v2: { host: image, url: image.optional(), tier: image.optional() },
      to: ({ host }) => ({ host }),
      from: ({ host }) => ({ host, url: `https://${host}`, tier: 'basic' }),
    })
    expect((await v2.create({ metadata, spec: { host: 'a' } })).spec).toEqual({
      host: 'a',
      url: 'https://a',
      tier: 'basic',
    })
    const { spec } = await v2.patch('a', { spec: { host: 'b', tier: 'pro' } })
    expect(spec).toEqual({ host: 'b', url: 'https://b', tier: 'pro' })
  })

  test('a large value that they normalise', async () => {
    const { v2 } = await install({
      v1: { image },
      v2: { image },
      to: (spec) => ({ image: spec.image.trim() }),
      from: same,
    })
    const text = 'x'.repeat(300_000)
    expect((await v2.create({ metadata, spec: { image: `${text} ` } })).spec.image).toBe(text)
  })
})

describe('a field that the other version lacks', () => {
  const optional = z.string().optional()
  const notes: Release = {
    v1: { image, note: optional, owner: optional },
    v2: { image, color: z.string().default('red'), backup: z.object({ at: optional, to: optional }).optional() },
    to: (spec) => ({ image: spec.image }),
    from: (spec) => ({ image: spec.image, color: 'red' }),
  }

  test.each([
    ['without webhooks', notes],
    ['with a webhook that replaces the annotations', { ...notes, mutate: stamp }],
    ['if fromStorage passes it on', { ...notes, from: (spec: Spec) => ({ ...spec, color: 'red' }) }],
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
    expect((await v1.get('a')).metadata.annotations).toBeUndefined()
  })

  test.each<['v1' | 'v2', Spec, Spec, Spec]>([
    ['v1', { note: 'a', owner: 'b' }, { owner: 'b' }, {}],
    ['v2', { color: 'blue' }, {}, { color: 'red' }],
    ['v2', { color: 'blue', backup: { at: 'a', to: 'b' } }, { color: 'blue', backup: { to: 'b' } }, {}],
  ])('is removed by an apply in %s: %j', async (version, first, second, defaults) => {
    const spec = await applyTwice(notes, version, { image: 'a', ...first }, { image: 'a', ...second })
    expect(spec).toEqual({ image: 'a', ...second, ...defaults })
  })

  const [a, b, c] = [1, 2, 3].map((port) => ({ port, weight: 1 }))
  describe.each([
    ['with keys', (item: z.ZodObject) => keyed(item, 'port')],
    ['without keys', (item: z.ZodObject) => z.array(item)],
  ])('in a list %s', (_, listOf) => {
    test.each([
      ['reordered', [b, a], ['b', 'a']],
      ['extended', [c, a, b], [undefined, 'a', 'b']],
      ['shortened', [b], ['b']],
      ['shifted', [b, c], ['b', undefined]],
      ['edited', [{ ...a, weight: 2 }, b], ['a', 'b']],
    ])('follows its item when the list is %s', async (_edit, ports, expected) => {
      const item = z.object({ port: z.int(), weight: z.int() })
      const { v1, v2 } = await install({
        v1: { ports: listOf(item.extend({ note: optional })) },
        v2: { ports: listOf(item) },
        to: same,
        from: (spec) => ({ ports: spec.ports.map(({ port, weight }: Spec) => ({ port, weight })) }),
      })
      await v1.create({
        metadata,
        spec: {
          ports: [
            { ...a, note: 'a' },
            { ...b, note: 'b' },
          ],
        },
      })
      await v2.patch('a', { spec: { ports } })
      expect(((await v1.get('a')).spec.ports as Spec[]).map(({ note }) => note)).toEqual(expected)
    })
  })

  test('can be read but not erased if it is too large for an annotation', async () => {
    const { v1, v2 } = await install(notes)
    await v1.create({ metadata, spec: { image: 'a', note: 'x'.repeat(300_000) } })
    expect((await v2.get('a')).spec).toEqual({ image: 'a', color: 'red' })
    await expect(v2.patch('a', label)).rejects.toThrow('cannot hold spec.note')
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
      to: (spec) => ({ source: parse(spec.text), attempts: spec.retries + 1 }),
      from: (spec) => ({ text: parse(spec.source), retries: spec.attempts - 1 }),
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
      to: same,
      from: same,
    }
    const { ports } = await applyTwice(release, 'v2', { ports: first }, { ports: second })
    expect(ports).toEqual([80, 81].map((port) => ({ port, protocol: 'TCP' })))
  })

  test('keeps a field that is combined with a default', async () => {
    const release: Release = {
      v1: { url: z.string() },
      v2: { host: z.string(), port: z.int().default(8080) },
      to: (spec) => ({ url: `https://${spec.host}:${spec.port}` }),
      from: (spec) => ({ host: new URL(spec.url).hostname, port: Number(new URL(spec.url).port) }),
    }
    expect(await applyTwice(release, 'v2', { host: 'a' }, { host: 'b' })).toEqual({ host: 'b', port: 8080 })
  })

  test('keeps a field that is combined with a required field of no manager', async () => {
    const { v1, v2 } = await install({
      v1: { address: z.string() },
      v2: { host: z.string().optional(), port: z.int() },
      to: (spec) => ({ address: `${spec.host ?? ''}:${spec.port}` }),
      from: (spec) => ({ host: spec.address.split(':')[0], port: Number(spec.address.split(':')[1] ?? 0) }),
    })
    await v2.create({ metadata, spec: { port: 1 } })
    await v2.patch('a', { metadata: { managedFields: [{}] } })
    await v2.patch('a', label)
    await v1.status.apply({ metadata, status: { ok: true } }, { fieldManager: 'operator' })
    for (const host of ['a', 'b']) await v2.apply({ metadata, spec: { host } }, { ...user, force: true })
    expect((await v1.get('a')).spec).toEqual({ address: 'b:1' })
  })

  test('keeps an empty object whose fields have defaults', async () => {
    const part = z.string().default('*')
    const release: Release = {
      v1: { cron: z.string() },
      v2: { schedule: z.object({ minute: part, hour: part }) },
      to: ({ schedule }) => ({ cron: `${schedule.minute} ${schedule.hour}` }),
      from: ({ cron }) => ({ schedule: { minute: cron.split(' ')[0], hour: cron.split(' ')[1] ?? '*' } }),
    }
    expect(await applyTwice(release, 'v2', { schedule: {} }, { schedule: {} })).toEqual({
      schedule: { minute: '*', hour: '*' },
    })
  })
})
