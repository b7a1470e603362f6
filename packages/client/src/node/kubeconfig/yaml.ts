import { type Document, isScalar, parseDocument, visit } from 'yaml'
import { parseManifestText } from '../../api/manifest-text.ts'

const BOOLEAN_FIELDS = new Set<unknown>(['insecure-skip-tls-verify', 'disable-compression', 'provideClusterInfo'])

/** kubectl accepts any line ending, and the UTF-16 that Windows PowerShell writes. */
export function decodeText(bytes: Buffer): string {
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]
  return new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, '\n')
}

export function parseYamlDocument(text: string): Document {
  return parseDocument(text, { uniqueKeys: false, merge: true, logLevel: 'error' })
}

/** Parses the first YAML or JSON document. Errors do not quote the text, which holds credentials. */
export function parseYaml(text: string): unknown {
  const document = parseYamlDocument(text)
  const error = document.errors.find(({ code }) => code !== 'MULTIPLE_DOCS')
  if (!error) return withYaml11Booleans(document).toJS({ maxAliasCount: 10_000 })
  try {
    // Go's parser accepts some invalid YAML, such as unindented continuation lines.
    return parseManifestText(text)[0]
  } catch {
    const { line, col } = error.linePos![0]
    throw new SyntaxError(`invalid YAML at line ${line}, column ${col}; check the indentation and quotes there`)
  }
}

/** kubectl reads an unquoted `yes` as true. Outside the boolean fields it stays usable as a name. */
function withYaml11Booleans(document: Document): Document {
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || !BOOLEAN_FIELDS.has(key.value) || !isScalar(value)) return
      if (value.type === 'PLAIN' && /^(y|Y|yes|Yes|YES|on|On|ON)$/.test(String(value.value))) value.value = true
    },
  })
  return document
}
