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

describe('a hook', () => {
  const hook = (events: string, key = 'helm.sh/hook') => configMap('a', { annotations: { [key]: events } })

  it.each(['pre-delete', 'post-delete', 'pre-rollback'])('for %s says what --no-hooks drops', async (events) => {
    expect(await setUp().warningsOf(hook(events))).toEqual([
      expect.stringMatching(/ConfigMap a .*--no-hooks.*install and upgrade hooks/),
    ])
  })

  it.each(['post-rollback, test', 'test', 'test-success'])('for %s names --skip-tests', async (events) => {
    expect(await setUp().warningsOf(hook(events))).toEqual([expect.stringMatching(/ConfigMap a .*--skip-tests/)])
  })

  it('is quoted and shortened', async () => {
    const [warning] = await setUp().warningsOf(hook(`\u001b[31m${'x'.repeat(9000)}`))
    expect(warning).toMatch(/is a "\\u001b\[31mx{1,200}…x{1,200}" hook/)
  })

  it("for Argo CD's PostDelete causes a warning", async () => {
    expect(await setUp().warningsOf(hook('PostDelete', 'argocd.argoproj.io/hook'))).toHaveLength(1)
  })

  it.each(['pre-install', 'post-upgrade,post-rollback'])('for %s causes none', async (events) => {
    expect(await setUp().warningsOf(hook(events))).toEqual([])
  })
})

describe('a key that is removed from stringData', () => {
  const old = secret('s', { stringData: { user: 'a', token: 'hunter' } })

  it.each([
    ['stringData', { stringData: { user: 'a' } }],
    ['data', { data: { user: btoa('a') } }],
  ])('is named by a diff if the rest is in %s, with a remedy that works', async (_, fields) => {
    const { other, run, connect, warningsOf } = setUp()
    await run(other.apply(old, { fieldManager: 'test' }))
    const { kube, warnings } = connect()
    await run(diffManifests(kube, secret('s', fields), { fieldManager: 'test' }))
    const [warning] = warnings
    expect(warning).toContain('Secret default/s keeps "token"')
    const patch = JSON.parse(/\{.*\}/.exec(warning!)![0]) as object
    await run(other.resource('v1', 'secrets', { namespace: 'default' }).patch('s', patch))
    expect(await warningsOf(secret('s', fields))).toEqual([])
  })

  it('is not a key without an owner, as a webhook adds it', async () => {
    const { other, run, warningsOf } = setUp()
    await run(other.apply(secret('s', { stringData: { injected: 'x' } }), { fieldManager: 'test' }))
    await run(other.apply(old, { fieldManager: 'test' }))
    expect(await warningsOf(old)).toEqual([])
  })

  describe.each(['kubectl-create', 'helm'])('after %s created the Secret', (fieldManager) => {
    const warningsAfterCreate = async (stringData: object, options: Partial<ApplyOptions>) => {
      const { other, run, warningsOf } = setUp()
      await run(other.resource('v1', 'secrets', { namespace: 'default' }).create(old, { fieldManager }))
      return warningsOf(secret('s', { stringData }), options)
    }
    const prune = { applySet: 'shop' }

    it('is named by a deployment', async () => {
      expect(await warningsAfterCreate({ user: 'a' }, { prune })).toEqual([expect.stringContaining('keeps "token"')])
    })

    it('is not named by a controller that rotates another key', async () => {
      expect(await warningsAfterCreate({ user: 'b' }, {})).toEqual([])
    })

    it('is not named by a deployment that only adds a key', async () => {
      expect(await warningsAfterCreate({ added: 'b' }, { prune })).toEqual([])
    })
  })

  it.each([{ stringData: { theirs: 'x' } }, { data: { theirs: btoa('x') } }])(
    "is not another manager's %o",
    async (fields) => {
      const { other, run, warningsOf } = setUp()
      await run(other.apply(secret('s', fields), { fieldManager: 'operator' }))
      expect(await warningsOf(old)).toEqual([])
    },
  )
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
])('an object that is being deleted causes the same warnings in a diff with %o', async (options, count) => {
  const { other, run, warningsOf } = setUp()
  const finalized = configMap('a', { finalizers: ['example.com/wait'] })
  await run(other.apply(finalized, { fieldManager: 'test' }))
  await run(other.resource('v1', 'configmaps', { namespace: 'default' }).delete('a'))
  expect(await warningsOf(finalized, options)).toHaveLength(count)
})

it('a Namespace causes one warning while it is being deleted, and none before', async () => {
  const { other, run, warningsOf } = setUp()
  const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'old', finalizers: ['example.com/wait'] } }
  expect(await warningsOf(namespace)).toEqual([])
  await run(other.resource('v1', 'namespaces').delete('old'))
  const expected = ['FreshRead: Namespace old is being deleted; apply it again when it is gone']
  expect(await warningsOf(namespace)).toEqual(expected)
  expect(await warningsOf(namespace, { takeOver: true })).toEqual(expected)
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
