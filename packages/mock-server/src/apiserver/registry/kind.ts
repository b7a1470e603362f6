import type { FeatureName, KubeObject } from '@freshread/core'
import type { FieldError } from '@freshread/core/apiserver'
import type { TableColumn, TablePrinter } from '../resources/resource.ts'
import type { Strategy } from '../resources/strategy.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import type { CellMaker } from './tables/cell-parts.ts'
import type { View } from '../printers/view.ts'
import type { Defaulters } from './defaults/defaulter.ts'
import type { GatedFields } from './gated-fields.ts'

/**
 * The behavior of one built-in kind, beyond the discovery data and schemas in the package's `data/` folder. Generic
 * server code reads this record instead of checking for the kind by name. All versions of a kind share one record.
 */
export interface KindRecord extends Strategy {
  /** `''` for the core group. */
  readonly group: string
  /** The plural resource name, as used in URL paths. */
  readonly resource: string
  /** The kind's discovery entries and schema. Set it only if the kind is missing from the package's `data/` folder. */
  readonly facts?: KindFacts
  /** Defaulters for the Go types that only this kind uses. Types that several kinds share are defaulted in `defaults/`. */
  readonly defaults?: Defaulters
  /**
   * Returns an error for each missing required field. It runs on create and on updates of the main resource, and its
   * errors are listed before all other validation errors.
   */
  readonly requiredFields?: (object: KubeObject) => readonly FieldError[]
  /**
   * The path to the pod spec within an object. If set, writes drop the pod spec's disabled fields, and validation applies
   * the server's `--allow-privileged` setting.
   */
  readonly podSpec?: readonly string[]
  /** The fields that writes drop while their feature gate is off, other than those of the pod spec. */
  readonly gatedFields?: GatedFields
  /** The feature gate without which `withGatedDefaults` does not run. */
  readonly defaultsGate?: FeatureName
  /** How objects are printed as a Table. By default, the Table shows name and age. */
  readonly table?: KindTable
  /** The prefix of the kind's storage keys below `/registry`. Defaults to the resource name. */
  readonly storagePrefix?: string
  /** The storage version. Defaults to the served version. */
  readonly storageApiVersion?: string
  /**
   * If set, this kind's objects are stored as the given kind from another API group, so both groups serve the same
   * objects (`AddCohabitatingResources`).
   */
  readonly storedAs?: KindRecord
  /**
   * Conversions to and from the storage version, keyed by the request's apiVersion. For a version without an entry, only
   * the `apiVersion` field is replaced.
   */
  readonly conversions?: Readonly<Record<string, Conversion>>
  /**
   * Set it if upstream stores the kind as JSON, which preserves empty lists. By default, empty lists are dropped before
   * an object is stored, as they are by upstream's protobuf storage.
   */
  readonly storedAsJson?: boolean
  /**
   * If true, the object in a watch bookmark has `spec.replicas: 0`. Upstream sends that value for kinds whose internal Go
   * type declares the field as a plain integer instead of a pointer.
   */
  readonly countsReplicas?: boolean
  /** The deprecation warning that is sent with every response for this kind. */
  readonly deprecation?: string
}

/** A kind's discovery entries, schema and Table columns. */
export interface KindFacts {
  readonly version: string
  /** The discovery entries of the resource and its subresources. */
  readonly resources: readonly ApiResource[]
  /** The schema used to decode objects. */
  readonly schema: SchemaNode | undefined
  readonly columns?: readonly TableColumn[]
}

/** One entry of discovery (`meta/v1: APIResource`). */
export interface ApiResource {
  readonly name: string
  readonly singularName: string
  readonly namespaced: boolean
  readonly kind: string
  readonly group?: string
  readonly version?: string
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
  readonly categories?: readonly string[]
  readonly storageVersionHash?: string
}

/** Builds the rows of a kind's Table (`pkg/printers/internalversion/printers.go`). */
export interface KindTable extends Pick<TablePrinter, 'emptyRowsAreNull' | 'order'> {
  readonly cells: CellMaker
  /** Returns a row's conditions, such as `Completed` for a finished pod. */
  readonly conditions?: (object: View) => readonly unknown[] | undefined
  /** Returns the function that builds each row's cells in a list. Set it if a row depends on the list's other objects. */
  readonly forList?: (objects: readonly KubeObject[]) => CellMaker
}

/** Converts objects between a served version and the storage version, without mutating the input. */
export interface Conversion {
  readonly fromStorage: (object: KubeObject) => KubeObject
  readonly toStorage: (object: KubeObject) => KubeObject
}
