// Every method of the resource client, with a wrong or missing namespace, scope or name.
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isNotFound } from '../kube-error.ts'
import type { ResourceClient } from './resource-client.ts'
import { crd } from '../../../../../test/support/objects.ts'

const server = startTableServer()
const kube = server.client()
const API_VERSION = 'scopes.example.com/v1'
const OTHER = 'kube-public'

function definition(kind: string, scope: string): KubeObject {
  const plural = `${kind.toLowerCase()}s`
  const subresources = { status: {}, scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.n' } }
  return crd(kind, { group: 'scopes.example.com', plural, scope, versions: [{ subresources }] })
}

beforeAll(() =>
  kube.apply([definition('Local', 'Namespaced'), definition('Global', 'Cluster')], { fieldManager: 'test' }),
)
afterAll(() => server.close())

type Call = (resource: ResourceClient, object: KubeObject, name: string) => Promise<unknown>
const label = { metadata: { labels: { changed: 'yes' } } }
const labelled = (object: KubeObject): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, ...label.metadata },
})
const scaleOf = ({ metadata: { name, namespace, resourceVersion } = {} }: KubeObject) =>
  ({
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    metadata: { name, namespace, resourceVersion },
    spec: { replicas: 2 },
  }) as KubeObject
const selecting = (name: string) => ({ fieldSelector: `metadata.name=${name}` })

const BY_NAME: Record<string, Call> = {
  get: (resource, _, name) => resource.get(name),
  patch: (resource, _, name) => resource.patch(name, label),
  delete: (resource, _, name) => resource.delete(name),
  'status.get': (resource, _, name) => resource.status.get(name),
  'status.patch': (resource, _, name) => resource.status.patch(name, label),
  'scale.get': (resource, _, name) => resource.scale.get(name),
  'scale.patch': (resource, _, name) => resource.scale.patch(name, { spec: { replicas: 2 } }),
}

const BY_OBJECT: Record<string, Call> = {
  create: (resource, { metadata, ...object }, name) =>
    resource.create({ ...object, metadata: { ...metadata, name: name && `${name}-new`, resourceVersion: '' } }),
  createOrUpdate: (resource, object) => resource.createOrUpdate(object, labelled),
  'createOrUpdate of a new object': (resource, { metadata, ...object }, name) =>
    resource.createOrUpdate(
      { ...object, metadata: { ...metadata, name: name && `${name}-new`, resourceVersion: '' } },
      labelled,
    ),
  update: (resource, object) => resource.update(labelled(object)),
  apply: (resource, object) => resource.apply(labelled(object), { fieldManager: 'test' }),
  'status.update': (resource, object) => resource.status.update(object),
  'status.apply': (resource, object) =>
    resource.status.apply({ ...object, status: {} } as KubeObject, { fieldManager: 'test' }),
  'scale.update': (resource, object) => resource.scale.update(scaleOf(object)),
}

const BY_SELECTOR: Record<string, Call> = {
  list: (resource, _, name) => resource.list(selecting(name)).all(),
  watch: async (resource, _, name) => {
    for await (const { object } of resource.watch(selecting(name))) return object
    return undefined
  },
  deleteCollection: (resource, _, name) => resource.deleteCollection(selecting(name)),
}

const template = { metadata: { labels: { a: 'b' } }, spec: { containers: [{ name: 'c', image: 'i' }] } }
const NAMESPACED = [
  { apiVersion: 'apps/v1', kind: 'Deployment', spec: { replicas: 1, selector: { matchLabels: { a: 'b' } }, template } },
  { apiVersion: API_VERSION, kind: 'Local', spec: { replicas: 1 } },
]
const CLUSTER_SCOPED = [
  { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', lacks: /^(status|scale)/ },
  { apiVersion: 'v1', kind: 'Namespace', lacks: /^(scale|deleteCollection)/ },
  { apiVersion: API_VERSION, kind: 'Global', spec: { replicas: 1 }, lacks: /^$/ },
]

/** Stores an object, and returns what a caller would write back, with `namespace` in its metadata. */
async function store(resource: ResourceClient, { spec }: { spec?: object }, namespace?: string) {
  const stored = await resource.create({ metadata: { generateName: 'a-' }, spec } as KubeObject)
  const { name = '', resourceVersion } = stored.metadata!
  return { stored, name, object: { metadata: { name, namespace, resourceVersion }, spec } as KubeObject }
}

const failureOf = (call: () => Promise<unknown>): Promise<unknown> =>
  Promise.resolve()
    .then(call)
    .then(
      () => expect.unreachable('The call succeeded'),
      (error: unknown) => error,
    )

describe.each(NAMESPACED)('a $kind', (type) => {
  const inDefault = () => kube.kind(type.apiVersion as string, type.kind, { namespace: 'default' })
  const { deleteCollection } = BY_SELECTOR

  it.each(Object.entries({ ...BY_NAME, ...BY_OBJECT, deleteCollection: deleteCollection! }))(
    '%s without a namespace fails, and not as if the object were gone',
    async (_, call) => {
      const resource = await inDefault()
      const { stored, object, name } = await store(resource, type)
      const error = await failureOf(() => call(kube.resource(type.apiVersion, resource.name), object, name))
      expect(String(error)).toContain(`A namespace is required for ${resource.name}`)
      expect(isNotFound(error)).toBe(false)
      expect(await resource.get(name)).toEqual(stored)
    },
  )

  it.each(Object.entries(BY_OBJECT))('%s refuses an object from another namespace', async (_, call) => {
    const resource = await inDefault()
    const { stored, object, name } = await store(resource, type, OTHER)
    await expect(call(resource, object, name)).rejects.toMatchObject({ code: 400, reason: 'BadRequest' })
    expect(await resource.get(name)).toEqual(stored)
  })

  it.each(Object.entries(BY_OBJECT))("%s for all namespaces uses the object's", async (_, call) => {
    const resource = await inDefault()
    const { object, name } = await store(resource.in(OTHER), type, OTHER)
    expect(await call(resource.in(''), object, name)).toMatchObject({ metadata: { namespace: OTHER } })
  })

  it.each([{ name: 'other' }, { namespace: OTHER }])('a patch or mutate cannot move it to %j', async (metadata) => {
    const resource = await inDefault()
    const { stored, object, name } = await store(resource, type)
    const moved = { ...stored, metadata: { ...stored.metadata, ...metadata } }
    await expect(resource.patch(name, { metadata })).rejects.toMatchObject({ code: 400 })
    await expect(resource.createOrUpdate(object, () => moved)).rejects.toThrow(/must keep|does not match/)
    expect(await resource.get(name)).toEqual(stored)
  })

  it.each(Object.entries(BY_NAME))('%s of a missing object is NotFound', async (_, call) => {
    const resource = await inDefault()
    expect(isNotFound(await failureOf(() => call(resource, {}, 'missing')))).toBe(true)
  })

  it.each(Object.entries({ ...BY_NAME, ...BY_OBJECT }))('%s refuses a missing name, and a path', async (_, call) => {
    const resource = await inDefault()
    for (const name of ['', undefined as never, `${OTHER}/a`]) {
      const object = { metadata: { name }, spec: type.spec }
      const error = await failureOf(() => call(resource, object, name))
      expect(String(error)).toContain('name')
      expect(isNotFound(error)).toBe(false)
    }
  })

  it.each(Object.entries({ ...BY_NAME, ...BY_OBJECT, ...BY_SELECTOR }))(
    '%s returns objects with their type',
    async (_, call) => {
      const resource = kube.resource(type.apiVersion, (await inDefault()).name, { namespace: 'default' })
      const { object, name } = await store(resource, type)
      const result = (await call(resource, object, name)) as KubeObject & { items?: KubeObject[] }
      const typed = { apiVersion: expect.any(String), kind: expect.any(String) }
      expect(result).toMatchObject({ ...typed, ...(result.items && { items: [{ ...typed, kind: type.kind }] }) })
    },
  )
})

describe.each(CLUSTER_SCOPED)('a $kind', (type) => {
  const byKind = () => kube.kind(type.apiVersion as string, type.kind, { namespace: 'default' })
  const supported = (calls: Record<string, Call>) => Object.entries(calls).filter(([name]) => !type.lacks.test(name))

  it.each(supported(BY_OBJECT))('%s through kind() ignores metadata.namespace', async (_, call) => {
    const resource = await byKind()
    const { object, name } = await store(resource, type, OTHER)
    server.sent.length = 0
    expect(await call(resource, object, name)).not.toHaveProperty('metadata.namespace')
    expect(server.sent.join()).not.toContain(OTHER)
  })

  it.each(supported(BY_OBJECT))('%s through resource() ignores metadata.namespace', async (_, call) => {
    const resource = kube.resource(type.apiVersion, (await byKind()).name)
    const { object, name } = await store(resource, type, OTHER)
    expect(await call(resource, object, name)).not.toHaveProperty('metadata.namespace')
  })

  it.each(supported({ ...BY_NAME, ...BY_OBJECT, ...BY_SELECTOR }))(
    '%s in a namespace fails, and not as if the object were gone',
    async (_, call) => {
      const resource = await byKind()
      const { stored, object, name } = await store(resource, type)
      const error = await failureOf(() => call(resource.in('default'), object, name))
      expect(String(error)).toContain(`${resource.name} is cluster-scoped: omit the namespace "default"`)
      expect(isNotFound(error)).toBe(false)
      expect(await resource.get(name)).toEqual(stored)
    },
  )
})

it.each(['secret', 'Secret', 'Secrets'])(
  'the plural "%s" fails, and not as if the object were gone',
  async (plural) => {
    const error = await failureOf(() => kube.resource('v1', plural, { namespace: 'default' }).delete('a'))
    expect(String(error)).toContain('use the plural, "secrets"')
    expect(isNotFound(error)).toBe(false)
  },
)

it.each(Object.entries(BY_OBJECT).filter(([name]) => name !== 'scale.update'))(
  '%s refuses an object of another kind',
  async (_, call) => {
    const resource = await kube.kind('apps/v1', 'Deployment', { namespace: 'default' })
    const { stored, object, name } = await store(resource, NAMESPACED[0]!)
    for (const type of [NAMESPACED[1]!, { apiVersion: 'apps/v1', kind: 'StatefulSet' }]) {
      const error = await failureOf(() =>
        call(resource, { ...object, apiVersion: type.apiVersion, kind: type.kind }, name),
      )
      expect(error).toMatchObject({ code: 400 })
    }
    expect(await resource.get(name)).toEqual(stored)
  },
)

it.each<[string, Call]>([
  ['update', (resource, object) => resource.update({ ...object, status: { replicas: 7 } } as KubeObject)],
  ['patch', (resource, _, name) => resource.patch(name, { spec: { replicas: 7 }, status: { replicas: 7 } })],
  [
    'a JSON patch',
    (resource, _, name) =>
      resource.patch(
        name,
        ['spec', 'status'].map((part) => ({ op: 'add', path: `/${part}/replicas`, value: 7 })),
        'json',
      ),
  ],
  [
    'apply',
    (resource, _, name) =>
      resource.apply({ metadata: { name }, status: { replicas: 7 } } as KubeObject, { fieldManager: 'test' }),
  ],
  [
    'create',
    async (resource, object, name) => {
      await resource.delete(name)
      return resource.create({ ...object, metadata: { name }, status: { replicas: 7 } } as KubeObject)
    },
  ],
])('%s warns if the server ignores its status', async (_, call) => {
  const warn = vi.fn()
  const resource = await server.client({ warn }).kind('apps/v1', 'Deployment', { namespace: 'default' })
  const { object, name } = await store(resource, NAMESPACED[0]!)
  await call(resource, object, name)
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(`ignored the status of deployments "${name}"`))
})

it.each([
  [1, 'Service', { spec: { ports: [{ port: 80 }] }, status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }] } } }],
  [0, 'Service', { spec: { ports: [{ port: 80 }] }, status: { loadBalancer: {}, conditions: [] } }],
  [0, 'Node', { status: { capacity: { cpu: '1' } } }],
])('create gives %i warnings for the status of a %s with %j', async (count, kind, fields) => {
  const warn = vi.fn()
  const resource = await server.client({ warn }).kind('v1', kind, { namespace: 'default' })
  await resource.create({ metadata: { generateName: 'a-' }, ...fields })
  expect(warn).toHaveBeenCalledTimes(count)
})

it("create does not warn of a review's status, which the server fills in", async () => {
  const warn = vi.fn()
  const reviews = server.client({ warn }).resource('authorization.k8s.io/v1', 'selfsubjectaccessreviews')
  await reviews.create({ spec: { resourceAttributes: { verb: 'get', resource: 'pods' } }, status: { allowed: false } })
  expect(warn).not.toHaveBeenCalled()
})

it("sends no further request after a stub's bare 404", async () => {
  const stub = stubClient(() => new Response(null, { status: 404 }))
  await expect(stub.kube.resource('v1', 'pods', { namespace: 'default' }).get('a')).rejects.toMatchObject({ code: 404 })
  expect(stub.requests).toHaveLength(1)
})

it.each(['', 'default'])(
  'an object of a CRD that is not installed is NotFound in namespace "%s"',
  async (namespace) => {
    const missing = server.client({ warn: vi.fn() }).resource('missing.example.com/v1', 'things', { namespace })
    expect(isNotFound(await failureOf(() => missing.delete('a')))).toBe(true)
  },
)

it('the error for a Lease time names microTime', async () => {
  const leases = kube.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const { metadata } = await leases.create({ metadata: { generateName: 'a-' } })
  const name = metadata!.name!
  const lease = { metadata: { name }, spec: { renewTime: new Date(0).toISOString() } }
  await expect(leases.create(lease)).rejects.toThrow('microTime(date)')
  await expect(leases.update(lease)).rejects.toThrow('microTime(date)')
  await expect(leases.patch(name, lease)).rejects.toThrow('microTime(date)')
  await expect(leases.apply(lease, { fieldManager: 'test' })).rejects.toThrow('microTime(date)')
})
