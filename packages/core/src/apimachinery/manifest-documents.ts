import { parseJSON } from './json.ts'
import { readDocuments } from './yaml/index.ts'

/**
 * Reads the documents of a manifest as kubectl does (apimachinery's `YAMLOrJSONDecoder`): concatenated JSON objects, or
 * YAML documents separated by `---`. An empty document is skipped or is
 * `null`. Line numbers in errors count from the document's start.
 *
 * @throws SyntaxError or YAMLSyntaxError on reaching an invalid document
 */
export function* readManifestDocuments(manifest: string): Generator<unknown, void> {
  let rest = manifest.replace(/^\ufeff/, '')
  // Input that starts like JSON may still be YAML; two JSON documents in a row rule that out.
  for (let count = 0; count > 1 ? /\S/.test(rest) : /^\s*\{/.test(rest); count++) {
    const end = endOfJSONObject(rest)
    let document: unknown
    try {
      document = parseJSON(rest.slice(0, end))
    } catch (error) {
      if (count > 1) throw error
      break
    }
    yield document
    rest = rest.slice(end).replace(/^[^\S\n]*\n?/, '')
  }
  if (!/\S/.test(rest)) return
  for (const part of splitYAML(rest)) {
    for (const { value } of readDocuments(part)) yield value
  }
}

/** The index after the brace that closes the first object, or the length of the text if none does. */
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

function* splitYAML(text: string): Generator<string, void> {
  let start = 0
  let previous = 0
  for (const separator of text.matchAll(/(?<=^|\n)---[ \t\r]*(#[^\n]*)?(\n|$)/g)) {
    // A directive needs its "---". kubectl rejects directives, but they are valid YAML.
    const followsDirective = /^%(YAML|TAG) /m.test(text.slice(previous, separator.index))
    previous = separator.index
    if (followsDirective) continue
    if (separator.index > start) yield text.slice(start, separator.index)
    start = separator.index + separator[0].length
  }
  // kubectl terminates the last line, which is visible in a final block scalar.
  if (start < text.length) yield text.slice(start) + (text.endsWith('\n') ? '' : '\n')
}
