import { parseJSON, readJSON, untypedNumber } from './json.ts'
import type { OnDuplicate } from './yaml/decode.ts'
import { readDocuments, YAMLSyntaxError } from './yaml/index.ts'

/**
 * Reads the documents of a manifest as kubectl does (apimachinery's `YAMLOrJSONDecoder`). The manifest holds either
 * concatenated JSON objects, or YAML documents separated by `---`. A YAML document without content yields either
 * nothing or `null`, so callers should ignore `null`.
 *
 * @param onDuplicate is called for each key that is written twice in one map. It receives the map, the key and its 1-based
 * line, before the key's earlier value is overwritten
 * @param onStart receives the 1-based line on which each document starts. For a YAML document, `onStart` is then called
 * again with the first line of the content, after any leading comments
 * @throws SyntaxError or YAMLSyntaxError when the iteration reaches an invalid document
 */
export function* scanManifestDocuments(
  text: string,
  onDuplicate?: (map: object, key: string, line: number) => void,
  onStart?: (line: number) => void,
): Generator<unknown, void> {
  // Each of several joined files may start with a byte order mark.
  const manifest = text.replaceAll(/^\ufeff/gm, '')
  const lineAt = lineCounter(manifest)
  let rest = manifest
  let jsonError: Error | undefined
  // Input that starts with `{` may be JSON or YAML, so try JSON first and fall back to YAML. Once two documents have
  // parsed as JSON, there is no fallback: the rest must be JSON too.
  for (let count = 0; count > 1 ? /\S/.test(rest) : /^\s*\{/.test(rest); count++) {
    onStart?.(lineAt(manifest.length - rest.trimStart().length))
    const end = endOfJSONObject(rest)
    let document: unknown
    try {
      document = parseJSON(rest.slice(0, end))
    } catch (error) {
      if (count > 1) throw error
      jsonError = error as Error
      break
    }
    const linesBefore = lineAt(manifest.length - rest.length) - 1
    yield (onDuplicate && reportDuplicates(rest.slice(0, end), linesBefore, onDuplicate)) ?? document
    rest = rest.slice(end).replace(/^[^\S\n]*\n?/, '')
  }
  if (!/\S/.test(rest)) return
  for (const { start, part } of splitYAML(rest)) {
    const linesBefore = lineAt(manifest.length - rest.length + start) - 1
    const onStartInPart = (line: number): void => onStart?.(linesBefore + line)
    const onDuplicateInPart: OnDuplicate = (map, key, line) => onDuplicate?.(map, key, linesBefore + line)
    onStartInPart(1)
    try {
      const options = { allowOverrides: true, onDuplicate: onDuplicateInPart, onStart: onStartInPart }
      for (const { value } of readDocuments(part, false, options)) yield value
    } catch (error) {
      if (!(error instanceof YAMLSyntaxError)) throw error
      const message = error.message.replace(/(?<=^yaml: line )\d+/, (line) => String(Number(line) + linesBefore))
      // If the first document also failed as JSON, report the position of that error. Leave out the rest of V8's
      // message, because it may quote a Secret's data.
      const position = start === 0 && jsonError?.message.match(/at position \d+/)?.[0]
      throw new YAMLSyntaxError(position ? `invalid JSON ${position}, and invalid as ${message}` : message)
    }
  }
}

/**
 * Returns a function that converts an index in `text` to a 1-based line number. For speed, each call counts lines from
 * the previous call's index instead of from the start of the text.
 */
function lineCounter(text: string): (index: number) => number {
  let position = 0
  let line = 1
  return (index) => {
    while (position < index) if (text[position++] === '\n') line++
    while (position > index) if (text[--position] === '\n') line--
    return line
  }
}

/**
 * Parses valid JSON a second time to report its duplicate keys, which `JSON.parse` hides. Returns the parsed document
 * if it has duplicates, and otherwise `undefined`.
 */
function reportDuplicates(json: string, linesBefore: number, onDuplicate: OnDuplicate): unknown {
  let hasDuplicates = false
  const keepLast = (map: object, key: string, value: unknown, line: number): unknown => {
    hasDuplicates = true
    onDuplicate(map, key, linesBefore + line)
    return value
  }
  const document = readJSON(json, (literal) => untypedNumber(literal) ?? Infinity, keepLast)
  return hasDuplicates ? document : undefined
}

/**
 * Returns the index just after the closing brace of the first JSON object, or `text.length` if the object is not
 * closed.
 */
function endOfJSONObject(text: string): number {
  let depth = 0
  let inString = false
  for (let index = 0; index < text.length; index++) {
    const char = text[index]
    if (char === '"') inString = !inString
    else if (inString) index += char === '\\' ? 1 : 0
    else if (char === '{') depth++
    else if (char === '}' && --depth === 0) return index + 1
  }
  return text.length
}

function* splitYAML(text: string): Generator<{ readonly start: number; readonly part: string }, void> {
  let start = 0
  let previous = 0
  for (const separator of text.matchAll(/(?<=^|\n)---[ \t\r]*(#[^\n]*)?(\n|$)/g)) {
    // Do not split at the `---` after a `%YAML` or `%TAG` directive, because the directive belongs to the next
    // document. kubectl rejects directives, but they are valid YAML.
    const followsDirective = /^%(YAML|TAG) /m.test(text.slice(previous, separator.index))
    previous = separator.index
    if (followsDirective) continue
    if (separator.index > start) yield { start, part: text.slice(start, separator.index) }
    start = separator.index + separator[0].length
  }
  // Add a final newline if it is missing, as kubectl does. A block scalar at the end of the input then ends with a
  // newline.
  if (start < text.length) yield { start, part: text.slice(start) + (text.endsWith('\n') ? '' : '\n') }
}
