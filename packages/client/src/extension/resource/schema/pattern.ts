import { refuse } from './nodes.ts'

/** An escape, the start of a group or a class, a repetition, or any other character. */
const TOKEN = /\\(?:[upP]\{[^}]*\}|u[\da-fA-F]{4}|x[\da-fA-F]{2}|.)|\(\?<?[=!]|\[\^?\]?|\{\d+(?:,\d*)?\}|./gs

/** Rewrites a JavaScript regular expression in RE2's syntax, which the API server uses. */
export function toRe2(pattern: string, path: string): string {
  let inClass = false
  // RE2 allows 1,000 repetitions, and multiplies nested counts: `(a{10}){20}` has 200. `largest` is a stack with the
  // highest count in each open group. `last` is the count of the latest character or group.
  const largest = [1]
  let last = 1
  const unsupported = (construct: string): never =>
    refuse(
      path,
      `the API server's regular expressions (RE2) have no ${construct}, which /${pattern}/ uses; rewrite it, or use a CEL rule or a refinement`,
    )

  return pattern.replaceAll(TOKEN, (token) => {
    const counts = inClass || !token.startsWith('{') ? undefined : token.match(/\d+/g)?.map(Number)
    if (counts) last *= Math.max(...counts)
    else last = !inClass && token === ')' ? largest.pop()! : 1
    if (last > 1000) unsupported('repetition above 1000, even as the product of nested ones')
    largest.push(Math.max(largest.pop()!, last))
    if (!inClass && token === '(') largest.push(1)

    if (token.startsWith('\\')) return escapeInRe2(token, inClass) ?? unsupported(token)
    if (inClass) {
      inClass = !token.endsWith(']')
      // Escape "[" inside a character class, or RE2 would read "[:alpha:]" as a POSIX class.
      return token.replace('[', '\\[')
    }
    if (token === '[^]') return '[\\s\\S]'
    if (token === '[]') unsupported('empty class')
    if (token.startsWith('(?')) unsupported('lookahead or lookbehind')
    inClass = token.startsWith('[')
    return token
  })
}

function escapeInRe2(escape: string, inClass: boolean): string | undefined {
  const codePoint = /^\\u\{?([\da-f]+)/i.exec(escape)?.[1]
  // RE2 matches whole characters, never half of a surrogate pair.
  if (codePoint) return /^d[89a-f]..$/i.test(codePoint) ? undefined : `\\x{${codePoint}}`
  // RE2 supports only two kinds of Unicode property: general categories, and scripts without the `Script=` prefix.
  if (/^\\p\{(Script|sc)=/i.test(escape)) return escape.replace(/\w+=/, '')
  if (/^\\[bB]$/.test(escape)) return inClass ? undefined : escape
  return /^\\([pP]\{[CLMNPSZ][a-z]?\}|x..|[dDsSwWfnrtv0]|[ -/:-@[-`{-~])$/.test(escape) ? escape : undefined
}
