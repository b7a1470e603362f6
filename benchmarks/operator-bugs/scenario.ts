// The initial objects, user actions and checks that the bugs share.
import assert from 'node:assert/strict'
import type { KubeServer } from '@freshread/mock-server'
import type { ExploreOptions } from '@freshread/mock-server/explore'
import { Api, type Child, type Database } from './operator.ts'

export interface Bug {
  readonly name: string
  /** The public report whose mechanism the scenario rebuilds. */
  readonly report: string
  /** Builds the scenario with the buggy or the fixed operator. The type excludes the options that tune the search. */
  readonly scenario: (isFixed: boolean) => Pick<ExploreOptions, 'run' | 'always' | 'eventually' | 'others'>
}

const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }

const crd = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'databases.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'databases', kind: 'Database' },
    versions: [{ name: 'v1', served: true, storage: true, subresources: { status: {} }, schema }],
  },
}

const manifest = { apiVersion: 'example.com/v1', kind: 'Database', metadata: { name: 'db' }, spec: { size: '10Gi' } }

export const setup = (kube: KubeServer): Promise<unknown> => kube.load([crd, manifest])

export const userDeletes = { 'a user deletes it': (kube: KubeServer) => new Api(kube).databases.delete('db') }

export const userRecreates = {
  'a user recreates it': async (kube: KubeServer) => (await storedDatabase(kube)) ?? kube.load(manifest),
}

export const userResizes = {
  'a user resizes it': (kube: KubeServer) => new Api(kube).databases.patch('db', { spec: { size: '15Gi' } }),
}

export async function storedDatabase(kube: KubeServer): Promise<Database | undefined> {
  return (await kube.dump('databases'))[0] as Database | undefined
}

export async function storedChildren(kube: KubeServer): Promise<readonly Child[]> {
  const all = (await kube.dump('configmaps')) as readonly Child[]
  return all.filter(({ metadata }) => metadata.namespace === 'default')
}

/**
 * Checks that the Database has exactly these children. After a deletion, the Database and its children must be gone.
 */
export function hasChildren(...names: string[]): (kube: KubeServer) => Promise<void> {
  return async (kube) => {
    const database = await storedDatabase(kube)
    assert.equal(database?.metadata.deletionTimestamp, undefined)
    const stored = (await storedChildren(kube)).map(({ metadata }) => metadata.name)
    assert.deepEqual(stored, database ? names : [])
  }
}

export async function hasAtMostOneChild(kube: KubeServer): Promise<void> {
  assert.ok((await storedChildren(kube)).length <= 1, 'A child was created twice')
}

export async function isReady(kube: KubeServer): Promise<void> {
  assert.equal((await storedDatabase(kube))?.status?.['phase'], 'Ready')
}
