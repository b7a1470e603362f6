import type { StoredObject } from '@freshread/core'
import { goJSON } from '@freshread/core/apiserver'
import { joinedBody, type SizedBody } from './joined-body.ts'
import { internalObject, metadataBytes, objectBytes, openObject, rowBytes, versionedObject } from './object-bytes.ts'
import { rowsOf, tableHead, whatIsIncluded, type ListMeta, type ShownObject, type TableOptions } from './table.ts'

const encoder = new TextEncoder()
const COMMA = encoder.encode(',')
const NOTHING = encoder.encode(',"object":null}')
const OBJECT = encoder.encode(',"object":')
const END = encoder.encode('}')
const END_OF_PARTIAL = encoder.encode('}}')

/**
 * A list as a Table in JSON: of the objects it has the bytes that they were encoded to once, and of their rows, too, until
 * an age in them grows.
 *
 * @param most a Table of more bytes is streamed
 */
export function tableBody(
  list: readonly StoredObject[],
  metadata: ListMeta,
  given: Omit<TableOptions, 'list'>,
  most?: number,
): SizedBody {
  const options: TableOptions = { ...given, list: true }
  const { resource, target, now } = options
  const objects = list.map((stored): ShownObject & { readonly stored: StoredObject } => {
    return { stored, object: versionedObject(stored, resource), internal: internalObject(stored, resource) }
  })
  const rows = rowsOf(objects, options)
  const head = goJSON(tableHead(metadata, options)).slice(0, -1)
  if (rows === undefined) return joinedBody([encoder.encode(`${head},"rows":null}\n`)], most)
  const partial = encoder.encode(
    `,"object":{"kind":"PartialObjectMetadata","apiVersion":"meta.k8s.io/${target.version}","metadata":`,
  )
  const parts: Uint8Array[] = [encoder.encode(`${head},"rows":[`)]
  for (const shown of rows.objects) {
    const { stored } = shown
    if (parts.length > 1) parts.push(COMMA)
    const row = (): object => rows.rowOf(shown)
    parts.push(rows.together ? openObject(row()) : rowBytes(stored, resource, now, row))
    const included = whatIsIncluded(shown, options)
    if (included === 'None') parts.push(NOTHING)
    else if (included === 'Object') parts.push(OBJECT, objectBytes(stored, resource), END)
    else parts.push(partial, metadataBytes(stored, resource), END_OF_PARTIAL)
  }
  parts.push(encoder.encode(']}\n'))
  return joinedBody(parts, most)
}
