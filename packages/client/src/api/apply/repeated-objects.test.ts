import { describe, expect, it } from 'vitest'
import {
  configMap,
  namespace,
  secret,
  setUpDeployment,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { type KubeClient, type KubeObject, deleteManifests, diffManifests } from '../../index.ts'

const options = { fieldManager: 'test' }
const X = configMap('a', {}, { x: '1' })
const Y = configMap('a', {}, { y: '2' })
const XY = configMap('a', {}, { x: '1', y: '2' })
const hook = (key: string, phase: string, data: Record<string, string>): KubeObject =>
  configMap('a', { annotations: { [key]: phase } }, data)

describe.each<[string, (kube: KubeClient, input: KubeObject[]) => Promise<unknown>]>([
  ['apply', (kube, input) => kube.apply(input, options)],
  ['apply with prune', (kube, input) => kube.apply(input, { ...options, prune: { applySet: 'shop' } })],
  ['diffManifests', (kube, input) => diffManifests(kube, input, options)],
])('%s', (_name, call) => {
  it.each([
    ['omits a field', Y],
    ['changes a value', configMap('a', {}, { x: '2' })],
    ['omits a field and names the default namespace', configMap('a', { namespace: 'default' }, { y: '2' })],
  ])('throws before sending if a repeat of an object %s', async (_, repeat) => {
    const { kube, failure, sent } = setUpDeployment()
    const { message } = await failure(call(kube, [X, configMap('b'), repeat]))
    expect(message).toMatch(/objects 1 and 3 are both ConfigMap (default\/)?a,.*Merge the two/)
    expect(sent).toEqual([])
  })
})

it.each([
  ['an equal repeat', [X, configMap('a', { namespace: 'default' }, { x: '1' })]],
  ['a repeat that omits the default namespace', [configMap('a', { namespace: 'default' }, { x: '1' }), X]],
  [
    'a repeat that omits empty fields',
    [{ ...namespace('x'), metadata: { name: 'x', labels: {} }, spec: {}, status: undefined }, namespace('x')],
  ],
  [
    "a repeat that omits a CRD's generated status",
    [{ ...widgetCrd(), status: { acceptedNames: { kind: '', plural: '' } } }, widgetCrd()],
  ],
  ['one name in two namespaces', [X, configMap('a', { namespace: 'kube-public' }, { y: '2' })]],
  ['one name in two kinds', [X, secret('a')]],
  ['hooks of two phases', [hook('helm.sh/hook', 'pre-install', { x: '1' }), hook('helm.sh/hook', 'pre-upgrade', {})]],
  ["a Helm hook's copy of an object", [hook('helm.sh/hook', 'pre-install', { x: '1' }), Y]],
  ["an Argo CD hook's copy of an object", [X, hook('argocd.argoproj.io/hook', 'PreSync', { y: '2' })]],
])('apply accepts %s', async (_, input) => {
  const { kube, run } = setUpDeployment()
  expect(await run(kube.apply(input, options))).toHaveLength(2)
})

it('a second apply does not remove and restore the fields that a repeat adds', async () => {
  const { kube, run, stored } = setUpDeployment()
  await run(kube.apply([X, XY], options))
  const first = await stored('configmaps', 'a')
  await run(kube.apply([X, XY], options))
  expect(first.data).toEqual({ x: '1', y: '2' })
  expect(await stored('configmaps', 'a')).toEqual(first)
})

it('deleteManifests accepts repeats that differ', async () => {
  const { kube, run } = setUpDeployment()
  await run(kube.apply(X, options))
  expect(await run(deleteManifests(kube, [X, Y]))).toHaveLength(1)
})

it('refuses two cluster-scoped objects of one name with stray namespaces, and names the field', async () => {
  const { kube, failure, writes } = setUpDeployment()
  const binding = (inNamespace: string) => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'a', namespace: inNamespace },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
    subjects: [{ kind: 'ServiceAccount', name: 'a', namespace: inNamespace }],
  })
  const { message } = await failure(kube.apply([binding('one'), binding('two')], options))
  expect(message).toMatch(/both ClusterRoleBinding a,.*such as "subjects\.0\.namespace/)
  expect(writes()).toEqual([])
})

it('accepts a repeated CRD with another version of controller-gen', async () => {
  const { kube, run } = setUpDeployment()
  const stamped = (version: string) => {
    const crd = widgetCrd()
    return { ...crd, metadata: { ...crd.metadata, annotations: { 'controller-gen.kubebuilder.io/version': version } } }
  }
  expect(await run(kube.apply([stamped('v0.16.1'), stamped('v0.19.0')], options))).toHaveLength(2)
})
