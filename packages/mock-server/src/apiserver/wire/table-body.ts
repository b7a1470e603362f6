import type { StoredObject } from '@freshread/core'
import { goJSON } from '@freshread/core/apiserver'
import { joinedBody, type SizedBody } from './joined-body.ts'
import { internalObject, metadataBytes, objectBytes, openObject, rowBytes, versionedObject } from './object-bytes.ts'
import {
  rowsOf,
  tableHead,
  effectiveIncludeObject,
  type ListMeta,
  type ObjectVersions,
  type TableOptions,
} from './table.ts'

const encoder = new TextEncoder()
const COMMA = encoder.encode(',')
const NOTHING = encoder.encode(',"object":null}')
const OBJECT = encoder.encode(',"object":')
const END = encoder.encode('}')
const END_OF_PARTIAL = encoder.encode('}}')

/**
 * Encodes a list as a Table in JSON, from the cached encodings of its objects and rows.
 *
 * @param streamThreshold the size in bytes above which the body is streamed
 */
export function tableBody(
  list: readonly StoredObject[],
  metadata: ListMeta,
  given: Omit<TableOptions, 'list'>,
  streamThreshold?: number,
): SizedBody {
  const options: TableOptions = { ...given, list: true }
  const { resource, target, now } = options
  const objects = list.map((stored): ObjectVersions & { readonly stored: StoredObject } => {
    return { stored, object: versionedObject(stored, resource), internal: internalObject(stored, resource) }
  })
  const rows = rowsOf(objects, options)
  const head = goJSON(tableHead(metadata, options)).slice(0, -1)
  if (rows === undefined) return joinedBody([encoder.encode(`${head},"rows":null}\n`)], streamThreshold)
  const partial = encoder.encode(
    `,"object":{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/${target.version}","metadata":`,
  )
  const parts: Uint8Array[] = [encoder.encode(`${head},"rows":[`)]
  for (const shown of rows.objects) {
    const { stored } = shown
    if (parts.length > 1) parts.push(COMMA)
    const row = (): object => rows.rowOf(shown)
    parts.push(rows.together ? openObject(row()) : rowBytes(stored, resource, now, row))
    const included = effectiveIncludeObject(shown, options)
    if (included === 'None') parts.push(NOTHING)
    else if (included === 'Object') parts.push(OBJECT, objectBytes(stored, resource), END)
    else parts.push(partial, metadataBytes(stored, resource), END_OF_PARTIAL)
  }
  parts.push(encoder.encode(']}\n'))
  return joinedBody(parts, streamThreshold)
}
