import { MemoryKV } from '@freshread/core'
import { describe, expect, it, onTestFinished } from 'vitest'
import { ask } from '../../../test/requests.ts'
import { createKubeServer, type AdmissionReview, type KubeServer, type KubeServerOptions } from '../../index.ts'
import { crd as baseCrd } from '../../../../../test/support/objects.ts'

const THINGS = '/apis/example.com/v1/things'
const text = { type: 'string' }

function crd(...fields: string[]) {
  const list = { type: 'array', items: { type: 'object', properties: { name: text } } }
  const properties = { list, ...Object.fromEntries(fields.map((field) => [field, text])) }
  const openAPIV3Schema = { type: 'object', properties: { spec: { type: 'object', properties } } }
  return baseCrd('Thing', { scope: 'Cluster', versions: [{ schema: { openAPIV3Schema } }] })
}

/** Only `v2`, which is not the storage version, has `spec.b`. */
function twoVersions(conversion?: object) {
  const first = crd('a')
  const second = { ...crd('a', 'b').spec.versions[0], name: 'v2', storage: false }
  return { ...first, spec: { ...first.spec, versions: [...first.spec.versions, second], conversion } }
}

function convert({ request, ...review }: AdmissionReview) {
  const { uid, objects, desiredAPIVersion } = request as unknown as {
    uid: string
    objects: object[]
    desiredAPIVersion: string
  }
  const convertedObjects = objects.map((object) => ({ ...object, apiVersion: desiredAPIVersion }))
  return { ...review, response: { uid, convertedObjects, result: { status: 'Success' } } }
}

const configuration = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'MutatingWebhookConfiguration',
  metadata: { name: 'add' },
  webhooks: [
    {
      name: 'add.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { namespace: 'default', name: 'add' } },
      rules: [
        { apiGroups: ['example.com'], apiVersions: ['*'], operations: ['CREATE', 'UPDATE'], resources: ['things'] },
      ],
    },
  ],
}

const spec = { a: 'a', list: [{ name: 'first' }] }
const thing = { apiVersion: 'example.com/v1', kind: 'Thing', metadata: { name: 'x', finalizers: ['a.b/c'] }, spec }

function start(options?: KubeServerOptions) {
  const server = createKubeServer(options)
  onTestFinished(() => server.close())
  return server
}

/** Starts a server whose CRD has `spec.a`, and whose webhook adds the value `added` at `path`. */
async function withWebhook(path: string, options?: KubeServerOptions) {
  const patch = btoa(JSON.stringify([{ op: 'add', path, value: 'added' }]))
  const add = ({ request, ...review }: AdmissionReview): AdmissionReview => ({
    ...review,
    response: { uid: request!.uid, allowed: true, patchType: 'JSONPatch', patch },
  })
  const server = start({ webhooks: { 'default/add': add, 'default/convert': convert as never }, ...options })
  await server.load([crd('a'), configuration])
  return server
}

const create = (server: KubeServer) => ask(server, 'POST', THINGS, thing)
const dumpedSpec = async (server: KubeServer) => (await server.dump('things'))[0]!['spec']

describe('a dump of a custom resource to which a webhook added an unknown field', () => {
  it.each(['/zzz', '/spec/zzz', '/spec/list/0/zzz', '/metadata/zzz'])(
    'loads in strict mode if the webhook added %s',
    async (path) => {
      const server = await withWebhook(path)
      const created = await create(server)
      const [loaded] = await start()
        .load([crd('a'), ...(await server.dump('things'))], { strict: true })
        .then((all) => all.slice(1))
      expect(loaded!['spec']).toEqual(created['spec'])
    },
  )

  it.each<[string, (server: KubeServer) => Promise<unknown>]>([
    ['a create', create],
    ['a load', (server) => server.load(thing)],
    ['an update', (server) => create(server).then(() => ask(server, 'PATCH', `${THINGS}/x`, {}))],
    ['a deletion has begun', (server) => create(server).then(() => ask(server, 'DELETE', `${THINGS}/x`))],
    ['a restart', (server) => create(server).then(() => server.control.restart())],
    ['a change to the CRD', (server) => create(server).then(() => server.load(crd('a', 'b')))],
  ])('omits the unknown field after %s', async (_, act) => {
    const server = await withWebhook('/spec/zzz')
    await act(server)
    expect(await dumpedSpec(server)).toEqual(spec)
  })

  it('omits the unknown field, but keeps a field that was removed from the CRD after the write', async () => {
    const server = await withWebhook('/spec/zzz')
    await create(server)
    await server.load(crd())
    expect(await dumpedSpec(server)).toEqual(spec)
  })

  it('omits a field that the CRD had dropped before the write', async () => {
    const server = await withWebhook('/spec/a')
    await server.load(crd())
    await create(server)
    expect(await dumpedSpec(server)).toEqual({ list: spec.list })
  })

  it("includes the added field once the CRD's schema declares that field", async () => {
    const server = await withWebhook('/spec/zzz')
    await create(server)
    await server.load(crd('a', 'zzz'))
    expect(await dumpedSpec(server)).toEqual({ ...spec, zzz: 'added' })
  })

  it("keeps a field that only the request's API version declares, if a conversion webhook preserved the field", async () => {
    const server = await withWebhook('/spec/zzz')
    const clientConfig = { service: { namespace: 'default', name: 'convert' } }
    await server.load(twoVersions({ strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } }))
    const inV2 = { ...thing, apiVersion: 'example.com/v2', spec: { ...spec, b: 'b' } }
    await ask(server, 'POST', '/apis/example.com/v2/things', inV2)
    expect(await dumpedSpec(server)).toEqual(inV2.spec)
  })

  it('keeps a field that a webhook for another version added', async () => {
    const server = await withWebhook('/spec/b')
    const hook = configuration.webhooks[0]!
    const rules = [{ ...hook.rules[0], apiVersions: ['v2'] }]
    await server.load([twoVersions(), { ...configuration, webhooks: [{ ...hook, rules }] }])
    await create(server)
    expect(await dumpedSpec(server)).toEqual({ ...spec, b: 'added' })
  })

  it('keeps a field that was removed from the CRD, if the object was restored from a snapshot', async () => {
    const server = await withWebhook('/spec/zzz')
    await create(server)
    const snapshot = await server.control.snapshot()
    await server.load(crd())
    await ask(server, 'PATCH', `${THINGS}/x`, {})
    await server.control.restore(snapshot)
    await server.load(crd())
    expect(await dumpedSpec(server)).toEqual(spec)
  })

  it('keeps every field of an object that another server stored', async () => {
    const storage = new MemoryKV()
    const writer = await withWebhook('/spec/zzz', { storage })
    await create(writer)
    await writer.load(crd())
    expect(await dumpedSpec(start({ storage }))).toEqual({ ...spec, zzz: 'added' })
  })
})

it('loading a dumped custom resource with empty managedFields again changes nothing', async () => {
  const server = start()
  await server.load(crd('a'))
  const dumped = { ...thing, metadata: { name: 'x', uid: 'u', managedFields: [] } }
  const [first] = await server.load(dumped)
  const [second] = await server.load(dumped)
  expect(second!.metadata.resourceVersion).toBe(first!.metadata.resourceVersion)
})
