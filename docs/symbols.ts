// A page refers to a doc comment with a link to the file that declares the symbol, labelled with the symbol's name:
//
//   [`OperatorOptions.shards`](../../packages/client/src/operator/options.ts)
//
// GitHub and editors open that file, and the site opens the API reference. A line number would not survive an edit.
import { join, posix } from 'node:path'

/** Holds the URL of each public symbol on the site, by {@link symbolKey}. `reference.ts` writes it. */
export const SYMBOL_URLS: string = join(import.meta.dirname, 'api-reference/symbols.json')

/**
 * Returns `Name` or `Name.member`, or `undefined` if the link is an ordinary one.
 * @param code the link's label, which is in code font
 * @param file the link's target, relative to the repository
 */
export function linkedSymbol(code: string, file: string): string | undefined {
  if (!/^packages\/[^/]+\/src\/.+\.tsx?$/.test(file) || code === posix.basename(file)) return undefined
  return /^(\w+(?:\.\w+)?)(?:\(\))?$/.exec(code)?.[1]
}

export function symbolKey(file: string, symbol: string): string {
  return `${file}#${symbol}`
}
