import { listType, mapType, stringType, structType, type CelType } from './types.ts'

/** The longest request body that costs are estimated for. */
export const maxRequestSizeBytes: number = 3 * 1024 * 1024

/** A schema node as CEL sees it (`apiserver: pkg/cel: DeclType`), with the bounds that costs are estimated from. */
export interface DeclType {
  readonly celType: CelType
  readonly fields: ReadonlyMap<string, DeclField> | undefined
  readonly keyType: DeclType | undefined
  readonly elemType: DeclType | undefined
  /** Most elements, entries or bytes a value can have. */
  readonly maxElements: number
  /** Fewest bytes a value takes as JSON. */
  readonly minSerializedSize: number
}

/** A field of an object. */
export interface DeclField {
  readonly type: DeclType
  readonly required: boolean
}

/** Names the object types of a tree after their place, so that the checker can tell them apart (`MaybeAssignTypeName`). */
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

/** The object types of a tree by their names. */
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
