import { goJSON } from '@freshread/core/apiserver'
import { inGoOrder } from '../../lib/go/order.ts'
import { goType, goTypeOfSchema } from '../../lib/go/types.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'

/** An object as the server writes it: see {@link inAnswerOrder}. */
export function answerJSON(object: unknown): string {
  return goJSON(inAnswerOrder(object))
}

type Answer = Readonly<Record<string, unknown>>

/**
 * An object with its keys in the order of its kind's Go type, to be written by `goJSON`. Kinds without a type are those
 * of custom resources, and maps.
 */
export function inAnswerOrder(object: unknown): unknown {
  if (typeof object !== 'object' || object === null) return object
  const { apiVersion = '', kind = '' } = object as { readonly apiVersion?: string; readonly kind?: string }
  // Made in order, but for what they show of objects.
  if (apiVersion.startsWith('meta.k8s.io/')) return transformed(object as Answer)
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion]
  return inGoOrder(object, goTypeOfSchema(schemaOfKind(group!, version!, kind)))
}

const OBJECT_META = 'apimachinery.pkg.apis.meta.v1.ObjectMeta'

/** An object's metadata by itself. */
export function metadataJSON(metadata: unknown): string {
  return goJSON(inGoOrder(metadata, goType(OBJECT_META)))
}

function transformed(answer: Answer): Answer {
  const { kind, metadata, items, rows } = answer
  if (kind === 'PartialObjectMetadata') return { ...answer, metadata: inGoOrder(metadata, goType(OBJECT_META)) }
  if (Array.isArray(items)) return { ...answer, items: items.map(transformed) }
  if (!Array.isArray(rows)) return answer
  return { ...answer, rows: rows.map((row: Answer) => ({ ...row, object: inAnswerOrder(row['object']) })) }
}
