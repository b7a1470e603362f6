import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ResourceClient } from './resource-client.ts'
import { crd } from '../../../../../test/support/objects.ts'

const server = startTableServer()
const API_VERSION = 'subresources.example.com/v1'

function definition(kind: string, subresources: object): KubeObject {
  return crd(kind, { group: 'subresources.example.com', versions: [{ subresources }] })
}

function open(apiVersion: string, plural: string) {
  const warn = vi.fn()
  return { warn, resource: server.client({ warn }).resource(apiVersion, plural, { namespace: 'default' }) }
}

beforeAll(() =>
  server.client().apply([definition('plain', {}), definition('full', { status: {} })], { fieldManager: 'test' }),
)
afterAll(() => server.close())

it.each<[string, (resource: ResourceClient, name: string) => Promise<unknown>]>([
  ['status.get', (resource, name) => resource.status.get(name)],
  ['status.patch', (resource, name) => resource.status.patch(name, { status: { n: 1 } })],
  ['status.update', (resource, name) => resource.status.update({ metadata: { name } })],
  ['status.apply', (resource, name) => resource.status.apply({ metadata: { name } }, { fieldManager: 'test' })],
  ['scale.get', (resource, name) => resource.scale.get(name)],
  ['scale.patch', (resource, name) => resource.scale.patch(name, { spec: { replicas: 1 } })],
  ['scale.update', (resource, name) => resource.scale.update({ metadata: { name }, spec: { replicas: 1 } })],
])('%s names the missing subresource in a 404 and in one warning', async (method, call) => {
  const problem = expect.stringContaining(`has no ${method.split('.')[0]} subresource`)
  for (const { resource, warn } of [open(API_VERSION, 'plains'), open('v1', 'configmaps')]) {
    for (const _ of ['first', 'second']) {
      const { metadata } = await resource.create({ metadata: { generateName: 'a-' } })
      const failure = { code: 404, reason: 'NotFound', message: problem }
      await expect(call(resource, metadata!.name!)).rejects.toMatchObject(failure)
    }
    expect(warn).toHaveBeenCalledExactlyOnceWith(problem)
  }
})

it("keeps the server's error for a missing object, and asks discovery once", async () => {
  const { resource, warn } = open(API_VERSION, 'fulls')
  server.sent.length = 0
  for (const name of ['a', 'b']) {
    const message = `fulls.subresources.example.com "${name}" not found`
    await expect(resource.status.patch(name, {})).rejects.toMatchObject({ message })
  }
  expect(server.sent.filter((request) => request.startsWith('GET'))).toHaveLength(1)
  expect(warn).not.toHaveBeenCalled()
})

it('notices that a CRD has gained the subresource', async () => {
  const resources = [{ name: 'things', kind: 'Thing' }]
  const missing = { message: '"a" not found', details: { name: 'a' } }
  const { kube } = stubClient((_, { method }) =>
    method === 'GET' ? Response.json({ resources }) : statusResponse(404, missing),
  )
  const things = await kube.kind(API_VERSION, 'Thing')
  resources.push({ name: 'things/status', kind: 'Thing' })
  await expect(things.status.patch('a', {})).rejects.toMatchObject({ message: missing.message })
})

it.each([
  ["a stub's bare 404", API_VERSION, {}],
  ['a missing object of a built-in kind', 'apps/v1', { details: { name: 'a' } }],
])('sends no further request after %s', async (_, apiVersion, status) => {
  const { kube, requests } = stubClient(() => statusResponse(404, status))
  await expect(kube.resource(apiVersion, 'things').in('default').status.get('a')).rejects.toMatchObject({ code: 404 })
  expect(requests).toHaveLength(1)
})
