import { describe, expect, test } from 'vitest'
import type { GoType } from '../../packages/mock-server/src/lib/go/types.ts'
import type { Upstream } from './built-in-model.ts'
import { compatibleModel, nextRecord } from './built-in-released.ts'
import type { Schema } from './built-in-schemas.ts'
import { builtInTypeFiles } from './built-in-types.ts'

const string: GoType = { kind: 'string', id: '', name: '', bits: 0, element: undefined, fields: new Map() }
const quantity: GoType = { ...string, kind: 'custom', id: 'resource.Quantity' }
const listOf = (element: GoType): GoType => ({ ...string, kind: 'list', element })
const keyedBy = (key: string): Schema => ({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] })

function struct(name: string, types: Record<string, GoType>, group = 'apps'): GoType {
  const fields = Object.entries(types).map(
    ([key, type]) => [key, { name: key, type, omitEmpty: true, omitZero: false, errorPath: key }] as const,
  )
  return { ...string, kind: 'struct', id: `api.${group}.v1.${name}`, name, fields: new Map(fields) }
}

function upstream(kinds: GoType[], schemas: Record<string, Schema> = {}): Upstream {
  return {
    resources: kinds.map((type) => ({
      apiVersion: 'v1',
      kind: type.name,
      plural: `${type.name.toLowerCase()}s`,
      namespaced: true,
      type,
    })),
    subresourceKinds: [],
    schemas: Object.fromEntries(Object.entries(schemas).map(([name, one]) => [`io.k8s.api.apps.v1.${name}`, one])),
    definitions: {},
  }
}

/** Releases each of the `released` versions in turn, and then generates the files of `next`. */
function generate(released: Upstream[], next: Upstream) {
  let record = '{}'
  for (const version of released) record = nextRecord(version, record)
  const files = Object.values(builtInTypeFiles(compatibleModel(next, record))).join('')
  return {
    code: files.replaceAll(/\s+/g, ' '),
    schemas: JSON.parse(/^ {2}'(\{.*)'$/m.exec(files)![1]!.replaceAll('\\\\', '\\')) as Record<string, Schema>,
  }
}

const port = struct('Port', { message: string, reason: string, protocol: string })
const before = upstream(
  [struct('Pod', { ports: listOf(port), alpha: struct('Alpha', { size: quantity }) }), struct('Trial', {})],
  {
    Pod: { properties: { ports: keyedBy('protocol') } },
    Port: { required: ['message'], properties: { protocol: { default: 'TCP' } } },
  },
)
const after = upstream(
  [
    struct('Pod', { ports: listOf(port), beta: struct('Beta', { name: string }), byReason: listOf(port) }),
    struct('Port', {}, 'core'),
  ],
  {
    Pod: { required: ['beta'], properties: { ports: keyedBy('protocol'), byReason: keyedBy('reason') } },
    Port: { required: ['reason', 'protocol'] },
    Beta: { required: ['name'] },
  },
)

describe('after Kubernetes changes its schema', () => {
  const old = generate([], before).schemas
  const { code, schemas } = generate([before], after)

  test('the types follow it, but a released type gains no required field', () => {
    expect(code).toContain('type Port = { message?: string reason?: string protocol?: string }')
    expect(code).toContain('type Pod = { ports?: Port[] beta?: Beta byReason?: Port[] }')
    expect(code).toContain('type Beta = { name: string }')
    expect(code).not.toMatch(/type Alpha|v1\/Trial/)
  })

  test('a released field keeps its optionality in the schema, and a list key its default', () => {
    expect(schemas['Port']).toEqual(old['Port'])
  })

  test('a removed field stays in the schema', () => {
    expect(schemas['Pod']).toMatchObject(old['Pod']!)
  })

  test('a removed type keeps its schema, which builtIn() still accepts', () => {
    expect(schemas['Alpha']).toEqual(old['Alpha'])
    expect(code).toContain('Alpha: Record<string, unknown>')
  })

  test('a new field is required only in a new schema', () => {
    expect(schemas['Pod']).not.toHaveProperty('required')
    expect(schemas['Beta']).toHaveProperty('required', ['name'])
  })

  test('a new kind does not get the name of a released type', () => {
    expect(code).toContain("'v1/Port': k8s.CoreV1Port")
  })

  test('a new list is atomic if its key must stay optional', () => {
    expect(schemas['Pod']!.properties!['byReason']).toEqual({
      type: 'array',
      items: { $ref: 'Port' },
      'x-kubernetes-list-type': 'atomic',
    })
  })

  test('later releases generate the same files', () => {
    expect(generate([before, after, after], after).code).toBe(code)
  })
})

test('a released field stays required in the types while the server always sends it', () => {
  const message = { name: 'message', type: string, omitEmpty: false, omitZero: false, errorPath: 'message' }
  const kinds = [{ ...struct('Note', {}), fields: new Map([['message', message]]) }]
  const { code } = generate([upstream(kinds, { Note: { required: ['message'] } })], upstream(kinds))
  expect(code).toContain('type Note = { message: string }')
})

test('a later release adds to the schemas that are kept', () => {
  const { properties } = generate([before, after], before).schemas['Pod']!
  expect(Object.keys(properties!)).toEqual(['ports', 'alpha', 'beta', 'byReason'])
})

test('a released field keeps its schema if its type changes', () => {
  const { schemas } = generate([before], upstream([struct('Pod', { alpha: struct('Other', {}) })]))
  expect(schemas['Pod']!.properties!['alpha']).toEqual({ $ref: 'Alpha' })
})

test('a type that moves to another version keeps its name, and gains fields', () => {
  const alpha = { ...struct('Alpha', { size: quantity, unit: string }), id: 'api.apps.v2.Alpha' }
  const { code } = generate([before], upstream([struct('Pod', { alpha })]))
  expect(code).toContain('export type Alpha = { size?: string unit?: string }')
})

test("another group's type does not inherit the name of a removed one", () => {
  const { code } = generate([before], upstream([struct('Pod', { link: struct('Alpha', { url: string }, 'batch') })]))
  expect(code).toContain('link?: BatchV1Alpha')
})
