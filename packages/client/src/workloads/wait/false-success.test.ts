import { describe, expect, it } from 'vitest'
import { startSimulatedCluster } from '../../../test/support/clusters/simulated-cluster.ts'
import { crd, deployment } from '../../../../../test/support/objects.ts'
import { type KubeObject, restartRollout, waitForManifests } from '../../index.ts'

const MANAGER = { fieldManager: 'deploy' }
const LIMITS = { timeoutMs: 60_000 }
const shop = (image: string, container: object = {}) => deployment('shop', image, {}, { name: 'web', ...container })
const from = (name: string) => ({ configMapRef: { name, optional: true } })
const inPod = (spec: object) => ({ spec: { template: { spec } } })

describe("a wait for an apply's result", () => {
  const resources = { requests: { cpu: '100m' } }

  async function start() {
    const cluster = await startSimulatedCluster()
    const applied = await cluster.run(cluster.kube.apply(shop('shop:1', { resources }), MANAGER))
    const wait = (input: KubeObject[] = applied) => cluster.run(waitForManifests(cluster.kube, input, LIMITS))
    return { ...cluster, wait }
  }
  type Change = (cluster: Awaited<ReturnType<typeof start>>) => Promise<unknown>

  it.each<[string, Change, string]>([
    ['a later apply', ({ kube }) => kube.apply(shop('shop:2', { resources }), MANAGER), 'image'],
    [
      'a later apply that adds a field',
      ({ kube }) => kube.apply(shop('shop:1', { resources, args: ['-v'] }), MANAGER),
      'args',
    ],
    ['a later apply that removes a field', ({ kube }) => kube.apply(shop('shop:1'), MANAGER), 'cpu'],
    [
      "another manager's image",
      ({ deployments }) =>
        deployments.patch('shop', inPod({ containers: [{ name: 'web', image: 'shop:2' }] }), 'strategic'),
      'image',
    ],
  ])('rejects after %s', async (_, change, field) => {
    const cluster = await start()
    await cluster.run(change(cluster))
    await expect(cluster.wait()).rejects.toMatchObject({
      code: 'ERR_OBJECT_REPLACED',
      message: expect.stringContaining(field),
    })
    expect(await cluster.wait([shop('shop:1')]), 'the manifest itself accepts the newest version').toHaveLength(1)
  })

  it.each<[string, Change]>([
    ['the same apply', ({ kube }) => kube.apply(shop('shop:1', { resources }), MANAGER)],
    ['an autoscaler', ({ deployments }) => deployments.scale.patch('shop', { spec: { replicas: 3 } })],
    ['a restart', ({ deployments }) => restartRollout(deployments, 'shop')],
    [
      'an injected sidecar',
      ({ deployments }) =>
        deployments.patch('shop', inPod({ containers: [{ name: 'proxy', image: 'proxy' }] }), 'strategic'),
    ],
    [
      'a right-sizer',
      ({ deployments }) =>
        deployments.patch(
          'shop',
          inPod({ containers: [{ name: 'web', resources: { requests: { cpu: '50m' } } }] }),
          'strategic',
        ),
    ],
  ])('succeeds after %s', async (_, change) => {
    const cluster = await start()
    await cluster.run(change(cluster))
    expect(await cluster.wait()).toHaveLength(1)
  })

  it.each([
    [
      'succeeds',
      'adds a toleration',
      {
        tolerations: [
          { key: 'spot', operator: 'Exists' },
          { key: 'gpu', operator: 'Exists' },
        ],
      },
    ],
    ['succeeds', 'adds a node label', { nodeSelector: { 'kubernetes.io/arch': 'amd64' } }],
    ['rejects', 'replaces a toleration', { tolerations: [{ key: 'gpu', operator: 'Exists' }] }],
    ['rejects', 'replaces a node label', { nodeSelector: { 'kubernetes.io/os': 'windows' } }],
    ['rejects', 'restores a ConfigMap', { containers: [{ name: 'web', envFrom: [from('a'), from('b')] }] }],
    ['rejects', 'adds an argument', { containers: [{ name: 'web', args: ['-v', '-x'] }] }],
  ])('%s if another manager %s', async (outcome, _, change) => {
    const { kube, run, deployments } = await startSimulatedCluster()
    const placement = {
      tolerations: [{ key: 'spot', operator: 'Exists' }],
      nodeSelector: { 'kubernetes.io/os': 'linux' },
    }
    const placed = shop('shop:1', { args: ['-v'], envFrom: [from('a')] })
    Object.assign((placed.spec as { template: { spec: object } }).template.spec, placement)
    const applied = await run(kube.apply(placed, MANAGER))
    await run(deployments.patch('shop', inPod(change), 'strategic', { fieldManager: 'queue' }))
    const code = await run(waitForManifests(kube, applied, LIMITS)).then(
      () => undefined,
      (error) => error.code,
    )
    expect(code).toBe(outcome === 'rejects' ? 'ERR_OBJECT_REPLACED' : undefined)
  })

  it("rejects for the result of a resource's apply too", async () => {
    const { deployments, run, wait } = await start()
    const first = await run(deployments.apply(shop('shop:typo'), MANAGER))
    await run(deployments.apply(shop('shop:2'), MANAGER))
    await expect(wait([first])).rejects.toMatchObject({ code: 'ERR_OBJECT_REPLACED' })
  })
})

describe('a new custom resource', () => {
  const database = (name: string) => ({ apiVersion: 'example.com/v1', kind: 'Database', metadata: { name } })

  async function start(column: string) {
    const cluster = await startSimulatedCluster()
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
    const additionalPrinterColumns = [{ name: column, type: 'string', jsonPath: '.status.phase' }]
    const version = { name: 'v1', storage: true, schema, additionalPrinterColumns, subresources: { status: {} } }
    await cluster.run(cluster.kube.apply([crd('Database', { versions: [version] }), database('new')], MANAGER))
    const databases = cluster.kube.resource('example.com/v1', 'databases', { namespace: 'default' })
    const wait = (timeoutMs: number) => waitForManifests(cluster.kube, database('new'), { timeoutMs })
    return { ...cluster, databases, wait }
  }

  it.each(['Ready', 'STATUS', 'Phase'])(
    'with the column %s stays pending without a status, and warns once',
    async (column) => {
      const { run, wait, warnings } = await start(column)
      await expect(run(wait(10_000))).rejects.toThrow('no controller has written its status')
      expect(warnings).toEqual([expect.stringContaining('In a test, write the status')])
    },
  )

  it('is ready once its status is written, without a warning', async () => {
    const { run, wait, warnings, databases, clock } = await start('Phase')
    clock.setTimeout(() => void databases.status.patch('new', { status: { phase: 'Running' } }), 500)
    expect(await run(wait(10_000))).toMatchObject([{ status: { phase: 'Running' } }])
    await clock.step(5000)
    expect(warnings).toEqual([])
  })

  it('without such a column is ready at once, with a warning', async () => {
    const { run, wait, warnings } = await start('Size')
    expect(await run(wait(10_000))).toHaveLength(1)
    expect(warnings).toEqual([expect.stringContaining('its status is empty')])
  })

  it.each([
    [{ phase: 'Failed' }, 'its phase is Failed'],
    [{ ready: false }, 'its ready is false'],
  ])('keeps the old one from being pruned with the status %j', async (status, sign) => {
    const { kube, run, databases } = await start('Phase')
    await run(kube.apply(database('old'), { ...MANAGER, prune: { applySet: 'shop' } }))
    await run(databases.status.patch('new', { status }))
    const beforeDelete = (applied: readonly KubeObject[]) => waitForManifests(kube, applied, { timeoutMs: 1000 })
    await expect(
      run(kube.apply(database('new'), { ...MANAGER, prune: { applySet: 'shop', beforeDelete } })),
    ).rejects.toThrow(sign)
    expect((await run(databases.list().all())).items).toHaveLength(2)
  })
})
