import type { KubeObject } from '@freshread/core'
import type { FieldError } from '@freshread/core/apiserver'
import type { TableColumn, TablePrinter } from '../resources/resource.ts'
import type { Strategy } from '../resources/strategy.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import type { CellMaker } from './tables/cell-parts.ts'
import type { View } from '../printers/view.ts'
import type { Defaulters } from './defaults/defaulter.ts'

/**
 * All the behavior of one built-in kind that `data/` does not describe. Generic server code reads this record instead
 * of checking for the kind by name. All versions of a kind share one record.
 */
export interface KindRecord extends Strategy {
  /** `''` for the core group. */
  readonly group: string
  /** The plural resource name, as used in URL paths. */
  readonly resource: string
  /** Describes a kind that is missing from `data/`. */
  readonly facts?: KindFacts
  /** Defaulters for the kind's own Go types. Those for shared types are in `defaults/`. */
  readonly defaults?: Defaulters
  /** Reports missing required fields, ahead of other errors, on create and on updates of the main resource. */
  readonly requiredFields?: (object: KubeObject) => readonly FieldError[]
  /** The path to the pod spec within an object. */
  readonly podSpec?: readonly string[]
  /** How objects are printed as a Table. By default, the Table shows name and age. */
  readonly table?: KindTable
  /** The prefix of the kind's storage keys below `/registry`. Defaults to the resource name. */
  readonly storagePrefix?: string
  /** The storage version. Defaults to the served version. */
  readonly storageApiVersion?: string
  /** A kind in another group whose storage this kind shares (`AddCohabitatingResources`). */
  readonly storedAs?: KindRecord
  /** Conversions by the request's apiVersion. Without an entry, conversion only replaces `apiVersion`. */
  readonly conversions?: Readonly<Record<string, Conversion>>
  /** Whether upstream stores the kind as JSON instead of protobuf, which preserves empty lists. */
  readonly storedAsJson?: boolean
  /** Whether `spec.replicas` is a non-pointer field in upstream's internal type, so that unset converts to 0. */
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
  /** Returns the cell builder for a list, for kinds whose rows depend on each other. */
  readonly forList?: (objects: readonly KubeObject[]) => CellMaker
}

/** Converts objects between a served version and the storage version, without mutating the input. */
export interface Conversion {
  readonly fromStorage: (object: KubeObject) => KubeObject
  readonly toStorage: (object: KubeObject) => KubeObject
}
