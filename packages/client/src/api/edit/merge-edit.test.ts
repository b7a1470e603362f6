import { inspect } from 'node:util'
import { V1MicroTime } from '@kubernetes/client-node'
import { describe, expect, expectTypeOf, it, vi } from 'vitest'
import { EditConflictError, type KubeObject, isConflict, mergeEdit, retryOnConflict } from '../../index.ts'
import { parseJson, stringifyJson } from '../../protocol/json.ts'
import type { Deployment } from '../../types.ts'
import { formatManifests, parseManifests } from '../../yaml.ts'

type Body = { readonly metadata?: object; readonly [key: string]: unknown }
type Sides = [original: Body, edited: Body, current: Body]

const objectOf = (body: Body, resourceVersion = '1'): KubeObject & Record<string, unknown> => ({
  apiVersion: 'v1',
  kind: 'Thing',
  ...body,
  metadata: { name: 'a', namespace: 'shop', uid: 'u', resourceVersion, ...body.metadata },
})
const merge = (...[original, edited, current]: Sides) =>
  mergeEdit(objectOf(original), objectOf(edited), objectOf(current, '2'))

function conflictOf(...sides: Sides): EditConflictError {
  try {
    merge(...sides)
  } catch (error) {
    if (error instanceof EditConflictError) return error
    throw error
  }
  return expect.unreachable('The merge has no conflict')
}

/** `env('a b=2')` has the items a and b. An item's default value is its name. */
const env = (items: string): Body => ({
  env: items.split(' ').map((item) => ({ name: item[0], value: item.slice(2) || item })),
})
const labels = (map: object | null | undefined): Body => ({ metadata: { labels: map } })
const finalizers = (...names: string[]): Body => ({ metadata: { finalizers: names } })
const volume = (source: object): Body => ({ volumes: [{ name: 'data', ...source }] })
const secret = (body: Body): Body => ({ kind: 'Secret', ...body })
const NOON = '2026-01-01T12:00:00Z'

// prettier-ignore
const MERGES: [title: string, ...Sides, result: Body][] = [
  ['merges different fields', { a: 1, b: 1 }, { a: 2, b: 1 }, { a: 1, b: 3 }, { a: 2, b: 3 }],
  ['accepts the same change from both sides', { a: 1 }, { a: 2 }, { a: 2 }, { a: 2 }],
  ['deletes a removed or undefined key', { a: 1, b: 1 }, { b: undefined }, { a: 1, b: 1, c: 1 }, { c: 1 }],
  ['sends null as written', { a: 1, env: [] }, { a: null, b: null, env: null }, { a: 1, env: [] }, { a: null, b: null, env: null }],
  ['accepts that the server has dropped null and []', { a: 1, args: [1] }, { a: null, args: [] }, {}, {}],
  ['keeps a missing status', { status: { a: 1 } }, { b: 1 }, { status: { a: 2 } }, { status: { a: 2 }, b: 1 }],
  ['merges an edited status', { status: { a: 1 } }, { status: { a: 2 } }, { status: { a: 1, b: 1 } }, { status: { a: 2, b: 1 } }],
  ["ignores the server's metadata", { metadata: { generation: 1 } }, { metadata: { uid: 'x', generation: 7, managedFields: [], deletionTimestamp: NOON } }, { metadata: { generation: 2 } }, { metadata: { generation: 2 } }],
  ['passes on a misspelled key', {}, { metadata: { lables: { a: 'b' } }, sepc: 1 }, {}, { metadata: { lables: { a: 'b' } }, sepc: 1 }],
  ['keeps an omitted identity', {}, { kind: undefined, metadata: { name: undefined, namespace: undefined, resourceVersion: undefined } }, {}, {}],
  ['changes a type', { a: { b: 1 } }, { a: [1] }, { a: { b: 1 }, c: 1 }, { a: [1], c: 1 }],

  ['keeps masked values', { data: { a: '***' } }, { data: { a: '***', b: '1' } }, { data: { a: 'x' } }, { data: { a: 'x', b: '1' } }],
  ['keeps trimmed items', env('b'), env('b=2'), env('a b c'), env('a b=2 c')],
  ['edits a metadata-only original', { apiVersion: 'meta.k8s.io/v1', kind: 'PartialObjectMetadata' }, { apiVersion: 'meta.k8s.io/v1', kind: 'PartialObjectMetadata', ...labels({ a: '1' }) }, { spec: { b: 1 } }, { spec: { b: 1 }, ...labels({ a: '1' }) }],
  ['removes only the labels that the user saw', labels({ a: '1' }), {}, labels({ a: '1', b: '1' }), labels({ b: '1' })],
  ['reads null labels as no labels', labels({ a: '1' }), labels(null), labels({ a: '1', b: '1' }), labels({ b: '1' })],
  ['removes the last label', labels({ a: '1' }), {}, labels({ a: '1' }), {}],
  ['merges the first labels of both sides', {}, labels({ a: '1' }), labels({ b: '1' }), labels({ a: '1', b: '1' })],
  ...['limits', 'requests', 'matchLabels', 'nodeSelector'].map((map): (typeof MERGES)[number] =>
    [`merges the first ${map} of both sides`, {}, { [map]: { cpu: '1' } }, { [map]: { memory: '1' } }, { [map]: { cpu: '1', memory: '1' } }]),
  ['adds to data that the server has omitted', { data: { a: '1' } }, { data: { a: '1', b: '1' } }, {}, { data: { b: '1' } }],
  ['treats the keys of data as independent', { data: { a: '1' } }, { data: { b: '1' } }, { data: { c: '1' } }, { data: { b: '1', c: '1' } }],
  ['adds a field beside one that both have removed', { spec: { paused: true } }, { spec: { a: 1 } }, { spec: {} }, { spec: { a: 1 } }],
  ['keeps their new item if it only has further fields', {}, volume({ secret: { secretName: 's' } }), volume({ secret: { secretName: 's', defaultMode: 420 } }), volume({ secret: { secretName: 's', defaultMode: 420 } })],

  ['merges items by name', env('a b'), env('a=1 b'), env('a b=2'), env('a=1 b=2')],
  ['merges the first items of both sides', {}, env('a'), env('b'), env('b a')],
  ['puts their item first at the same place', env('a b'), env('a x b'), env('a y b'), env('a y x b')],
  ['inserts beside a removed item', env('a b c'), env('a b x c'), env('a c'), env('a x c')],
  ["keeps the user's move and their insertion", env('a b c'), env('b a c'), env('a b c y'), env('b a c y')],
  ["keeps their move and the user's insertion", env('a b c'), env('x a b c'), env('a c b'), env('x a c b')],
  ['keeps two separate moves', env('a b c d'), env('b a c d'), env('a b d c'), env('b a d c')],
  ['removes only the items that the user saw', env('a'), {}, env('a b'), env('b')],
  ['renames an item beside their change', env('a b'), env('x=a b'), env('a b=2 c'), env('x=a b=2 c')],
  ['repeats a removal beside their new item', env('a b'), env('b'), env('b c'), env('b c')],
  ['merges finalizers by value', finalizers('a', 'b'), finalizers('b', 'x'), finalizers('b', 'y'), finalizers('b', 'y', 'x')],
  ['ignores the order of finalizers', {}, finalizers('a', 'b', 'x'), finalizers('b', 'a'), finalizers('a', 'b', 'x')],
  ['replaces a list with a repeated name', env('a'), env('a a=2'), env('a'), env('a a=2')],

  ['encodes stringData as UTF-8', secret({}), secret({ stringData: { a: 'pä€😀' } }), secret({ data: { b: 'eA==' } }), secret({ data: { a: Buffer.from('pä€😀').toString('base64'), b: 'eA==' } })],
  ['keeps a rotated value that the editor shows decoded', secret({ data: { a: 'eA==' } }), secret({ stringData: { a: 'x' } }), secret({ data: { a: 'eQ==' } }), secret({ data: { a: 'eQ==' } })],
  ['leaves a number in stringData for the server to reject', secret({}), secret({ stringData: { a: 1, b: 'x' } }), secret({}), secret({ stringData: { a: 1 }, data: { b: 'eA==' } })],
  ["leaves another kind's stringData alone", { apiVersion: 'a.b/v1', kind: 'Secret' }, { apiVersion: 'a.b/v1', kind: 'Secret', stringData: { a: 'x' } }, { apiVersion: 'a.b/v1', kind: 'Secret' }, { apiVersion: 'a.b/v1', kind: 'Secret', stringData: { a: 'x' } }],

  ['equates a Date with its timestamp', { at: new Date(NOON) }, { at: '2026-01-01T13:00:00.000+01:00' }, { at: new Date(0) }, { at: new Date(0) }],
  ['saves a changed Date', { at: NOON }, { at: new Date(0) }, { at: new Date(NOON) }, { at: new Date(0) }],
  ['does not read any string as a time', { at: new Date('1') }, { at: '1' }, { at: new Date('1') }, { at: '1' }],
  ['keeps bigints', { a: 1n, b: 2n ** 60n }, { a: 1, b: 2n ** 60n + 1n }, { a: 2n, b: 2n ** 60n }, { a: 2n, b: 2n ** 60n + 1n }],
  ["ignores a Set that a view's transform has added", { tags: new Set([1]) }, { tags: new Set([1]), a: 1 }, {}, { a: 1 }],
  ['calls toJSON', { a: 'x' }, { a: { toJSON: () => 'y' } }, { a: 'x' }, { a: 'y' }],
]

// prettier-ignore
const CONFLICTS: [title: string, ...Sides, paths: string[], merged: Body][] = [
  ['two values', { a: 1, b: 1, c: 1 }, { a: 2, b: 2, c: 1 }, { a: 3, b: 3, c: 3 }, ['a', 'b'], { a: 2, b: 2, c: 3 }],
  ['a recreated object', { a: 1 }, { a: 2 }, { a: 1, metadata: { uid: 'new' } }, ['metadata.uid'], { a: 2, metadata: { uid: 'new' } }],
  ['removing what they changed', env('a b'), env('b'), env('a=2 b'), ['env.a'], env('b')],
  ['changing what they removed', env('a b'), env('a=2 b'), env('b'), ['env.a'], env('a=2 b')],
  ['changing a map that they removed', { db: { host: 'a', password: 'old' } }, { db: { host: 'b', password: 'old' } }, {}, ['db'], { db: { host: 'b' } }],
  ['shrinking a map that they removed', { selector: { a: 1, b: 1 } }, { selector: { a: 1 } }, {}, ['selector'], {}],
  ['emptying a map that they removed', { selector: { a: 1 } }, { selector: {} }, {}, ['selector'], { selector: {} }],
  ['changing a list that they gave another type', env('a b'), env('a=2 b'), { env: 'x' }, ['env'], env('a=2')],
  ['replacing a masked list', { env: '***' }, env('x'), env('a'), ['env'], env('a x')],
  ['removing a map with hidden members', { spec: { a: 1 } }, {}, { spec: { a: 1, hidden: 1 } }, ['spec'], {}],
  ['adding a map that the original hides', {}, { spec: { a: 1 } }, { spec: { hidden: 1 } }, ['spec'], { spec: { a: 1, hidden: 1 } }],
  ['adding a key that the original hides', {}, { data: { a: '1' } }, { data: { a: '2', b: '2' } }, ['data.a'], { data: { a: '1', b: '2' } }],
  ['two new volumes named data', {}, volume({ emptyDir: {} }), volume({ nfs: {} }), ['volumes.data'], volume({ emptyDir: {}, nfs: {} })],
  ['two new structures named data', { map: {} }, { map: { data: { emptyDir: {} } } }, { map: { data: { nfs: {} } } }, ['map.data'], { map: { data: { emptyDir: {}, nfs: {} } } }],
  ['removing a structure named data that they changed', { data: { pvc: {} } }, {}, { data: { pvc: {}, readOnly: true } }, ['data'], {}],
  ['emptying a selector that they removed', { nodeSelector: { matchLabels: { a: '1' } } }, { nodeSelector: {} }, {}, ['nodeSelector'], { nodeSelector: {} }],
  ['removing a volume named data that they changed', volume({ a: 1 }), {}, volume({ a: 1, b: 1 }), ['volumes.data'], {}],
  ['two new sources of a volume', volume({ emptyDir: {} }), volume({ secret: {} }), volume({ nfs: {} }), ['volumes.data'], volume({ secret: {}, nfs: {} })],
  ['two renames, beside a rotated password', env('a p=old'), env('x=a p=old'), env('y=a p=new'), ['env'], env('y=a x=a p=new')],
  ['renaming what they removed', env('a b'), env('x=a b'), env('b'), ['env'], env('x=a b')],
  ['removing what they renamed', env('a b'), env('b'), env('y=a b'), ['env'], env('y=a b')],
  ['moves that form a cycle', env('a b c'), env('b a c'), env('a c=2 b'), ['env'], env('b a c=2')],
  ['an insertion between items that they swapped', env('a b'), env('a x b'), env('b a'), ['env'], env('x b a')],
  ['one new item at two places', env('a'), env('x a'), env('a x'), ['env'], env('x a')],
  ['two changes of args', { args: ['a'] }, { args: ['a', 'b'] }, { args: ['c', 'a'] }, ['args'], { args: ['a', 'b'] }],
  ['a list with a repeated name on one side', env('a b'), env('a=2 b'), env('a b b=2'), ['env'], env('a=2 b')],
  ['stringData for a rotated password', secret({ data: { a: 'eA==' } }), secret({ data: { a: 'eA==' }, stringData: { a: 'z' } }), secret({ data: { a: 'eQ==' } }), ['data.a'], secret({ data: { a: 'eg==' } })],
  ['null in stringData', secret({}), secret({ stringData: { a: null } }), secret({ data: { a: 'eQ==' } }), ['data.a'], secret({ data: { a: '' } })],
  ['a Date in stringData', secret({}), secret({ stringData: { a: new Date(0) } }), secret({ data: { a: 'eQ==' } }), ['data.a'], secret({ data: { a: btoa('1970-01-01T00:00:00.000Z') } })],
]

it.each(MERGES)('%s', (_, original, edited, current, result) => {
  expect(merge(original, edited, current)).toStrictEqual(objectOf(result, '2'))
})

it.each(CONFLICTS)('reports a conflict for %s', (_, original, edited, current, paths, merged) => {
  const error = conflictOf(original, edited, current)
  expect(error.paths.map((path) => path.join('.'))).toEqual(paths)
  expect(error.merged).toStrictEqual(objectOf(merged, '2'))
  expect(mergeEdit(error.current, error.merged, error.current)).toStrictEqual(error.merged)
})

describe('values that a plain copy would damage', () => {
  const parse = (members: string) =>
    parseJson(`{"apiVersion":"v1","kind":"Thing","metadata":{"name":"a","uid":"u"},${members}}`) as KubeObject
  const textOf = (object: object): string => stringifyJson(object).text

  it('keeps 64-bit integers that a deep copy has rounded, even in a replaced list', () => {
    const original = parse('"id":9007199254740993,"ids":[9007199254740995]')
    const edited = structuredClone(original) as { ids: number[] }
    edited.ids.push(1)
    const merged = mergeEdit(original, edited, original)
    expect(textOf(merged)).toContain('"id":9007199254740993,"ids":[9007199254740995,1]')
  })

  it('does not guess which of two integers a rounded one was', () => {
    const original = parse('"ids":[1234567890123456789,1234567890123456790]')
    const edited = structuredClone(original) as { ids: number[] }
    edited.ids.shift()
    expect(() => mergeEdit(original, edited, original)).toThrow('edited has lost the last digits of an integer in ids')

    const exact = parseManifests(formatManifests([original]).replace(/.*789\n/, ''))[0]!
    expect(textOf(mergeEdit(original, exact, original))).toContain('"ids":[1234567890123456790]')
  })

  it('notices a change in the last digit, through YAML', () => {
    const original = parse('"id":9007199254740993')
    const edited = parseManifests(formatManifests([original]).replace('740993', '740992'))[0]!
    expect(textOf(mergeEdit(original, edited, original))).toContain('"id":9007199254740992')
    expect(() => mergeEdit(original, parse('"id":1'), edited)).toThrow(EditConflictError)
  })

  it('merges __proto__ like any other key', () => {
    const merged = mergeEdit(
      parse('"spec":{"__proto__":{"a":1}}'),
      parse('"spec":{"__proto__":{"a":2},"constructor":1}'),
      parse('"spec":{"__proto__":{"a":1,"b":1}}'),
    )
    expect(textOf(merged)).toContain('"spec":{"__proto__":{"a":2,"b":1},"constructor":1}')
  })

  it("copies a Date with its class, which client-node's serializer needs", () => {
    const at = new V1MicroTime(0)
    const copy = merge({}, { a: 1 }, { at })['at']
    expect(copy).not.toBe(at)
    expect(copy).toStrictEqual(at)
  })

  it('separates the places of a YAML alias', () => {
    const shared = { a: 1 }
    const merged = merge({}, { x: shared, y: shared }, {})
    expect(merged['x']).not.toBe(merged['y'])
  })
})

describe('EditConflictError', () => {
  const sides: Sides = [{ data: { key: 'first' } }, { data: { key: 'hunter2' } }, { data: { key: 'hunter3' } }]

  it('names the paths, and prints no value', () => {
    const error = conflictOf(...sides)
    expect(error).toMatchObject({ name: 'EditConflictError', code: 'ERR_EDIT_CONFLICT' })
    expect(error.message).toContain('data.key')
    expect(inspect(error, { depth: null, showHidden: true }) + JSON.stringify(error)).not.toContain('hunter')
  })

  it.each([
    ['a line break', 'a\n::error::forged'],
    ['a terminal sequence', '\x1b[2J\u202e'],
    ['great length', 'k'.repeat(100_000)],
  ])('escapes and shortens a key with %s, but keeps it in paths', (_, key) => {
    const error = conflictOf({ data: { [key]: '1' } }, { data: { [key]: '2' } }, { data: { [key]: '3' } })
    expect(error.message).toMatch(/^[ -~…]{50,450}$/)
    expect(error.paths).toEqual([['data', key]])
  })

  it('is not retried', async () => {
    const attempt = vi.fn<() => Promise<unknown>>(async () => merge(...sides))
    await expect(retryOnConflict(attempt)).rejects.toThrow(EditConflictError)
    expect(attempt).toHaveBeenCalledOnce()
    expect(isConflict(conflictOf(...sides))).toBe(false)
  })

  it('is recognized by another copy of the package', async () => {
    const copy = (await import(`./errors.ts?${'copy'}`)) as { EditConflictError: typeof EditConflictError }
    expect(copy.EditConflictError).not.toBe(EditConflictError)
    expect(conflictOf(...sides)).toBeInstanceOf(copy.EditConflictError)
  })
})

describe('invalid input', () => {
  const nested = (levels: number, leaf: unknown): unknown => (levels === 0 ? leaf : { a: nested(levels - 1, leaf) })
  const aliased = (levels: number): unknown => (levels === 0 ? 1 : Array(10).fill(aliased(levels - 1)))
  const cycle: Record<string, unknown> = {}
  cycle['self'] = cycle
  const object = objectOf({})
  const clusterScoped = { metadata: { namespace: undefined } }
  const typeError = (code: string, message: string): unknown =>
    expect.objectContaining({ name: 'TypeError', code, message: expect.stringContaining(message) })

  it.each<[string, () => unknown]>([
    ['changes the name from "a" to "b"', () => merge({}, { metadata: { name: 'b' } }, {})],
    ['changes the name from "a" to "c"', () => merge({}, { metadata: { name: 'c' } }, { metadata: { name: 'c' } })],
    ['changes the name from "a" to ""', () => merge({}, { metadata: { name: '' } }, {})],
    ['changes the namespace from "shop" to "b"', () => merge({}, { metadata: { namespace: 'b' } }, {})],
    ['changes the namespace from none', () => merge(clusterScoped, {}, clusterScoped)],
    ['changes the kind', () => merge({ kind: undefined }, { kind: 'Other' }, {})],
    ['changes the apiVersion', () => merge({}, { apiVersion: 'v2' }, {})],
    ['got a string', () => mergeEdit(object, 'password: x' as never, object)],
    ['has no metadata', () => mergeEdit(object, { spec: {} }, object)],
    ['over 500 levels', () => merge({}, { a: nested(500, 1) }, {})],
    ['contains itself', () => merge({}, { cycle }, {})],
    ['over 1,000,000 values', () => merge({}, { a: aliased(12) }, {})],
  ])('blames the user: %s', (message, call) => {
    expect(call).toThrow(typeError('ERR_EDIT_INVALID', message))
  })

  it.each<[string, () => unknown]>([
    ['edit a deep copy', () => mergeEdit(object, object, object)],
    ['has the resourceVersion "2"', () => mergeEdit(object, objectOf({}, '2'), object)],
    ['such as response.data', () => mergeEdit(object, objectOf({}), { data: object } as never)],
    ['original lacks metadata.uid', () => merge({ metadata: { uid: undefined } }, {}, {})],
    ['current has the name "b"', () => merge({}, {}, { metadata: { name: 'b' } })],
    ['current is not a whole object', () => merge({}, {}, { kind: 'PartialObjectMetadata' })],
    ['current is a promise', () => mergeEdit(object, objectOf({}), Promise.resolve(object) as never)],
    ['original must be a Kubernetes object, got undefined', () => mergeEdit(undefined as never, object, object)],
    ['current is nested over 500 levels', () => merge({}, {}, { a: nested(500, 1) })],
  ])('blames the program: %s', (message, call) => {
    expect(call).toThrow(typeError('ERR_INVALID_ARG_VALUE', message))
  })

  it('merges 500 levels', () => {
    const merged = merge({ a: nested(498, {}) }, { a: nested(498, { x: 1 }) }, { a: nested(498, { y: 1 }) })
    expect(JSON.stringify(merged['a'])).toBe(JSON.stringify(nested(498, { y: 1, x: 1 })))
  })
})

it('accepts an object literal, and returns the type of current', () => {
  const deployment = objectOf({}) as Deployment
  const merged = mergeEdit(deployment, { ...deployment, spec: { paused: true } }, deployment)
  expectTypeOf(merged).toEqualTypeOf<Deployment>()
  expect(merged.spec).toEqual({ paused: true })
})
