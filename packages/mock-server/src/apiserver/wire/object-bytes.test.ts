import { expect, it } from 'vitest'
import { listItemBytes, objectLine } from './object-bytes.ts'
import { configMap, resourceOf, stored } from '../../../test/wire.ts'

const text = (bytes: Uint8Array): string => new TextDecoder().decode(bytes)

it('encodes an object once, and reuses those bytes for its list item', () => {
  const resource = resourceOf()
  const object = stored(configMap('a', { b: '<1>', a: '2' }), 7)
  const line = objectLine(object, resource)
  expect(text(line)).toBe(
    '{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"a","namespace":"default","resourceVersion":"7"},"data":{"a":"2","b":"\\u003c1\\u003e"}}\n',
  )
  expect(objectLine(object, resource)).toBe(line)
  const item = listItemBytes(object, resource)
  expect(text(item)).toBe(text(line).slice('{"kind":"ConfigMap","apiVersion":"v1",'.length, -1))
  expect(item.buffer).toBe(line.buffer)
})

it('encodes an object again for a different resource', () => {
  const object = stored(configMap('a', {}), 1)
  const changed = { ...resourceOf(), fromStorage: () => configMap('b', {}) }
  expect(text(objectLine(object, resourceOf()))).toContain('"name":"a"')
  expect(text(objectLine(object, changed))).toContain('"name":"b"')
})
