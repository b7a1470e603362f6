import { expect, it } from 'vitest'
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
