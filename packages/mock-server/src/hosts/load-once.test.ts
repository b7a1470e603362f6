import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { MemoryKV } from '@freshread/core'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { configMap, crd, deployment, pod } from '../../../../test/support/objects.ts'
import { captureWarnings } from '../../test/cluster.ts'
import { jobSpec } from '../../test/workloads.ts'
import { createKubeServer, FakeClock, type KubeServerOptions, type LoadInput } from '../index.ts'
import { loadOnce } from './load-once.ts'

const HOUR = 3_600_000
const WIDGETS = '/apis/example.com/v1/namespaces/default/widgets'
const object = (apiVersion: string, kind: string, name: string, fields: object = {}) => ({
  apiVersion,
  kind,
  metadata: { name },
  ...fields,
})
const size = { type: 'integer', default: 3, 'x-kubernetes-validations': [{ rule: 'self < 10' }] }
const spec = { type: 'object', default: {}, properties: { size } }
const widgetCrd = crd('Widget', {
  versions: [{ schema: { openAPIV3Schema: { type: 'object', properties: { spec } } } }],
})
const widget = (name: string, fields?: object) => object('example.com/v1', 'Widget', name, fields)
const service = (name: string) => object('v1', 'Service', name, { spec: { type: 'NodePort', ports: [{ port: 80 }] } })
const dumpOf = (name: string) => new URL(`../../test/manifests/dump-${name}.yaml`, import.meta.url)

const INPUTS: Record<string, LoadInput> = {
  'a CRD and its objects': [widget('a'), widgetCrd, widget('b', { spec: { size: 1 } })],
  'two CRDs whose names conflict': [widgetCrd, crd('Widget', { plural: 'others' })],
  workloads: [deployment('web'), pod('a'), object('batch/v1', 'Job', 'once', { spec: jobSpec('true') })],
  Services: [service('a'), service('b')],
  'a quota': [object('v1', 'ResourceQuota', 'q', { spec: { hard: { configmaps: '9' } } }), configMap('a')],
  'a missing namespace': configMap('a', { namespace: 'shop' }),
  'a generated name': configMap('', { generateName: 'a-' }),
  'the same object twice': [configMap('a', {}, { key: '1' }), configMap('a', {}, { key: '2' })],
  'an object that the server has already': { ...object('v1', 'Namespace', 'default'), spec: {} },
  'the time of the first load as data': configMap('a', {}, { since: '1970-01-01T00:00:00Z' }),
  ...Object.fromEntries(
    ['1970-01-01T00:00:00.583Z', '1970-01-01T01:00:00+01:00'].map((startTime) => [
      `the time of the first load as ${startTime}`,
      { ...pod('a'), status: { phase: 'Succeeded', startTime } },
    ]),
  ),
  dumps: ['job', 'owners', 'service'].map(dumpOf),
  'an unknown field': { ...configMap('a'), colour: 'red' },
  'a redacted Secret': object('v1', 'Secret', 'a', { data: { password: '***' } }),
}

function start(options: KubeServerOptions = {}) {
  const server = createKubeServer(options)
  onTestFinished(server.close)
  return server
}

async function startLoaded(input: LoadInput, options: KubeServerOptions = {}) {
  const server = start(options)
  await loadOnce(server, input, options)
  return server
}

function post(server: ReturnType<typeof start>, path: string, body: object): Promise<Response> {
  const headers = { 'content-type': 'application/json' }
  return server.fetch(path, { method: 'POST', headers, body: JSON.stringify(body) })
}

function writeManifest(manifest: object): URL {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'freshread-load-'))
  onTestFinished(() => folder.remove())
  writeFileSync(join(folder.path, 'a.json'), JSON.stringify(manifest))
  return pathToFileURL(join(folder.path, 'a.json'))
}

describe.each([false, true])('with cluster: %s', (cluster) => {
  it.each(Object.entries(INPUTS))('a later server has the result of its own load of %s', async (_, input) => {
    const warnings = captureWarnings()
    async function resultOf(load: typeof loadOnce, now: number, seed: number) {
      const options = { cluster, seed, clock: new FakeClock(now) }
      const server = start(options)
      await load(server, input, options)
      if (cluster) await server.cluster.settled()
      const objects = await server.dump()
      await server.close()
      const text = JSON.stringify(objects, (key, value) => (key === 'resourceVersion' ? undefined : value))
      // A server has its own keys.
      const withoutKeys = text.replaceAll(/-----BEGIN.*?-----END/g, '')
      return { objects: JSON.parse(withoutKeys), warnings: warnings.splice(0) }
    }
    await resultOf(loadOnce, 0, 1)

    expect(await resultOf(loadOnce, HOUR, 1)).toEqual(
      await resultOf(async (server) => void (await server.load(input)), HOUR, 1),
    )
  })
})

it('reads a file once, also if each test creates its own URL and options', async () => {
  const file = writeManifest(configMap('first'))
  await startLoaded(file, { emulatedVersion: '1.36' })
  writeFileSync(file, JSON.stringify(configMap('second')))

  const later = await startLoaded([new URL(file)], { emulatedVersion: '1.36' })

  expect(await later.dump('configmaps')).toContainEqual(
    expect.objectContaining({ metadata: expect.objectContaining({ name: 'first' }) }),
  )
})

it('admits an object again for other options', async () => {
  const input = pod('a', { containers: [{ name: 'a', image: 'a', securityContext: { privileged: true } }] })
  await startLoaded(input)

  await expect(startLoaded(input, { allowPrivileged: false })).rejects.toThrow('disallowed by cluster policy')
})

it("stores a CRD's copy without the controller's writes", async () => {
  const input = crd('Gadget')
  const versionOf = async () =>
    Number((await (await startLoaded(input)).dump('customresourcedefinitions'))[0]!.metadata.resourceVersion)

  expect(await versionOf()).toBeGreaterThan(await versionOf())
})

it('ignores a change that a test makes to the input', async () => {
  const input = service('changed')
  await startLoaded(input)
  Object.assign(input.metadata, { labels: { changed: 'true' } })

  const stored = await (await startLoaded(input)).dump('services')

  expect(stored.find(({ metadata }) => metadata.name === 'changed')!.metadata.labels).toBeUndefined()
})

it('gives each copy its own uid, and a Job its own selector', async () => {
  const job = object('batch/v1', 'Job', 'once', { spec: jobSpec('true') })
  const [first] = await (await startLoaded(job)).dump('jobs')

  const [copy] = await (await startLoaded(job)).dump('jobs')

  expect(copy!.metadata.uid).not.toBe(first!.metadata.uid)
  expect(copy).toMatchObject({
    spec: { selector: { matchLabels: { 'batch.kubernetes.io/controller-uid': copy!.metadata.uid } } },
  })
})

it("applies a copied CRD's defaults and rules, whatever an earlier test did to its own", async () => {
  const input = [widgetCrd, widget('a')]
  for (let test = 0; test < 3; test++) {
    const server = await startLoaded(input)
    expect(server.journal.entries()).toEqual([])
    expect(await server.dump('widgets')).toMatchObject([{ metadata: { name: 'a' }, spec: { size: 3 } }])
    expect((await post(server, WIDGETS, widget('large', { spec: { size: 10 } }))).status).toBe(422)

    await server.load([crd('Widget'), widget('a', { spec: { size: 99 } })])
    expect((await post(server, WIDGETS, widget('large', { spec: { size: 10 } }))).status).toBe(201)
  }
})

it.each([
  ['an invalid object', [configMap('a'), configMap('Not_valid')], 'is invalid'],
  ['unreadable text', 'kind: [', 'Nothing was loaded'],
  ['a promise', Promise.resolve('') as object, 'await it'],
  ['a missing file', new URL('missing.yaml', import.meta.url), 'missing.yaml'],
])("rejects %s every time, with load's error", async (_, input, text) => {
  const own = await start()
    .load(input)
    .catch((error) => error)
  expect(own.message).toContain(text)

  for (let test = 0; test < 2; test++) await expect(startLoaded(input)).rejects.toThrow(own.message)
})

it("calls a webhook's handler for each server", async () => {
  const clientConfig = { service: { namespace: 'default', name: 'hooks' } }
  const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }]
  const webhooks = [
    { name: 'check.example.com', clientConfig, rules, sideEffects: 'None', admissionReviewVersions: ['v1'] },
  ]
  const input = [
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'check', { webhooks }),
    configMap('a'),
  ]
  const check = vi.fn(async (request: Request) => {
    const review = await request.json()
    return Response.json({ ...review, response: { uid: review.request.uid, allowed: true } })
  })
  const options = { webhookHandlers: { 'default/hooks': { fetch: check } } }

  await startLoaded(input, options)
  await startLoaded(input, options)

  expect(check).toHaveBeenCalledTimes(2)
})

it('loads again into a custom storage, whose objects can change the result', async () => {
  const input = pod('a')
  await startLoaded(input, { storage: new MemoryKV() })
  const storage = new MemoryKV()
  const limits = [{ type: 'Container', default: { cpu: '2' } }]
  await start({ storage }).load(object('v1', 'LimitRange', 'limits', { spec: { limits } }))

  const server = await startLoaded(input, { storage })

  expect(await server.dump('pods')).toMatchObject([{ spec: { containers: [{ resources: { limits: { cpu: '2' } } }] } }])
})

it.each(['load', 'objects'])('createKubeServer({ %s }) says to call load()', (name) => {
  expect(() => createKubeServer({ [name]: [] })).toThrow('call load() on the server')
})
