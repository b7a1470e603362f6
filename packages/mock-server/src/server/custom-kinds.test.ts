import { FakeClock } from '@freshread/core/testing'
import { expect, it, onTestFinished } from 'vitest'
import { expectWarning } from '../../../../test/setup/warnings.ts'
import { ask } from '../../test/requests.ts'
import { failureReport } from '../hosts/failure-report.ts'
import { createKubeServer, type KubeServerOptions } from './kube-server.ts'

const TASK = { apiVersion: 'tekton.dev/v1', kind: 'Task' }
const TASKS = '/apis/tekton.dev/v1/namespaces/default/tasks'
const CRD = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions/tasks.tekton.dev'
const task = { ...TASK, metadata: { name: 'a' }, spec: { any: [{ field: 1 }] }, status: { done: true } }

function start(options: KubeServerOptions = {}) {
  const server = createKubeServer({ clock: new FakeClock(), customKinds: [TASK], ...options })
  onTestFinished(() => server.close())
  return server
}

it.each([{}, { coldCaches: true }, { cluster: true }])(
  'keeps unknown fields and serves the status (%j)',
  async (options) => {
    const server = start(options)
    await server.load(task)
    expect(await (await server.fetch(`${TASKS}/a/status`)).json()).toMatchObject(task)
  },
)

it.each([
  { status: true, patched: { done: true }, subresourceCode: 200 },
  { status: false, patched: { done: false }, subresourceCode: 404 },
])(
  'with the option status: $status, patching the main resource results in the status $patched',
  async ({ status, patched, subresourceCode }) => {
    const server = start({ customKinds: [{ ...TASK, status }] })
    await server.load(task)
    expect((await ask(server, 'PATCH', `${TASKS}/a`, { status: { done: false } }))['status']).toEqual(patched)
    expect((await server.fetch(`${TASKS}/a/status`)).status).toBe(subresourceCode)
  },
)

it('status: false removes the status subresource only from the version that sets it', async () => {
  const server = start({ customKinds: [TASK, { ...TASK, apiVersion: 'tekton.dev/v2', status: false }] })
  await server.load(task)
  expect((await server.fetch(`${TASKS}/a/status`)).status).toBe(200)
  expect((await server.fetch(`${TASKS.replace('v1', 'v2')}/a/status`)).status).toBe(404)
})

it.each([
  { kind: 'PodMetrics', plural: 'pods', namespaced: true },
  { kind: 'NodeMetrics', plural: 'nodes', namespaced: false },
])('loads $kind objects if customKinds declares the kind', async (names) => {
  const apiVersion = 'metrics.k8s.io/v1beta1'
  const server = start({ customKinds: [{ apiVersion, ...names }] })
  const metrics = { apiVersion, kind: names.kind, metadata: { name: 'a' }, window: '30s' }
  await server.load(metrics)
  expect(await ask(server, 'GET', `/apis/${apiVersion}/${names.plural}`)).toMatchObject({ items: [metrics] })
})

it.each([
  ['PodMetrics', "add plural: 'pods'"],
  ['NodeMetrics', "add plural: 'nodes', namespaced: false"],
])('warns if %s is declared without a plural, and serves it under the default plural', async (kind, remedy) => {
  expectWarning(remedy)
  const server = start({ customKinds: [{ apiVersion: 'metrics.k8s.io/v1beta1', kind }] })
  expect((await server.fetch(`/apis/metrics.k8s.io/v1beta1/${kind.toLowerCase()}es`)).status).toBe(200)
})

it('load() skips undeclared PodMetrics with a warning that suggests customKinds', async () => {
  expectWarning(/skipped: clusters do not store this kind.*customKinds/)
  const metrics = { apiVersion: 'metrics.k8s.io/v1beta1', kind: 'PodMetrics', metadata: { name: 'a' } }
  expect(await start().load(metrics)).toEqual([])
})

it('load() skips a metrics object that has no name, even if customKinds declares its kind', async () => {
  expectWarning(/skipped: clusters do not store this kind$/)
  const entry = { apiVersion: 'custom.metrics.k8s.io/v1beta2', kind: 'MetricValue' }
  expect(await start({ customKinds: [entry] }).load({ ...entry, metadata: {} })).toEqual([])
})

it('reset() keeps the kind and removes its objects', async () => {
  const server = start()
  await server.load(task)
  await server.reset()
  expect(await (await server.fetch(TASKS)).json()).toMatchObject({ kind: 'TaskList', items: [] })
})

it('a deleted CRD from customKinds is recreated by reset(), but not by restart()', async () => {
  const clock = new FakeClock()
  const server = start({ clock })
  await server.fetch(CRD, { method: 'DELETE' })
  await clock.step(1000)
  await server.control.restart()
  expect((await server.fetch(`/_freshread/replica${TASKS}`)).status).toBe(404)
  await server.reset()
  expect((await server.fetch(TASKS)).status).toBe(200)
})

it('serves an object in every listed version', async () => {
  const server = start({ customKinds: [TASK, { ...TASK, apiVersion: 'tekton.dev/v1beta1' }] })
  await server.load({ ...task, apiVersion: 'tekton.dev/v1beta1' })
  expect(await (await server.fetch(`${TASKS}/a`)).json()).toMatchObject(task)
})

it.each([
  ['Gateway', 'gateways'],
  ['GatewayClass', 'gatewayclasses'],
  ['BackendTLSPolicy', 'backendtlspolicies'],
  ['Mesh', 'meshes'],
])('the CRD of %s is a valid manifest named %s, even in a protected group', async (kind, plural) => {
  const server = start({ customKinds: [{ apiVersion: 'gateway.networking.k8s.io/v1', kind }] })
  const [crd] = await server.dump('customresourcedefinitions')
  const metadata = { name: `${plural}.gateway.networking.k8s.io`, annotations: crd!.metadata.annotations! }
  const [created] = await start().load({ ...crd, metadata })
  expect(created!['spec']).toEqual(crd!['spec'])
})

it('a loaded CRD replaces the CRD that customKinds generated', async () => {
  const server = start()
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }]
  const crd = await (await server.fetch(CRD)).json()
  await server.load({ ...crd, metadata: { name: crd.metadata.name }, spec: { ...crd.spec, versions } })
  await expect(server.load(task, { strict: true })).rejects.toThrow('unknown field')
})

it.each([
  [TASK, 'customKinds must be a list'],
  [['Task'], 'customKinds[0] must be an object'],
  [[{ ...TASK, scope: 'Cluster' }], 'customKinds[0]: unknown option "scope"'],
  [[{ ...TASK, status: 'no' }], 'customKinds[0].status must be'],
  [[{ kind: 'Task' }], 'apiVersion must be a domain and a version'],
  [[{ ...TASK, apiVersion: 'tekton.dev' }], 'apiVersion must be a domain and a version'],
  [[{ apiVersion: 'tekton.dev/v1' }], 'kind must be a name'],
  [[{ ...TASK, plural: 'Tasks' }], 'plural must be a lowercase name'],
  [[true, false].map((namespaced) => ({ ...TASK, namespaced })), 'namespaced must be the same in all versions'],
  [[true, false].map((status) => ({ ...TASK, status })), 'status must be the same in all entries of version v1'],
  [[TASK, { ...TASK, kind: 'Run', plural: 'tasks' }], 'Task is already served as tasks.tekton.dev'],
  [[{ apiVersion: 'networking.k8s.io/v1', kind: 'Ingress' }], 'Ingress is already served'],
])('rejects the invalid customKinds value %j', (customKinds, message) => {
  expect(() => start({ customKinds } as never)).toThrow(message)
})

it.each([
  { apiVersion: 'tekton.dev/v1', kind: 'Run' },
  { apiVersion: 'tekton.dev/v2', kind: 'Task' },
  { apiVersion: 'serving.knative.dev/v1', kind: 'Service' },
])('a load error for the unknown $kind of $apiVersion suggests customKinds', async ({ apiVersion, kind }) => {
  await expect(start().load({ ...task, apiVersion, kind })).rejects.toThrow(
    `add { apiVersion: '${apiVersion}', kind: '${kind}' } to the option customKinds`,
  )
})

it.each([
  '/apis/a.dev',
  '/apis/a.dev/v1',
  '/apis/a.dev/v1/mice',
  '/apis/tekton.dev/v2/tasks',
  '/apis/tekton.dev/v1/runs',
])('after a request for %s, the failure report suggests customKinds but the response does not', async (path) => {
  const server = start()
  expect(await (await server.fetch(path)).text()).not.toContain('customKinds')
  expect(failureReport(server)).toContain('customKinds')
})

it.each([`${TASKS}/missing`, '/apis/networking.k8s.io/v1beta1/ingresses', '/apis/metrics.k8s.io/v1beta1/pods'])(
  'the failure report does not suggest customKinds after a request for %s',
  async (path) => {
    const server = start()
    await server.fetch(path)
    expect(failureReport(server)).not.toContain('customKinds')
  },
)

it('a load error mentions namespaced: false only for an object without a namespace', async () => {
  const run = { ...task, kind: 'Run' }
  await expect(start().load(run)).rejects.toThrow('also set namespaced: false')
  await expect(start().load({ ...run, metadata: { name: 'a', namespace: 'b' } })).rejects.toThrow(/dev\/v1\/Run$/m)
})

it('a load error for a kind in the wrong built-in group suggests the right apiVersion, not customKinds', async () => {
  await expect(start().load({ ...task, apiVersion: 'apps/v1', kind: 'Pod' })).rejects.toThrow(/; use v1$/m)
})

it.each([
  ['serving.knative.dev/v1', 'Service', 'v1'],
  ['batch.volcano.sh/v1alpha1', 'Job', 'batch/v1'],
  ['example.com/v1', 'Pod', 'v1'],
])(
  'a load error for %s %s suggests the built-in apiVersion %s first, then customKinds',
  async (apiVersion, kind, builtIn) => {
    await expect(start().load({ apiVersion, kind, metadata: { name: 'a' } })).rejects.toThrow(
      new RegExp(`; use ${builtIn}\\. .*customKinds`),
    )
  },
)

it.each([
  ['GET', 'mice/a', /plural: 'mice', namespaced: false } to the option customKinds\.$/m],
  ['POST', 'mice', /plural: 'mice', namespaced: false } to the option customKinds\.$/m],
  ['GET', 'mice', /plural: 'mice' } .* If the kind is cluster-scoped, also set namespaced: false/],
  ['GET', 'namespaces/a/mice', /plural: 'mice' } to the option customKinds\.$/m],
  ['GET', 'namespaces/a/pods', /For the built-in Pod, use v1\./],
])('the failure report infers the suggested customKinds entry from the request %s %s', async (method, path, advice) => {
  const server = start()
  await server.fetch(`/apis/a.dev/v1/${path}`, { method })
  expect(failureReport(server)).toMatch(advice)
})
