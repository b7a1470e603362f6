import { goQuote } from '@freshread/core/apiserver'
import { plainError } from '../plain-error.ts'
import type { SchemaNode } from '../../../lib/schema/schema-node.ts'

/** The patch metadata of a field: its schema, patch strategy and merge key. */
export interface PatchMeta {
  readonly schema: SchemaNode
  /** The field's `patchStrategy`: `merge`, `replace`, or `''` if it has neither. */
  readonly strategy: string
  /** The field that identifies an item when the list is merged; `''` if there is none, as in a list of scalars. */
  readonly mergeKey: string
}

/** Returns the patch metadata of a struct's field (`LookupPatchMetadataForStruct`). Throws for an unknown field. */
export function lookupStruct(schema: SchemaNode, field: string): PatchMeta {
  const { properties } = schema
  if (properties.size === 0) {
    const kind = schema.type === 'array' ? 'slice' : schema.additionalProperties !== undefined ? 'map' : 'struct'
    if (kind !== 'struct') {
      throw plainError(`merging an object in json but data type is not struct, instead is: ${kind}`)
    }
  }
  const found = properties.get(field)
  if (found === undefined) {
    const name = schema.ref?.slice(schema.ref.lastIndexOf('.') + 1) ?? ''
    throw plainError(`unable to find api field in struct ${name} for the json field ${goQuote(field)}`)
  }
  const strategy = found.patchStrategy.find((one) => one !== 'retainKeys') ?? ''
  return { schema: found, strategy, mergeKey: found.patchMergeKey ?? '' }
}

/** Returns the patch metadata of a list field, with the schema of its items (`LookupPatchMetadataForSlice`). */
export function lookupSlice(schema: SchemaNode, field: string): PatchMeta {
  const meta = lookupStruct(schema, field)
  const { items } = meta.schema
  if (items === undefined) throw plainError('expected slice or array type, but got: struct')
  return { ...meta, schema: items }
}
