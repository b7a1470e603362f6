// Queries on TypeDoc's model.
import { type Comment, type DeclarationReflection, type Reflection, ReflectionKind } from 'typedoc'

/** Follows a re-export to the declaration that has the page. */
export function declarationOf<T extends Reflection>(symbol: T): T | DeclarationReflection {
  return symbol.isReference() ? (symbol.getTargetReflectionDeep() as DeclarationReflection) : symbol
}

/** A function's comment belongs to its signatures. Prefers a signature that is not deprecated. */
export function commentOf(symbol: DeclarationReflection): Comment | undefined {
  const signatures = (symbol.signatures ?? []).filter(({ comment }) => comment)
  return symbol.comment ?? (signatures.find((each) => !each.isDeprecated()) ?? signatures[0])?.comment
}

export function isType(symbol: DeclarationReflection): boolean {
  return declarationOf(symbol).kindOf([ReflectionKind.Interface, ReflectionKind.TypeAlias])
}
