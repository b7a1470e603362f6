// These types only make an editor suggest names and fields. They accept every value, so they never reject a call.
//
// Only kube-client.ts may import this file, and only this file may import the generated names. Otherwise the bundler
// exports these types from a shared chunk, and a library's declarations try to import them instead of inlining them.
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { CustomKinds, CustomResources, DeepPartial, KindType } from './inference.ts'
import type { MetricsKinds, MetricsResources } from './metrics.ts'
import type { KindsByVersion, PluralsByVersion } from './names.generated.ts'

/** Any string. Unlike a plain `string`, this type does not absorb the literals of a union. */
type AnyString = string & {}

type ApiVersionOf<Key> = Key extends `${infer First}/${infer Rest}`
  ? Rest extends `${infer Version}/${string}`
    ? `${First}/${Version}`
    : First
  : never

type NameOf<Key> = Key extends `${string}/${infer Rest}` ? NameOf<Rest> : Key

/**
 * Groups `apiVersion/name` keys by API version. The built-in kinds use a generated table instead, because this type
 * would cost every project thousands of instantiations.
 */
type NamesByVersion<Keys> = { [Key in Keys & string as ApiVersionOf<Key>]: NameOf<Key> }

type Kinds = KindsByVersion | NamesByVersion<keyof MetricsKinds | keyof CustomKinds>
type Plurals = PluralsByVersion | NamesByVersion<keyof MetricsResources | keyof CustomResources>

type VersionsIn<Table> = Table extends unknown ? keyof Table : never
type NamesIn<Table, ApiVersion> = Table extends unknown
  ? ApiVersion extends keyof Table
    ? Table[ApiVersion]
    : never
  : never

/** Accepts any string, and suggests the known API versions. */
export type SuggestedApiVersion = VersionsIn<Kinds | Plurals> | AnyString

/** Accepts any string, and suggests the plurals of `ApiVersion`. */
export type SuggestedPlural<ApiVersion> = NamesIn<Plurals, ApiVersion> | AnyString

/** Accepts any string, and suggests the kinds of `ApiVersion`. */
export type SuggestedKind<ApiVersion> = NamesIn<Kinds, ApiVersion> | AnyString

type FieldsOf<ApiVersion extends string, Kind> = Kind extends string
  ? DeepPartial<KindType<ApiVersion, Kind>> & KubeObject & { apiVersion: ApiVersion; kind: Kind }
  : never

type KnownManifest<ApiVersion> = ApiVersion extends string ? FieldsOf<ApiVersion, NamesIn<Kinds, ApiVersion>> : never

/**
 * A dummy member of `SuggestedManifest`, which no manifest matches. Because it depends on `M`, TypeScript does not
 * infer an argument's type from that union. An argument such as `load<T = Pod>()` therefore keeps its default type.
 */
type Uninferred<M> = { apiVersion: ''; kind: ''; [Symbol.toStringTag]: M }

/**
 * Accepts `M`, and makes an editor suggest the fields of every known kind. Suggesting only the fields of `M`'s kind
 * would need a conditional type. That would change how TypeScript infers generic arguments such as
 * `setControllerReference(owner, manifest)`.
 */
export type SuggestedManifest<M> = M | KnownManifest<VersionsIn<Kinds>> | Uninferred<M>
