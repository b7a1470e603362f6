import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, test, vi } from 'vitest'
import { z } from 'zod'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { jsonValue } from '../../../../../test/support/json-value.ts'
import { convertByReview } from '../../../test/support/reviews.ts'
import { defineResource } from './define-resource.ts'
import type { Kept } from './resource-types.ts'

const names = { group: 'example.com', kind: 'App', plural: 'apps' }
const KEY = 'kept.conversion.freshread.dev/note'

interface App {
  readonly metadata: { readonly annotations?: Record<string, string> }
  readonly spec?: Record<string, unknown>
}
type Convert = (object: Required<App>, kept: Kept) => unknown

const app = (version: string, spec?: object, annotations?: Record<string, string>) => ({
  apiVersion: `example.com/${version}`,
  kind: 'App',
  metadata: { name: 'a', ...(annotations && { annotations }) },
  spec,
})

const keepNote: Convert = ({ spec: { note, ...spec } }, kept) => {
  kept.set('note', note)
  return { spec }
}
const showNote: Convert = ({ spec }, kept) => ({ spec: { ...spec, note: kept.get('note') } })

/** v2 is stored. Only v1 has `note`. */
function converter(toStorage = keepNote, fromStorage = showNote, note: z.ZodType = z.unknown()) {
  const spec = z.object({ size: z.int() })
  const v1 = { spec: spec.extend({ note: note.optional() }), convert: { toStorage, fromStorage } }
  const resource = defineResource({ ...names, storage: 'v2', versions: { v1, v2: { spec } } } as never)
  return (object: object, version: string, onError?: (error: unknown) => void): Promise<App> =>
    convertByReview(resource, object as App, `example.com/${version}`, { onError })
}

test('a conversion calls one function once, with the real object', async () => {
  const [toStorage, fromStorage] = [vi.fn(keepNote), vi.fn(showNote)]
  await converter(toStorage, fromStorage)(app('v1', { note: 'a' }), 'v2')
  expect(toStorage.mock.calls.map(([object]) => object)).toEqual([app('v1', { note: 'a' })])
  expect(fromStorage).not.toHaveBeenCalled()
})

test('nothing is saved unless the function asks', async () => {
  const convert = converter(() => ({ spec: { size: 10 } }))
  expect(await convert(app('v1', { size: 50, note: 'secret' }), 'v2')).toEqual(app('v2', { size: 10 }))
})

test('an object without a spec does not get one', async () => {
  expect(await converter()(app('v1'), 'v2')).toEqual(app('v2'))
})

test('a function may edit the annotations of its argument', async () => {
  const convert = converter(({ metadata }) => (Object.assign(metadata, { annotations: { a: 'b' } }), { spec: {} }))
  expect(await convert(app('v1', {}), 'v2')).toEqual(app('v2', {}, { a: 'b' }))
})

test('a function receives large integers as numbers, and they stay exact in any field', async () => {
  const convert = converter(({ spec }) => ({ spec: { size: typeof spec['note'] === 'number' && spec['note'] } }))
  expect((await convert(app('v1', { note: 2n ** 63n - 1n }), 'v2')).spec).toEqual({ size: 2n ** 63n - 1n })
})

test('a result of the wrong type fails the write', async () => {
  const convert = converter(() => ({ spec: { size: '5' } }))
  await expect(convert(app('v1', { size: 5 }), 'v2')).rejects.toThrow('spec.size is not of the type integer')
})

describe('format 1', () => {
  // Clusters store these annotations. Never edit these samples; add others for a new format.
  const original = app('v1', { note: { id: 2n ** 63n - 1n } })
  const text = '{"format":1,"from":"v1","stored":true,"value":{"id":9223372036854775807}}'

  test('is written', async () => {
    expect(await converter()(original, 'v2')).toEqual(app('v2', {}, { [KEY]: text }))
  })

  test('is read', async () => {
    expect(await converter()(app('v2', {}, { [KEY]: text }), 'v1')).toEqual(original)
  })

  test('is read compressed', async () => {
    const gzip = gzipSync(JSON.stringify({ [KEY]: text })).toString('base64')
    const annotations = { 'packed.conversion.freshread.dev/annotations': `{"format":1,"gzip":"${gzip}"}` }
    expect(await converter()(app('v2', {}, annotations), 'v1')).toEqual(original)
  })

  test('is read for a name that is not a valid key', async () => {
    const annotations = {
      'kept.conversion.freshread.dev/a-b.dNxN7zhV0': '{"format":1,"from":"v1","name":"a/b","value":1}',
    }
    const convert = converter(keepNote, (_, kept) => ({ spec: { note: kept.get('a/b') } }))
    expect(await convert(app('v2', {}, annotations), 'v1')).toEqual(app('v1', { note: 1 }))
  })
})

test('any JSON value returns under any name, in a valid annotation', async () => {
  const name = fc.oneof(
    fc.string({ unit: 'grapheme', maxLength: 80, size: 'max' }),
    fc.constantFrom('__proto__', 'a', 'A', 'a-'),
  )
  const value = jsonValue({ maxDepth: 2 }).map((json): unknown => JSON.parse(JSON.stringify(json)))
  const entries = fc.uniqueArray(fc.tuple(name, value), { selector: ([key]) => key, minLength: 1 })
  await fc.assert(
    fc.property(entries, async (note) => {
      const convert = converter(
        (_, kept) => ({ spec: Object(note.forEach(([key, one]) => kept.set(key, one))) }),
        (_, kept) => ({ spec: { note: note.map(([key]) => [key, kept.get(key)]) } }),
      )
      const stored = await convert(app('v1', {}), 'v2')
      for (const key of Object.keys(stored.metadata.annotations!)) {
        expect(key).toMatch(/^kept\.conversion\.freshread\.dev\/[a-z\d]([-\w.]{0,61}[a-z\d])?$/i)
      }
      expect(await convert(stored, 'v1')).toEqual(await converter()(await converter()(app('v1', { note }), 'v2'), 'v1'))
    }),
  )
})

test('a value that the function does not read is removed when the object returns to its version', async () => {
  const convert = converter(keepNote, ({ spec }) => ({ spec }))
  expect(await convert(await convert(app('v1', { note: 'a' }), 'v2'), 'v1')).toEqual(app('v1', {}))
})

test("replacing another version's value warns", async () => {
  expectWarning(`v1's toStorage replaces a value of v3 in ${KEY}`)
  await converter()(app('v1', { note: 'a' }, { [KEY]: '{"format":1,"from":"v3","value":"b"}' }), 'v2')
})

describe('a read succeeds', () => {
  test.each(['', '{', 'null', '"a"', '{"format":2,"from":"v1","value":"a"}', '{"format":1,"from":"v1"}'])(
    'with the damaged value %j',
    async (text) => {
      expectWarning(`${KEY} is damaged`)
      expect(await converter()(app('v2', { size: 1 }, { [KEY]: text }), 'v1')).toEqual(app('v1', { size: 1 }))
    },
  )

  test.each([
    ['no gzip', 'AAAA'],
    ['an invalid key', gzipSync('{"a b.conversion.freshread.dev/":""}').toString('base64')],
    ['too much data', gzipSync(JSON.stringify({ [KEY]: 'x'.repeat(5_000_000) })).toString('base64')],
  ])('with compressed values that have %s', async (_, gzip) => {
    expectWarning('is damaged')
    const annotations = { 'packed.conversion.freshread.dev/annotations': JSON.stringify({ format: 1, gzip }) }
    expect(await converter()(app('v2', { size: 1 }, annotations), 'v1')).toEqual(app('v1', { size: 1 }))
  })

  const edited = app('v2', { size: 1 }, { [KEY]: '{"format":1,"from":"v1","value":5}' })

  test.each<[string, Convert]>([
    ['has the wrong type', showNote],
    ['makes the function throw', ({ spec }, kept) => ({ spec: { ...spec, note: kept.get<string>('note')?.trim() } })],
  ])('and logs an error if a value %s', async (_, fromStorage) => {
    const onError = vi.fn()
    expect((await converter(keepNote, fromStorage, z.string())(edited, 'v1', onError)).spec).toEqual({ size: 1 })
    expect(onError).toHaveBeenCalledOnce()
  })
})

test.each<[string, Convert]>([
  ['has the wrong type', (_, kept) => ({ spec: { size: kept.get('note') ?? 1 } })],
  ['makes the function throw', (_, kept) => ({ spec: { size: kept.get('note') ? expect.fail('invalid') : 1 } })],
])('an old object can be read in a new storage version if a value %s', async (_, toStorage) => {
  const annotations = { [KEY]: '{"format":1,"from":"v2","value":true}' }
  expect((await converter(toStorage)(app('v1', {}, annotations), 'v2')).spec).toEqual({ size: 1 })
})

test('discarding a value that the function has not read warns', async () => {
  const metadata = { name: 'a', uid: 'uid', annotations: { [KEY]: '{"format":1,"from":"v2","value":1}' } }
  expectWarning(`v1's toStorage did not read the value in ${KEY}`)
  await converter(({ spec }) => ({ spec }))({ ...app('v1', {}), metadata }, 'v2')
})

describe.each(['v1', 'v2'])('an apply may send null in %s', (version) => {
  test.each([
    { metadata: { labels: null } },
    { metadata: { annotations: null } },
    { metadata: { uid: 'uid', managedFields: null } },
    { metadata: null },
    { spec: null },
    { status: null },
  ])('%j', async (part) => {
    const converted = converter()({ ...app(version, { size: 1 }), ...part }, version === 'v1' ? 'v2' : 'v1')
    await expect(converted).resolves.toMatchObject({ kind: 'App' })
  })
})

const functions = { toStorage: keepNote, fromStorage: showNote }

test.each<[object, object, string]>([
  [{ convert: { toStorage: keepNote } }, {}, 'versions.v1.convert: option "fromStorage" is required'],
  [{ convert: keepNote }, {}, 'an object with toStorage and fromStorage'],
  [functions, {}, 'versions.v1: unknown option "toStorage"'],
  [{}, functions, 'versions.v2: unknown option "toStorage"'],
  [{}, { convert: functions }, 'versions.v2 is the storage version'],
])('refuses invalid options (%#)', (v1, v2, message) => {
  const spec = z.object({})
  const versions = { v1: { spec, ...v1 }, v2: { spec, ...v2 } }
  expect(() => defineResource({ ...names, storage: 'v2', versions } as never)).toThrow(message)
})
