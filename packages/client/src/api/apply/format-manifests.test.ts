import { describe, expect, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { formatManifests } from './format-manifests.ts'

it.each([
  ['a promise of an object', [Promise.resolve({})], 'objects[0] must be an object, got a promise; await it'],
  ['a promise of an array', Promise.resolve([]), 'list.items, got a promise; await it'],
  ['a Map', [new Map()], 'objects[0] must be an object, got an instance of Map'],
  ['bytes', [new Uint8Array()], 'objects[0] must be an object, got an instance of Uint8Array'],
])('the error names %s', (_, objects, message) => {
  expect(() => formatManifests(objects as never)).toThrow(message)
})

it('prints a long string with CRLF on several lines, so that a diff shows the changed one', () => {
  const data = { file: 'a setting in a file = 1\r\n'.repeat(3) }
  const text = formatManifests([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data }])
  expect(text.split('\n').filter((line) => line.includes('setting'))).toHaveLength(3)
})

const widget = (spec: unknown) => ({ apiVersion: 'example.com/v1', kind: 'Widget', spec })
const HEAD = 'apiVersion: example.com/v1\nkind: Widget\n'

it.each([
  ['a Buffer', Buffer.from('secret')],
  ['a Uint8Array', Uint8Array.of(1)],
  ['a Blob', new Blob(['secret'])],
  ['an ArrayBuffer', new ArrayBuffer(1)],
])('refuses %s, with the remedy', (_, key) => {
  expect(() => formatManifests([{ apiVersion: 'v1', kind: 'Secret', data: { key } }])).toThrow(
    /objects\[0]\.data\.key is bytes.*toString\('base64'\)/,
  )
})

it('refuses bytes in the result of toJSON', () => {
  const spec = { toJSON: () => ({ keys: [Buffer.from('a')] }) }
  expect(() => formatManifests([widget(spec)])).toThrow('objects[0].spec.keys.0 is bytes')
})

it('prints bytes that encode themselves', () => {
  const spec = Object.assign(Buffer.from('a'), { toJSON: () => 'YQ==' })
  expect(formatManifests([widget(spec)])).toBe(`${HEAD}spec: YQ==\n`)
})

it.each([
  ['a huge integer', 10n ** 30n, 'spec: 1000000000000000000000000000000\n'],
  ['numbers', [-1.5, 1e21, 1e-7], 'spec:\n- -1.5\n- 1e+21\n- 1e-7\n'],
  ['empty collections', [{}, [], null], 'spec:\n- {}\n- []\n- null\n'],
  ['the punctuation of JSON', { '{': ',', 'a"': '\\' }, 'spec:\n  "{": ","\n  a": \\\n'],
])('prints %s exactly', (_, spec, text) => {
  expect(formatManifests([widget(spec)])).toBe(HEAD + text)
})

describe.each([
  ['objects', '{"a":', '}'],
  ['arrays', '[', ']'],
])('nested %s', (_, open, close) => {
  const nested = (depth: number) => widget(JSON.parse(`${open.repeat(depth)}1${close.repeat(depth)}`))

  it('are printed at 500 levels', () => {
    expect(parseAllDocuments(formatManifests([nested(500)]))[0]!.toJS()).toEqual(nested(500))
  })

  it('keep the class and code of the error', () => {
    expect(() => formatManifests([nested(9990)])).toThrow(
      expect.objectContaining({ name: 'YAMLParseError', code: 'RESOURCE_EXHAUSTION' }),
    )
  })

  it("get a clear error at the server's limit", () => {
    expect(() => formatManifests([nested(1), nested(9990)])).toThrow(/objects\[1] is nested too deeply.*JSON/)
  })
})

it('prints the items of a List in their place', () => {
  const list = { apiVersion: 'v1', note: 'a\nitems: []\n', items: [{ a: '$&\n\n' }, { items: [] }], kind: 'List' }
  expect(formatManifests([list])).toBe(
    'apiVersion: v1\nnote: |\n  a\n  items: []\nitems:\n- a: |+\n    $&\n\n- items: []\nkind: List\n',
  )
})
