import { describe, expect, it } from 'vitest'
import { setUpDeployment } from '../../../test/support/clusters/deploy-setup.ts'
import { type KubeObject, diffManifests } from '../../index.ts'

const OPTIONS = { fieldManager: 'test' }
const storageClass = (allowVolumeExpansion?: boolean, name = 'fast') => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name },
  provisioner: 'example.com/disk',
  allowVolumeExpansion,
})
const claim = (storage: string) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { storageClassName: 'fast', accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
})
const limits = (cpu: string, labels = {}, namespace = 'default') => ({
  apiVersion: 'v1',
  kind: 'LimitRange',
  metadata: { name: 'limits', namespace, labels },
  spec: { limits: [{ type: 'Container', max: { cpu } }] },
})
const space = (name: string, labels: Record<string, string>) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels },
})
const level = (value: string, more = {}) => space('default', { 'pod-security.kubernetes.io/enforce': value, ...more })
const admin = (value: string) => space('default', { 'resource.kubernetes.io/admin-access': value })
const pod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'web', image: 'web', resources: { limits: { cpu: '2' } } }] },
}
const device = {
  apiVersion: 'resource.k8s.io/v1',
  kind: 'ResourceClaim',
  metadata: { name: 'gpu' },
  spec: { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu', adminAccess: true } }] } },
}

async function start(stored: KubeObject[]) {
  const setup = setUpDeployment()
  const { kube, run } = setup
  await run(kube.apply([...stored, claim('1Gi')], OPTIONS))
  const claims = kube.resource('v1', 'persistentvolumeclaims', { namespace: 'default' })
  await run(claims.status.patch('data', { status: { phase: 'Bound' } }))
  return setup
}

describe('the diff of an object that a stored rule refuses', () => {
  it.each<[string, KubeObject, KubeObject[]]>([
    ["a class's expansion", storageClass(), [storageClass(true), claim('2Gi')]],
    ['a LimitRange', limits('1'), [limits('4'), pod]],
    ['Pod Security', level('restricted'), [pod, level('baseline')]],
    ['admin access', admin('false'), [admin('true'), device]],
  ])('only warns if the input changes %s', async (_, stored, input) => {
    const { kube, run, warnings } = await start([stored])
    const diffs = await run(diffManifests(kube, input, OPTIONS))
    expect(diffs.filter(({ diff }) => diff)).toHaveLength(2)
    expect(warnings).toEqual([expect.stringMatching(new RegExp(`is unchecked, because ${stored.kind} .* changes too`))])
    expect(await run(kube.apply(input, OPTIONS))).toHaveLength(2)
  })

  it.each<[string, KubeObject[], KubeObject[]]>([
    ['another class', [storageClass(), storageClass(false, 'slow')], [storageClass(true, 'slow'), claim('2Gi')]],
    ['the class, without allowing it', [storageClass()], [storageClass(false), claim('2Gi')]],
    ['the class only after the claim', [storageClass()], [claim('2Gi'), storageClass(true)]],
    ["only a LimitRange's labels", [limits('1')], [limits('1', { a: 'b' }), pod]],
    [
      "another namespace's limits",
      [limits('1'), limits('1', {}, 'kube-public')],
      [limits('4', {}, 'kube-public'), pod],
    ],
    ['another label of the Namespace', [level('restricted')], [level('restricted', { a: 'b' }), pod]],
  ])('throws like the apply if the input changes %s', async (_, stored, input) => {
    const { kube, failure } = await start(stored)
    expect(await failure(diffManifests(kube, input, OPTIONS))).toHaveProperty('errors.0.code', 403)
    expect(await failure(kube.apply(input, OPTIONS))).toHaveProperty('errors.0.code', 403)
  })
})
