import { listType, mapType, stringType, structType, type CelType } from './types.ts'

/** The maximum request size. If a schema sets no size limit for a value, cost estimation derives one from this size. */
export const maxRequestSizeBytes: number = 3 * 1024 * 1024

/** The CEL type of a schema node, with the size bounds for cost estimation (`apiserver: pkg/cel: DeclType`). */
export interface DeclType {
  readonly celType: CelType
  readonly fields: ReadonlyMap<string, DeclField> | undefined
  readonly keyType: DeclType | undefined
  readonly elemType: DeclType | undefined
  /** The maximum number of elements, entries or bytes in a value. */
  readonly maxElements: number
  /** The minimum size of a value as JSON, in bytes. */
  readonly minSerializedSize: number
}

/** A field of an object. */
export interface DeclField {
  readonly type: DeclType
  readonly required: boolean
}

/**
 * Names each object type after its path in the schema, so that the type checker can distinguish one object type from
 * another (`MaybeAssignTypeName`).
 */
export function assignTypeNames(decl: DeclType, name: string): DeclType {
  if (decl.fields !== undefined) {
    const fields = new Map<string, DeclField>()
    for (const [field, { type, required }] of decl.fields) {
      fields.set(field, { type: assignTypeNames(type, `${name}.${field}`), required })
    }
    return { ...decl, celType: structType(name), fields }
  }
  if (decl.elemType === undefined) return decl
  const elemType = assignTypeNames(decl.elemType, `${name}.${decl.keyType === undefined ? '@idx' : '@elem'}`)
  const celType = decl.keyType === undefined ? listType(elemType.celType) : mapType(stringType, elemType.celType)
  return { ...decl, celType, elemType }
}

/** Returns every object type in `decl`, including nested ones, keyed by type name. */
export function structTypes(decl: DeclType): ReadonlyMap<string, DeclType> {
  const found = new Map<string, DeclType>()
  const visit = (node: DeclType): void => {
    if (node.fields !== undefined) {
      found.set(node.celType.name, node)
      for (const field of node.fields.values()) visit(field.type)
    }
    if (node.elemType !== undefined) visit(node.elemType)
  }
  visit(decl)
  return found
}
