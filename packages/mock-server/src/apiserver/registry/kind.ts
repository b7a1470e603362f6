import type { KubeObject } from '@freshread/core'
import type { FieldError } from '@freshread/core/apiserver'
import type { TableColumn, TablePrinter } from '../resources/resource.ts'
import type { Strategy } from '../resources/strategy.ts'
import type { SchemaNode } from '../../lib/schema/schema-node.ts'
import type { CellMaker } from './tables/cell-parts.ts'
import type { View } from '../printers/view.ts'
import type { Defaulters } from './defaults/defaulter.ts'

/**
 * One built-in kind: all that is particular to it beside what `data/` says of it. The machinery asks this record, and
 * nothing else knows the kind by its name. Versions of a kind share it.
 */
export interface KindRecord extends Strategy {
  /** `''` for the core group. */
  readonly group: string
  /** Its plural name, as in paths. */
  readonly resource: string
  /** Of a kind that `data/` does not know. */
  readonly facts?: KindFacts
  /** Defaults of the kind's own Go types; those that kinds share are in `defaults/`. */
  readonly defaults?: Defaulters
  /** What its objects cannot be without; asked before `validate`, and again when the object itself is updated. */
  readonly requiredFields?: (object: KubeObject) => readonly FieldError[]
  /** Where it keeps the spec of its pods. */
  readonly podSpec?: readonly string[]
  /** How it is shown as a Table; default: its name and age. */
  readonly table?: KindTable
  /** Prefix of its keys below `/registry`; default: its resource. */
  readonly storagePrefix?: string
  /** apiVersion that objects are stored in; default: the one that is served. */
  readonly storageApiVersion?: string
  /** The kind whose objects these are, in another group (`AddCohabitatingResources`). */
  readonly storedAs?: KindRecord
  /** Conversions that are more than another apiVersion, by the apiVersion that a request speaks. */
  readonly conversions?: Readonly<Record<string, Conversion>>
  /** Objects do not go through protobuf on their way to the storage: a list without items stays one. */
  readonly storedAsJson?: boolean
  /** `spec.replicas` is no pointer inside the server: unset is 0 once it has been converted back. */
  readonly countsReplicas?: boolean
  /** What users of a deprecated kind are told with every answer. */
  readonly deprecation?: string
}

/** What discovery, the published schemas and Tables say of a kind. */
export interface KindFacts {
  readonly version: string
  /** Its entry of discovery, and those of its subresources. */
  readonly resources: readonly ApiResource[]
  /** What its objects are decoded as. */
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

/** How the rows of a kind's Table are made (`pkg/printers/internalversion/printers.go`). */
export interface KindTable extends Pick<TablePrinter, 'emptyRowsAreNull' | 'order'> {
  readonly cells: CellMaker
  /** Conditions of an object's row, such as that a pod has completed. */
  readonly conditions?: (object: View) => readonly unknown[] | undefined
  /** For kinds whose rows depend on each other: the cells to use for these objects. */
  readonly forList?: (objects: readonly KubeObject[]) => CellMaker
}

/** How objects pass between the version that a request speaks and the one that is stored. Inputs are not changed. */
export interface Conversion {
  readonly fromStorage: (object: KubeObject) => KubeObject
  readonly toStorage: (object: KubeObject) => KubeObject
}
