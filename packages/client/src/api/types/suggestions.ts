// Types that only make an editor offer names and fields. Each has a member that accepts everything, so none rejects a call.
//
// Only kube-client.ts may import this file, and only this file the generated names. Otherwise the bundler exports these
// types from a shared chunk, and a library's declarations try to import them from there instead of inlining them.
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { CustomKinds, CustomResources, DeepPartial, KindType } from './inference.ts'
import type { MetricsKinds, MetricsResources } from './metrics.ts'
import type { KindsByVersion, PluralsByVersion } from './names.generated.ts'

/** A plain `string` would absorb the literals of a union. */
type AnyString = string & {}

type ApiVersionOf<Key> = Key extends `${infer First}/${infer Rest}`
  ? Rest extends `${infer Version}/${string}`
    ? `${First}/${Version}`
    : First
  : never

type NameOf<Key> = Key extends `${string}/${infer Rest}` ? NameOf<Rest> : Key

/** The generator does this for the built-in kinds, which would cost every project thousands of instantiations. */
type NamesByVersion<Keys> = { [Key in Keys & string as ApiVersionOf<Key>]: NameOf<Key> }

type Kinds = KindsByVersion | NamesByVersion<keyof MetricsKinds | keyof CustomKinds>
type Plurals = PluralsByVersion | NamesByVersion<keyof MetricsResources | keyof CustomResources>

type VersionsIn<Table> = Table extends unknown ? keyof Table : never
type NamesIn<Table, ApiVersion> = Table extends unknown
  ? ApiVersion extends keyof Table
    ? Table[ApiVersion]
    : never
  : never

/** Any API version. */
export type SuggestedApiVersion = VersionsIn<Kinds | Plurals> | AnyString

/** Any plural. */
export type SuggestedPlural<ApiVersion> = NamesIn<Plurals, ApiVersion> | AnyString

/** Any kind. */
export type SuggestedKind<ApiVersion> = NamesIn<Kinds, ApiVersion> | AnyString

type FieldsOf<ApiVersion extends string, Kind> = Kind extends string
  ? DeepPartial<KindType<ApiVersion, Kind>> & KubeObject & { apiVersion: ApiVersion; kind: Kind }
  : never

type KnownManifest<ApiVersion> = ApiVersion extends string ? FieldsOf<ApiVersion, NamesIn<Kinds, ApiVersion>> : never

/**
 * No manifest has this type. Until `M` is inferred, it marks its union as unfit for inference, so an argument such as
 * `load<T = Pod>()` keeps its default.
 */
type Uninferred<M> = { apiVersion: ''; kind: ''; [Symbol.toStringTag]: M }

/**
 * `M`, with the fields of every known kind. A conditional type could select those of its own kind, but would change what
 * TypeScript infers for an argument such as `setControllerReference(owner, manifest)`.
 */
export type SuggestedManifest<M> = M | KnownManifest<VersionsIn<Kinds>> | Uninferred<M>
