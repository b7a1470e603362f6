// Types that only make an editor offer names and fields. Each has a member that accepts everything, so none rejects a call.
import type { BuiltInKinds, BuiltInResources } from './built-in.generated.ts'
import type { CustomKinds, CustomResources, DeepPartial, ManifestType } from './inference.ts'
import type { MetricsKinds, MetricsResources } from './metrics.ts'

/** A plain `string` would absorb the literals of a union. */
type AnyString = string & {}

type KindKey = keyof BuiltInKinds | keyof MetricsKinds | keyof CustomKinds
type ResourceKey = keyof BuiltInResources | keyof MetricsResources | keyof CustomResources

type ApiVersionOf<Key> = Key extends `${infer Group}/${infer Version}/${string}`
  ? `${Group}/${Version}`
  : Key extends `${infer Version}/${string}`
    ? Version
    : never

type NameIn<Key, ApiVersion extends string> = Key extends `${ApiVersion}/${infer Name}` ? Name : never

/** Any API version. */
export type SuggestedApiVersion = ApiVersionOf<KindKey | ResourceKey> | AnyString

/** Any plural. */
export type SuggestedPlural<ApiVersion extends string> = NameIn<ResourceKey, ApiVersion> | AnyString

/** Any kind. */
export type SuggestedKind<ApiVersion extends string> = NameIn<KindKey, ApiVersion> | AnyString

/**
 * Any value. A plain `unknown` would absorb the other members. `Patch` is a type parameter of the method, so that
 * `Parameters<…>` still gives `unknown`. An overload would leave the parameters of a mock untyped without `noImplicitAny`.
 */
export type SuggestedPatch<T, Patch> =
  | Patch
  | DeepPartial<T>
  | readonly {
      op: 'add' | 'remove' | 'replace' | 'move' | 'copy' | 'test'
      path: string
      value?: unknown
      from?: string
    }[]
  | {}
  | null
  | undefined

/**
 * The same values as `M`, with the fields of its kind. `Each` keeps those out of the inference of `M`.
 *
 * Until `M` is inferred, it is a special `never`. A union would turn that into the ordinary one, and an argument such as
 * `load<T = any>()` would then return `never`. The array preserves it.
 */
export type SuggestedManifest<M> =
  | M
  | ([M] extends [never] ? readonly M[] : M extends infer Each ? Each & DeepPartial<ManifestType<Each>> : never)
