import { describe, expect, it } from 'vitest'
import { crd } from '../../../../../test/support/objects.ts'
import { configMap, deployment, secret, setUpDeployment, widget } from '../../../test/support/clusters/deploy-setup.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { diffManifests } from './diff-manifests.ts'

const OPTIONS = { fieldManager: 'deploy', namespace: 'default', prune: { applySet: 'shop' } }
// They have the container's name, which is no reference.
const [SETTINGS, PASSWORD] = [configMap('web'), secret('web')]
const ref = { name: 'web' }
const ACCOUNT = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: ref }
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
    async deploy(input: KubeObject | KubeObject[], beforeDelete?: () => unknown) {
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
    ["a file share's Secret", volume({ azureFile: { shareName: 'a', secretName: 'web' } }), 'configmaps'],
    ['a pull secret', { imagePullSecrets: [ref] }, 'configmaps'],
  ])('pruning keeps the source of %s', async (_, spec, pruned) => {
    const { deploy, restore, warnings } = await start()
    expect(await deploy(deployment(), () => restore(spec))).toEqual([pruned])
    expect(warnings).toEqual([expect.stringContaining('Deployment default/web still uses it')])
  })

  it('pruning keeps a ServiceAccount and its pull secret', async () => {
    const { deploy, restore, kube, run } = await start()
    const account = { ...ACCOUNT, imagePullSecrets: [ref] }
    await run(kube.apply([deployment(), PASSWORD, account], OPTIONS))
    expect(await deploy(deployment(), () => restore({ serviceAccountName: 'web' }))).toEqual([])
  })

  it("pruning keeps a ConfigMap's owner", async () => {
    const { deploy, restore, kube, run, stored } = await start()
    const { uid } = (await stored('secrets', 'web')).metadata
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Secret', name: 'web', uid }]
    await run(kube.apply([deployment(), PASSWORD, configMap('web', { ownerReferences })], OPTIONS))
    expect(await deploy(deployment(), () => restore(FROM_SETTINGS))).toEqual([])
  })

  it('pruning keeps a ConfigMap whose name the input uses in another namespace', async () => {
    const { deploy, restore } = await start()
    const elsewhere = { ...deployment(FROM_SETTINGS.containers[0]), metadata: { ...ref, namespace: 'kube-public' } }
    expect(await deploy([deployment(), elsewhere], () => restore(FROM_SETTINGS))).toEqual(['secrets'])
  })

  it.each([
    ['added', deployment()],
    ['changed', deployment(variable({ configMapKeyRef: { name: 'new', key: 'key' } }).containers[0])],
  ])("the warning's takeOverFrom prunes it, if the reference was %s", async (_, input) => {
    const { deploy, restore, run, kube, members, warnings } = await start()
    await deploy(input, () => restore(FROM_SETTINGS))
    expect(warnings).toEqual([expect.stringContaining('"takeOverFrom"')])
    await run(kube.apply(input, { ...OPTIONS, takeOverFrom: ['kubectl'] }))
    expect(await members('configmaps')).toEqual([])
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

const templateOf = (account: object) => ({
  spec: { containers: [{ name: 'web', image: 'web:1' }], restartPolicy: 'Never', ...account },
})

it.each<[string, (account: object) => KubeObject]>([
  [
    'Deployment',
    (account) => {
      const object = deployment()
      Object.assign((object.spec as { template: { spec: object } }).template.spec, account)
      return object
    },
  ],
  [
    'CronJob',
    (account) => ({
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: ref,
      spec: { schedule: '@daily', jobTemplate: { spec: { template: templateOf(account) } } },
    }),
  ],
])(
  'the server restores the omitted account of a %s, so it is pruned only once another is named',
  async (_, workload) => {
    const { deploy, run, kube, warnings } = await start()
    await run(kube.apply([workload({ serviceAccountName: 'web' }), ACCOUNT], OPTIONS))
    expect(await deploy(workload({}))).toEqual([])
    expect(warnings).toEqual([expect.stringContaining('Apply another serviceAccountName, such as "default"')])
    expect(await deploy(workload({ serviceAccountName: 'default' }))).toEqual(['serviceaccounts'])
  },
)

it("a custom resource's template may have any shape", async () => {
  const { run, kube, members } = await start()
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  const odd = widget('v1', { template: { secret: { name: { toString: 1 } } } })
  await run(kube.apply([crd('Widget', { versions: [{ name: 'v1', storage: true, schema }] }), odd], OPTIONS))
  expect(await members('secrets')).toEqual([])
})
