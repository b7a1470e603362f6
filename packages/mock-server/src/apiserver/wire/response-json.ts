import { goJSON } from '@freshread/core/apiserver'
import { inGoOrder } from '../../lib/go/order.ts'
import { goType, goTypeOfSchema } from '../../lib/go/types.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'

/** Serializes an object for a response, with its keys ordered by {@link inResponseOrder}. */
export function responseJSON(object: unknown): string {
  return goJSON(inResponseOrder(object))
}

type MetaResponse = Readonly<Record<string, unknown>>

/**
 * Orders an object's keys like the fields of its Go type, for `goJSON`. A custom resource has no Go type, so its keys
 * are sorted like those of a Go map.
 */
export function inResponseOrder(object: unknown): unknown {
  if (typeof object !== 'object' || object === null) return object
  const { apiVersion = '', kind = '' } = object as { readonly apiVersion?: string; readonly kind?: string }
  // Tables and partial objects are built with their keys in Go's order, so only the objects embedded in them need sorting.
  if (apiVersion.startsWith('meta.k8s.io/')) return orderEmbedded(object as MetaResponse)
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion]
  return inGoOrder(object, goTypeOfSchema(schemaOfKind(group!, version!, kind)))
}

const OBJECT_META = 'apimachinery.pkg.apis.meta.v1.ObjectMeta'

/** Serializes only an object's metadata. */
export function metadataJSON(metadata: unknown): string {
  return goJSON(inGoOrder(metadata, goType(OBJECT_META)))
}

function orderEmbedded(response: MetaResponse): MetaResponse {
  const { kind, metadata, items, rows } = response
  if (kind === 'PartialObjectMetadata') return { ...response, metadata: inGoOrder(metadata, goType(OBJECT_META)) }
  if (Array.isArray(items)) return { ...response, items: items.map(orderEmbedded) }
  if (!Array.isArray(rows)) return response
  return { ...response, rows: rows.map((row: MetaResponse) => ({ ...row, object: inResponseOrder(row['object']) })) }
}
