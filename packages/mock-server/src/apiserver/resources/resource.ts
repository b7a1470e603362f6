import type { GroupResource, KubeObject } from '@freshread/core'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import type { Fields } from './fields.ts'
import type { Strategy } from './strategy.ts'

/** One column of a Table (`meta.k8s.io/v1: TableColumnDefinition`). */
export interface TableColumn {
  readonly name: string
  readonly type: string
  readonly format: string
  readonly description?: string
  readonly priority: number
}

/** Renders the objects of a kind as a Table. */
export interface TablePrinter {
  readonly columns: readonly TableColumn[]
  /** Returns an object's cells in column order. `now` is in milliseconds since the epoch. */
  readonly cells: (object: KubeObject, now: number) => readonly unknown[]
  /** Returns the conditions of an object's row, such as `Completed` for a finished pod. */
  readonly conditions?: (object: KubeObject) => readonly unknown[] | undefined
  /** Whether the Table of an empty list has `rows: null`, as upstream's default table convertor produces. */
  readonly emptyRowsAreNull?: boolean
  /** Sorts the rows. By default, they keep the order of the list. */
  readonly order?: (a: KubeObject, b: KubeObject) => number
  /**
   * Returns a function that replaces `cells` for one list. Use it if a row depends on the list's other objects, as the
   * `(default)` marker of a StorageClass does.
   */
  readonly forList?: (objects: readonly KubeObject[]) => TablePrinter['cells']
}

/** A subresource's discovery information. */
export interface SubresourceInfo {
  readonly name: string
  /** The kind of the subresource's requests and responses: `Scale`, `Eviction`, or the parent's kind for `status`. */
  readonly kind: string
  readonly group: string
  readonly version: string
  readonly verbs: readonly string[]
}

/**
 * Reads and writes an object for the `scale` subresource (`autoscaling/v1: Scale`). The functions throw if a field has
 * the wrong type.
 */
export interface ScaleAccess {
  /** The path of the desired replica count, such as `['spec', 'replicas']`. */
  readonly specReplicasPath: readonly string[]
  /** Reads the object's scale. The returned `replicas` is undefined if the object does not set a desired count. */
  readonly read: (object: KubeObject) => {
    readonly replicas: number | undefined
    readonly statusReplicas: number
    readonly selector: string
  }
  /** Returns a copy with the desired replica count set. */
  readonly write: (object: KubeObject, replicas: number) => KubeObject
}

/** The conversion settings of a CRD whose strategy is `Webhook`. */
export interface WebhookConversion {
  /** How to connect to the webhook (`apiextensions/v1: WebhookClientConfig`). */
  readonly client: Fields | undefined
  /** The ConversionReview versions that the webhook supports, in order of preference. */
  readonly reviewVersions: readonly string[]
  /** The apiVersion in which objects are stored. */
  readonly storageApiVersion: string
  /**
   * Prunes and defaults a stored object before it is converted. It uses the CRD's current schema for the object's own
   * `apiVersion`.
   */
  readonly read: (object: KubeObject) => KubeObject
}

/**
 * One version of a built-in or custom resource, with everything that the request handlers need to serve it. Resources
 * with the same {@link Resource.storageKey} share their objects.
 */
export interface Resource extends GroupResource {
  readonly version: string
  readonly kind: string
  readonly listKind: string
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  readonly subresources: ReadonlyMap<string, SubresourceInfo>
  readonly storageVersionHash: string | undefined
  /** The prefix of the resource's storage keys, without `/registry`, such as `/services/specs`. */
  readonly storagePrefix: string
  /**
   * Identifies the storage that holds the resource's objects, such as `apps/deployments`. Resources with the same key
   * share their objects.
   */
  readonly storageKey: string
  /** The apiVersion in which objects are stored. */
  readonly storageApiVersion: string
  readonly schema: SchemaNode | undefined
  readonly strategy: Strategy
  readonly printer: TablePrinter
  /** The `scale` accessor of a custom resource. Built-in kinds use `builtInScale` instead. */
  readonly scale?: ScaleAccess | undefined
  /** Warnings to add to every response, such as for a deprecated version. */
  readonly requestWarnings?: readonly string[]
  /**
   * True for a built-in resource and false for a custom resource. The two are decoded, patched and serialized
   * differently.
   */
  readonly builtIn: boolean
  /**
   * Returns this resource in every version that its CRD lists, served or not, in the CRD's order. This function is set
   * only for custom resources.
   */
  readonly allVersions?: () => readonly Resource[]
  /** Converts from the storage version to this version, without mutating the input. May return the input itself. */
  readonly fromStorage: (object: KubeObject) => KubeObject
  /** If set, a webhook converts objects after they are read from storage and before they are written. */
  readonly conversion?: WebhookConversion | undefined
  /**
   * Whether the CRD has been updated since its creation. If so, an object may be stored in a version that no longer
   * exists.
   */
  readonly isRedefined?: boolean
  /**
   * Returns an object without the fields that this version's schema lacks, and applies no defaults. This function is set
   * only for custom resources.
   */
  readonly prune?: (object: KubeObject) => KubeObject
  /** Returns a copy without the fields that the storage version lacks. Applied last, after validation and admission. */
  readonly pruneForStorage?: (object: KubeObject) => KubeObject
  readonly toStorage: (object: KubeObject) => KubeObject
}
