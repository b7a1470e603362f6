/* oxlint-disable typescript/no-explicit-any -- these calls are mistakes that only JavaScript allows */
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { openResponse, statusResponse, stubClient } from '../../../test/support/stubs/stub-client.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import {
  Informer,
  KubeCache,
  KubeClient,
  deleteManifests,
  diffManifests,
  execInPod,
  matchLabels,
  podLogs,
} from '../../index.ts'
import { connect } from '../../node.ts'
import { crd } from '../../../../../test/support/objects.ts'

const server = startTableServer()
const warn = vi.fn()
const kube: any = server.client({ warn })
const open = (apiVersion: string, plural: string) => kube.resource(apiVersion, plural, { namespace: 'default' })
const [pods, maps, deployments] = [open('v1', 'pods'), open('v1', 'configmaps'), open('apps/v1', 'deployments')]
const widgets = open('explain.example.com/v1', 'widgets')
const name = 'explained'
const body = { metadata: { name } }
const selector: any = { matchLabels: { app: name } }
const operations = [{ op: 'add', path: '/metadata/labels', value: {} }]
const template = (container: object) => ({ metadata: { labels: { app: name } }, spec: { containers: [container] } })
const failureOf = async (call: () => unknown): Promise<any> =>
  (async () => call())().then(
    () => expect.unreachable(),
    (error) => error,
  )

beforeAll(async () => {
  const schema = { openAPIV3Schema: { type: 'object' } }
  await kube.apply(crd('Widget', { group: 'explain.example.com', versions: [{ schema }] }), { fieldManager: 'test' })
  await maps.create(body)
  await widgets.create(body)
  await deployments.create({ ...body, spec: { selector, template: template({ name, image: 'a' }) } })
})
afterAll(() => server.close())

it.each<[string, () => unknown]>([
  ['Pass the name as a string', () => pods.get({ name, namespace: 'default' })],
  ['Pass the name as a string', () => maps.patch({ name, body })],
  ["Pass the object's metadata.name", () => maps.delete(body)],
  ['Pass the object itself', () => maps.update({ name, body })],
  ['Pass the object itself', () => maps.status.update({ name, body })],
  ['Pass the object itself', () => maps.createOrUpdate({ name, body }, () => {})],
  ['Pass the object itself', () => kube.apply({ body }, { fieldManager: 'test' })],
  ['The first argument must be the object', () => maps.create('default', body)],
  ['Call patch(name, patch, type, options)', () => maps.patch(name, {}, { headers: {} })],
  ['Call kube.resource(apiVersion, plural', () => kube.resource('example.com', 'v1', 'widgets')],
  ['Call kube.resource(apiVersion, plural', () => kube.resource({ group: 'example.com' })],
  ['takes the text of a manifest', () => kube.apply('./deploy.yaml', { fieldManager: 'test' })],
  ['takes the text of a manifest', () => kube.apply(['a.yaml', 'b.yaml'], { fieldManager: 'test' })],
  ['takes the text of a manifest', () => kube.apply(new URL('file:///deploy.yaml'), { fieldManager: 'test' })],
  ['did you mean "tailLines"?', () => podLogs(pods, name, { tail: 10 } as never)],
  ['did you mean "container"?', () => podLogs(pods, name, { containerName: 'a' } as never)],
  ['did you mean "labelSelector"?', () => pods.list({ labels: 'a=b' }).all()],
  ['the options are container, previous', () => podLogs(pods, name, { unheardOf: 1 } as never)],
  ['its options are resourceVersion, metadataOnly, ignoreNotFound, signal', () => pods.get(name, { limit: 1 })],
  ['did you mean "takeOver"?', () => kube.apply(body, { fieldManager: 'test', takeover: true })],
  ['prune: { applySet }', () => kube.apply(body, { fieldManager: 'test', applySet: 'a' })],
  ['only kube.apply()', () => maps.apply(body, { fieldManager: 'test', takeOver: true })],
  ['must be a KubeClient', () => deleteManifests(maps, [])],
  ['must be a KubeClient', () => diffManifests([] as never, [], { fieldManager: 'test' })],
  ['call watch() on the resource', () => pods.list({ watch: true }).all()],
  ['Pass the container as an option', () => podLogs(pods, name, 'app' as never)],
  ['Pass the container as an option', () => execInPod(pods, name, 'app' as never, ['ls'] as never)],
  ['makeKubeClient(kubeConfig)', () => new KubeClient({ makeApiClient() {} } as never)],
  ['makeKubeClient(kubeConfig)', () => connect({ makeApiClient() {} } as never)],
  ['use connect()', () => new KubeClient({ server: 'https://kube.test' } as never)],
  ['call .in(namespace)', () => new Informer(pods, { namespace: 'default' } as never)],
  ['option "fieldManager" is required', () => maps.patch(name, body, 'apply')],
  ['Pass only the name', () => pods.get('pod/web')],
  ['Pass only the plural', () => open('v1', 'pods/log')],
  ['Expected an object to write', () => maps.create()],
  ['Call request({ method, path })', () => kube.request('/version')],
  ['omits apiVersion and kind', () => kube.apply({ metadata: { name, uid: 'a' } }, { fieldManager: 'test' })],
  ['matchSelector(', () => pods.deleteCollection({ labelSelector: selector })],
  ['matchSelector(', () => new Informer(pods, { labelSelector: selector })],
  ['matchSelector(', () => new KubeCache().of(pods, { labelSelector: selector })],
  ['matchSelector(', () => matchLabels(selector)],
  ['selects no pods', () => matchLabels(undefined as never)],
])('%$: a TypeError says "%s"', async (remedy, call) => {
  expect(await failureOf(call)).toMatchObject({ name: 'TypeError', message: expect.stringContaining(remedy) })
})

it.each<[number, string, () => unknown]>([
  [400, 'Pass the object itself', () => maps.create({ namespace: 'default', body })],
  [400, 'use kube.apply(objects)', () => maps.create([body])],
  [400, "patch(name, operations, 'json')", () => maps.patch(name, operations)],
  [400, "patch(name, operations, 'json')", () => deployments.scale.patch(name, operations, 'strategic')],
  [400, "patch(name, operations, 'json')", () => widgets.patch(name, operations)],
  [400, "For a partial object, use 'merge'", () => maps.patch(name, {}, 'json')],
  [400, 'A patch is a partial object', () => deployments.scale.patch(name, 3)],
  [415, "do not support the type 'strategic'", () => widgets.patch(name, {}, 'strategic')],
  [422, 'replaces a whole list', () => deployments.patch(name, { spec: { template: template({ name }) } }, 'merge')],
  [422, "Pass dryRun: 'All'", () => maps.update(body, { dryRun: true })],
  [400, '"stringData"', () => open('v1', 'secrets').create({ ...body, data: { password: 'not base64!' } })],
  [400, '"data.b" must be base64', () => open('v1', 'secrets').create({ ...body, data: { a: 'YQ\n==', b: 'YQ' } })],
  [400, '"data.b" must be base64', () => open('v1', 'secrets').create({ ...body, data: { a: null, b: 8080 } })],
  // Such a key may be a line of a private key.
  [400, 'values of "data"', () => open('v1', 'secrets').create({ ...body, data: { ['aB'.repeat(30)]: '=' } })],
  [400, '"binaryData.a" must be base64', () => maps.update({ ...body, binaryData: { a: 'plain text' } })],
  [400, '"data.b" with String()', () => maps.update({ ...body, data: { a: '1', b: true } })],
  [400, '"data.b" must be a string', () => maps.update({ ...body, data: { a: '1', b: {} } })],
  [415, 'The patch is missing', () => maps.patch(name)],
  [422, '"~1"', () => maps.patch(name, [{ op: 'add', path: '/metadata/labels/a.b/c', value: 'd' }], 'json')],
  [422, 'Omit "force"', () => maps.patch(name, {}, 'merge', { force: true })],
  [500, 'was read from a server', async () => maps.create(await maps.get(name))],
  [
    400,
    'was read from a server',
    async () => widgets.apply({ metadata: { name, managedFields: [{ manager: 'a' }] } }, { fieldManager: 'test' }),
  ],
  [400, 'few selectable fields', () => pods.list({ fieldSelector: 'spec.a=b' }).all()],
  [400, 'few selectable fields', () => pods.list({ fieldSelector: 'spec.a=b c,spec.d=e\\, f\\=g' }).all()],
  [400, 'Remove the spaces', () => pods.list({ fieldSelector: 'spec.nodeName = n1' }).all()],
  [400, 'Remove the spaces', () => pods.watch({ fieldSelector: 'spec.nodeName=n1, status.phase=Running' }).next()],
  [400, 'Remove the spaces', () => maps.deleteCollection({ fieldSelector: 'metadata.name = a' })],
  [400, 'Remove the spaces', () => widgets.list({ fieldSelector: ' metadata.name==a' }).all()],
  [400, 'String()', () => maps.update({ ...body, data: { port: 80 } })],
  [500, 'String()', () => maps.apply({ ...body, data: { port: 80 } }, { fieldManager: 'test' })],
  [400, 'few selectable fields', () => deployments.list({ fieldSelector: 'spec.replicas=1' }).all()],
  [422, 'Read the object and update that copy', () => widgets.update(body)],
  [400, '.in(object.metadata.namespace)', () => maps.create({ metadata: { name, namespace: 'kube-system' } })],
  [404, 'metrics-server is installed', () => open('metrics.k8s.io/v1beta1', 'pods').list().all()],
  [400, 'matchSelector(', () => pods.list({ labelSelector: selector }).all()],
  [400, 'matchLabels(', () => pods.watch({ labelSelector: { app: name } }).next()],
  [400, 'matchFields(', () => pods.list({ fieldSelector: { 'spec.nodeName': 'a' } }).all()],
  [404, "kube.resource('apps/v1', 'deployments')", () => kube.kind('v1', 'Deployment')],
  [404, 'Use the kind, "Pod"', () => kube.kind('v1', 'pods')],
  [404, 'Use the plural, "pods"', () => kube.resource('v1', 'Pod').list().all()],
])('%$: a %i says "%s"', async (code, remedy, call) => {
  const error = await failureOf(call)
  expect(error).toMatchObject({ name: 'KubeError', code, message: expect.stringContaining(remedy) })
  expect(error.stack).toContain(remedy)
})

describe.each([
  ['v1', 'deployments', "kube.resource('apps/v1', 'deployments')"],
  ['batch/v1beta1', 'cronjobs', "kube.resource('batch/v1', 'cronjobs')"],
  ['apps/v1', 'deploymnets', 'Did you mean "deployments"?'],
  ['explain.example.com/v1', 'gizmos', 'its CRD is installed'],
  ['missing.example.com/v1', 'services', 'its CRD is installed'],
])('%s %s', (apiVersion, plural, remedy) => {
  it.each(['default', ''])('is a 404 with a remedy in namespace "%s", and a delete warns once', async (namespace) => {
    const warnings = vi.fn()
    const resource = server.client({ warn: warnings }).resource(apiVersion, plural, { namespace })
    const failure = { code: 404, message: expect.stringContaining(remedy) }
    await expect(resource.get(name)).rejects.toMatchObject(failure)
    await expect(resource.list().all()).rejects.toMatchObject(failure)
    await expect(resource.watch().next()).rejects.toMatchObject(failure)
    await expect(resource.create(body)).rejects.toMatchObject(failure)
    await expect(resource.status.patch(name, {})).rejects.toMatchObject(failure)
    expect(warnings).not.toHaveBeenCalled()
    await expect(resource.deleteCollection()).rejects.toMatchObject(failure)
    await expect(resource.delete(name)).rejects.toMatchObject(failure)
    expect(warnings).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(remedy))
  })
})

it('deleting a missing object costs one request and does not warn', async () => {
  warn.mockClear()
  server.sent.length = 0
  await expect(maps.delete('absent')).rejects.toMatchObject({ message: 'configmaps "absent" not found' })
  expect(server.sent).toHaveLength(1)
  expect(warn).not.toHaveBeenCalled()
})

it('does not doubt a built-in resource if discovery fails', async () => {
  const stub = stubClient(({ pathname }) =>
    pathname === '/api/v1' ? statusResponse(403) : new Response('404 page not found', { status: 404 }),
  )
  await expect(stub.kube.resource('v1', 'secrets').delete('a')).rejects.toMatchObject({ code: 404 })
  expect(stub.warnings).toEqual([])
})

it.each([403, 503])('a list keeps its 404 if discovery responds with %i', async (code) => {
  const stub = stubClient(({ pathname }) =>
    pathname.endsWith('/things') ? new Response('404 page not found', { status: 404 }) : statusResponse(code),
  )
  const error = await failureOf(() => stub.kube.resource('example.com/v1', 'things').list().all())
  expect(error).toMatchObject({ code: 404, message: expect.stringContaining('may have no resource "things"') })
  expect(error.message.match(/kubectl api-resources/g)).toHaveLength(1)
})

it.each([
  [{ authorization: 'Bearer s3cret' }, 'rejected the token'],
  [{ authorization: 's3cret' }, '"Bearer TOKEN"'],
  [{}, 'or received none'],
])('a 401 for the headers %j says "%s"', async (headers, remedy) => {
  const stub = stubClient(() => statusResponse(401, { message: 'Unauthorized' }), { headers })
  const error = await failureOf(() => stub.kube.version())
  expect(error).toMatchObject({
    code: 401,
    message: expect.stringContaining(remedy),
    status: { message: 'Unauthorized' },
  })
  expect(error.stack).not.toContain('s3cret')
})

it.each([
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'NODE_EXTRA_CA_CERTS'],
  ['DEPTH_ZERO_SELF_SIGNED_CERT', 'NODE_EXTRA_CA_CERTS'],
  ['CERT_HAS_EXPIRED', 'renew the certificate'],
  ['ERR_TLS_CERT_ALTNAME_INVALID', 'for another host'],
  ['ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED', 'client certificate'],
  ['ERR_SSL_WRONG_VERSION_NUMBER', 'does not use TLS'],
])('fetch\'s own error for %s says "%s"', async (code, remedy) => {
  const failure = new TypeError('fetch failed', { cause: { code } })
  const stub = stubClient(() => Promise.reject(failure))
  await expect(stub.kube.resource('v1', 'pods').list().all()).rejects.toBe(failure)
  expect(failure.message).toContain(remedy)
})

it('a background list in a namespace, which skips discovery, says that the resource may be cluster-scoped', async () => {
  const stub = stubClient(() => new Response('404 page not found', { status: 404 }))
  const widgets = stub.kube.with({ namespace: 'shop' }).resource('example.com/v1', 'widgets')
  await expect(widgets.list({ background: true }).all()).rejects.toThrow("If it is cluster-scoped, call .in('')")
})

it('a list of an unknown resource in all namespaces sends no further request', async () => {
  const stub = stubClient(() => new Response('404 page not found', { status: 404 }))
  await expect(stub.kube.resource('example.com/v1', 'widgets').list().all()).rejects.toThrow('its CRD is installed')
  expect(stub.requests).toHaveLength(1)
})

it.each([[['data:\n  password: aHVudGVyMg==\nkind: Secret\n']], ['PASSWORD=aHVudGVyMg']])(
  'apply() does not quote the contents of a file that it cannot use: %#',
  async (input) => {
    const { message } = await failureOf(() => kube.apply(input, { fieldManager: 'test' }))
    expect(message).toContain('join their texts')
    expect(message).not.toContain('aHVudGVyMg')
  },
)

describe('calls that do nothing', () => {
  const setUp = () => {
    const stub = stubClient((_, request) => openResponse(request))
    return { ...stub, resource: stub.kube.resource('v1', 'pods') as any }
  }

  it.each<[string, (resource: any) => unknown]>([
    ['for await', (resource) => resource.watch({}, () => {})],
    ['for await', (resource) => resource.watch(() => {})],
    ['list().all()', (resource) => resource.list().items],
  ])('%$: a TypeError says "%s"', (remedy, call) => {
    expect(() => call(setUp().resource)).toThrow(remedy)
  })

  it.each(['change', 'ADDED'])('an Informer refuses a listener for "%s"', (event) => {
    const informer = new Informer(setUp().resource)
    expect(() => informer.on(event as never, (() => {}) as never)).toThrow(`never emits "${event}"`)
  })

  it('a listing still has no member "items"', () => {
    expect('items' in setUp().resource.list()).toBe(false)
  })

  it.each([
    [false, [expect.stringContaining('Call start()')]],
    [true, []],
  ])('whenSynced() warns after a second unless start() follows: %s', async (starts, expected) => {
    const { resource, warnings, clock } = setUp()
    const informer = new Informer(resource)
    const synced = informer.whenSynced().catch(() => {})
    if (starts) informer.start()
    await clock.step(1000)
    informer.stop()
    await synced
    expect(warnings).toEqual(expected)
  })
})
