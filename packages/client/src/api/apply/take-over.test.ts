import { describe, expect, it } from 'vitest'
import {
  LAST_APPLIED,
  type Stored,
  configMap,
  deployment,
  secret,
  setUpDeployment,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isConflict } from '../kube-error.ts'
import { diffManifests } from './diff-manifests.ts'

const KEPT = { name: 'KEPT', value: '1' }
const OLD = deployment({ env: [KEPT, { name: 'REMOVED', value: '1' }], imagePullPolicy: 'Never' }, { replicas: 2 })
const NEW = deployment({ image: 'web:2', env: [KEPT] }, { replicas: 2 })
const takeOver = true

const containerOf = (object: Stored) => object.spec.template.spec!.containers[0]!
const managersOf = (object: Stored) => object.metadata.managedFields.map(({ manager }) => manager)

async function setUp(object = OLD, manager?: string) {
  const world = setUpDeployment()
  await world.kubectlApply(object, manager)
  const deployments = world.other.resource('apps/v1', 'deployments', { namespace: 'default' })
  const scale = (replicas: number) => deployments.patch('web', { spec: { replicas } }, 'merge', { fieldManager: 'hpa' })
  return { ...world, deployments, scale, web: () => world.stored('deployments', 'web') }
}

describe('takeOver', () => {
  it.each(['kubectl-client-side-apply', 'custom'])(
    'changes and removes the fields of the manager %s',
    async (manager) => {
      const { kube, run, web, warnings } = await setUp(OLD, manager)
      await run(kube.apply(NEW, { fieldManager: 'test', takeOver }))
      const stored = await web()
      expect(containerOf(stored)).toMatchObject({ image: 'web:2', env: [KEPT], imagePullPolicy: 'IfNotPresent' })
      expect(stored.metadata.annotations?.[LAST_APPLIED]).toBeUndefined()
      expect(managersOf(stored)).toEqual(['test'])
      expect(warnings).toEqual([])
    },
  )

  it('changes the spec once, so that there is one rollout', async () => {
    const { kube, run, web } = await setUp()
    await run(kube.apply(NEW, { fieldManager: 'test', takeOver }))
    expect((await web()).metadata.generation).toBe(2)
  })

  it('removes what an earlier forced apply left behind', async () => {
    const { kube, run, web } = await setUp()
    await run(kube.apply(NEW, { fieldManager: 'test', force: true, takeOver: false }))
    await run(kube.apply(NEW, { fieldManager: 'test', takeOver }))
    expect(containerOf(await web()).env).toEqual([KEPT])
  })

  it('keeps the fields of other managers', async () => {
    const { kube, run, web, scale } = await setUp()
    await run(scale(5))
    await run(kube.apply(deployment(), { fieldManager: 'test', takeOver }))
    expect((await web()).spec.replicas).toBe(5)
  })

  it('reports only the field that another manager has changed, and changes nothing', async () => {
    const { kube, run, failure, scale, writes } = await setUp()
    await run(scale(5))
    const error = await failure(kube.apply(NEW, { fieldManager: 'test', takeOver }))
    expect(error.errors[0]!.status!.details!.causes).toMatchObject([{ field: '.spec.replicas' }])
    expect(writes()).toEqual([])
  })

  it('changes a value that the server has defaulted', async () => {
    const { kube, run, web } = await setUp()
    await run(kube.apply(deployment({}, { revisionHistoryLimit: 1 }), { fieldManager: 'test', takeOver }))
    expect((await web()).spec.revisionHistoryLimit).toBe(1)
  })

  it('does not report a default that kubectl owns among the conflicts', async () => {
    const { kube, run, failure, scale } = await setUp()
    await run(scale(5))
    const error = await failure(
      kube.apply(deployment({}, { replicas: 2, revisionHistoryLimit: 1 }), { fieldManager: 'test', takeOver }),
    )
    expect(error.errors[0]!.status!.details!.causes).toMatchObject([{ field: '.spec.replicas' }])
  })

  it("overwrites another manager's field with force", async () => {
    const { kube, run, web, scale } = await setUp()
    await run(scale(5))
    await run(kube.apply(NEW, { fieldManager: 'test', takeOver, force: true }))
    expect((await web()).spec.replicas).toBe(2)
  })

  it('does not overwrite a change that arrives after its check', async () => {
    const { kube, failure, web, scale, before } = await setUp()
    before(/force=true/, async () => void (await scale(5)))
    expect(isConflict((await failure(kube.apply(NEW, { fieldManager: 'test', takeOver }))).errors[0])).toBe(true)
    expect((await web()).spec.replicas).toBe(5)
  })

  it('starts over if the status changes meanwhile', async () => {
    const { kube, run, web, deployments, before } = await setUp()
    const change = async () => void (await deployments.status.patch('web', { status: { replicas: 1 } }))
    before(/PATCH .*fieldManager=freshread$/, change)
    await run(kube.apply(NEW, { fieldManager: 'test', takeOver }))
    expect(containerOf(await web()).env).toEqual([KEPT])
  })

  it('completes an interrupted call, including a field that kubectl create owns', async () => {
    const { kube, other, run, failure, stored, before } = setUpDeployment()
    const maps = other.resource('v1', 'configmaps', { namespace: 'default' })
    await run(maps.create(configMap('a'), { fieldManager: 'kubectl-create' }))
    const patch = { metadata: { annotations: { [LAST_APPLIED]: JSON.stringify(configMap('a')) } } }
    await run(maps.patch('a', patch, 'merge', { fieldManager: 'kubectl-client-side-apply' }))
    const changed = configMap('a', {}, { key: 'new' })
    before(/force=true/, () => statusResponse(403))
    await failure(kube.apply(changed, { fieldManager: 'test', takeOver }))
    await run(kube.apply(changed, { fieldManager: 'test', takeOver }))
    expect((await stored('configmaps', 'a')).data).toEqual({ key: 'new' })
  })

  it('replaces a field with one that excludes it', async () => {
    const { kube, run, web } = await setUp()
    const env = [{ name: 'KEPT', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }]
    await run(kube.apply(deployment({ env }), { fieldManager: 'test', takeOver }))
    expect(containerOf(await web()).env).toEqual(env)
  })

  it('shows such a replacement in a diff, which the server cannot check', async () => {
    const { kube, run, warnings } = await setUp()
    const env = [{ name: 'KEPT', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }]
    const [change] = await run(diffManifests(kube, deployment({ env }), { fieldManager: 'test', takeOver }))
    expect(change).toMatchObject({ action: 'update', diff: expect.stringContaining('secretKeyRef') })
    expect(change!.error).toBeUndefined()
    expect(warnings).toEqual([expect.stringContaining('is unchecked')])
  })

  it("gives a changed selector's entry the server's error, and predicts no deletion", async () => {
    const { kube, run } = await setUp()
    const prune = { applySet: 'shop' }
    await run(kube.apply(configMap('old'), { fieldManager: 'test', prune }))
    const changed = JSON.stringify(NEW).replaceAll('"app":"web"', '"app":"new"')
    expect(await run(diffManifests(kube, changed, { fieldManager: 'test', takeOver, prune }))).toMatchObject([
      {
        action: 'update',
        error: { code: 422, message: expect.stringMatching(/^spec.selector is immutable.*field is immutable/) },
      },
    ])
  })

  describe.each([{}, { dryRun: 'All' as const }])('without managedFields, with %o', (options) => {
    /** Lets another client patch kubectl's object and clear its managers. */
    async function setUpUntracked(old: KubeObject, patch: KubeObject & Record<string, unknown> = {}) {
      const world = await setUp(old as typeof OLD)
      const resource = await world.run(world.other.kind(old.apiVersion!, old.kind!, { namespace: 'default' }))
      const metadata = { ...patch.metadata, managedFields: [{}] }
      await world.run(resource.patch(old.metadata!.name!, { ...patch, metadata }, 'merge'))
      const apply = async (next: KubeObject) =>
        (await world.run(world.kube.apply(next, { fieldManager: 'test', takeOver, ...options })))[0] as Stored
      return { ...world, apply }
    }

    it("changes and removes kubectl's fields", async () => {
      const { apply, warnings } = await setUpUntracked(OLD)
      expect(containerOf(await apply(NEW))).toMatchObject({ image: 'web:2', env: [KEPT] })
      expect(warnings).toEqual([])
    })

    it('removes a probe together with its defaults', async () => {
      const { apply } = await setUpUntracked(deployment({ livenessProbe: { httpGet: { port: 80 } } }))
      expect(containerOf(await apply(deployment())).livenessProbe).toBeUndefined()
    })

    it.each([
      ['that kubectl never set', deployment()],
      ['that another client has changed', OLD],
    ])('keeps replicas %s', async (_, old) => {
      const { apply } = await setUpUntracked(old, { spec: { replicas: 7 } })
      expect((await apply(deployment())).spec.replicas).toBe(7)
    })

    it.each([false, true])('keeps what others have added (after a plain apply: %s)', async (isTracked) => {
      const old = configMap('a', { labels: { old: '1' }, finalizers: ['a.io/old'] })
      const metadata = { labels: { team: 'x' }, finalizers: ['a.io/old', 'a.io/theirs'] }
      const { apply, run, other } = await setUpUntracked(old, { metadata, data: { theirs: '1' } })
      const next = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } }
      if (isTracked) await run(other.apply(next, { fieldManager: 'test' }))
      const applied = await apply(next)
      expect(applied.data).toEqual({ theirs: '1' })
      expect(applied.metadata.labels).toEqual({ team: 'x' })
      expect(applied.metadata.finalizers).toEqual(['a.io/theirs'])
    })

    it("removes a key of a Secret's stringData", async () => {
      const { apply } = await setUpUntracked(secret('s', { stringData: { a: '1', b: '2' } }))
      expect((await apply(secret('s', { stringData: { a: '1' } }))).data).toEqual({ a: btoa('1') })
    })

    it("keeps a claim's volume", async () => {
      const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } }
      const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec }
      const { apply, warnings } = await setUpUntracked(claim, { spec: { volumeName: 'disk' } })
      expect(await apply(claim)).toMatchObject({ spec: { volumeName: 'disk' } })
      expect(warnings).toEqual([])
    })

    it.each(['{', '{"unknown":1}'])('keeps everything, with a warning, if the annotation is %s', async (text) => {
      const { apply, warnings } = await setUpUntracked(configMap('a'), {
        metadata: { annotations: { [LAST_APPLIED]: text } },
      })
      expect((await apply(configMap('a', {}, { added: '1' }))).data).toEqual({ key: 'value', added: '1' })
      expect(warnings).toEqual([expect.stringContaining('keeps the fields that the manifest omits')])
    })
  })

  it('leaves the fields with kubectl if the server rejects the manifest', async () => {
    const { kube, failure, web } = await setUp()
    await failure(kube.apply(deployment({}, { replicas: -1 }), { fieldManager: 'test', takeOver }))
    expect(managersOf(await web())).toEqual(['kubectl-client-side-apply'])
  })

  it.each([{}, { dryRun: 'All' as const }])('keeps an annotation that has no manager, with %o', async (options) => {
    const { kube, run, web, deployments } = await setUp()
    const { managedFields } = (await web()).metadata
    await run(deployments.patch('web', { metadata: { annotations: { injected: 'yes' } } }))
    await run(deployments.patch('web', { metadata: { managedFields } }))
    const [applied] = await run(kube.apply(NEW, { fieldManager: 'test', takeOver, ...options }))
    expect(applied!.metadata!.annotations).toEqual({ injected: 'yes' })
  })

  it('creates a missing object', async () => {
    const { kube, run, stored } = setUpDeployment()
    await run(kube.apply(configMap('a'), { fieldManager: 'test', takeOver }))
    expect((await stored('configmaps', 'a')).data).toEqual({ key: 'value' })
  })

  it.each([
    ['Deployment', OLD, NEW],
    ['ConfigMap', configMap('a', { finalizers: ['a.io/x', 'a.io/y'] }), configMap('a', { finalizers: ['a.io/y'] }, {})],
    ['Secret', secret('s', { stringData: { a: '1', b: '2' } }), secret('s', { stringData: { a: '1' } })],
  ])('predicts the stored %s in a dry run', async (_, old, next) => {
    const { kube, run, writes } = await setUp(old)
    const content = ({ metadata, ...rest }: KubeObject = {}) => [rest, metadata!.annotations, metadata!.finalizers]
    const [predicted] = await run(kube.apply(next, { fieldManager: 'test', takeOver, dryRun: 'All' }))
    expect(writes()).toEqual([])
    const [actual] = await run(kube.apply(next, { fieldManager: 'test', takeOver }))
    expect(content(predicted)).toEqual(content(actual))
  })

  it('must be a boolean', async () => {
    await expect(setUpDeployment().kube.apply(NEW, { fieldManager: 'test', takeOver: 'no' as never })).rejects.toThrow(
      'must be a boolean',
    )
  })
})

describe('without takeOver', () => {
  it('a conflict with kubectl names the option', async () => {
    const { kube, failure } = await setUp()
    expect((await failure(kube.apply(NEW, { fieldManager: 'test' }))).message).toContain('takeOver: true')
  })

  it.each([
    ['force', NEW, { force: true }],
    ['only a removal', deployment({ env: [KEPT] }), {}],
  ])('an apply with %s sends one PATCH and fails', async (_, object, options) => {
    const { kube, failure, sent } = await setUp()
    const error = await failure(kube.apply(object, { fieldManager: 'test', ...options }))
    expect(sent.filter((line) => line.includes('deployments'))).toHaveLength(1)
    expect(error.message).toMatch(/Deployment web.*takeOver: true/)
  })

  it('an apply of unrelated fields does not warn', async () => {
    const { kube, run, warnings } = await setUp(configMap('a'))
    await run(kube.apply(configMap('a', {}, { added: '1' }), { fieldManager: 'test' }))
    expect(warnings).toEqual([])
  })

  it("a conflict with the client's own create names force", async () => {
    const { kube, run, failure } = setUpDeployment()
    const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
    await run(maps.create(configMap('a')))
    const error = await failure(maps.apply(configMap('a', {}, { key: 'new' }), { fieldManager: 'test' }))
    expect(error.message).toMatch(/create, update or patch.*same client.*force: true/)
  })

  it('a conflict with the default field manager names takeOverFrom', async () => {
    const { kube, run, failure } = setUpDeployment()
    await run(kube.apply(configMap('a'), { fieldManager: 'freshread' }))
    const error = await failure(kube.apply(configMap('a', {}, { key: 'new' }), { fieldManager: 'deployer' }))
    expect(error.message).toContain("takeOverFrom: ['freshread']")
  })

  it('a conflict with another apply names force', async () => {
    const { kube, run, failure } = setUpDeployment()
    await run(kube.apply(configMap('a'), { fieldManager: 'helm' }))
    const error = await failure(kube.apply(configMap('a', {}, { key: 'new' }), { fieldManager: 'test' }))
    expect(error.message).toContain('To overwrite the fields of "helm", pass force: true')
  })
})
