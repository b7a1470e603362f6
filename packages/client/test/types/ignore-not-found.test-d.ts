// Checked by `pnpm check types`, and never run.
import type { GetOptions, KubeClient, ResourceClient, Scale, Status } from '@freshread/client'
import type { Pod } from '@freshread/client/types'
import { expectTypeOf } from 'vitest'
import type { Stored } from '../../src/index.ts'

declare const kube: KubeClient
declare const pods: ResourceClient<Pod>
declare const flag: boolean
declare const plain: GetOptions
declare const optional: { ignoreNotFound?: boolean }

expectTypeOf(pods.get('a')).toEqualTypeOf<Promise<Stored<Pod>>>()
expectTypeOf(pods.get('a', plain)).toEqualTypeOf<Promise<Stored<Pod>>>()
expectTypeOf(pods.get('a', { ignoreNotFound: false })).toEqualTypeOf<Promise<Stored<Pod>>>()
expectTypeOf(pods.get('a', { ignoreNotFound: true })).toEqualTypeOf<Promise<Stored<Pod> | undefined>>()
expectTypeOf(pods.get('a', { ignoreNotFound: flag })).toEqualTypeOf<Promise<Stored<Pod> | undefined>>()
expectTypeOf(pods.get('a', optional)).toEqualTypeOf<Promise<Stored<Pod> | undefined>>()
expectTypeOf<ReturnType<typeof pods.get>>().toEqualTypeOf<Promise<Stored<Pod>>>()

expectTypeOf(pods.delete('a')).toEqualTypeOf<Promise<Pod | Status>>()
expectTypeOf(pods.delete('a', { ignoreNotFound: true })).toEqualTypeOf<Promise<Pod | Status | undefined>>()

const { scale } = kube.resource('apps/v1', 'deployments')
expectTypeOf(scale.get('a', { ignoreNotFound: true })).toEqualTypeOf<Promise<Stored<Scale> | undefined>>()

// A union of clients stays callable.
for (const resource of [kube.resource('v1', 'nodes'), kube.resource('v1', 'secrets')]) {
  expectTypeOf(await resource.get('a')).not.toBeNullable()
  expectTypeOf(await resource.get('a', { ignoreNotFound: true })).toBeNullable()
  await resource.delete('a', { ignoreNotFound: true })
}

export const fake: Pick<ResourceClient<Pod>, 'get'> = { get: async (name: string) => pods.get(name) }

// @ts-expect-error -- the option is a boolean
void pods.get('a', { ignoreNotFound: 'true' })
// @ts-expect-error -- the option is misspelt
void pods.get('a', { ignoreNotfound: true })
// @ts-expect-error -- an empty list is not an error
pods.list({ ignoreNotFound: true })
// @ts-expect-error -- an empty collection is not an error
void pods.deleteCollection({ ignoreNotFound: true })
