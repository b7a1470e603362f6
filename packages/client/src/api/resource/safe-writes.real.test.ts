import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { deployment } from '../../../../../test/support/objects.ts'
import type { KubeObject, ResourceClient } from '../../index.ts'

const server = startTableServer()
afterAll(() => server.close())

const kube = server.client()
const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
let count = 0
let name: string
beforeEach(() => void (name = `safe-write-${count++}`))

function stubbed(apiVersion: string, plural: string) {
  const { kube: client, requests } = stubClient(() => Response.json({ kind: 'Status' }))
  return { resource: client.resource(apiVersion, plural, { namespace: 'default' }), requests }
}

describe('fieldManager', () => {
  it.each([undefined, {}, { fieldManager: '' }] as never[])(
    'is required in an apply with the options %j',
    async (options) => {
      const { resource, requests } = stubbed('v1', 'pods')
      const pod = { metadata: { name } }
      const message = /"fieldManager" is required.*'freshread'/
      await expect(resource.apply(pod, options)).rejects.toThrow(message)
      await expect(resource.status.apply(pod, options)).rejects.toThrow(message)
      await expect(resource.patch(name, pod, 'apply', options)).rejects.toThrow(message)
      expect(requests).toEqual([])
    },
  )
})

describe('an apply that conflicts with a create', () => {
  const object = () => ({ metadata: { name }, data: { a: '2' } })
  const takeOver = { fieldManager: 'new', takeOverFrom: ['old'] }
  beforeEach(() => maps.create({ metadata: { name }, data: { a: '1', privileged: 'true' } }, { fieldManager: 'old' }))

  it('offers takeOverFrom', async () => {
    await expect(maps.apply(object(), { fieldManager: 'new' })).rejects.toThrow(
      "If that is this program's earlier code, apply the whole object with takeOverFrom: ['old']",
    )
  })

  it('says that other programs may share the default manager', async () => {
    await maps.patch(name, { data: { a: '3' } }, 'merge', { fieldManager: 'freshread' })
    await expect(maps.apply(object(), { fieldManager: 'new' })).rejects.toThrow('removes the fields of them all')
  })

  it('removes the omitted fields with takeOverFrom, also when it is repeated', async () => {
    expect((await maps.apply(object(), takeOver)).data).toEqual({ a: '2' })
    expect(await maps.apply(object(), takeOver)).toMatchObject({ metadata: { managedFields: [{ manager: 'new' }] } })
  })

  it("takes over in the object's namespace, if the client has none", async () => {
    const placed = { ...object(), metadata: { name, namespace: 'default' } }
    expect((await maps.in('').apply(placed, takeOver)).data).toEqual({ a: '2' })
  })

  it('previews a takeover in a dry run', async () => {
    expect((await maps.apply(object(), { ...takeOver, dryRun: 'All' })).data).toEqual({ a: '2' })
    expect((await maps.get(name)).data).toEqual({ a: '1', privileged: 'true' })
  })

  it('still conflicts with a manager that takeOverFrom omits', async () => {
    await maps.patch(name, { data: { a: '3' } }, 'merge', { fieldManager: 'other' })
    await expect(maps.apply(object(), takeOver)).rejects.toMatchObject({ code: 409 })
  })

  it('refuses a takeOverFrom that is not an array', async () => {
    await expect(maps.apply(object(), { ...takeOver, takeOverFrom: 'old' as never })).rejects.toThrow(
      'must be an array',
    )
  })
})

it('a conflict with a subresource does not offer takeOverFrom, which would not resolve it', async () => {
  const deployments = kube.resource('apps/v1', 'deployments', { namespace: 'default' })
  const apply = () => deployments.apply(deployment(name, 'web', { replicas: 1 }), { fieldManager: 'app' })
  await apply()
  await deployments.scale.patch(name, { spec: { replicas: 2 } })
  const error = await apply().catch((thrown: unknown) => thrown)
  expect(String(error)).toContain('force: true')
  expect(String(error)).not.toContain('takeOverFrom')
})

describe('an unknown field', () => {
  const misspelled = (own = name): KubeObject => ({ metadata: { name: own }, datta: { a: '2' } }) as KubeObject
  const untyped: ResourceClient = maps
  beforeEach(() => maps.create({ metadata: { name }, data: { a: '1' } }))

  it.each<[string, (options?: { fieldValidation: 'Ignore' }) => Promise<KubeObject>]>([
    ['create', (options) => untyped.create(misspelled(`${name}-new`), options)],
    ['update', (options) => untyped.update(misspelled(), options)],
    [
      'createOrUpdate of a stored object',
      (options) => untyped.createOrUpdate(misspelled(), () => misspelled(), options),
    ],
    [
      'createOrUpdate of a new object',
      (options) => untyped.createOrUpdate(misspelled(`${name}-new`), () => {}, options),
    ],
  ])('fails %s, unless fieldValidation allows it', async (_, write) => {
    await expect(write()).rejects.toThrow(/unknown field "datta".*fieldValidation: 'Warn'/)
    expect((await maps.get(name)).data).toEqual({ a: '1' })
    expect(await write({ fieldValidation: 'Ignore' })).not.toHaveProperty('datta')
  })

  it('is left to the server in a write of the status', async () => {
    const { resource, requests } = stubbed('v1', 'pods')
    await resource.status.patch(name, { status: {}, ...misspelled() })
    await resource.status.update({ status: {}, ...misspelled() })
    expect(requests.map(({ url }) => new URL(url).search)).toEqual(['', ''])
  })
})

it.each([
  ['batch/v1', 'jobs', undefined, 'Background'],
  ['v1', 'replicationcontrollers', undefined, 'Background'],
  ['batch/v1', 'jobs', 'Orphan', 'Orphan'],
  ['apps/v1', 'deployments', undefined, undefined],
  ['batch.volcano.sh/v1alpha1', 'jobs', undefined, undefined],
] as const)('a deletion of %s %s with the policy %s sends %s', async (apiVersion, plural, propagationPolicy, sent) => {
  const { resource, requests } = stubbed(apiVersion, plural)
  await resource.delete(name, { propagationPolicy } as object)
  await resource.deleteCollection({ propagationPolicy } as object)
  const bodies = (await Promise.all(requests.map((request) => request.json()))) as { propagationPolicy?: string }[]
  expect(bodies.map((body) => body.propagationPolicy)).toEqual([sent, sent])
})
