import { type Document, isCollection, isPair, isScalar, parseDocument, visit } from 'yaml'
import { findMistake, remedyAt } from '../../api/apply/manifest-text.ts'

const TAG_PREFIX = 'tag:yaml.org,2002:'
const MAX_UNTRUSTED_ALIASES = 100
const BOOLEAN_FIELDS = new Set<unknown>(['insecure-skip-tls-verify', 'disable-compression', 'provideClusterInfo'])

export function parseYamlDocument(text: string): Document {
  return parseDocument(text, { uniqueKeys: false, merge: true, logLevel: 'error' })
}

/** Parses the first YAML or JSON document. Errors do not quote the text, which holds credentials. */
export function parseYaml(source: string, isTrusted = true): unknown {
  const text = source.replaceAll(/\r\n?/g, '\n')
  const document = parseYamlDocument(text)
  const error = document.errors.find(({ code }) => code !== 'MULTIPLE_DOCS')
  if (error) {
    const { line, col } = error.linePos![0]
    throw new SyntaxError(`invalid YAML at line ${line}, column ${col}; ${remedyAt(text, line) ?? distantRemedy(text)}`)
  }
  if (!isTrusted) limitAliases(document)
  return withKubectlScalars(document, text).toJS({ maxAliasCount: 10_000 })
}

/** The parser can report a mistake far from its line. A distant suspect may be harmless, so it is only an alternative. */
function distantRemedy(text: string): string {
  const mistake = findMistake(text)
  return `check the indentation and quotes there, and join any wrapped value${mistake ? `, or ${mistake.remedy} at line ${mistake.line}` : ''}`
}

/** Rejects nested or too many YAML aliases, whose expansion would let a small text exhaust the memory. */
function limitAliases(document: Document): void {
  let count = 0
  visit(document, {
    Alias(_key, _alias, ancestors) {
      const isNested = ancestors.some((node) => isCollection(node) && node.anchor)
      if (!isNested && ++count <= MAX_UNTRUSTED_ALIASES) return
      throw new Error(
        `it has nested YAML aliases, or more than ${MAX_UNTRUSTED_ALIASES}; expand them, or pass "trusted: true"`,
      )
    },
  })
}

/**
 * Converts YAML scalars to the types that a kubeconfig expects. It also rejects unknown aliases, because the error from
 * `toJS()` would quote the alias, which may be a secret.
 */
function withKubectlScalars(document: Document, text: string): Document {
  const anchors = new Set<string | undefined>()
  visit(document, {
    Collection: (_, { anchor }) => void anchors.add(anchor),
    Scalar(_, scalar, ancestors) {
      anchors.add(scalar.anchor)
      // Convert `!!binary` and `!!timestamp` values to strings, because no kubeconfig field has those types. Decode
      // binary values from the source text, since their parsed class differs between builds of `yaml`.
      if (scalar.tag === `${TAG_PREFIX}binary`) scalar.value = Buffer.from(scalar.source!, 'base64').toString()
      if (scalar.tag === `${TAG_PREFIX}timestamp`) scalar.value = scalar.source
      const keys = ancestors.filter(isPair).map(({ key }) => (isScalar(key) ? key.value : undefined))
      // kubectl reads an unquoted `yes` as true. Convert it only in boolean fields, so that it stays usable as a name.
      const mayBeBoolean = scalar.type === 'PLAIN' || scalar.tag === `${TAG_PREFIX}bool`
      const isYes = mayBeBoolean && /^(y|Y|yes|Yes|YES|on|On|ON)$/.test(scalar.source!)
      if (isYes && BOOLEAN_FIELDS.has(keys.at(-1))) scalar.value = true
      // Keep numbers as text, except in extensions. Elsewhere, values such as `12e4567` and `0123` are names or
      // secrets.
      if (typeof scalar.value === 'number' && !keys.includes('extension')) scalar.value = scalar.source
    },
    Alias(_, { source, range }) {
      if (anchors.has(source)) return
      const line = text.slice(0, range![0]).split('\n').length
      throw new SyntaxError(`unknown YAML alias at line ${line}; put a value that starts with "*" in quotes`)
    },
  })
  return document
}
