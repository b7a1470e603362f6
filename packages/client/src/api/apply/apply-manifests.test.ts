import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../../test/support/kube.ts'
import { type ApplyError, type ApplyOptions } from './apply-manifests.ts'
import { deleteManifests } from './delete-manifests.ts'
import { parseManifests } from './parse-manifests.ts'
import { diffManifests } from './diff-manifests.ts'
import { KubeClient } from '../kube-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { configMap } from '../../../../../test/support/objects.ts'

let cluster: Cluster
let kube: KubeClient
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const apply = (input: unknown, options?: Partial<ApplyOptions>): Promise<KubeObject[]> =>
  run(kube.apply(input as string, { fieldManager: 'test', ...options }))
const failed = (input: unknown): Promise<ApplyError> =>
  apply(input).then(
    () => {
      throw new Error('it did not fail')
    },
    (error: ApplyError) => error,
  )

beforeEach(async () => {
  cluster = await startCluster()
  kube = clientOf(cluster)
})
afterEach(() => cluster.close())

const CUSTOM = `
apiVersion: example.com/v1
kind: Widget
metadata: { name: w }
spec: { size: 0755 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: first, namespace: new }
data: { day: 2001-01-01, time: 12:30, "on": "yes" }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: widgets.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Widget, plural: widgets }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: { type: object, properties: { spec: { type: object, properties: { size: { type: integer } } } } }
---
apiVersion: v1
kind: Namespace
metadata: { name: new }
`

it('applies many documents, namespaces and definitions first, and answers them in their order', async () => {
  const applied = await apply(CUSTOM)
  expect(applied.map(({ kind }) => kind)).toEqual(['Widget', 'ConfigMap', 'CustomResourceDefinition', 'Namespace'])
  expect(applied[0]).toMatchObject({ metadata: { namespace: 'default' }, spec: { size: 0o755 } })
  expect(applied[1]).toMatchObject({ data: { day: '2001-01-01', time: '12:30', on: 'yes' } })
  const again = await apply(CUSTOM)
  expect(again.map(({ metadata }) => metadata?.uid)).toEqual(applied.map(({ metadata }) => metadata?.uid))
  expect(await apply(CUSTOM)).toEqual(again)
})

it('takes objects and Lists, and a namespace for those that name none', async () => {
  await apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'n' } })
  const map = (name: string): ConfigMap => configMap(name, {}, { k: '1' })
  const applied = await apply([map('a'), { apiVersion: 'v1', kind: 'List', items: [map('b'), map('c')] }], {
    namespace: 'n',
    fieldManager: 'me',
  })
  expect(applied.map(({ metadata }) => `${metadata?.namespace}/${metadata?.name}`)).toEqual(['n/a', 'n/b', 'n/c'])
  expect(applied[0]).toMatchObject({ metadata: { managedFields: [{ manager: 'me', operation: 'Apply' }] } })
})

it('applies the others when some fail, and names those', async () => {
  const error = await failed(`
apiVersion: v1
kind: ConfigMap
metadata: { name: a }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: Bad_Name }
---
apiVersion: apps/v1
kind: Deploymentt
metadata: { name: b }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: c, namespace: missing }
`)
  expect(error.name).toBe('ApplyError')
  expect(error.failures.map(({ position }) => position)).toEqual([2, 3, 4])
  expect(error.errors).toMatchObject([{ code: 422 }, { code: 404 }, { code: 404 }])
  expect(error.applied.map(({ metadata }) => metadata?.name)).toEqual(['a'])
  expect(error.message).toMatch(/^3 of 4 objects were not applied\n2\. ConfigMap Bad_Name: .*\n3\. Deploymentt b: /)
})

it('tells a conflict with another manager, and takes over with force', async () => {
  const map = (k: string): ConfigMap => configMap('a', {}, { k })
  await apply(map('1'), { fieldManager: 'you' })
  expect((await failed(map('2'))).errors).toMatchObject([{ code: 409 }])
  expect(await apply(map('2'), { force: true })).toMatchObject([{ data: { k: '2' } }])
})

it.each([
  ['a: [1', /document 1: /],
  ['kind: ConfigMap\n---\n', /document 1: apiVersion is missing/],
  [[{ apiVersion: 'v1', kind: 'ConfigMap', metadata: {} }], /document 1: metadata.name is missing/],
  [[null], /document 1: expected an object .* got null/],
  ['just text', /document 1: expected an object .* got "just text"/],
])('refuses %j before anything is sent', async (input, message) => {
  await expect(apply(input)).rejects.toThrow(message)
  await expect(apply(input)).rejects.toBeInstanceOf(TypeError)
  expect(cluster.sent).toEqual([])
})

it('ends with its signal', async () => {
  const signal = AbortSignal.abort(new Error('enough'))
  await expect(apply(CUSTOM, { signal })).rejects.toThrow('enough')
})

it('stores scalars in a List exactly, and treats an empty namespace as unset', async () => {
  const item = String.raw`{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: ""}, data: {k: ., c: "\x7f\N\L"}}`
  expect(await apply(`apiVersion: v1\nkind: List\nitems: [${item}]`)).toMatchObject([
    { metadata: { namespace: 'default' }, data: { k: '.', c: '\x7f\x85\u2028' } },
  ])
})

it('refuses aliases that expand beyond the body limit', async () => {
  const text = `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\nx: [&a ${'x'.repeat(2 ** 17)}${', *a'.repeat(600)}]`
  await expect(apply(text)).rejects.toThrow('exceeds 64 MiB')
})

it.each([undefined, {}, { fieldManager: '' }])('needs a fieldManager, and sends nothing with %j', async (options) => {
  const fetch = vi.fn()
  const client = new KubeClient({ baseURL: 'http://kube.test', fetch })
  const message = /"fieldManager" is required.*'freshread'/
  // @ts-expect-error the types require it too
  await expect(client.apply(CUSTOM, options)).rejects.toThrow(message)
  // @ts-expect-error the types require it too
  await expect(diffManifests(client, CUSTOM, options)).rejects.toThrow(message)
  expect(fetch).not.toHaveBeenCalled()
})

it.each(['', '\n', '# Source: empty.yaml\n---\n', new Uint8Array()])(
  'refuses the text %j, which has no objects',
  async (input) => {
    await expect(apply(input)).rejects.toThrow(/the text has no objects.*parseManifests/)
    await expect(deleteManifests(kube, input)).rejects.toThrow('the text has no objects')
    expect(parseManifests(input)).toEqual([])
  },
)

it.each([[[]], [{ kind: 'List', items: [] }], ['kind: List\nitems: []']])(
  'accepts the empty list %j',
  async (input) => {
    expect(await apply(input)).toEqual([])
  },
)
