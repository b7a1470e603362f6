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

/** How much of its object each Table row includes. */
export type IncludeObject = 'None' | 'Metadata' | 'Object'

/** Reads `?includeObject=`; throws the 400 Status for other values. */
export function includeObjectOption(query: Query): IncludeObject {
  const value = firstValue(query, 'includeObject') ?? ''
  if (value === '' || value === 'Metadata') return 'Metadata'
  if (value === 'Object' || value === 'None') return value
  const error = invalid('includeObject', value, "must be 'Metadata', 'Object', 'None', or empty")
  throw newBadRequest(`Unable to convert to Table as requested: ${error.message}`)
}

/** Converts an object to a PartialObjectMetadata, using {@link internalMetadata} (`meta.AsPartialObjectMetadata`). */
export function partialObjectMetadata(
  object: KubeObject,
  version: string,
  resource: Resource,
): Record<string, unknown> {
  const metadata = internalMetadata(object, resource)
  return { kind: 'PartialObjectMetadata', apiVersion: `meta.k8s.io/${version}`, metadata }
}

/**
 * Returns an object's metadata as upstream's internal type holds it. Some versioned types expose internal fields as
 * annotations, so those annotations are removed.
 */
export function internalMetadata({ metadata }: KubeObject, { strategy }: Resource): ObjectMeta {
  const fields = strategy.emptyAnnotations
  return fields === undefined ? metadata : withoutAnnotations(metadata, fields)
}

function withoutAnnotations(metadata: ObjectMeta, names: object): ObjectMeta {
  const { annotations, ...rest } = metadata
  const kept = Object.entries(annotations ?? {}).filter(([name]) => !Object.hasOwn(names, name))
  return kept.length === 0 ? rest : { ...rest, annotations: Object.fromEntries(kept) }
}

export interface TableOptions {
  readonly resource: Resource
  readonly target: ConvertTarget
  readonly includeObject: IncludeObject
  /** Omits the column definitions, as every watch event after the first does. */
  readonly noHeaders?: boolean
  readonly list?: boolean
  /** Overrides the resource's printer, for an object of another kind such as Scale. */
  readonly printer?: TablePrinter | undefined
  /** The current time in milliseconds since the epoch, from which ages are calculated. */
  readonly now: number
}

/** An object in two versions: the requested one, and the internal one from which Table cells and metadata are computed. */
export interface ObjectVersions {
  readonly object: KubeObject
  /** The storage version for a built-in kind, and otherwise the same as `object`. */
  readonly internal: KubeObject
}

/**
 * Builds a Table (`meta.k8s.io: Table`).
 *
 * @param options.list whether the objects form a list, whose rows may depend on each other
 */
export function tableOf(
  objects: readonly ObjectVersions[],
  metadata: ListMeta,
  options: TableOptions,
): Record<string, unknown> {
  const rows = rowsOf(objects, options)
  const all = rows?.objects.map((shown) => ({ ...rows.rowOf(shown), object: included(shown, options) }))
  return { ...tableHead(metadata, options), rows: all ?? null }
}

/** Builds a Table without its rows. */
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

/** A Table row without its `object`. */
interface Row {
  readonly cells: readonly unknown[]
  readonly conditions?: readonly unknown[]
}

interface Rows<T extends ObjectVersions> {
  /** The objects in row order. */
  readonly objects: readonly T[]
  readonly rowOf: (shown: T) => Row
  /** Whether a row also depends on the other objects in the list. */
  readonly together: boolean
}

/** Prepares a Table's rows. Returns `undefined` if the Table has `rows: null`. */
export function rowsOf<T extends ObjectVersions>(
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

/** Returns the `object` field of a row. */
function included(shown: ObjectVersions, options: TableOptions): unknown {
  switch (effectiveIncludeObject(shown, options)) {
    case 'Object':
      return shown.object
    case 'Metadata':
      return partialObjectMetadata(shown.internal, options.target.version, options.resource)
    default:
      return null
  }
}

/**
 * Returns the `includeObject` to apply to one row. The bookmark that ends the initial events is identified by an
 * annotation, so it includes its metadata even if the client asked for `None`.
 */
export function effectiveIncludeObject({ object }: ObjectVersions, { includeObject }: TableOptions): IncludeObject {
  const endsInitialEvents = object.metadata.annotations?.['k8s.io/initial-events-end'] === 'true'
  return includeObject === 'None' && endsInitialEvents ? 'Metadata' : includeObject
}

function columnDefinition(column: TableColumn): Record<string, unknown> {
  const { name, type, format, description = '', priority } = column
  return { name, type, format, description, priority }
}
