import { parseJSON, readDocuments, YAMLSyntaxError } from '@freshread/core/apiserver'
import { strictErrorsOf } from '../../lib/go/json.ts'
import { RENDER_CHART } from './files.ts'

/** One YAML or JSON document. */
export interface Document {
  readonly value: unknown
  /** A message for each key that is written twice. Overriding a merged key is not a mistake. */
  readonly duplicates: readonly string[]
}

/** The boundary between two JSON documents: within one, a line never starts with `{` after a line ending in `}`. */
const NEXT_JSON = /(?<=\})[ \t]*[\r\n]\s*(?=\{)/
const TEMPLATE_ACTION = /\{\{-?\s*(?:[.$]\w|\/\*|(?:if|range|with|include|template|define|toYaml)\b)/

/** Likely causes of a syntax error, which Go's messages do not name. */
const HINTS: readonly (readonly [pattern: RegExp, hint: string])[] = [
  [TEMPLATE_ACTION, `this looks like a template: ${RENDER_CHART}`],
  [/^```/m, 'remove the Markdown code fence'],
  [/^\s*(\/\/|\{\s*")/, 'if this is JSON, check for comments, trailing commas and a missing end'],
  [/: +\*{2,}\s*$/m, "put quotes around a redacted value, as in '***'"],
  [/^ *\t/m, 'indent YAML with spaces, not tabs'],
  [/\u00a0/, 'the text contains a no-break space (U+00A0)'],
]

/** Parses a YAML or JSON stream. Syntax errors in a file, which is given as bytes, do not quote its contents. */
export function parseDocuments(input: string | Uint8Array): Document[] {
  const text = typeof input === 'string' ? input : decode(input)
  try {
    return parseJSONStream(text) ?? [...readDocuments(text, false, { allowOverrides: true })]
  } catch (cause) {
    if (!(cause instanceof YAMLSyntaxError)) throw cause
    const message = typeof input === 'string' ? cause.message : withoutContents(cause.message)
    const hint = HINTS.find(([pattern]) => typeof text === 'string' && pattern.test(text))?.[1]
    throw new TypeError(hint === undefined ? message : `${message}; ${hint}`, { cause })
  }
}

function withoutContents(message: string): string {
  return message.replace(/ `.*`|(?<=map key)( of type)?: .*/s, '')
}

/** Much faster than the YAML parser on a large dump. Returns `undefined` for anything but JSON. */
function parseJSONStream(text: string | Uint8Array): Document[] | undefined {
  if (typeof text !== 'string' || !/^\s*[{[]/.test(text)) return undefined
  try {
    const parts = text.trimStart().split(NEXT_JSON)
    return parts.map((part) => ({ value: parseJSON(part), duplicates: strictErrorsOf(part, new Set()) }))
  } catch {
    return undefined
  }
}

/** Invalid bytes are left to the YAML parser, which reports what is wrong with them. */
function decode(bytes: Uint8Array): string | Uint8Array {
  let encoding = 'utf-8'
  if (bytes[0] === 0xff && bytes[1] === 0xfe) encoding = 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) encoding = 'utf-16be'
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes)
  } catch {
    return bytes
  }
}
