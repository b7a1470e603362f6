import { expect, test } from 'vitest'
import { movedManagedFields } from './managed-fields.ts'

const spec = { a: 1, b: { c: 2 }, ports: [{ port: 80, name: 'x' }], tags: ['t'] }
const entry = (version: string, fields: object, more = {}) => ({
  manager: 'm',
  operation: 'Update',
  apiVersion: `example.com/${version}`,
  fieldsV1: { 'f:spec': fields },
  ...more,
})
const move = (...managedFields: object[]) =>
  movedManagedFields(
    { apiVersion: 'example.com/v2', metadata: { managedFields }, spec } as never,
    new Set(['example.com/v2', 'example.com/v3']),
    { storage: 'v2', versions: {}, crd: { spec: { versions: [] } } } as never,
  )

test('leaves the entries of kept versions alone', async () => {
  expect(await move(entry('v2', { 'f:a': {} }), entry('v3', { 'f:other': {} }))).toBeUndefined()
})

test('keeps the fields and items that the object has', async () => {
  const [port, tag] = [{ 'k:{"port":80}': { '.': {}, 'f:name': {} } }, { 'v:"t"': {} }]
  const fields = {
    'f:gone': {},
    'f:constructor': {},
    'f:ports': { ...port, 'k:{"id":1}': {} },
    'f:tags': { ...tag, 'v:"u"': {} },
  }
  expect(await move(entry('v1', fields))).toEqual([entry('v2', { 'f:ports': port, 'f:tags': tag })])
})

test("merges a manager's entries, apart from those of other subresources", async () => {
  const status = { subresource: 'status' }
  expect(
    await move(entry('v1', { 'f:b': {} }), entry('v2', { 'f:b': { 'f:c': {} } }), entry('v1', { 'f:a': {} }, status)),
  ).toEqual([entry('v2', { 'f:b': { '.': {}, 'f:c': {} } }), entry('v2', { 'f:a': {} }, status)])
})

test('keeps one entry if no field remains', async () => {
  expect(await move(entry('v1', { 'f:gone': {} }))).toEqual([
    entry('v2', {}, { fieldsV1: { 'f:metadata': { 'f:name': {} } } }),
  ])
})
