import { expect, it } from 'vitest'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { setControllerReference, setOwnerReference } from './owner-references.ts'

const object = (name: string, metadata = {}): KubeObject => ({
  apiVersion: 'example.com/v1',
  kind: 'Website',
  metadata: { name, namespace: 'default', uid: name, ...metadata },
})

it('keeps other owners, and replaces the reference to a recreated owner', () => {
  const child = setOwnerReference(object('b', { namespace: '' }), setControllerReference(object('a'), object('child')))
  expect(setControllerReference(object('a', { uid: 'new' }), child).metadata?.ownerReferences).toMatchObject([
    { uid: 'new', controller: true, blockOwnerDeletion: true },
    { uid: 'b' },
  ])
})

it.each([
  ['already controlled by Website "a"', object('b')],
  ['can only own objects in its namespace', object('a', { namespace: 'other' })],
  ['has no uid', object('a', { uid: '' })],
])('reports "%s"', (message, owner) => {
  const child = setControllerReference(object('a'), object('child'))
  expect(() => setControllerReference(owner, child)).toThrow(message)
})

it.each([
  [{ apiVersion: 'example.com/v2' }, 1],
  [{ apiVersion: 'other.com/v1' }, 2],
  [{ kind: 'Blog' }, 2],
])('identifies an owner by group, kind and name: with %j there are %i', (type, count) => {
  const child = setOwnerReference({ ...object('a'), ...type }, setOwnerReference(object('a'), object('child')))
  expect(child.metadata?.ownerReferences).toHaveLength(count)
})

it('lets a cluster-scoped owner control an object that has no metadata yet', () => {
  const child = setControllerReference<KubeObject>(object('a', { namespace: undefined }), {})
  expect(child.metadata?.ownerReferences).toMatchObject([{ name: 'a' }])
})
