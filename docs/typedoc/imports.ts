import type { DeclarationReflection } from 'typedoc'
import { isType } from './reflections.ts'

/** Returns a code block that imports a symbol from its entry point. */
export function importOf(symbol: DeclarationReflection): string {
  const keyword = isType(symbol) ? 'import type' : 'import'
  return ['```ts', `${keyword} { ${symbol.name} } from '${symbol.parent!.name}'`, '```'].join('\n')
}
