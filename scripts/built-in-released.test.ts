import { describe, expect, test } from 'vitest'
import type { GoType } from '../packages/mock-server/src/lib/go/types.ts'
import type { Upstream } from './built-in-model.ts'
import { compatibleModel, printModel } from './built-in-released.ts'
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
  let record = printModel({ resources: {}, structs: {}, schemas: {} })
  for (const version of released) record = printModel(compatibleModel(version, record))
  const files = Object.values(builtInTypeFiles(compatibleModel(next, record))).join('')
  return {
    code: files.replaceAll(/\/\*\* @deprecated .*/g, '@deprecated').replaceAll(/\s+/g, ' '),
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

  test('a released field keeps its optionality, and a list key its default', () => {
    expect(code).toContain('type Port = { message: string reason?: string protocol?: string }')
    expect(schemas['Port']).toEqual(old['Port'])
  })

  test('a removed field stays, as deprecated', () => {
    expect(code).toContain('@deprecated alpha?: Alpha }')
    expect(code).toContain('@deprecated alpha?: AlphaInput }')
    expect(schemas['Pod']).toMatchObject(old['Pod']!)
  })

  test('a removed type stays, as deprecated', () => {
    expect(code).toContain('@deprecated export type Alpha = { size?: string }')
    expect(code).toContain('Alpha: k8s.Alpha')
    expect(schemas['Alpha']).toEqual(old['Alpha'])
  })

  test('a removed kind stays, as deprecated', () => {
    expect(code).toContain("@deprecated 'v1/Trial': k8s.Trial")
    expect(code).toContain("@deprecated 'v1/trials': k8s.Trial")
    expect(code).toContain("'v1': 'Pod' | 'Port' | 'Trial'")
  })

  test('a new field is required only in a new type', () => {
    expect(code).toContain('beta?: Beta')
    expect(code).toContain('type Beta = { name: string }')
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

test('a later release adds to what is kept, and a field that returns is no longer deprecated', () => {
  expect(generate([before, after], before).code).toContain('{ ports?: Port[] alpha?: Alpha @deprecated beta?: Beta')
})

test('a released field keeps its type, and its comment names the new one', () => {
  const { code, schemas } = generate([before], upstream([struct('Pod', { alpha: struct('Other', {}) })]))
  expect(code).toMatch(/the type `Other`[^/]*\/ alpha\?: Alpha /)
  expect(schemas['Pod']!.properties!['alpha']).toEqual({ $ref: 'Alpha' })
})

test('a type that moves to another version keeps its name, and gains fields', () => {
  const alpha = { ...struct('Alpha', { size: quantity, unit: string }), id: 'api.apps.v2.Alpha' }
  const { code } = generate([before], upstream([struct('Pod', { alpha })]))
  expect(code).toContain('} export type Alpha = { size?: string unit?: string }')
})

test("another group's type does not inherit the name of a removed one", () => {
  const { code } = generate([before], upstream([struct('Pod', { link: struct('Alpha', { url: string }, 'batch') })]))
  expect(code).toContain('link?: BatchV1Alpha')
})
