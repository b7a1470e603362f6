/* oxlint-disable typescript/no-explicit-any -- client-node's models do not have the types of the API's objects */
import { afterAll, expect, it, vi } from 'vitest'
import { stubClient } from '../../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { parseJson } from '../../protocol/json.ts'

const server = startTableServer()
afterAll(() => server.close())

const TYPE = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy' }
const peers = (app: string) => [{ podSelector: { matchLabels: { app } } }]
const policy = (name: string, rule: object): any => ({ metadata: { name }, spec: { podSelector: {}, ingress: [rule] } })

function open() {
  const warn = vi.fn()
  const kube = server.client({ warn })
  const policies = kube.resource('networking.k8s.io/v1', 'networkpolicies', { namespace: 'default' })
  return { kube, warn, policies, storedRule: async (name: string) => (await policies.get(name)).spec!.ingress![0] }
}

async function sentText(path: string, body: unknown): Promise<string> {
  const { kube, requests } = stubClient(() => Response.json({}))
  await kube.request({ method: 'POST', path, body })
  return requests[0]!.text()
}

const CRDS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
const crd = (openAPIV3Schema: unknown) => ({ spec: { versions: [{ schema: { openAPIV3Schema } }] } })

it.each<[string, (object: any) => any]>([
  ['object', (object) => ({ ...TYPE, ...object })],
  ['array', (object) => [{ ...TYPE, ...object }]],
  ['list', (object) => ({ ...TYPE, kind: 'NetworkPolicyList', metadata: { _continue: '' }, items: [object] })],
])('kube.apply() stores the _from of an %s', async (name, wrap) => {
  const { kube, storedRule } = open()
  await kube.apply(wrap(policy(name, { _from: peers('web') })), { fieldManager: 'test' })
  expect(await storedRule(name)).toEqual({ from: peers('web') })
})

it.each([
  ['a-rule', { op: 'replace', path: '/spec/ingress/0', value: { _from: peers('new') } }],
  ['a-list', { op: 'add', path: '/spec/ingress', value: [{ _from: peers('new') }] }],
  ['a-pointer', { op: 'replace', path: '/spec/ingress/0/_from/0/podSelector/matchLabels/app', value: 'new' }],
  ['a-source', { op: 'copy', from: '/spec/ingress/1/_from', path: '/spec/ingress/0/_from' }],
])('a JSON patch converts %s', async (name, operation) => {
  const { policies, storedRule } = open()
  const object = policy(name, { from: peers('old') })
  object.spec.ingress.push({ from: peers('new') })
  await policies.create(object)
  await policies.patch(name, [Object.freeze(operation)], 'json')
  expect(await storedRule(name)).toEqual({ from: peers('new') })
})

it('createOrUpdate does not write an unchanged object again', async () => {
  const limits = server.client().resource('v1', 'limitranges', { namespace: 'default' })
  const spec = { limits: [{ type: 'Container', _default: { cpu: '1' }, defaultRequest: { cpu: '1' } }] }
  const write = () => limits.createOrUpdate({ metadata: { name: 'same' } }, (object: any) => ({ ...object, spec }))
  expect((await write()).spec!.limits![0]!.default).toEqual({ cpu: '1' })
  server.sent.length = 0
  await write()
  expect(server.sent).toEqual(['GET /api/v1/namespaces/default/limitranges/same'])
})

it('in createOrUpdate, a _from that mutate adds replaces the stored from', async () => {
  const { policies, storedRule, warn } = open()
  for (const app of ['first', 'second']) {
    await policies.createOrUpdate(policy('edited', { _from: [] }), (object: any) => {
      object.spec.ingress[0]._from = peers(app)
    })
    expect(await storedRule('edited')).toEqual({ from: peers(app) })
  }
  expect(warn).not.toHaveBeenCalled()
})

it.each([
  ['equal', { from: peers('web'), _from: peers('web') }],
  ['no-from', { _from: peers('web'), from: undefined }],
  ['empty-from', { _from: peers('web'), from: [] }],
  ['null-from', { _from: peers('web'), from: null }],
  ['no-alias', { from: peers('web'), _from: undefined }],
])('both names are no conflict: %s', async (name, rule) => {
  const { policies, storedRule, warn } = open()
  await policies.create(policy(name, rule), { fieldValidation: 'Strict' })
  expect(await storedRule(name)).toEqual({ from: peers('web') })
  expect(warn).not.toHaveBeenCalled()
})

it("with different values, the API's name is stored and the client warns once", async () => {
  const { policies, storedRule, warn } = open()
  for (const name of ['both-1', 'both-2']) {
    await policies.create(policy(name, { _from: peers('a'), from: peers('b') }), { fieldValidation: 'Ignore' })
    expect(await storedRule(name)).toEqual({ from: peers('b') })
  }
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('set that field, and remove "_from"'))
})

it('a plain Date is stored in a MicroTime field', async () => {
  const leases = server.client().resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const lease = { metadata: { name: 'dated' }, spec: { renewTime: new Date(1500) } }
  expect((await leases.create(lease)).spec!.renewTime).toBe('1970-01-01T00:00:01.500000Z')
  const patch = [{ op: 'replace', path: '/spec/renewTime', value: new Date(2500) }]
  expect((await leases.patch('dated', patch, 'json')).spec!.renewTime).toBe('1970-01-01T00:00:02.500000Z')
})

it('in createOrUpdate, that also holds for a rule that has moved', async () => {
  const { policies, storedRule } = open()
  const object = policy('moved', { from: peers('a') })
  object.spec.ingress.push({ from: peers('b') })
  await policies.create(object)
  await policies.createOrUpdate(object, ({ spec }: any) => {
    spec.ingress.shift()
    spec.ingress[0]._from = peers('c')
  })
  expect(await storedRule('moved')).toEqual({ from: peers('c') })
})

it('an operation keeps its toJSON()', async () => {
  class Operation {
    toJSON() {
      return { op: 'remove', path: '/a' }
    }
  }
  expect(await sentText(CRDS, [new Operation()])).toBe('[{"op":"remove","path":"/a"}]')
})

it('a custom resource with a built-in plural is sent as written', async () => {
  const object = policy('a', { _from: [] })
  expect(await sentText('/apis/projectcalico.org/v3/networkpolicies', object)).toBe(JSON.stringify(object))
})

it('keeps large integers, and properties named like members of Object', async () => {
  const schema =
    '{"maximum":9007199254740993,"_enum":[1],"properties":{"__proto__":{"_enum":[2]},"toJSON":{"_enum":[3]}}}'
  expect(await sentText(CRDS, crd(parseJson(schema)))).toContain(schema.replaceAll('_enum', 'enum'))
})

it('converts a schema that is deeper than the stack', async () => {
  let schema: object = { _default: 1 }
  for (let depth = 0; depth < 9000; depth++) schema = { not: schema }
  expect(await sentText(CRDS, crd(schema))).toContain('{"default":1}')
})

it('a schema that contains itself is still refused', async () => {
  const schema: any = { _default: 1 }
  schema.not = schema
  await expect(sentText(CRDS, crd(schema))).rejects.toThrow('circular')
})
