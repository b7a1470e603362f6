import { decodeText, parseJSON, readDocuments, YAMLSyntaxError } from '@freshread/core/apiserver'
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

/** Hints for common causes of a syntax error. The parser's messages, which match Go's, do not name these causes. */
const HINTS: readonly (readonly [pattern: RegExp, hint: string])[] = [
  [TEMPLATE_ACTION, `this looks like a template: ${RENDER_CHART}`],
  [/^```/m, 'remove the Markdown code fence'],
  [/^\s*(\/\/|\{\s*")/, 'if this is JSON, check for comments, trailing commas and a missing end'],
  [/: +\*{2,}\s*$/m, "put quotes around a redacted value, as in '***'"],
  [/^ *\t/m, 'indent YAML with spaces, not tabs'],
  [/\u00a0/, 'the text contains a no-break space (U+00A0)'],
]

/**
 * Parses a YAML or JSON stream. If the input is bytes from a file, syntax errors do not quote the file, because it may
 * contain secrets.
 *
 * @param type kubectl adds a missing final newline to a manifest, but not to a kubeconfig. A block scalar includes it
 */
export function parseDocuments(input: string | Uint8Array, type: 'manifest' | 'kubeconfig'): Document[] {
  const text = typeof input === 'string' ? input : decodeText(input)
  const yaml = type === 'manifest' && !text.endsWith('\n') ? `${text}\n` : text
  try {
    return parseJSONStream(text) ?? [...readDocuments(yaml, false, { allowOverrides: true })]
  } catch (cause) {
    if (!(cause instanceof YAMLSyntaxError)) throw cause
    const message = typeof input === 'string' ? cause.message : withoutContents(cause.message)
    const hint = HINTS.find(([pattern]) => pattern.test(text))?.[1]
    throw new TypeError(hint === undefined ? message : `${message}; ${hint}`, { cause })
  }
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
