import fc from 'fast-check'
import { assert, beforeEach, describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { allowWarning } from '../../../../../../test/setup/warnings.ts'
import { responseOf, reviewRequest } from '../../../../test/support/reviews.ts'
import type { Webhook } from '../../webhooks/webhook.ts'
import { defineResource } from '../define-resource.ts'

beforeEach(() => allowWarning('use the option "convert"'))

const names = { group: 'example.com', kind: 'App', plural: 'apps' }
const KEY = 'v1.conversion.freshread.dev/fields'
const keys = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['port'] }
const port = z.object({ port: z.int() })
const status = z.object({ ok: z.boolean().optional() })

/** v2 rounds the time down to minutes, and lacks `extra` and the ports' names. v3 has nothing but the time. */
const App = defineResource({
  ...names,
  storage: 'v1',
  versions: {
    v1: {
      spec: z.object({
        seconds: z.int(),
        ports: z
          .array(port.extend({ name: z.string().optional() }))
          .meta(keys)
          .optional(),
        extra: z.unknown().optional(),
      }),
      status,
    },
    v2: {
      spec: z.object({ minutes: z.int(), ports: z.array(port).meta(keys).optional(), color: z.string().optional() }),
      status,
      toStorage: ({ spec }) => ({ spec: { seconds: spec.minutes * 60, ports: spec.ports } }),
      fromStorage: ({ spec }) => ({
        spec: { minutes: Math.floor(spec.seconds / 60), ports: spec.ports?.map((item) => ({ port: item.port })) },
      }),
    },
    v3: {
      spec: z.object({ time: z.int() }),
      status,
      toStorage: ({ spec }) => ({ spec: { seconds: spec.time } }),
      fromStorage: ({ spec }) => ({ spec: { time: spec.seconds } }),
    },
  },
})

interface AppObject {
  apiVersion: string
  kind: string
  metadata: { name: string; annotations?: Record<string, string> }
  spec: object
}

const app = (version: string, spec: object, annotations?: Record<string, string>): AppObject => ({
  apiVersion: `example.com/${version}`,
  kind: 'App',
  metadata: { name: 'a', ...(annotations && { annotations }) },
  spec,
})

async function convert(
  object: object,
  version: string,
  resource: { conversionWebhook?: Webhook | undefined } = App,
  onError = (_error: unknown) => {},
): Promise<AppObject> {
  const request = { uid: 'uid', desiredAPIVersion: `example.com/${version}`, objects: [object] }
  const review = reviewRequest({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
  const { result, convertedObjects } = await responseOf(resource.conversionWebhook!.fetch(review, { onError }))
  if (!convertedObjects) throw new Error((result as Error).message)
  return (convertedObjects as AppObject[])[0]!
}

describe('format 1', () => {
  // Clusters store these annotations. Never edit this sample; add one for a new format.
  const sample = app(
    'v2',
    { minutes: 1, ports: [{ port: 80 }] },
    {
      'v1.conversion.freshread.dev/fields':
        '{"format":1,"fields":[{"path":["spec","seconds"],"value":90},{"path":["spec","ports",{"port":80},"name"],"value":"web","lost":true},{"path":["spec","extra"],"value":{"id":9223372036854775807},"lost":true}]}',
      'v1.conversion.freshread.dev/has-rJnaSbR3': 'spec.seconds',
      'v1.conversion.freshread.dev/has-Z5SMrnbt': 'spec.ports[*].name',
      'v1.conversion.freshread.dev/has-xmF8u0Ac': 'spec.extra',
      'v1.conversion.freshread.dev/has-W2LQjIeP': 'spec.extra.id',
    },
  )
  const original = app('v1', { seconds: 90, ports: [{ port: 80, name: 'web' }], extra: { id: 2n ** 63n - 1n } })

  test('is read', async () => {
    expect(await convert(sample, 'v1')).toEqual(original)
  })

  const stored = app(
    'v1',
    { seconds: 60 },
    {
      'v2.conversion.freshread.dev/fields':
        '{"format":1,"stored":true,"fields":[{"path":["spec","color"],"value":"blue","lost":true}]}',
      'v2.conversion.freshread.dev/has-rTQcxZPg': 'spec.color',
    },
  )

  test('is read from a stored object', async () => {
    expect(await convert(stored, 'v2')).toEqual(app('v2', { minutes: 1, color: 'blue' }))
  })

  test('is written to a stored object', async () => {
    expect(await convert(app('v2', { minutes: 1, color: 'blue' }), 'v1')).toEqual(stored)
  })

  test('is written', async () => {
    expect(await convert(original, 'v2')).toEqual(sample)
  })
})

test('an object returns unchanged from any versions, whichever fields it lacks', async () => {
  const ports = (item: fc.Arbitrary<{ port: number }>) => fc.uniqueArray(item, { selector: (one) => one.port })
  const optional = { requiredKeys: [] }
  const named = fc.record({ port: fc.nat(5), name: fc.string() }, { requiredKeys: ['port'] })
  const extra = fc.jsonValue({ maxDepth: 2 }).map((value) => JSON.parse(JSON.stringify(value)))
  const objects = fc.oneof(
    fc.record({ seconds: fc.nat(200), ports: ports(named), extra }, optional).map((spec) => app('v1', spec)),
    fc
      .record({ minutes: fc.nat(3), ports: ports(fc.record({ port: fc.nat(5) })), color: fc.string() }, optional)
      .map((spec) => app('v2', spec)),
  )
  await fc.assert(
    fc.asyncProperty(
      objects,
      fc.array(fc.constantFrom('v1', 'v2', 'v3'), { maxLength: 3 }),
      async (original, route) => {
        let object = original
        for (const version of [...route, original.apiVersion.slice(-2)]) object = await convert(object, version)
        expect(object.spec).toEqual(original.spec)
      },
    ),
  )
})

test('an edit wins over the saved value, and the other fields are restored', async () => {
  const inV2 = await convert(app('v1', { seconds: 90, extra: 'a' }), 'v2')
  expect((await convert({ ...inV2, spec: { minutes: 2 } }, 'v1')).spec).toEqual({ seconds: 120, extra: 'a' })
})

test('a saved value outlasts a change of the field from which its fallback is derived', async () => {
  const Named = defineResource({
    ...names,
    storage: 'v1',
    versions: {
      v1: { spec: z.object({ id: z.string() }) },
      v2: {
        spec: z.object({ id: z.string(), title: z.string() }),
        toStorage: ({ spec }) => ({ spec: { id: spec.id } }),
        fromStorage: ({ spec }) => ({ spec: { id: spec.id, title: spec.id } }),
      },
    },
  })
  const stored = await convert(app('v2', { id: 'a', title: 'Mine' }), 'v1', Named)
  expect((await convert({ ...stored, spec: { id: 'b' } }, 'v2', Named)).spec).toEqual({ id: 'b', title: 'Mine' })
})

test('a field that fromStorage computes in the status is not saved', async () => {
  const [spec, phase] = [z.object({}), z.object({ phase: z.string() })]
  const Phased = defineResource({
    ...names,
    storage: 'v1',
    versions: {
      v1: { spec, status: phase },
      v2: {
        spec,
        status: phase.extend({ ready: z.boolean().optional() }),
        toStorage: (v2) => ({ spec: {}, status: v2.status && { phase: v2.status.phase } }),
        fromStorage: (v1) => ({
          spec: {},
          status: v1.status && { ...v1.status, ready: v1.status.phase === 'Running' },
        }),
      },
    },
  })
  const stored = await convert({ ...app('v2', {}), status: { phase: 'Failed', ready: true } }, 'v1', Phased)
  expect(await convert(stored, 'v2', Phased)).toMatchObject({ status: { ready: false } })
})

test('a value that toStorage rejects can be replaced, and the other fields are restored', async () => {
  const size = z.object({ size: z.int() })
  const Limited = defineResource({
    ...names,
    storage: 'v1',
    versions: {
      v1: { spec: size.extend({ note: z.string().optional() }) },
      v2: {
        spec: size,
        toStorage: ({ spec }) => (spec.size > 10 ? assert.fail('at most 10') : { spec }),
        fromStorage: ({ spec }) => ({ spec: { size: spec.size } }),
      },
    },
  })
  const inV2 = await convert(app('v1', { size: 50, note: 'hi' }), 'v2', Limited)
  expect((await convert({ ...inV2, spec: { size: 5 } }, 'v1', Limited)).spec).toEqual({ size: 5, note: 'hi' })
})

test('a long map needs no more calls of the functions than a short one', async () => {
  const spec = z.object({ hosts: z.record(z.string(), z.string()) })
  const toStorage = vi.fn((object: { spec: z.infer<typeof spec> }) => ({
    spec: { hosts: Object.fromEntries(Object.entries(object.spec.hosts).map(([key, host]) => [key, host.trim()])) },
  }))
  const versions = { v1: { spec }, v2: { spec, toStorage, fromStorage: toStorage } }
  const Hosts = defineResource({ ...names, storage: 'v1', versions })
  const callsFor = async (length: number) => {
    toStorage.mockClear()
    await convert(
      app('v2', { hosts: Object.fromEntries(Array.from({ length }, (_, at) => [`h${at}`, 'a '])) }),
      'v1',
      Hosts,
    )
    return toStorage.mock.calls.length
  }
  expect(await callsFor(50)).toBe(await callsFor(2))
})

test('a field that was saved for one version is restored for a later one with the same schemas', async () => {
  const stored = await convert(app('v2', { minutes: 1, color: 'blue' }), 'v1')
  const v2 = { spec: App.versions.v2.spec, status }
  const { toStorage, fromStorage } = App.versions.v2
  const v1 = { ...App.versions.v1, toStorage: fromStorage, fromStorage: toStorage }
  const Promoted = defineResource({ ...names, storage: 'v4', versions: { v1, v2, v4: v2 } } as never)
  expect(await convert(stored, 'v4', Promoted)).toEqual(app('v4', { minutes: 1, color: 'blue' }))
})

test('a function may edit the annotations of its argument', async () => {
  const spec = z.object({})
  const annotate = (object: { metadata: object }) => {
    Object.assign(object.metadata, { annotations: { a: 'b' } })
    return { spec: {} }
  }
  const versions = { v1: { spec }, v2: { spec, toStorage: annotate, fromStorage: annotate } }
  const Annotated = defineResource({ ...names, storage: 'v1', versions })
  expect(await convert(app('v2', {}), 'v1', Annotated)).toEqual(app('v1', {}, { a: 'b' }))
})

test('a function receives large integers as numbers, and they stay exact in any field', async () => {
  expect((await convert(app('v1', { seconds: 2n ** 63n - 1n }), 'v3')).spec).toEqual({ time: 2n ** 63n - 1n })
})

test('the annotations of a removed version are passed on', async () => {
  const annotations = { 'v0.conversion.freshread.dev/fields': '{}' }
  expect(await convert(app('v1', { seconds: 1 }, annotations), 'v3')).toEqual(app('v3', { time: 1 }, annotations))
})

describe('an edited annotation', () => {
  test.each([
    ['a field that the written version shows', '"value":90', '"value":600', { seconds: 60 }],
    ['a value of another type', '"value":"web"', '"value":5', { ports: [{ port: 80 }] }],
  ])('cannot set %s', async (_, text, replacement, expected) => {
    const spec = { seconds: 90, ports: [{ port: 80, name: 'web' }] }
    const inV2 = await convert(app('v1', spec), 'v2')
    inV2.metadata.annotations![KEY] = inV2.metadata.annotations![KEY]!.replace(text, replacement)
    expect((await convert(inV2, 'v1')).spec).toEqual({ ...spec, ...expected })
  })

  test.each(['{"format":2,"fields":[]}', '{"format":1,"fields":[{"path":["metadata","name"]}]}'])(
    'fails a write with the remedy: %s',
    async (text) => {
      await expect(convert(app('v2', { minutes: 1 }, { [KEY]: text }), 'v1')).rejects.toThrow(
        `remove the annotation ${KEY}`,
      )
    },
  )

  // After the storage version has changed, reading an old object is such a step.
  test.each(['{', 'null', '{"format":1,"stored":true,"fields":[null]}'])(
    'is only logged on the way to the storage version: %s',
    async (text) => {
      const onError = vi.fn()
      const Fresh = defineResource({ ...names, storage: 'v1', versions: App.versions } as never)
      const { spec } = await convert(app('v2', { minutes: 1 }, { [KEY]: text }), 'v1', Fresh, onError)
      expect(spec).toEqual({ seconds: 60 })
      expect(onError).toHaveBeenCalledOnce()
    },
  )

  test('is logged for a read, which succeeds', async () => {
    const onError = vi.fn()
    await convert(app('v1', { seconds: 60 }, { 'v2.conversion.freshread.dev/fields': '{' }), 'v2', App, onError)
    expect(onError.mock.calls).toMatchObject([[{ message: expect.stringContaining('not in format 1') }]])
  })
})

test('a write fails if the storage version cannot hold a field, and the annotations cannot either', async () => {
  await expect(convert(app('v2', { minutes: 1, color: 'x'.repeat(300_000) }), 'v1')).rejects.toThrow(
    'cannot hold spec.color',
  )
})

describe('a client of v1 removes the only field that it sees of an object', () => {
  const backup = z.object({
    schedule: z.string().optional(),
    keep: z.int().default(7),
    retry: z.object({ limit: z.int().default(3) }).prefault({}),
    target: z.string().optional(),
    encryption: z.object({ bits: z.int().default(256) }).optional(),
    regions: z.record(z.string(), z.object({ copies: z.int().default(1) })).optional(),
  })
  const flat = z.object({ name: z.string(), schedule: z.string().optional() })
  const nested = z.object({ name: z.string(), backup: backup.optional() })
  type Item = z.infer<typeof flat> & z.infer<typeof nested>
  const toNested = ({ name, schedule }: Item) => ({ name, backup: schedule ? { schedule } : undefined })
  const toFlat = (item: Item) => ({ name: item.name, schedule: item.backup?.schedule })
  const defaults = { keep: 7, retry: { limit: 3 } }

  describe.each([
    ['a field', undefined],
    ['a list', {}],
    ['a keyed list', { ...keys, 'x-kubernetes-list-map-keys': ['name'] }],
  ])('in %s', (_, list) => {
    const schemaOf = (item: z.ZodType) => z.object({ db: list ? z.array(item).meta(list) : item })
    const specOf = (item: object) => ({ db: list ? [{ name: 'a', ...item }] : { name: 'a', ...item } })
    const each =
      (map: (item: Item) => object) =>
      ({ spec: { db } }: { spec: { db: unknown } }) => ({
        spec: { db: Array.isArray(db) ? db.map(map) : map(db as Item) },
      })
    const v1 = { spec: schemaOf(flat), toStorage: each(toNested), fromStorage: each(toFlat) }
    const Database = defineResource({ ...names, storage: 'v2', versions: { v1, v2: { spec: schemaOf(nested) } } })

    async function edited(stored: object, edit: object) {
      const inV1 = await convert(app('v2', specOf({ backup: stored })), 'v1', Database)
      return (await convert({ ...inV1, spec: specOf(edit) }, 'v2', Database)).spec
    }

    test('defaults alone do not recreate the object', async () => {
      expect(await edited({ ...defaults, schedule: 'daily' }, {})).toEqual(specOf({}))
    })

    test.each([
      { keep: 30 },
      { retry: { limit: 5 } },
      { target: 's3' },
      { encryption: { bits: 256 } },
      { regions: { eu: { copies: 1 } } },
    ])('%j keeps it, with its defaults', async (chosen) => {
      const rest = { ...defaults, ...chosen }
      expect(await edited({ ...rest, schedule: 'daily' }, {})).toEqual(specOf({ backup: rest }))
    })

    test.each([{}, { schedule: 'daily' }])(
      'an object that never had that field survives the write of %j',
      async (edit) => {
        expect(await edited(defaults, edit)).toEqual(specOf({ backup: { ...defaults, ...edit } }))
      },
    )
  })
})
