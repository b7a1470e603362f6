import { createKubeServer } from '@freshread/mock-server'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { WAIT_TIMEOUT_MS } from '../../../../../test/support/time-limits.ts'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { KubeClient } from '../../index.ts'
import { builtIn } from './built-in.ts'
import { defineResource } from './define-resource.ts'
import type { DefinedResource } from './resource-types.ts'

const names = { group: 'example.com', kind: 'Timer', plural: 'timers' }
const spec = z.object({ seconds: z.number() })
const status = z.object({ rings: z.number() })
const v1 = { spec, status }
const identity = { toStorage: (object: object) => object, fromStorage: (object: object) => object }
const define = (options: object): DefinedResource => defineResource({ ...names, versions: { v1 }, ...options } as never)

async function install(resource: DefinedResource): Promise<KubeClient> {
  const webhook = resource.conversionWebhook
  const server = createKubeServer(webhook && { webhookHandlers: { 'default/timers-conversion': webhook } })
  onTestFinished(() => server.close())
  const kube = new KubeClient({ baseURL: 'http://kube.test', fetch: server.fetch })
  await kube.apply(resource.crd, { fieldManager: 'test' })
  await vi.waitFor(() => resource.client(kube).list().all(), WAIT_TIMEOUT_MS)
  return kube
}

describe('the CRD', () => {
  test('has the names, the schemas and the status subresource', () => {
    const fields = (name: string) => ({ type: 'object', properties: { [name]: { type: 'number' } }, required: [name] })
    const properties = {
      apiVersion: { type: 'string' },
      kind: { type: 'string' },
      metadata: { type: 'object' },
      spec: fields('seconds'),
      status: fields('rings'),
    }
    const schema = { openAPIV3Schema: { type: 'object', properties, required: ['spec'] } }
    expect(define({ shortNames: ['tm'] }).crd).toStrictEqual({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'timers.example.com' },
      spec: {
        group: 'example.com',
        names: { kind: 'Timer', listKind: 'TimerList', plural: 'timers', singular: 'timer', shortNames: ['tm'] },
        scope: 'Namespaced',
        versions: [{ name: 'v1', served: true, storage: true, schema, subresources: { status: {} } }],
      },
    })
  })

  test('has no status subresource without a status schema', () => {
    expect(define({ versions: { v1: { spec } } }).crd.spec.versions[0]).not.toHaveProperty('subresources')
  })

  test.each([
    ['is optional', spec.optional(), undefined],
    ['has a default', spec.default({ seconds: 1 }), undefined],
    ['is a built-in type', builtIn(z, 'LabelSelector'), ['spec']],
    ['has a refinement that throws', z.unknown().refine((value) => 'a' in (value as object)), ['spec']],
  ])('knows whether a spec that %s is required', (_, schema, required) => {
    const [version] = define({ versions: { v1: { spec: schema } } }).crd.spec.versions
    expect(version!.schema!.openAPIV3Schema!.required).toEqual(required)
  })

  test('marks the storage, deprecated and unserved versions', () => {
    expectWarning('Timer v1 is not served and has no conversion functions')
    const versions = { v1: { ...v1, served: false, deprecated: true }, v2: { ...v1, deprecated: 'Use v3.' }, v3: v1 }
    expect(define({ storage: 'v3', versions }).crd.spec.versions).toMatchObject([
      { name: 'v1', served: false, storage: false, deprecated: true },
      { name: 'v2', served: true, storage: false, deprecated: true, deprecationWarning: 'Use v3.' },
      { name: 'v3', served: true, storage: true },
    ])
  })
})

test.each<[object, string]>([
  [{ group: undefined }, 'option "group" is required'],
  [{ group: 'batch' }, 'option "group" must be a domain name'],
  [{ group: 'example.com/v1' }, 'option "group" must be a domain name'],
  [{ kind: 'My Timer' }, 'option "kind" must be a name'],
  [{ plural: 'Timers' }, 'option "plural" must be a name of lower-case letters'],
  [{ shortNames: 'tm' }, 'option "shortNames" must be an array'],
  [{ scope: 'cluster' }, 'must be "Namespaced" or "Cluster"'],
  [{ version: 'v1' }, 'did you mean "versions"?'],
  [{ versions: {} }, 'at least one version'],
  [{ versions: { 'v1.0': v1 } }, 'invalid version "v1.0"'],
  [{ versions: { v1: { status } } }, 'versions.v1: option "spec" is required'],
  [{ versions: { v1: { spec: { seconds: z.int() } } } }, 'versions.v1.spec: expected a schema'],
  [{ versions: { v1: { spec, status: z.date() } } }, 'versions.v1.status: JSON has no type "date"'],
  [{ versions: { v1: { spec, colums: [] } } }, 'versions.v1: unknown option "colums"; did you mean "columns"?'],
  [{ versions: { v1: { spec, columns: [{ name: 'A', jsonPath: '.a' }] } } }, 'columns[0]: option "type" is required'],
  [{ versions: { v1: { spec, selectableFields: ['spec.a'] } } }, 'starts with a dot'],
  [
    { versions: { v1: { spec, validations: [{ expression: 'true' }] } } },
    'validations[0]: unknown option "expression"',
  ],
  [
    { versions: { v1: { spec, scale: { specReplicasPath: '.a', statusReplicasPath: '.b' } } } },
    'add a "status" schema',
  ],
  [{ storage: 'v2' }, 'option "storage" must be "v1"'],
  [{ versions: { v1, v2: v1 } }, 'set "storage" to "v1" or "v2"'],
  [
    { storage: 'v1', versions: { v1, v2: { spec: status, status } } },
    'v2 has other schemas than the storage version v1',
  ],
  [{ storage: 'v1', versions: { v1, v2: { spec, convert: identity } } }, 'v2 and v1 must both have a "status"'],
  [{ versions: { v1: { spec, convert: identity } } }, 'versions.v1 is the storage version'],
])('refuses wrong options, case %#', (options, message) => {
  expect(() => define(options)).toThrow(message)
})

describe('client', () => {
  test('writes without the fields that have defaults, and lists all namespaces by default', async () => {
    const Timer = defineResource({ ...names, versions: { v1: { spec: z.object({ seconds: z.int().default(5) }) } } })
    const kube = await install(Timer)
    await Timer.client(kube, { namespace: 'kube-public' }).create({ metadata: { name: 'a' }, spec: {} })
    const { items } = await Timer.client(kube).list().all()
    expect(items).toMatchObject([{ apiVersion: 'example.com/v1', kind: 'Timer', spec: { seconds: 5 } }])
  })

  test('ignores the namespace of a cluster-scoped resource', async () => {
    const Timer = define({ scope: 'Cluster' })
    const timers = Timer.client(await install(Timer), { namespace: 'default' })
    const { metadata } = await timers.create({ metadata: { name: 'a' }, spec: { seconds: 1 } })
    expect(metadata.namespace).toBeUndefined()
  })

  test('refuses wrong arguments', () => {
    const kube = new KubeClient({ baseURL: 'http://kube.test' })
    const Timer = define({ storage: 'v1', versions: { v1: { ...v1, served: false }, v2: v1 } })
    expect(() => Timer.client({ namespace: 'a' } as never)).toThrow('must be a KubeClient')
    expect(() => Timer.client(kube, { version: 'v3' })).toThrow('option "version" must be "v1" or "v2"')
    expect(() => Timer.client(kube)).toThrow('version v1 is not served')
  })
})

describe('conversion', () => {
  const Timer = defineResource({
    ...names,
    storage: 'v1',
    versions: {
      v1,
      v1beta1: v1,
      v2: {
        spec: z.object({ minutes: z.number() }),
        status,
        convert: {
          toStorage: (timer) => ({
            spec: { seconds: timer.spec.minutes! * 60 },
            metadata: { annotations: { unit: 'm' } },
          }),
          fromStorage: (timer) => ({ spec: { minutes: timer.spec.seconds! / 60 } }),
        },
      },
      v3: {
        spec: z.object({ hours: z.number() }),
        status: z.object({ rang: z.boolean() }),
        convert: {
          toStorage: async (timer) => ({
            spec: { seconds: timer.spec.hours! * 3600 },
            status: timer.status && { rings: Number(timer.status.rang) },
          }),
          fromStorage: async (timer) => ({
            spec: { hours: timer.spec.seconds! / 3600 },
            status: timer.status && { rang: timer.status.rings! > 0 },
          }),
        },
      },
    },
  })

  test('goes through the storage version, and keeps the metadata and an omitted status', async () => {
    const kube = await install(Timer)
    const inV2 = Timer.client(kube, { namespace: 'default', version: 'v2' })
    const metadata = { name: 'a', labels: { team: 'b' }, annotations: { note: 'c' } }
    await inV2.status.update({ ...(await inV2.create({ metadata, spec: { minutes: 30 } })), status: { rings: 2 } })
    const read = (version: keyof typeof Timer.versions) =>
      Timer.client(kube, { namespace: 'default', version }).get('a')
    expect(await read('v1')).toMatchObject({ metadata, spec: { seconds: 1800 }, status: { rings: 2 } })
    expect((await read('v1')).metadata.annotations).toEqual({ note: 'c', unit: 'm' })
    expect(await read('v1beta1')).toMatchObject({ apiVersion: 'example.com/v1beta1', spec: { seconds: 1800 } })
    expect(await read('v3')).toMatchObject({ metadata, spec: { hours: 0.5 }, status: { rang: true } })
  })

  test('fails if a function returns the spec itself', async () => {
    expectWarning(/Cannot convert Timer/)
    const Broken = define({
      storage: 'v1',
      versions: { v1, v2: { ...v1, convert: { ...identity, toStorage: () => ({ seconds: 1 }) } } },
    })
    const timers = Broken.client(await install(Broken), { namespace: 'default', version: 'v2' })
    await expect(timers.create({ metadata: { name: 'a' }, spec: { seconds: 1 } })).rejects.toThrow(
      'toStorage must return { spec, status }',
    )
  })

  test('fails for a version that only a newer CRD has', async () => {
    const request = { uid: 'a', desiredAPIVersion: 'example.com/v4', objects: [{ apiVersion: 'example.com/v1' }] }
    const body = JSON.stringify({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'ConversionReview', request })
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body }
    const response = await Timer.conversionWebhook.fetch(new Request('http://operator.test', init), { onError() {} })
    expect(await response.text()).toContain('example.com/v4 is not among the versions')
  })

  test('is not needed between schemas that differ only in order and descriptions', () => {
    const versions = {
      v1: { spec: z.object({ a: z.int(), description: z.string() }) },
      v2: { spec: z.object({ description: z.string(), a: z.int().describe('A') }) },
    }
    const resource = define({ storage: 'v1', versions })
    expect(resource.conversionWebhook).toBeUndefined()
    expect(resource.crd.spec).not.toHaveProperty('conversion')
  })
})
