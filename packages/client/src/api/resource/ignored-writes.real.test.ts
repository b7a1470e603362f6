// Writes that the server would accept without changing what the caller meant.
import { inspect } from 'node:util'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { crd, deployment } from '../../../../../test/support/objects.ts'
import { type ResourceClient, isApplyError, mayHaveBeenApplied } from '../../index.ts'

const server = startTableServer()
afterAll(() => server.close())

const kube = server.client({ warn: () => {} })
const open = (apiVersion: string, plural: string): ResourceClient =>
  kube.resource(apiVersion, plural, { namespace: 'default' })
const [deployments, secrets, maps] = [open('apps/v1', 'deployments'), open('v1', 'secrets'), open('v1', 'configmaps')]
const MANAGER = { fieldManager: 'test' }
const inPod = (spec: object) => ({ spec: { template: { spec } } })

let count = 0
let name: string
beforeEach(async () => {
  name = `ignored-write-${count++}`
  await deployments.create(deployment(name, 'web:1', {}, { name: 'web', env: [{ name: 'KEY', value: 'hunter2' }] }))
})

const MISPLACED: [string, (options?: { fieldValidation: 'Warn' }) => Promise<unknown>][] = [
  ['scale.patch', (options) => deployments.scale.patch(name, { replicas: 3 } as unknown, 'merge', options)],
  [
    'scale.update',
    (options) => deployments.scale.update({ metadata: { name }, spec: { replicas: 1, size: 3 } as {} }, options),
  ],
  ['a merge patch', (options) => deployments.patch(name, { spec: { image: 'web:2' } }, 'merge', options)],
  ['a strategic patch', (options) => deployments.patch(name, inPod({ image: 'web:2' }), 'strategic', options)],
  ['a patch as text', (options) => deployments.patch(name, '{"image":"$(IMAGE)"}', 'strategic', options)],
  [
    'a JSON patch',
    (options) => deployments.patch(name, [{ op: 'add', path: '/spec/image', value: 'web:2' }], 'json', options),
  ],
]

describe.each(MISPLACED)('a misplaced field in %s', (_, write) => {
  it('is refused, without quoting the object', async () => {
    const error = (await write().catch((thrown) => thrown)) as Error
    expect(error.message).toMatch(/unknown field.*fieldValidation: 'Warn'/s)
    expect(inspect(error, { depth: null }) + JSON.stringify(error)).not.toContain('hunter2')
  })

  it("is dropped with fieldValidation: 'Warn'", async () => {
    expect(await write({ fieldValidation: 'Warn' })).toMatchObject({ metadata: { name } })
  })
})

it.each([
  ['$retainKeys', { volumes: [{ name: 'data', $retainKeys: ['name', 'emptyDir'], emptyDir: {} }] }],
  [
    '$setElementOrder',
    { containers: [{ name: 'new', image: 'a', '$setElementOrder/env': [{ name: 'A' }], env: [{ name: 'A' }] }] },
  ],
  [
    '$patch',
    {
      containers: [
        {
          name: 'web',
          env: [
            { name: 'KEY', $patch: 'delete' },
            { name: 'NONE', $patch: 'delete' },
          ],
        },
      ],
    },
  ],
  [
    '$patch in a new list',
    { volumes: [{ name: 'none', $patch: 'delete' }], nodeSelector: { $patch: 'replace', a: 'b' } },
  ],
])('a strategic patch with %s succeeds', async (_, spec) => {
  expect(await deployments.patch(name, inPod(spec), 'strategic')).toMatchObject({ metadata: { name } })
})

it('a status write keeps the fields that the server knows', async () => {
  const status = { replicas: 1, newerField: true }
  expect(await deployments.status.patch(name, { status })).toMatchObject({ status: { replicas: 1 } })
})

describe('a patch of only the status', () => {
  const status = { replicas: 7 }

  it.each([
    ['merge', { status }],
    ['merge', { metadata: { resourceVersion: undefined }, status }],
    ['strategic', JSON.stringify({ status })],
    ['json', [{ op: 'add', path: '/status/replicas', value: 7 }]],
  ] as const)('is a TypeError as a %s patch (%#), and is not sent once discovery is known', async (type, patch) => {
    const own: ResourceClient = server.client().resource('apps/v1', 'deployments', { namespace: 'default' })
    await expect(own.patch(name, patch, type)).rejects.toThrow('Use status.patch()')
    server.sent.length = 0
    const error = await own.patch(name, patch, type).catch((thrown) => thrown)
    expect(error).toBeInstanceOf(TypeError)
    expect(mayHaveBeenApplied(error)).toBe(false)
    expect(server.sent).toEqual([])
  })

  it('succeeds for a kind without that subresource', async () => {
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
    const definition = crd('Flat', { versions: [{ name: 'v1', storage: true, schema }] })
    await kube.apply([definition, { apiVersion: 'example.com/v1', kind: 'Flat', metadata: { name } }], MANAGER)
    expect(await open('example.com/v1', 'flats').patch(name, { status })).toMatchObject({ status })
  })
})

describe('a body for the status subresource', () => {
  const conditions = [{ type: 'Ready', status: 'True' }]

  it.each([
    ['patch', () => deployments.status.patch(name, { conditions })],
    ['patch of the spec', () => deployments.status.patch(name, { spec: { replicas: 2 } })],
    [
      'JSON patch',
      () => deployments.status.patch(name, [{ op: 'add', path: '/conditions', value: conditions }], 'json'),
    ],
    ['apply', () => deployments.status.apply({ metadata: { name }, conditions } as {}, MANAGER)],
    ['update', () => deployments.status.update({ metadata: { name }, conditions } as {})],
    ['subresource()', () => deployments.subresource('status').patch(name, { conditions })],
  ])('needs a status in a %s', async (_, write) => {
    server.sent.length = 0
    await expect(async () => write()).rejects.toThrow('writes only { status')
    expect(server.sent).toEqual([])
  })

  it('is refused in an update with any other misplaced field, which would erase the status', async () => {
    await deployments.status.patch(name, { status: { replicas: 2 } })
    await expect(deployments.status.update({ metadata: { name }, ready: true } as {})).rejects.toThrow(
      /unknown field.*Move the field into "status"/,
    )
    expect(await deployments.get(name)).toMatchObject({ status: { replicas: 2 } })
  })

  it('may release the status with a whole object', async () => {
    await deployments.status.apply({ metadata: { name }, status: { conditions } } as {}, MANAGER)
    const released = await deployments.status.apply(deployment(name, 'web:1'), MANAGER)
    expect(released).not.toHaveProperty('status.conditions.0')
  })
})

it.each([
  ['patch', () => deployments.patch(name, (() => {}) as {})],
  ['status.patch', () => deployments.status.patch(name, (() => {}) as {})],
  ['scale.patch', () => deployments.scale.patch(name, (() => {}) as {}, 'strategic')],
])('%s refuses a function before sending', async (_, write) => {
  server.sent.length = 0
  await expect(async () => write()).rejects.toThrow(/got a function.*createOrUpdate/)
  expect(server.sent).toEqual([])
})

describe("null in a Secret's stringData", () => {
  beforeEach(async () => void (await secrets.create({ metadata: { name }, stringData: { bob: 'a' } } as {})))

  it.each([undefined, 'merge', 'strategic'] as const)('is refused in a patch of the type %s', async (type) => {
    await expect(secrets.patch(name, { stringData: { bob: null } }, type)).rejects.toThrow('null in "data"')
  })

  it('is refused in a patch as text', async () => {
    await expect(secrets.patch(name, '{"stringData":{"bob":null}}', 'merge')).rejects.toThrow('null in "data"')
  })

  it('is accepted beside null in data, which removes the key', async () => {
    expect(await secrets.patch(name, { stringData: { bob: null }, data: { bob: null } })).not.toHaveProperty('data.bob')
  })
})

describe('kube.apply of a terminating object', () => {
  const finalizers = ['example.com/wait']
  const manifest = (metadata: object = {}) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, ...metadata },
    data: { a: '1' },
  })
  let uid: string | undefined
  beforeEach(async () => {
    uid = (await maps.create(manifest({ finalizers }))).metadata.uid
    await maps.delete(name)
  })

  it('fails', async () => {
    const error = await kube.apply(manifest(), MANAGER).catch((thrown) => thrown)
    expect(isApplyError(error)).toBe(true)
    expect(error.errors).toMatchObject([{ code: 'ERR_OBJECT_DELETED' }])
  })

  it('fails for a Namespace, which has only metadata', async () => {
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, finalizers } }
    await kube.apply(namespace, MANAGER)
    await kube.resource('v1', 'namespaces').delete(name)
    await expect(kube.apply(namespace, MANAGER)).rejects.toThrow('is being deleted')
    const released = await kube.apply({ ...namespace, metadata: { name, finalizers: [] } }, MANAGER)
    expect(released).toHaveLength(1)
  })

  it.each([
    ['a dry run', () => kube.apply(manifest(), { ...MANAGER, dryRun: 'All' })],
    ['a manifest with a uid', () => kube.apply(manifest({ uid }), MANAGER)],
    [
      'a manifest with owners',
      () => kube.apply(manifest({ ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid: '1' }] }), MANAGER),
    ],
    [
      'a manifest with only metadata',
      () => kube.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }, MANAGER),
    ],
  ])('succeeds for %s', async (_, apply) => {
    expect(await apply()).toHaveLength(1)
  })
})
