import type { KubeObject, ObjectMeta } from '@freshread/core'
import { invalid, newBadRequest } from '@freshread/core/apiserver'
import type { Resource, TableColumn, TablePrinter } from '../resources/resource.ts'
import type { ConvertTarget } from './negotiation.ts'
import { firstValue, type Query } from './query.ts'

/** The `metadata` field of a list response. */
export interface ListMeta {
  readonly resourceVersion?: string
  readonly continue?: string
  readonly remainingItemCount?: number
  readonly shardInfo?: { readonly selector: string }
}

/**
 * The values of the `includeObject` parameter: each Table row embeds nothing, the object's metadata, or the whole
 * object.
 */
export type IncludeObject = 'None' | 'Metadata' | 'Object'

/** Reads the `includeObject` query parameter, which defaults to `Metadata`. Throws a 400 for an unknown value. */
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
 * Returns an object's metadata as it appears in upstream's internal Go type. Upstream adds some annotations only when
 * it converts an object to a versioned type, so this function removes those annotations.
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
  /** If true, the Table omits its column definitions. A watch sends them only with its first event. */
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
  /** Whether each row also depends on the other objects in the list. Such rows cannot be cached. */
  readonly together: boolean
}

/**
 * Sorts the objects into row order, and returns them with a function that builds each row. Returns `undefined` if there
 * are no objects and the kind's empty Table has `rows: null`.
 */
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
 * Returns the `includeObject` to apply to one row. Clients recognize the bookmark that ends a watch's initial events by
 * an annotation, so that bookmark's row includes the metadata even if the client asked for `None`.
 */
export function effectiveIncludeObject({ object }: ObjectVersions, { includeObject }: TableOptions): IncludeObject {
  const endsInitialEvents = object.metadata.annotations?.['k8s.io/initial-events-end'] === 'true'
  return includeObject === 'None' && endsInitialEvents ? 'Metadata' : includeObject
}

function columnDefinition(column: TableColumn): Record<string, unknown> {
  const { name, type, format, description = '', priority } = column
  return { name, type, format, description, priority }
}
