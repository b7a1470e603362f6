import type { DeclarationReflection } from 'typedoc'
import { isSupportingType } from './groups.ts'
import { isType } from './reflections.ts'

/** Returns a code block that imports a symbol from its entry point, or a note if it is only a supporting type. */
export function importOf(symbol: DeclarationReflection): string {
  if (isSupportingType(symbol)) return 'This type is not exported.'
  const keyword = isType(symbol) ? 'import type' : 'import'
  return ['```ts', `${keyword} { ${symbol.name} } from '${symbol.parent!.name}'`, '```'].join('\n')
}
