// The build bundles this parser, so the client has no runtime dependency on `@freshread/core`.
import { scanManifestDocuments } from '@freshread/core/apiserver'
import { ownError } from '../../lib/caller-stack.ts'
import { messageOf } from '../../lib/platform.ts'
import { bigintsToNumbers } from '../../protocol/json.ts'
import { mentionsSecret, withoutQuotations } from '../../protocol/redaction.ts'

const MAX_MANIFEST_LENGTH = 64 * 2 ** 20

/**
 * Remedies for mistakes that the parser's messages do not explain. Tabs and no-break spaces are invisible in an editor.
 */
const REMEDIES: readonly (readonly [line: RegExp, remedy: string])[] = [
  [/^ *-?\t/, 'indent with spaces instead of tabs'],
  [/(^ *-?|:)\xa0/, 'replace the no-break space (U+00A0) with a space'],
  [/^\s*```/, 'remove the Markdown fence'],
  [/^\s*\/\//, 'remove the "//" comment'],
  [/^\ufffd{2}/, 'if the file is UTF-16, pass its bytes or save it as UTF-8'],
]

export interface Mistake {
  /** The line's number, counted from 1. */
  readonly line: number
  readonly remedy: string
}

export interface TextDocument {
  readonly value: unknown
  /** The number of the document's first line, counted from 1. */
  readonly line: number
}

/** Parses YAML or JSON documents as kubectl does, skipping empty ones. */
export function parseManifestText(
  text: string,
  caller = 'apply',
  onDuplicate?: (map: object, key: string, line: number) => void,
): TextDocument[] {
  if (text.length > MAX_MANIFEST_LENGTH) {
    throw new RangeError(`${caller}: the manifest exceeds the limit of 64 MiB; split it over several calls`)
  }
  const documents: TextDocument[] = []
  let line = 1
  try {
    for (const value of scanManifestDocuments(text, onDuplicate, (start) => (line = start))) {
      bigintsToNumbers(value)
      if (value !== null) documents.push({ value, line })
    }
  } catch (cause) {
    throw invalidDocument(`${caller}: document ${documents.length + 1}`, line, cause, text)
  }
  return documents
}

function invalidDocument(location: string, firstLine: number, cause: unknown, text: string): TypeError {
  const problem = mentionsSecret(text) ? withoutQuotations(messageOf(cause)) : messageOf(cause)
  const line = /yaml: line (\d+)/.exec(problem)?.[1]
  const lineNote = line ? '' : ` (the document starts at line ${firstLine})`
  const remedy = remedyAt(text, Number(line ?? firstLine))
  const message = `${location}: ${problem}${lineNote}${remedy ? `; ${remedy}` : ''}`
  // Omit the parser's error as the `cause` if it may quote a Secret's value.
  return ownError(new TypeError(message, problem === messageOf(cause) ? { cause } : {}))
}

/** Returns the remedy for a syntax error that a parser has reported at a line, if its cause is a common mistake. */
export function remedyAt(text: string, line: number): string | undefined {
  // Check the two preceding lines too, because the parser often reports a mistake one or two lines late.
  return findMistake(text, Math.max(line - 2, 1), line)?.remedy
}

/** Finds a common mistake in a range of lines, by default in all. The remedy never quotes the text. */
export function findMistake(text: string, firstLine = 1, lastLine?: number): Mistake | undefined {
  // Tabs are valid in JSON, so they are never the cause there.
  const remedies = /^\s*\{/.test(text) ? REMEDIES.filter(([pattern]) => !pattern.test('\t')) : REMEDIES
  const suspects = text.split('\n', lastLine).slice(firstLine - 1)
  for (const [pattern, remedy] of remedies) {
    const index = suspects.findIndex((suspect) => pattern.test(suspect))
    if (index >= 0) return { line: firstLine + index, remedy }
  }
  return undefined
}
