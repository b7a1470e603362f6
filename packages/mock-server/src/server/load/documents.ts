import {
  decodeText,
  describeRepeat,
  goQuote,
  losesData,
  parseJSON,
  readDocuments,
  type RepeatedKey,
  scanManifestDocuments,
  YAMLSyntaxError,
} from '@freshread/core/apiserver'
import { strictErrorsOf } from '../../lib/go/json.ts'
import { RENDER_CHART } from './files.ts'

/** One YAML or JSON document. */
export interface Document {
  readonly value: unknown
  /** A message for each duplicate key. A key that overrides one from a YAML merge (`<<`) does not count. */
  readonly duplicates: readonly string[]
}

/**
 * Matches the boundary between two JSON documents: a line that ends in `}`, followed by a line that starts with `{`.
 * That sequence cannot occur inside a valid document.
 */
const NEXT_JSON = /(?<=\})[ \t]*[\r\n]\s*(?=\{)/
const TEMPLATE_ACTION = /\{\{-?\s*(?:[.$]\w|\/\*|(?:if|range|with|include|template|define|toYaml)\b)/

const JSON_HINT = 'check for comments, trailing commas and a missing end'

/** Hints for common causes of a syntax error. The parser's messages, which match Go's, do not name these causes. */
const HINTS: readonly (readonly [pattern: RegExp, hint: string])[] = [
  [TEMPLATE_ACTION, `this looks like a template: ${RENDER_CHART}`],
  [/^```/m, 'remove the Markdown code fence'],
  [/^\s*(\/\/|\{\s*")/, `if this is JSON, ${JSON_HINT}`],
  [/: +\*{2,}\s*$/m, "put quotes around a redacted value, as in '***'"],
  [/^ *\t/m, 'indent YAML with spaces, not tabs'],
  [/\u00a0/, 'the text contains a no-break space (U+00A0)'],
]

/**
 * Parses a YAML or JSON stream. If the input is bytes from a file, syntax errors do not quote the file, because it may
 * contain secrets.
 *
 * @param type kubectl has a reader for each. For example, it adds a missing final newline only to a manifest
 */
export function parseDocuments(input: string | Uint8Array, type: 'manifest' | 'kubeconfig'): Document[] {
  const text = typeof input === 'string' ? input : decodeText(input)
  const position = { document: 1, line: 1 }
  try {
    const json = parseJSONStream(text)
    if (type === 'kubeconfig') return json ?? [...readDocuments(text, false, { allowOverrides: true })]
    if (json?.every(({ duplicates }) => duplicates.length === 0)) return json
    // The reader would parse a bare array as YAML, which rejects some of JSON's escapes.
    const isArray = json?.length === 1 && Array.isArray(json[0]!.value)
    const documents = readManifest(isArray ? `{"items":${text}}` : text, typeof input === 'string', position)
    // JSON's messages give the whole path of a repeated key.
    return json ?? documents
  } catch (cause) {
    // V8's message for invalid JSON quotes the text.
    if (!(cause instanceof YAMLSyntaxError))
      throw (cause as Error).name === 'SyntaxError' ? new TypeError(`invalid JSON; ${JSON_HINT}`) : cause
    const problem = typeof input === 'string' ? cause.message : withoutContents(cause.message)
    // Like Go's, the parser gives no line for an error on a document's first line.
    const start = /yaml: line \d/.test(problem) ? '' : ` (the document starts at line ${position.line})`
    const message = `document ${position.document}: ${problem}${start}`
    const hint = HINTS.find(([pattern]) => pattern.test(text))?.[1]
    throw new TypeError(hint === undefined ? message : `${message}; ${hint}`, { cause })
  }
}

/**
 * Reads a manifest as the client's `apply` does. A repeated key is an error only if it loses data.
 *
 * @param position receives the number and the first line of the document that is being read
 */
function readManifest(text: string, mayQuote: boolean, position: { document: number; line: number }): Document[] {
  const documents: Document[] = []
  let repeats: RepeatedKey[] = []
  const onRepeat = (map: object, key: string, line: number): unknown =>
    repeats.push({ map, key, line, earlier: Reflect.get(map, key) })
  for (const value of scanManifestDocuments(text, onRepeat, (line) => (position.line = line))) {
    const lossy = repeats.find(losesData)
    if (lossy)
      throw new TypeError(
        describeRepeat(lossy, mayQuote || !/Secret/.test(text) ? JSON.stringify(lossy.key) : undefined),
      )
    const duplicates = repeats.map(({ key, line }) => `line ${line}: key ${goQuote(key)} already set in map`)
    documents.push({ value, duplicates })
    if (value !== null) position.document++
    repeats = []
  }
  return documents
}

function withoutContents(message: string): string {
  return message.replace(/ `.*`|(?<=map key)( of type)?: .*/s, '')
}

/** A fast path for JSON, because the YAML parser is slow on a large dump. Returns `undefined` if the text is not JSON. */
function parseJSONStream(text: string): Document[] | undefined {
  if (!/^\s*[{[]/.test(text)) return undefined
  try {
    const parts = text.trimStart().split(NEXT_JSON)
    return parts.map((part) => ({ value: parseJSON(part), duplicates: strictErrorsOf(part, new Set()) }))
  } catch {
    return undefined
  }
}
