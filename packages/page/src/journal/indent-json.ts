/** A string, an empty object or array, a punctuation mark, or a number or keyword. */
const TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/g
/** The output would otherwise be quadratic in the depth. */
const MAX_INDENTED_DEPTH = 40

/**
 * Indents JSON, or returns `undefined` for any other text. Only whitespace changes, whereas printing the parsed value
 * would rewrite numbers and escapes, reorder keys and drop repeated ones.
 */
export function indentJson(text: string): string | undefined {
  try {
    JSON.parse(text)
  } catch {
    return undefined
  }
  let depth = 0
  const newLine = (step: number): string => `\n${'  '.repeat(Math.min((depth += step), MAX_INDENTED_DEPTH))}`
  const parts = text.match(TOKEN)!.map((token) => {
    if (token === '{' || token === '[') return token + newLine(1)
    if (token === '}' || token === ']') return newLine(-1) + token
    if (token === ',') return token + newLine(0)
    if (token === ':') return ': '
    return token.startsWith('"') ? token : token.replaceAll(/\s/g, '')
  })
  return parts.join('')
}
