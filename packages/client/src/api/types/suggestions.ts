// Types that only make an editor offer names and fields. Each has a member that accepts everything, so none rejects a call.
import type { KindsByVersion, PluralsByVersion } from './built-in.generated.ts'
import type { CustomKinds, CustomResources, DeepPartial, KindType, Manifest } from './inference.ts'
import type { MetricsKinds, MetricsResources } from './metrics.ts'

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

/** No value has this type, and editors do not offer the symbol. Unlike an intersection with a manifest, calls can share it. */
type FieldsOf<ApiVersion extends string, Kind extends string> = DeepPartial<KindType<ApiVersion, Kind>> & {
  apiVersion: ApiVersion
  kind: Kind
  [Symbol.toStringTag]: never
}

/**
 * The same values as `M`, with the fields of its kind.
 *
 * Until `M` is inferred, it is a special `never`. A union would turn that into the ordinary one, and an argument such as
 * `load<T = any>()` would then return `never`. The array preserves it.
 */
export type SuggestedManifest<M> =
  | M
  | ([M] extends [never] ? readonly M[] : M extends Manifest ? FieldsOf<M['apiVersion'], M['kind']> : never)
