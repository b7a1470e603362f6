// TypeDoc shows only the formula of an alias such as `A & B` or `Pick<A, 'b'>`, whose parts often have no page. Its tag
// `@interface` is no remedy: it warns of a union, and shows `any` for a member that one part declares as `any`.
import { type Context, type DeclarationReflection, ReflectionFlag, ReflectionKind } from 'typedoc'
import ts from 'typescript'

/** Gives an alias the members of the object types that it is composed of. */
export function addAliasMembers(context: Context, alias: DeclarationReflection): void {
  const declaration = context.getSymbolFromReflection(alias)?.declarations?.find(ts.isTypeAliasDeclaration)
  if (!declaration || alias.isReference() || !isComposed(declaration.type)) return
  // TypeDoc marks this method as internal, and has no public one that converts a symbol.
  if (typeof context.converter.convertSymbol !== 'function') {
    throw new Error('This version of TypeDoc lacks Converter.convertSymbol. Update docs/typedoc/alias-members.ts.')
  }
  const { checker } = context
  const type = checker.getTypeAtLocation(declaration)
  for (const candidates of Map.groupBy(membersOf(type), ({ name }) => name).values()) {
    const member = candidates.find((each) => !isAny(checker.getTypeOfSymbol(each)) && !repeatsDeclaration(each))
    context.converter.convertSymbol(context.withScope(alias), member ?? candidates[0]!)
  }
  for (const member of alias.children ?? []) {
    // Outside a class or interface, TypeDoc converts a method to a function, which gets a page of its own.
    if (member.kindOf(ReflectionKind.Function)) member.kind = ReflectionKind.Method
    // Only some alternatives of a union have this member.
    if (!type.getProperty(member.name)) member.setFlag(ReflectionFlag.Optional)
  }
}

function isComposed(node: ts.TypeNode): boolean {
  if (ts.isParenthesizedTypeNode(node)) return isComposed(node.type)
  if (ts.isUnionTypeNode(node)) return node.types.some(isComposed)
  if (ts.isTypeReferenceNode(node)) return ['Pick', 'Omit'].includes(node.typeName.getText())
  return ts.isIntersectionTypeNode(node)
}

/** The members of the whole type, and then those of its parts. */
function membersOf(type: ts.Type): ts.Symbol[] {
  return [...type.getProperties(), ...(type.isUnionOrIntersection() ? type.types.flatMap(membersOf) : [])]
}

function isAny({ flags }: ts.Type): boolean {
  return (flags & ts.TypeFlags.Any) !== 0
}

/** If a union's alternatives inherit the same member, TypeDoc would warn that it has several comments. */
function repeatsDeclaration({ declarations = [] }: ts.Symbol): boolean {
  return new Set(declarations).size < declarations.length
}
