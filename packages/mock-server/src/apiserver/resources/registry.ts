import type { Resource } from './resource.ts'

/** One API group with its served versions. */
export interface ApiGroup {
  /** `''` for the core group. */
  readonly name: string
  /** The served versions, in order of preference. */
  readonly versions: readonly string[]
  /** False for a group that exists only through CRDs. */
  readonly builtIn: boolean
}

/** An API group as declared by APIServices. */
export interface AggregatedGroup {
  readonly name: string
  /** The group's versions, in order of preference. A `remote` version is served by an extension API server. */
  readonly versions: readonly { readonly name: string; readonly remote: boolean }[]
}

/** The served resources, used for routing and discovery. They change at run time as CRDs are created and deleted. */
export interface ResourceRegistry {
  /** The groups in discovery order, starting with the core group. */
  readonly groups: () => readonly ApiGroup[]
  /** The resources of a group version in discovery order, or an empty list if it is not served. */
  readonly resources: (group: string, version: string) => readonly Resource[]
  /**
   * The API groups that APIServices declare, in discovery order. Returns `undefined` if every APIService is local and
   * names a group version that this server already serves.
   */
  readonly aggregated: () => readonly AggregatedGroup[] | undefined
  /** Whether an extension API server serves the group version. */
  readonly isRemote: (group: string, version: string) => boolean
  readonly find: (group: string, version: string, resource: string) => Resource | undefined
  /** Returns a counter that increases whenever the registry changes. Callers use it to invalidate cached documents. */
  readonly generation: () => number
}
