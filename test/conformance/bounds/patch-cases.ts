import { joined, repeated } from './fill.ts'
import type { Case, SentRequest } from './request.ts'

const json = { 'content-type': 'application/json' }
const configMaps = '/api/v1/namespaces/default/configmaps'
const pods = '/api/v1/namespaces/default/pods'

const configMap = { metadata: { name: 'a', annotations: { a: 'x' } }, data: { a: 'x', b: 'y' } }
const pod = { metadata: { name: 'a' }, spec: { containers: [{ name: 'a', image: 'a' }] } }
const before: readonly SentRequest[] = [
  { method: 'POST', path: configMaps, headers: json, body: JSON.stringify(configMap) },
  { method: 'POST', path: pods, headers: json, body: JSON.stringify(pod) },
]

function patches(type: string, path: string, texts: Readonly<Record<string, (bytes: number) => string>>): Case[] {
  return Object.entries(texts).map(([what, body]) => ({
    name: `${type.replace('application/', '')}: ${what}`,
    before,
    make: (bytes) => [{ method: 'PATCH', path, headers: { 'content-type': type }, body: body(bytes) }],
  }))
}

/** Builds a JSON Patch with as many operations as fit into `bytes`. The server accepts at most 10,000. */
const operations = (item: (i: number) => object) => (bytes: number) =>
  `[${joined(bytes, ',', (i) => JSON.stringify(item(i)))}]`

/** One operation whose path or value is long. */
const operation = (item: (bytes: number) => object) => (bytes: number) => JSON.stringify([item(bytes)])

const JSON_PATCHES: Readonly<Record<string, (bytes: number) => string>> = {
  'many add': operations((i) => ({ op: 'add', path: `/data/k${i}`, value: 'a' })),
  'many add to a list': operations(() => ({ op: 'add', path: '/metadata/finalizers/0', value: 'a/b' })),
  'many add to a new list': (bytes) =>
    `[{"op":"add","path":"/metadata/finalizers","value":[]},${joined(bytes, ',', (i) => `{"op":"add","path":"/metadata/finalizers/0","value":"a/b${i}"}`)}]`,
  'many replace': operations((i) => ({ op: 'replace', path: '/data/a', value: String(i) })),
  'many test': operations(() => ({ op: 'test', path: '/data/a', value: 'x' })),
  'many copy': operations((i) => ({ op: 'copy', from: '/metadata', path: `/metadata/annotations/c${i}` })),
  'many move': operations((i) => ({ op: 'move', from: `/data/${i === 0 ? 'a' : i}`, path: `/data/${i + 1}` })),
  'many remove': operations(() => ({ op: 'remove', path: '/data/a' })),
  'many of no kind': operations((i) => ({ op: `x${i}`, path: '/data/a' })),
  'unknown fields': operations((i) => ({ op: 'test', path: '/data/a', value: 'x', [`x${i}`]: i })),
  'a long path': operation((bytes) => ({ op: 'add', path: repeated('/a', bytes), value: 'a' })),
  'a path of escapes': operation((bytes) => ({ op: 'add', path: `/data/${repeated('~0~1', bytes)}`, value: 'a' })),
  'a long index': operation((bytes) => ({
    op: 'add',
    path: `/metadata/finalizers/${repeated('9', bytes)}`,
    value: 'a',
  })),
  'a large value, tested': (bytes) =>
    `[${JSON.stringify({ op: 'add', path: '/data/c', value: repeated('a', bytes / 4) })},${repeated(`${JSON.stringify({ op: 'test', path: '/data/c', value: repeated('a', bytes / 40) })},`, (bytes * 3) / 4)}{"op":"test","path":"/data/a","value":"x"}]`,
}

const containers = (part: (i: number) => string) => (bytes: number) =>
  `{"spec":{"containers":[${joined(bytes, ',', part)}]}}`

const STRATEGIC_PATCHES: Readonly<Record<string, (bytes: number) => string>> = {
  'many containers': containers((i) => `{"name":"a${i}","image":"a"}`),
  'one container many times': containers(() => '{"name":"a","image":"b"}'),
  'containers without a name': containers(() => '{"image":"b"}'),
  'many deletes': containers((i) => `{"name":"a${i}","$patch":"delete"}`),
  'many replaces': containers(() => '{"$patch":"replace"}'),
  'an order of many': (bytes) =>
    `{"spec":{"$setElementOrder/containers":[${joined(bytes, ',', (i) => `{"name":"a${i}"}`)}],"containers":[{"name":"a","image":"b"}]}}`,
  'an order with them': (bytes) =>
    `{"spec":{"$setElementOrder/containers":[${joined(bytes / 2, ',', (i) => `{"name":"a${i}"}`)}],"containers":[${joined(bytes / 2, ',', (i) => `{"name":"a${i}","image":"b"}`)}]}}`,
  'kept keys': (bytes) => `{"spec":{"$retainKeys":[${joined(bytes, ',', (i) => `"a${i}"`)}]}}`,
  'deleted texts': (bytes) =>
    `{"metadata":{"$deleteFromPrimitiveList/finalizers":[${joined(bytes, ',', (i) => `"a${i}"`)}]}}`,
  finalizers: (bytes) => `{"metadata":{"finalizers":[${joined(bytes, ',', (i) => `"a/${i}"`)}]}}`,
  'unknown directives': (bytes) => `{${joined(bytes, ',', (i) => `"$x${i}":[]`)}}`,
  nested: (bytes) => `${repeated('{"spec":', bytes / 9)}1${repeated('}', bytes / 9)}`,
}

const MERGE_PATCHES: Readonly<Record<string, (bytes: number) => string>> = {
  keys: (bytes) => `{"data":{${joined(bytes, ',', (i) => `"a${i}":"b"`)}}}`,
  nulls: (bytes) => `{"data":{${joined(bytes, ',', (i) => `"a${i}":null`)}}}`,
  nested: (bytes) => `${repeated('{"a":', bytes / 6)}1${repeated('}', bytes / 6)}`,
}

/** Gives an object 20 field managers that each own many fields, and then applies it as a new manager. */
const managed: Case = {
  name: 'apply: many managers',
  before,
  make: (bytes) => {
    const fields = (i: number): string => `{"f:data":{${joined(bytes / 20, ',', (k) => `"f:k${i}-${k}":{}`)}}}`
    const entry = (i: number): string =>
      `{"manager":"m${i}","operation":"Apply","apiVersion":"v1","fieldsType":"FieldsV1","time":"2026-01-01T00:00:00Z","fieldsV1":${fields(i)}}`
    const managedFields = `[${Array.from({ length: 20 }, (_, i) => entry(i)).join(',')}]`
    const metadata = `{"metadata":{"managedFields":${managedFields}}}`
    const merge = { 'content-type': 'application/merge-patch+json' }
    const apply = { 'content-type': 'application/apply-patch+yaml' }
    const applied = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', data: { a: 'z' } })
    const path = `${configMaps}/a`
    return [
      { method: 'PATCH', path, headers: merge, body: metadata },
      { method: 'PATCH', path: `${path}?fieldManager=x&force=true`, headers: apply, body: applied },
      { method: 'PATCH', path, headers: merge, body: '{"data":{"a":"q"}}' },
    ]
  },
}

/** Returns the cases for the features that are specific to each patch type. */
export function patchCases(): readonly Case[] {
  return [
    ...patches('application/json-patch+json', `${configMaps}/a`, JSON_PATCHES),
    ...patches('application/merge-patch+json', `${configMaps}/a`, MERGE_PATCHES),
    ...patches('application/strategic-merge-patch+json', `${pods}/a`, STRATEGIC_PATCHES),
    managed,
  ]
}
