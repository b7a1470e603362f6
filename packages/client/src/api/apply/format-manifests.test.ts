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
