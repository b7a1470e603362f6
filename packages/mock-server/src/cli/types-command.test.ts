import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { typesCommand } from './types-command.ts'

let directory: string
let output: string
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'freshread-'))
  output = join(directory, 'crds.ts')
  return () => rmSync(directory, { recursive: true })
})

function crd(properties: object = {}, group = 'example.com', served: object = { v1: true }) {
  const schema = { openAPIV3Schema: { type: 'object', properties } }
  const versions = Object.entries(served).map(([name, served]) => ({ name, served, storage: name === 'v1', schema }))
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `widgets.${group}` },
    spec: { group, scope: 'Namespaced', names: { kind: 'Widget', plural: 'widgets' }, versions },
  }
}

async function generate(objects: object[], flags = {}) {
  writeFileSync(join(directory, 'crds.json'), JSON.stringify(objects))
  await typesCommand([directory], { output, ...flags })
  return readFileSync(output, 'utf8').replaceAll(/\s+/g, ' ')
}

const string = { type: 'string' }
const open = { 'x-kubernetes-preserve-unknown-fields': true }
const object = (properties: object, rest = {}) => ({ type: 'object', properties, ...rest })

test.each([
  [{ ...string, format: 'date-time', title: 'Time' }, 'string'],
  [{ ...string, nullable: true }, '(string | null)'],
  [{ ...string, enum: ['a', 'b"'] }, '("a" | "b\\"")'],
  [{ 'x-kubernetes-int-or-string': true }, '(number | string)'],
  [open, 'unknown'],
  [{ type: 'object' }, 'Record<string, never>'],
  [{ type: 'array', items: string, minItems: 2 }, 'string[]'],
  [{ type: 'object', additionalProperties: string }, '{ [k: string]: string }'],
  [object({ a: string }, { ...open, required: ['a'] }), '{ a: string [k: string]: unknown }'],
  [object({ a: string }, { oneOf: [{ required: ['a'] }] }), '{ a?: string }'],
  [
    object({ $ref: string, 'a-b': string, enum: string, id: string }),
    '{ $ref?: string "a-b"?: string enum?: string id?: string }',
  ],
  [object({ a: { ...string, description: '*/5 * * * *' } }), '{ /** * *\\/5 * * * * */ a?: string }'],
  [
    { type: 'object', ...open, 'x-kubernetes-embedded-resource': true },
    '{ apiVersion?: string kind?: string metadata?: ObjectMeta [k: string]: unknown }',
  ],
])('converts %j to %s', async (spec, type) => {
  expect(await generate([crd({ spec })])).toContain(`spec?: ${type} apiVersion`)
})

test('registers each served version once, under a unique name', async () => {
  const versioned = crd({}, 'a.io', { v1: true, v2beta1: true, v3: false })
  const text = await generate([crd({}, 'b.io'), versioned, versioned, { apiVersion: 'v1', kind: 'Pod' }])
  expect(text).toContain('export interface WidgetV2beta1 {')
  expect(text).toContain(
    "CustomKinds { 'a.io/v1/Widget': WidgetV1AIo 'a.io/v2beta1/Widget': WidgetV2beta1 'b.io/v1/Widget': WidgetV1BIo }",
  )
  expect(text).toContain("CustomResources { 'a.io/v1/widgets': WidgetV1AIo")
})

test('makes required fields with defaults optional for writes, at any depth', async () => {
  const part = object({ a: { type: 'integer', default: 0 }, b: string }, { required: ['a', 'b'] })
  const text = await generate([
    crd({ spec: part, list: { type: 'array', items: part }, map: { type: 'object', additionalProperties: part } }),
  ])
  const fields = (type: string) => `{ list?: ${type}[] map?: { [k: string]: ${type} } spec?: ${type}`
  expect(text).toContain(`WidgetV1 ${fields('{ a: number b: string }')}`)
  expect(text).toContain(`WidgetV1Input ${fields('{ a?: number b: string }')}`)
  expect(text).toContain(
    "CustomInputs { 'example.com/v1/Widget': WidgetV1Input 'example.com/v1/widgets': WidgetV1Input }",
  )
  expect(await generate([crd({ spec: string })])).not.toContain('Input')
})

test('augments the client under its installed name', async () => {
  expect(await generate([crd()])).toContain("declare module '@freshread/client'")
  mkdirSync(join(directory, 'node_modules/freshread'), { recursive: true })
  expect(await generate([crd()])).toContain("declare module 'freshread/client'")
  expect(await generate([crd()], { module: 'alias' })).toContain("declare module 'alias'")
})

test.each([
  ['no CustomResourceDefinition (found Widget)', [{ apiVersion: 'example.com/v1', kind: 'Widget' }], {}],
  ['properties[spec].type: Unsupported value: "text"', [crd({ spec: { type: 'text' } })], {}],
  ['$ref is not supported', [crd({ spec: { $ref: '#/a' } })], {}],
  ['CRD widgets.example.com differs', [crd(), crd({ spec: string })], {}],
  ['no CRD has a served version', [crd({}, 'a.io', { v1: false })], {}],
  ['would both be named WidgetV1ABIo', [crd({}, 'a-b.io'), crd({}, 'a.b.io')], {}],
  ['invalid --module', [crd()], { module: "a'b" }],
  ['must end in .ts', [crd()], { output: '' }],
])('reports "%s" and keeps the previous output', async (message, objects, flags) => {
  const previous = '// Generated by `freshread types`. Do not edit.'
  writeFileSync(output, previous)
  await expect(generate(objects, flags)).rejects.toThrow(message)
  expect(readFileSync(output, 'utf8')).toBe(previous)
})

test('does not overwrite a handwritten file', async () => {
  writeFileSync(output, 'export {}')
  await expect(generate([crd()])).rejects.toThrow('was not generated by this command')
})

test('a CRD with a conversion webhook gets types for each version, without a warning', async () => {
  const base = crd({ a: string }, 'example.com', { v1: true, v2: true })
  const webhook = { clientConfig: { service: { namespace: 'ops', name: 'widgets' } }, conversionReviewVersions: ['v1'] }
  const text = await generate([{ ...base, spec: { ...base.spec, conversion: { strategy: 'Webhook', webhook } } }])
  expect(text).toMatch(/WidgetV1\b.*WidgetV2\b/)
})

const versions = crd({ a: string }).spec.versions
const withSpec = (fields: object) => ({ spec: { ...crd({ a: string }).spec, ...fields } })
const withVersion = (fields: object) => withSpec({ versions: [{ ...versions[0], ...fields }] })
const withWebhook = (webhook?: object) => withSpec({ conversion: { strategy: 'Webhook', webhook } })

test.each([
  ['a Service without a name', withWebhook({ clientConfig: { service: { path: '/convert' } } })],
  ['placeholders in the webhook', withWebhook({ clientConfig: { url: '$(URL)', caBundle: '${CA}' } })],
  ['no webhook', withWebhook()],
  ['a placeholder in a label', { metadata: { name: 'widgets.example.com', labels: { version: '${VERSION}' } } }],
  ['an outdated status', { status: { storedVersions: ['v0'], conditions: 'none' } }],
  ['a short name', withSpec({ names: { kind: 'Widget', plural: 'widgets', shortNames: ['W'] } })],
  ['a printer column', withVersion({ additionalPrinterColumns: [{ name: 'A' }] })],
  ['a scale subresource', withVersion({ subresources: { scale: {} } })],
  ['a selectable field', withVersion({ selectableFields: [{ jsonPath: '.missing' }] })],
  ['a deprecation warning', withVersion({ deprecationWarning: 'old' })],
  ['a CEL rule', crd({ a: { ...string, 'x-kubernetes-validations': [{ rule: 'self.newFunction()' }] } })],
  ['a pattern', crd({ a: { ...string, pattern: '(?!a)' } })],
])('ignores CRD content that does not affect types: %s', async (_, fields) => {
  const plain = crd({ a: string })
  expect(await generate([plain, { ...plain, ...fields }])).toBe(await generate([plain]))
})

test('generates types for a CRD in a k8s.io group without the approval annotation', async () => {
  expect(await generate([crd({}, 'widgets.k8s.io')])).toContain("'widgets.k8s.io/v1/Widget': WidgetV1")
})

test('keeps a property that has the name of an ignored keyword', async () => {
  expect(await generate([crd({ spec: object({ pattern: string }) })])).toContain('spec?: { pattern?: string }')
})

test('does not warn about a YAML key that overrides a key merged with <<', async () => {
  const yaml = JSON.stringify(crd({ a: 'A', b: 'B' }))
    .replace('"A"', '&base { type: string }')
    .replace('"B"', '{ <<: *base, type: integer }')
  writeFileSync(join(directory, 'crd.yaml'), yaml)
  expect(await generate([])).toContain('a?: string b?: number')
})
