import { describe, expect, it } from 'vitest'
import { configMap, deployment, secret, setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { diffManifests } from './diff-manifests.ts'

const OPTIONS = { fieldManager: 'deploy', namespace: 'default', prune: { applySet: 'shop' } }
// They have the container's name, which is no reference.
const [SETTINGS, PASSWORD] = [configMap('web'), secret('web')]
const ref = { name: 'web' }
const variable = (valueFrom: object) => ({ containers: [{ name: 'web', env: [{ name: 'A', valueFrom }] }] })
const volume = (source: object) => ({ volumes: [{ name: 'files', ...source }] })
const FROM_SETTINGS = variable({ configMapKeyRef: { ...ref, key: 'key' } })

async function start() {
  const setup = setUpDeployment()
  const { kube, other, run, sent } = setup
  await run(kube.apply([deployment(), SETTINGS, PASSWORD], OPTIONS))
  const deployments = other.resource('apps/v1', 'deployments', { namespace: 'default' })
  return {
    ...setup,
    restore: (spec: object) =>
      deployments.patch('web', { spec: { template: { spec } } }, 'strategic', { fieldManager: 'kubectl' }),
    /** Returns the resources of the pruned objects. */
    async deploy(input: KubeObject, beforeDelete?: () => unknown) {
      const from = sent.length
      await run(kube.apply(input, { ...OPTIONS, prune: { ...OPTIONS.prune, beforeDelete } }))
      return sent.slice(from).flatMap((line) => /^DELETE .*\/(\w+)\/web/.exec(line)?.[1] ?? [])
    },
  }
}

describe('after a rollback during the wait', () => {
  it.each<[string, object, string]>([
    ['a variable from a ConfigMap', FROM_SETTINGS, 'secrets'],
    ['a variable from a Secret', variable({ secretKeyRef: { ...ref, key: 'key' } }), 'configmaps'],
    ['all variables of a ConfigMap', { containers: [{ ...ref, envFrom: [{ configMapRef: ref }] }] }, 'secrets'],
    ["a ConfigMap's volume", volume({ configMap: ref }), 'secrets'],
    ["a Secret's volume", volume({ secret: { secretName: 'web' } }), 'configmaps'],
    ['a projected Secret', volume({ projected: { sources: [{ secret: ref }] } }), 'configmaps'],
    ["a volume driver's Secret", volume({ csi: { driver: 'files', nodePublishSecretRef: ref } }), 'configmaps'],
    ['a pull secret', { imagePullSecrets: [ref] }, 'configmaps'],
  ])('pruning keeps the source of %s', async (_, spec, pruned) => {
    const { deploy, restore, warnings } = await start()
    expect(await deploy(deployment(), () => restore(spec))).toEqual([pruned])
    expect(warnings).toEqual([expect.stringContaining('Deployment default/web uses it')])
  })

  it('pruning keeps a ServiceAccount', async () => {
    const { deploy, restore, kube, run } = await start()
    await run(kube.apply([deployment(), { apiVersion: 'v1', kind: 'ServiceAccount', metadata: ref }], OPTIONS))
    expect(await deploy(deployment(), () => restore({ serviceAccountName: 'web' }))).toEqual([])
  })

  it('later calls keep it too, until the reference is gone', async () => {
    const { deploy, restore, run, kube } = await start()
    await deploy(deployment(), () => restore(FROM_SETTINGS))
    expect(await run(diffManifests(kube, deployment(), OPTIONS))).toMatchObject([{ action: 'unchanged' }])
    expect(await deploy(deployment())).toEqual([])
    await run(restore({ containers: [{ name: 'web', env: null }] }))
    expect(await deploy(deployment())).toEqual(['configmaps'])
  })
})

it('a ConfigMap is pruned with the reference that the input removes, and the diff says so', async () => {
  const { deploy, run, kube, warnings } = await start()
  await run(kube.apply([deployment(FROM_SETTINGS.containers[0]), SETTINGS], OPTIONS))
  expect(await run(diffManifests(kube, deployment(), OPTIONS))).toMatchObject([
    { action: 'update' },
    { action: 'prune' },
  ])
  expect(await deploy(deployment())).toEqual(['configmaps'])
  expect(warnings).toEqual([])
})

it('a Secret that the input still names is pruned, so that an operator can create it', async () => {
  const { deploy, warnings } = await start()
  expect(await deploy(deployment({ envFrom: [{ secretRef: ref }] }))).toContain('secrets')
  expect(warnings).toEqual([])
})
