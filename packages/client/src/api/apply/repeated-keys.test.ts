import { describe, expect, it } from 'vitest'
import { configMap, secret, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import { deleteManifests } from './delete-manifests.ts'
import { diffManifests } from './diff-manifests.ts'
import { parseManifests } from './parse-manifests.ts'

const yaml = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`
const list = (name: string) => `apiVersion: v1\nkind: List\nitems:\n- ${JSON.stringify(configMap(name))}\n`
const joined = (first: object, second: object) =>
  `${JSON.stringify(first).slice(0, -1)},${JSON.stringify(second).slice(1)}`
const repeated = (...values: string[]) => yaml('a') + values.map((value) => `data: ${value}\n`).join('')
const password = 'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {password: aHVudGVy}\n'

describe.each([
  ['a key of a map', repeated('{a: b}', '{c: d}'), 'line 6 repeats the key "data"; merge the two'],
  ['a value of a map', repeated('{a: b}', '{a: c}'), 'the key "data"'],
  ['a whole map', repeated('{a: b}', ''), 'the key "data"'],
  ['a nested empty map', repeated('{emptyDir: {}}', '{a: b}'), 'the key "data"'],
  ['the second of three maps', repeated('{a: b}', '{a: b, c: d}', '{a: b}'), 'line 7'],
  ['an item of a list', repeated('[a, b]', '[a, c]'), 'the key "data"'],
  ['the order of a list', repeated('[a, b]', '[b, a]'), 'the key "data"'],
  ['the first of two files', yaml('a') + yaml('b'), 'the key "metadata"; separate documents with "---"'],
  ['a file with CRLF', (yaml('a') + yaml('b')).replaceAll('\n', '\r\n'), 'line 7 repeats the key "metadata"'],
  ['the first of two Lists', `${yaml('c')}---\n${list('a')}${list('b')}`, 'the key "items"'],
  ['an object before a List', yaml('a') + list('b'), 'the key "kind"'],
  ['a List before an object', list('b') + yaml('a'), 'the key "kind"'],
  [
    'an item without its dash',
    'apiVersion: v1\nkind: ConfigMapList\nitems:\n- metadata: {name: a}\n  metadata: {name: b}\n',
    'line 5',
  ],
  ['an object in JSON', joined(configMap('a'), configMap('b')), 'the key "metadata"'],
  ['the kind of a Secret', password + yaml('a'), 'line 6 repeats a key;'],
  ['a Secret between two objects', yaml('a') + password + yaml('a'), 'repeats a key;'],
  ['a Secret before another', `${password}kind: Secret\nmetadata: {name: web}\n`, 'repeats a key;'],
  ['a Secret in a List', `kind: List\nitems: [${JSON.stringify(secret('s'))}]\n${yaml('a')}`, 'repeats a key;'],
  ['a Secret in JSON', joined(secret('b'), configMap('b')), 'repeats a key;'],
])('a repeated key that loses %s', (_, text, message) => {
  it('is refused before any request', async () => {
    const { kube, sent } = setUpDeployment()
    expect(() => parseManifests(text)).toThrow(message)
    await expect(kube.apply(text, { fieldManager: 'test', prune: { applySet: 'a' } })).rejects.toThrow(message)
    await expect(diffManifests(kube, text, { fieldManager: 'test' })).rejects.toThrow(message)
    await expect(deleteManifests(kube, text)).rejects.toThrow(message)
    expect(sent).toEqual([])
  })
})

it.each([
  ['an equal map', repeated('{a: b, c: [d]}', '{c: [d], a: b}'), { a: 'b', c: ['d'] }],
  ['a larger map', repeated('{a: b}', '{a: b, c: d}'), { a: 'b', c: 'd' }],
  ['a larger list', repeated('[{a: b}, c]', '[x, {a: b, d: e}, c]'), ['x', { a: 'b', d: 'e' }, 'c']],
  ['an empty map', repeated('{}', '{a: b}'), { a: 'b' }],
  ['a null', repeated('{a: null}', '{a: b}'), { a: 'b' }],
  ['a large integer', repeated('{a: 9007199254740993}', '{a: 9007199254740993}'), { a: 2 ** 53 }],
  ['a scalar', repeated('{metadata: x, metadata: z}'), { metadata: 'z' }],
  ["a reference's kind", repeated('{kind: Role, kind: ClusterRole}'), { kind: 'ClusterRole' }],
  ['the same kind', `kind: ConfigMap\n${repeated('{}')}`, {}],
  ['a merge key', `<<: {data: {a: b}}\n${repeated('{c: d}')}`, { c: 'd' }],
])('the last value wins after %s', (_, text, data) => {
  expect(parseManifests(text)[0]!['data']).toEqual(data)
})
