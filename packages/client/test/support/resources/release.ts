// A release of an operator whose resource has two versions.
import { z } from 'zod'
import { type DefinedResource, defineResource } from '../../../src/extension.ts'
import type { Kept, ResourceOptions } from '../../../src/extension/resource/resource-types.ts'

// oxlint-disable-next-line typescript/no-explicit-any -- each test has its own schemas
export type Spec = Record<string, any>

export const metadata = { name: 'a' }
export const label = { metadata: { labels: { touched: 'yes' } } }
export const image: z.ZodString = z.string()
export const keyed = (item: z.ZodObject, ...keys: string[]): z.ZodType =>
  z.array(item).meta({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': keys })
export const same = (spec: Spec): Spec => spec
export const stamp = (object: { metadata: Spec }): void => void (object.metadata.annotations = { seen: 'yes' })
const status = z.object({ ok: z.boolean().optional() })

export interface Release {
  v1: z.ZodRawShape
  v2: z.ZodRawShape
  /** Converts a spec from v2 to v1, regardless of which is the storage version. */
  to: (spec: Spec, kept: Kept) => Spec
  from: (spec: Spec, kept: Kept) => Spec
  mutate?: (object: { spec: Spec; metadata: Spec }) => void
  group?: string
  storage?: 'v1' | 'v2'
}

export function optionsOf({ v1, v2, to, from, storage = 'v1', group = 'example.com' }: Release): ResourceOptions {
  const functions = (toStorage: typeof to, fromStorage: typeof to) => ({
    convert: {
      toStorage: ({ spec }: Spec, kept: Kept) => ({ spec: toStorage(spec, kept) }),
      fromStorage: ({ spec }: Spec, kept: Kept) => ({ spec: fromStorage(spec, kept) }),
    },
  })
  const versions = {
    v1: { spec: z.object(v1), status, ...(storage === 'v2' && functions(from, to)) },
    v2: { spec: z.object(v2), status, ...(storage === 'v1' && functions(to, from)) },
  }
  return { group, kind: 'App', plural: 'apps', storage, versions }
}

export function define(release: Release): DefinedResource {
  return defineResource(optionsOf(release) as never)
}
