import { expect, it } from 'vitest'
import type { KubeObject } from '../protocol/kube-types.ts'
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
