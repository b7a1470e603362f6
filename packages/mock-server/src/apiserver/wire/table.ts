import type { KubeObject, ObjectMeta } from '@freshread/core'
import { invalid, newBadRequest } from '@freshread/core/apiserver'
import type { Resource, TableColumn, TablePrinter } from '../resources/resource.ts'
import type { ConvertTarget } from './negotiation.ts'
import { firstValue, type Query } from './query.ts'

/** `metadata` of a list. */
export interface ListMeta {
  readonly resourceVersion?: string
  readonly continue?: string
  readonly remainingItemCount?: number
  readonly shardInfo?: { readonly selector: string }
}

/** What a Table's rows carry beside their cells. */
export type IncludeObject = 'None' | 'Metadata' | 'Object'

/** Reads `?includeObject=`; throws the 400 Status for other values. */
export function includeObjectOption(query: Query): IncludeObject {
  const value = firstValue(query, 'includeObject') ?? ''
  if (value === '' || value === 'Metadata') return 'Metadata'
  if (value === 'Object' || value === 'None') return value
  const error = invalid('includeObject', value, "must be 'Metadata', 'Object', 'None', or empty")
  throw newBadRequest(`Unable to convert to Table as requested: ${error.message}`)
}

/** An object reduced to its metadata (`meta.AsPartialObjectMetadata`), as the server has it inside. */
export function partialObjectMetadata(
  object: KubeObject,
  version: string,
  resource: Resource,
): Record<string, unknown> {
  const metadata = shownMetadata(object, resource)
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata }
}

/** The metadata of an object as the server has it inside: what conversion writes as annotations is a field there. */
export function shownMetadata({ metadata }: KubeObject, { strategy }: Resource): ObjectMeta {
  const fields = strategy.emptyAnnotations
  return fields === undefined ? metadata : withoutAnnotations(metadata, fields)
}

function withoutAnnotations(metadata: ObjectMeta, names: object): ObjectMeta {
  const { annotations, ...rest } = metadata
  const kept = Object.entries(annotations ?? {}).filter(([name]) => !Object.hasOwn(names, name))
  return kept.length === 0 ? rest : { ...rest, annotations: Object.fromEntries(kept) }
}

/** What a Table is made of. */
export interface TableOptions {
  readonly resource: Resource
  readonly target: ConvertTarget
  readonly includeObject: IncludeObject
  /** Leaves the column definitions out, as events after a watch's first do. */
  readonly noHeaders?: boolean
  readonly list?: boolean
  /** For objects that are not of the resource's own kind. */
  readonly printer?: TablePrinter | undefined
  /** Milliseconds since the epoch, for ages. */
  readonly now: number
}

/** An object in the version that is asked for, and in the one that its columns and metadata are taken from. */
export interface ShownObject {
  readonly object: KubeObject
  /** As it is stored, for built-in kinds. */
  readonly internal: KubeObject
}

/**
 * A Table of objects (`meta.k8s.io: Table`).
 *
 * @param options.list the objects are a list, whose rows may depend on each other
 */
export function tableOf(
  objects: readonly ShownObject[],
  metadata: ListMeta,
  options: TableOptions,
): Record<string, unknown> {
  const rows = rowsOf(objects, options)
  const all = rows?.objects.map((shown) => ({ ...rows.rowOf(shown), object: included(shown, options) }))
  return { ...tableHead(metadata, options), rows: all ?? null }
}

/** A Table but for its rows. */
export function tableHead(metadata: ListMeta, options: TableOptions): Record<string, unknown> {
  const { resource, printer = resource.printer, target, noHeaders } = options
  const columnDefinitions = printer.columns.map(columnDefinition)
  return {
    kind: 'Table',
    apiVersion: `meta.k8s.io/${target.version}`,
    metadata,
    columnDefinitions: noHeaders === true ? null : columnDefinitions,
  }
}

/** What a row shows but for its object. */
interface Row {
  readonly cells: readonly unknown[]
  readonly conditions?: readonly unknown[]
}

/** The rows of a Table. */
interface Rows<T extends ShownObject> {
  /** In the order of their rows. */
  readonly objects: readonly T[]
  readonly rowOf: (shown: T) => Row
  /** What a row shows depends on the other objects, too. */
  readonly together: boolean
}

/** The rows of a Table; `undefined` where it has `null` for them. */
export function rowsOf<T extends ShownObject>(
  objects: readonly T[],
  { resource, printer = resource.printer, list, now }: TableOptions,
): Rows<T> | undefined {
  if (objects.length === 0 && printer.emptyRowsAreNull === true) return undefined
  const forList = list === true ? printer.forList?.(objects.map(({ internal }) => internal)) : undefined
  const cells = forList ?? printer.cells
  const { order } = printer
  return {
    objects: order === undefined ? objects : objects.toSorted((a, b) => order(a.internal, b.internal)),
    rowOf({ internal }) {
      const conditions = printer.conditions?.(internal)
      return { cells: cells(internal, now), ...(conditions && { conditions }) }
    },
    together: forList !== undefined,
  }
}

/** What a row carries of its object; the end of the initial events is told even to who wants nothing. */
function included(shown: ShownObject, options: TableOptions): unknown {
  switch (whatIsIncluded(shown, options)) {
    case 'Object':
      return shown.object
    case 'Metadata':
      return partialObjectMetadata(shown.internal, options.target.version, options.resource)
    default:
      return null
  }
}

/** See {@link IncludeObject}. */
export function whatIsIncluded({ object }: ShownObject, { includeObject }: TableOptions): IncludeObject {
  const endsInitialEvents = object.metadata.annotations?.['k8s.io/initial-events-end'] === 'true'
  return includeObject === 'None' && endsInitialEvents ? 'Metadata' : includeObject
}

function columnDefinition(column: TableColumn): Record<string, unknown> {
  const { name, type, format, description = '', priority } = column
  return { name, type, format, description, priority }
}
