import { afterAll, beforeAll, expect, it } from 'vitest'
import { crd } from '../../../../../test/support/objects.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import type { ResourceClient } from './resource-client.ts'

const server = startTableServer()
const kube = server.client({ warn: () => {} })
const GROUP = 'ignore.example.com'
const IGNORE = { ignoreNotFound: true } as const
const namespace = 'default'
const configMaps = kube.resource('v1', 'configmaps', { namespace })
const plains = kube.resource(`${GROUP}/v1`, 'plains', { namespace })

async function createIn(resource: Pick<ResourceClient, 'create'>): Promise<string> {
  return (await resource.create({ metadata: { generateName: 'ignore-' } })).metadata!.name!
}

beforeAll(() => kube.apply(crd('plain', { group: GROUP }), { fieldManager: 'test' }))
afterAll(() => server.close())

it.each([{}, IGNORE])('delete with %j honours an inherited dryRun', async (own) => {
  const name = await createIn(configMaps)
  await configMaps.delete(name, Object.assign(Object.create({ dryRun: 'All' }), own))
  expect(await configMaps.get(name, IGNORE)).toBeDefined()
})

for (const verb of ['get', 'delete'] as const) {
  const call = (resource: ResourceClient, name = 'absent'): Promise<unknown> =>
    verb === 'get' ? resource.get(name, IGNORE) : resource.delete(name, IGNORE)

  it.each([
    ['built-in object', 'v1', 'configmaps', namespace],
    ['custom object', `${GROUP}/v1`, 'plains', namespace],
    ['cluster-scoped object', 'v1', 'namespaces', ''],
    ['object in a missing namespace', 'v1', 'configmaps', 'absent-namespace'],
  ])(`${verb} with ignoreNotFound resolves to undefined for a missing %s`, async (_, apiVersion, plural, scope) => {
    expect(await call(kube.resource(apiVersion, plural).in(scope))).toBeUndefined()
  })

  it.each([
    ['a misspelt plural', 'v1', 'configmapz', namespace, 404],
    ['an unknown resource of a served group', `${GROUP}/v1`, 'others', namespace, 404],
    ['an unknown version', `${GROUP}/v2`, 'plains', namespace, 404],
    ['an unknown group', 'absent.example.com/v1', 'plains', '', 404],
    ['a kind in place of the plural', 'v1', 'ConfigMap', namespace, 400],
    ['a namespace for a cluster-scoped resource', 'v1', 'nodes', namespace, 400],
    ['a built-in resource without its namespace', 'v1', 'configmaps', '', verb === 'get' ? 400 : expect.any(Number)],
    ['a custom resource without its namespace', `${GROUP}/v1`, 'plains', '', expect.any(Number)],
  ])(`${verb} with ignoreNotFound throws for %s`, async (_, apiVersion, plural, scope, code) => {
    await expect(call(kube.resource(apiVersion, plural).in(scope))).rejects.toMatchObject({ code })
  })

  it.each([
    ["a gateway's page", () => new Response('<h1>Not Found</h1>', { status: 404 })],
    [
      'an unknown cluster',
      () => statusResponse(404, { reason: 'NotFound', details: { name: 'c1', kind: 'clusters' } }),
    ],
    ['a 403', () => statusResponse(403, { reason: 'Forbidden', details: { name: 'absent' } })],
  ])(`${verb} with ignoreNotFound throws for %s`, async (_, respond) => {
    const pods = stubClient(respond).kube.resource('v1', 'pods', { namespace })
    await expect(call(pods)).rejects.toMatchObject({ code: respond().status })
  })

  it(`${verb} with ignoreNotFound accepts a NotFound that names no object`, async () => {
    const stub = stubClient(() => statusResponse(404, { reason: 'NotFound', message: 'no such metric' }))
    expect(await call(stub.kube.resource('v1', 'pods', { namespace }))).toBeUndefined()
  })

  it(`${verb} with ignoreNotFound returns the result for an existing object`, async () => {
    const name = await createIn(configMaps)
    expect(await call(configMaps, name)).toMatchObject(verb === 'get' ? { metadata: { name } } : { details: { name } })
  })
}

it('throws the 404 with ignoreNotFound: false', async () => {
  await expect(configMaps.get('absent', { ignoreNotFound: false })).rejects.toMatchObject({ code: 404 })
  await expect(configMaps.delete('absent', { ignoreNotFound: false })).rejects.toMatchObject({ code: 404 })
})

it("lets a cached read see the session's create and delete", async () => {
  const name = await createIn(configMaps)
  const cached = { ...IGNORE, resourceVersion: '0' }
  expect(await configMaps.get(name, cached)).toBeDefined()
  await configMaps.delete(name)
  expect(await configMaps.get(name, cached)).toBeUndefined()
})

it('throws for a failed precondition, and ignores the precondition of a missing object', async () => {
  const options = { ...IGNORE, preconditions: { uid: 'another' } }
  await expect(configMaps.delete(await createIn(configMaps), options)).rejects.toMatchObject({ code: 409 })
  expect(await configMaps.delete('absent', options)).toBeUndefined()
})

it("ignores a subresource's missing object", async () => {
  expect(await kube.resource('apps/v1', 'deployments', { namespace }).scale.get('absent', IGNORE)).toBeUndefined()
})

it.each([
  ['built-in', configMaps],
  ['custom', plains],
])('throws for a subresource that a %s resource lacks', async (_, resource) => {
  await expect(resource.status.get(await createIn(resource), IGNORE)).rejects.toThrow('has no status subresource')
})

it('rejects a value that is not a boolean', async () => {
  await expect(configMaps.delete('absent', { ignoreNotFound: 'false' as never })).rejects.toThrow(
    '"ignoreNotFound" must be',
  )
})

it('names the methods that accept ignoreNotFound', async () => {
  await expect(configMaps.patch('absent', {}, 'merge', IGNORE as object)).rejects.toThrow('get() and delete()')
})
