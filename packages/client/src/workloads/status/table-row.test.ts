import { expect, it } from 'vitest'
import { crd } from '../../../../../test/support/objects.ts'
import { startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { type WaitForManifestsOptions, waitForManifests } from '../../index.ts'

const database = { apiVersion: 'example.com/v1', kind: 'Database', metadata: { name: 'db' }, spec: { phase: 'AUTHN' } }
const nested = (value: unknown, fields = {}) => ({ cluster: { value }, ...fields })

async function start(name: string, status?: object, type = 'string', jsonPath = '.status.cluster.value') {
  const cluster = await startSimulatedCluster()
  const { kube, run } = cluster
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const version = { name: 'v1', storage: true, schema, additionalPrinterColumns: [{ name, type, jsonPath }] }
  const objects = [crd('Database', { versions: [version] }), { ...database, status }]
  await run(kube.apply(objects, { fieldManager: 'deploy' }))
  const databases = kube.resource('example.com/v1', 'databases', { namespace: 'default' })
  const wait = (options?: WaitForManifestsOptions) =>
    run(waitForManifests(kube, database, { timeoutMs: 10_000, ...options }))
  return Object.assign(cluster, { wait, report: (value: string) => databases.patch('db', { status: nested(value) }) })
}

it.each([
  ['Phase shows Failed', 'Phase', nested('Failed'), 'string'],
  ['Status shows Upgrading', 'Status', nested('Upgrading'), 'string'],
  ['Ready shows false', 'Ready', nested(false), 'boolean'],
  ['Ready shows 0/3', 'Ready', nested('0/3'), 'string'],
  ['Ready is empty', 'Ready', { conditions: [] }, 'string'],
])('a custom resource stays pending while its column %s, unless isReady decides', async (text, name, status, type) => {
  const { wait } = await start(name, status, type)
  await expect(wait()).rejects.toThrow(`its column ${text}`)
  expect(await wait({ isReady: () => true })).toHaveLength(1)
})

it.each<[string, Parameters<typeof start>]>([
  ['an unknown word', ['Phase', nested('Serving')]],
  ['a message', ['Status', nested('Applied without an error')]],
  ['a full count', ['Ready', nested('3/3')]],
  ['an empty count', ['Ready', { conditions: [] }, 'integer']],
  ['an empty cell beside an unconventional status', ['Ready', { endpoint: 'db:5432' }]],
  ['its spec, without a status', ['Phase', undefined, 'string', '.spec.phase']],
  ['a bad word beside Ready=True', ['Phase', nested('Failed', { conditions: [{ type: 'Ready', status: 'True' }] })]],
])('a custom resource is ready if its column shows %s', async (_, column) => {
  const { wait, warnings } = await start(...column)
  expect(await wait()).toHaveLength(1)
  expect(warnings).toEqual([])
})

it('reports each phase of the row, and never an end before the last', async () => {
  const { wait, clock, report } = await start('Phase', nested('Creating'))
  for (const [at, phase] of ['Starting', 'Running'].entries())
    clock.setTimeout(() => void report(phase), 500 * (at + 1))
  const seen: (string | undefined)[] = []
  const result = await wait({ onProgress: ({ pending }) => seen.push(pending[0]?.message.split('.')[0]) })
  expect(seen).toEqual(['its column Phase shows Creating', 'its column Phase shows Starting', undefined])
  expect(result).toMatchObject([{ status: nested('Running') }])
})

it('outlasts throttled reads of the row', async () => {
  const cluster = await start('Phase', nested('Failed'))
  let faults = 2
  cluster.intercept = (url) => (url.includes('includeObject') && faults-- > 0 ? statusResponse(429) : undefined)
  await expect(cluster.wait()).rejects.toThrow('shows Failed')
  expect(faults).toBeLessThan(0)
})

it.each([
  [400, [expect.stringMatching(/could not read the row of Database default\/db.*"isReady"/)]],
  [403, [expect.stringMatching(/could not read the row of Database default\/db.*"isReady"/)]],
  [406, []],
])('judges the status alone after a %i for the row, and warns unless the server has no Tables', async (code, texts) => {
  const cluster = await start('Phase', nested('Failed'))
  cluster.intercept = (url) => (url.includes('includeObject') ? statusResponse(code) : undefined)
  expect(await cluster.wait()).toHaveLength(1)
  expect(cluster.warnings).toEqual(texts)
})

it.each(['example.com', 'gateway.networking.k8s.io'])(
  'names a route of %s that is refused while another object is pending',
  async (group) => {
    const { kube, run, clock } = await startSimulatedCluster()
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
    const routes = crd('Route', { group, versions: [{ name: 'v1', storage: true, schema }] })
    const annotations = { 'api-approved.kubernetes.io': 'unapproved' }
    const route = { apiVersion: `${group}/v1`, kind: 'Route', metadata: { name: 'web' } }
    const pending = { ...database, status: { phase: 'Creating' } }
    const crds = [
      { ...routes, metadata: { name: `routes.${group}`, annotations } },
      crd('Database', { versions: [{ name: 'v1', storage: true, schema }] }),
    ]
    await run(kube.apply([...crds, route, pending], { fieldManager: 'deploy' }))
    const status = { parents: [{ conditions: [{ type: 'Accepted', status: 'False', reason: 'NotAllowed' }] }] }
    clock.setTimeout(() => void kube.resource(route.apiVersion, 'routes').in('default').patch('web', { status }), 500)

    await expect(run(waitForManifests(kube, [pending, route], { timeoutMs: 1500 }))).rejects.toThrow(
      /Also waiting for .*web.*Accepted=False: NotAllowed/,
    )
  },
)
