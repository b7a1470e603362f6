import { describe, expect, it } from 'vitest'
import { configMap, deployment, secret, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ApplyOptions } from './apply-manifests.ts'
import { diffManifests } from './diff-manifests.ts'

function setUp() {
  const world = setUpDeployment()
  /** Returns the warnings of an apply, after checking that its diff gave the same. */
  const warningsOf = async (object: KubeObject, options?: Partial<ApplyOptions>): Promise<string[]> => {
    const [differ, applier] = [world.connect(), world.connect()]
    await world.run(diffManifests(differ.kube, object, { fieldManager: 'test', ...options }))
    await world.run(applier.kube.apply(object, { fieldManager: 'test', ...options }))
    expect(differ.warnings).toEqual(applier.warnings)
    return applier.warnings
  }
  return { ...world, warningsOf }
}

describe('after a client-side kubectl apply', () => {
  const options = { fieldManager: 'test' }
  const privileged = deployment({ securityContext: { privileged: true } })

  it('an apply fails after its write if an omitted field stays, and prunes nothing', async () => {
    const { kube, run, failure, kubectlApply, members } = setUp()
    const pruning = { ...options, prune: { applySet: 'shop' } }
    await run(kube.apply(configMap('old'), pruning))
    await kubectlApply(privileged)
    const error = await failure(kube.apply([configMap('a'), deployment()], pruning))
    expect(error.message).toMatch(
      /^1 of 2 objects were applied, but keep.*\n2.*was applied.*privileged.*takeOver: true.*false/,
    )
    expect(error).toMatchObject({ applied: [{ kind: 'ConfigMap' }, { kind: 'Deployment' }] })
    expect(await members('configmaps')).toEqual(['a', 'old'])
  })

  it('a forced apply that changes every shared value finds the leftover', async () => {
    const { kube, run, failure, kubectlApply } = setUp()
    await kubectlApply(configMap('a', {}, { mode: 'old', debug: 'true' }))
    const apply = (more = {}) => kube.apply(configMap('a', {}, { mode: 'new' }), { ...options, force: true, ...more })
    expect((await failure(apply())).message).toContain('data.debug')
    expect(await run(apply({ takeOver: false }))).toHaveLength(1)
  })

  it('an equal autoscaler in another version has no leftover', async () => {
    const { kube, run, kubectlApply } = setUp()
    const autoscaler = (version: string, target: object) => ({
      apiVersion: `autoscaling/${version}`,
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: 'web' },
      spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, maxReplicas: 3, ...target },
    })
    await kubectlApply(autoscaler('v1', { targetCPUUtilizationPercentage: 50 }))
    const resource = { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } }
    expect(
      await run(kube.apply(autoscaler('v2', { metrics: [{ type: 'Resource', resource }] }), options)),
    ).toHaveLength(1)
  })

  it('a diff and a dry run fail without claiming a write', async () => {
    const { kube, failure, kubectlApply } = setUp()
    await kubectlApply(privileged)
    const message = /^1 of 1 objects would keep.*\n.*An apply would keep.*privileged/
    expect((await failure(diffManifests(kube, deployment(), options))).message).toMatch(message)
    expect((await failure(kube.apply(deployment(), { ...options, dryRun: 'All' }))).message).toMatch(message)
  })

  it('the error counts each object once beside a rejected one', async () => {
    const { kube, failure, kubectlApply } = setUp()
    await kubectlApply(privileged)
    const error = await failure(kube.apply([deployment(), configMap('Bad'), configMap('a')], options))
    expect(error.message).toMatch(/^2 of 3 objects failed/)
  })

  it.each([true, false])('takeOver: %s completes the failed apply', async (takeOver) => {
    const { kube, failure, kubectlApply, warningsOf, stored } = setUp()
    await kubectlApply(privileged)
    await failure(kube.apply(deployment(), options))
    expect(await warningsOf(deployment(), { takeOver })).toEqual([])
    const [container] = (await stored('deployments', 'web')).spec.template.spec!.containers
    expect(container!.securityContext?.privileged).toBe(takeOver ? undefined : true)
  })

  it.each([
    ['a port without a protocol', deployment({ ports: [{ containerPort: 80 }] }), deployment(), 'containerPort'],
    ['a false value', deployment({ securityContext: { runAsNonRoot: false } }), deployment(), 'runAsNonRoot'],
    [
      "a Secret's key",
      secret('s', { stringData: { a: '1', b: '2' } }),
      secret('s', { stringData: { a: '1' } }),
      '"data"',
    ],
  ])('%s counts as a field', async (_, old, next, field) => {
    const { kube, failure, kubectlApply } = setUp()
    await kubectlApply(old)
    expect((await failure(kube.apply(next, options))).message).toContain(field)
    expect((await failure(diffManifests(kube, next, options))).message).toContain(field)
  })

  it.each([
    ['the same manifest', privileged, privileged],
    ['the same Secret', secret('s', { stringData: { a: '1' } }), secret('s', { data: { a: btoa('1') } })],
    ['a manifest that omits only empty values', deployment({ resources: {} }, { strategy: {} }), deployment()],
    ['an apply that shares no field', configMap('a'), configMap('a', {}, { added: '1' })],
  ])('%s passes silently', async (_, old, next) => {
    const { kubectlApply, warningsOf } = setUp()
    await kubectlApply(old)
    expect(await warningsOf(next)).toEqual([])
  })

  it("a field that an autoscaler has changed is no longer kubectl's", async () => {
    const { other, run, kubectlApply, warningsOf } = setUp()
    await kubectlApply(deployment({}, { replicas: 2 }))
    const deployments = other.resource('apps/v1', 'deployments', { namespace: 'default' })
    await run(deployments.patch('web', { spec: { replicas: 5 } }, 'merge', { fieldManager: 'hpa' }))
    expect(await warningsOf(deployment())).toEqual([])
  })
})

describe.each([
  ['Helm 3', 'helm', 'create'],
  ['Helm 4', 'helm', 'apply'],
  ['server-side kubectl', 'kubectl', 'apply'],
  ['a script', 'script', 'create'],
] as const)('after %s', (_, fieldManager, verb) => {
  async function setUpOld() {
    const world = setUp()
    const deployments = world.other.resource('apps/v1', 'deployments', { namespace: 'default' })
    await world.run(deployments[verb](deployment({ env: [{ name: 'DEBUG', value: '1' }] }), { fieldManager }))
    return { ...world, deployments }
  }

  it('takeOver names the remaining owner', async () => {
    expect(await (await setUpOld()).warningsOf(deployment(), { takeOver: true })).toEqual([
      expect.stringContaining(`takeOverFrom: ['${fieldManager}']`),
    ])
  })

  it.each([true, false])('takeOverFrom changes and removes its fields (after takeOver: %s)', async (isSecond) => {
    const { kube, run, warningsOf, stored } = await setUpOld()
    if (isSecond) await run(kube.apply(deployment(), { fieldManager: 'test', takeOver: true }))
    const [next, options] = [deployment({ image: 'web:2' }), { takeOverFrom: [fieldManager] }]
    const [change] = await run(diffManifests(kube, next, { fieldManager: 'test', ...options }))
    expect(change!.diff).toMatch(/^-.*name: DEBUG$/m)
    expect(await warningsOf(next, options)).toEqual([])
    expect((await stored('deployments', 'web')).spec.template.spec!.containers[0]!.env).toBeUndefined()
  })

  it("takeOverFrom still conflicts with a third manager's field", async () => {
    const { kube, run, failure, deployments } = await setUpOld()
    await run(deployments.patch('web', { spec: { replicas: 5 } }, 'merge', { fieldManager: 'hpa' }))
    const error = await failure(
      kube.apply(deployment({ image: 'web:2' }, { replicas: 2 }), {
        fieldManager: 'test',
        takeOverFrom: [fieldManager],
      }),
    )
    expect(error.errors[0]!.status!.details!.causes).toMatchObject([{ field: '.spec.replicas' }])
  })
})

it.each([
  ['helm', 'create'],
  ['helm', 'apply'],
  ['kubectl', 'apply'],
] as const)("a conflict with %s's %s names takeOverFrom", async (fieldManager, verb) => {
  const { kube, other, run, failure } = setUp()
  await run(other.resource('v1', 'configmaps', { namespace: 'default' })[verb](configMap('a'), { fieldManager }))
  const error = await failure(kube.apply(configMap('a', {}, { key: 'new' }), { fieldManager: 'test', takeOver: true }))
  expect(error.message).toContain(`takeOverFrom: ['${fieldManager}']`)
})

it.each([
  [{}, 0],
  [{ takeOver: true }, 1],
])('an exempt object that is being deleted causes the same warnings in a diff with %o', async (options, count) => {
  const { other, run, warningsOf } = setUp()
  const finalized = configMap('a', { finalizers: ['example.com/wait'] })
  await run(other.apply(finalized, { fieldManager: 'test' }))
  await run(other.resource('v1', 'configmaps', { namespace: 'default' }).delete('a'))
  expect(
    await warningsOf({ apiVersion: 'v1', kind: 'ConfigMap', metadata: finalized.metadata! }, options),
  ).toHaveLength(count)
})

it('a Namespace causes one warning in a dry run while it is being deleted, and none before', async () => {
  const { other, run, warningsOf } = setUp()
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'old', finalizers: ['example.com/wait'] } }
  expect(await warningsOf(namespace)).toEqual([])
  await run(other.resource('v1', 'namespaces').delete('old'))
  const expected = ['FreshRead: Namespace old is being deleted; apply it again when it is gone']
  expect(await warningsOf(namespace, { dryRun: 'All' })).toEqual(expected)
})

it("takeOver does not warn of a controller's own fields", async () => {
  const { other, run, warningsOf } = setUp()
  await run(other.apply(configMap('a', {}, { theirs: '1' }), { fieldManager: 'operator' }))
  expect(await warningsOf(configMap('a'), { takeOver: true })).toEqual([])
})

it('takeOverFrom must be an array of names', async () => {
  await expect(
    setUp().kube.apply(configMap('a'), { fieldManager: 'test', takeOverFrom: 'helm' as never }),
  ).rejects.toThrow('such as ["helm"]')
})
