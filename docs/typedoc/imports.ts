import type { DeclarationReflection } from 'typedoc'
import { isType } from './reflections.ts'
import { exportsOf } from './sections.ts'

/** Returns a code block that imports a symbol from its entry point, or a note if it is only a supporting type. */
export function importOf(symbol: DeclarationReflection): string {
  const entryFile = (symbol.parent as DeclarationReflection).sources![0]!.fullFileName
  if (!exportsOf(entryFile).some(({ name }) => name === symbol.name)) return 'This type is not exported.'
  const keyword = isType(symbol) ? 'import type' : 'import'
  return ['```ts', `${keyword} { ${symbol.name} } from '${symbol.parent!.name}'`, '```'].join('\n')
}
