import type { CustomResourceDefinition } from '../../types.ts'
import type { Node } from '../resource/schema/nodes.ts'

/** The part of `defineResource`'s result that a migration needs. */
export interface MigratedResource {
  readonly storage: string
  readonly crd: CustomResourceDefinition
  readonly versions: Readonly<Record<string, { readonly spec: unknown; readonly convert?: unknown }>>
  readonly conversionWebhook?: object | undefined
}

export function schemaOf({ crd }: MigratedResource, version: string): Node | undefined {
  return crd.spec.versions.find(({ name }) => name === version)?.schema?.openAPIV3Schema as Node | undefined
}
