import { describe, expect, it } from 'vitest'
import {
  configMap,
  namespace,
  setUpDeployment,
  widget,
  widgetCrd,
} from '../../../test/support/clusters/deploy-setup.ts'
import { statusResponse } from '../../../test/support/stubs/stub-client.ts'
import { job } from '../../../test/support/manifests.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type DeleteManifestsOptions, deleteManifests } from './delete-manifests.ts'

const KEEP = { annotations: { 'helm.sh/resource-policy': 'keep' } }
const [A, B] = [configMap('a'), configMap('b')]
const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }]
const claim = (metadata = {}) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data', ...metadata },
  spec: { accessModes, resources: { requests: size }, volumeName: 'disk' },
})
const volume = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'disk' },
  spec: { accessModes, capacity: size, hostPath: { path: '/data' } },
}
const PLACES = [
  ['the stored object', claim(KEEP), claim()],
  ['the manifest', claim(), claim(KEEP)],
] as const

async function setUp(objects: KubeObject[]) {
  const world = setUpDeployment()
  const applied = await world.run(world.other.apply(objects, { fieldManager: 'test' }))
  const remove = async (input = objects, options: DeleteManifestsOptions = {}) =>
    (await world.run(deleteManifests(world.kube, input, options))).map(({ metadata }) => metadata!.name)
  return { ...world, applied, remove }
}

describe('keepProtected', () => {
  it.each(PLACES)('keeps a claim silently if %s has the annotation', async (_, stored, written) => {
    const { remove, writes, warnings } = await setUp([A, stored])
    await remove([A, written])
    expect(writes()).toEqual(['DELETE /api/v1/namespaces/default/configmaps/a'])
    expect(warnings).toEqual([])
  })

  it.each([
    ['Namespace', namespace('x'), claim({ namespace: 'x', ...KEEP })],
    ['CRD', widgetCrd(), { ...widget(), metadata: { name: 'w', ...KEEP } }],
    ['volume', volume, claim(KEEP)],
  ])("keeps a protected object's %s", async (_, needed, kept) => {
    expect(await (await setUp([namespace('spare'), needed, kept])).remove()).toEqual(['spare'])
  })

  it("keeps a protected object's owner", async () => {
    const { remove, run, other, applied } = await setUp([A, B, claim(KEEP)])
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'a', uid: applied[0]!.metadata!.uid }]
    await run(other.apply(claim({ ...KEEP, ownerReferences }), { fieldManager: 'test' }))
    expect(await remove()).toEqual(['b'])
  })

  it('keeps the CRD of a protected manifest whose version is not served', async () => {
    const { remove } = await setUp([widgetCrd(), widget()])
    expect(await remove([widgetCrd(), { ...widget('v2'), metadata: { name: 'w', ...KEEP } }])).toEqual([])
  })

  it("keeps the CRD of a protected stored object if the manifest's version is not served", async () => {
    const { remove } = await setUp([widgetCrd(), { ...widget(), metadata: { name: 'w', ...KEEP } }])
    expect(await remove([widgetCrd(), widget('v2')])).toEqual([])
  })

  it('deletes the other objects if a kind is not served at all, and reports that kind', async () => {
    const { remove, stored } = await setUp([A])
    await expect(remove([A, widget()])).rejects.toThrow('1 of 2 objects were not deleted')
    expect(await stored('configmaps', 'a')).toBeUndefined()
  })

  it('keeps an object if only one of its two manifests has the annotation', async () => {
    expect(await (await setUp([claim()])).remove([claim(), claim(KEEP)])).toEqual([])
  })

  it('deletes the Namespace of a protected object that is gone', async () => {
    const { remove } = await setUp([namespace('x')])
    expect(await remove([namespace('x'), claim({ namespace: 'x', ...KEEP })])).toEqual(['x'])
  })

  it('can be repeated after it has deleted a CRD', async () => {
    const { remove } = await setUp([widgetCrd(), widget(), claim(KEEP)])
    await remove(undefined, { wait: true })
    expect(await remove()).toEqual([])
  })

  it('deletes nothing if a read fails', async () => {
    const { remove, before, writes } = await setUp([A, B])
    before(/^GET .*configmaps\/b/, () => statusResponse(403))
    await expect(remove()).rejects.toThrow('nothing was deleted')
    expect(writes()).toEqual([])
  })

  it('must be a boolean', async () => {
    await expect((await setUp([A])).remove([A], { keepProtected: 'no' as never })).rejects.toThrow(
      /keepProtected.*boolean/,
    )
  })

  it('deletes silently if it is false', async () => {
    const { remove, warnings } = await setUp([claim(KEEP)])
    expect(await remove(undefined, { keepProtected: false })).toEqual(['data'])
    expect(warnings).toEqual([])
  })
})

describe('a hook', () => {
  const hook = (object: KubeObject, others = {}): KubeObject => ({
    ...object,
    metadata: { name: 'hook', annotations: { 'helm.sh/hook': 'pre-upgrade', ...others } },
  })

  it('is deleted if it is a Job, so that it can run again', async () => {
    expect(await (await setUp([hook(job('a', 'true'))])).remove()).toEqual(['hook'])
  })

  it.each([
    ['another kind', hook(A)],
    ['a Job with another marker', hook(job('a', 'true'), KEEP.annotations)],
  ])('is kept if it is %s', async (_, object) => {
    expect(await (await setUp([object])).remove()).toEqual([])
  })
})
