/*
 * The API server quotes its input in some errors, and for a patch it quotes the whole patched object. Admission webhooks,
 * policies and proxies can quote anything. Such text ends up in logs and Events, so a Secret's values are removed in three
 * steps:
 *
 * 1. Printed objects, and the quoted input in known server errors. Both may hold values that the client never sent.
 * 2. The values that the request contains, as text and in base64.
 * 3. Any other word that looks like base64, because a webhook receives the stored values in that form.
 *
 * A stored value that a webhook decodes and quotes by itself cannot be recognized.
 */
import { base64OfText, isBytes, jsonOf, textOfBytes } from '../lib/platform.ts'
import type { RequestInfo } from './request-path.ts'

export type Redact = (text: string) => string

export const REDACTED = 'REDACTED'

/** Patterns for error messages that quote their input. The first group is kept, and the rest is redacted. */
const QUOTATIONS: readonly RegExp[] = [
  // The error for a patch whose result cannot be decoded. The cause follows the quoted object, and is kept.
  /(Invalid value: )"(?:[[{]|map\[|\\")[^"\\]*(?:\\.[^"\\]*)*"/g,
  // The errors for a value of the wrong type, from server-side apply and from the JSON decoder.
  /(expected \w+, got )&value\..*/g,
  /(expected \w+, got )&\{[^]*/g,
  /(cannot unmarshal number )[-\d]\S*/g,
  // Errors that quote part of the body: for a missing kind, and for a decoding failure before Kubernetes 1.23.
  /(the object provided is unrecognized [^]*? \()(?:\{[^]*|[\da-f]+(?: \.\.\.)?)(?=\)$)/g,
  /(error found in #\d+ byte of )[^]*/g,
  // Syntax errors of YAML and of V8's JSON parser.
  /(unknown anchor |yaml: anchor )'[^']*'/g,
  /(invalid map key: |unsupported map key of type: [^,]*, ).*/g,
  /(cannot (?:decode|unmarshal) !!\w+ )`[^]*`/g,
  /(Unexpected token )[^]*(?= is not valid JSON)/g,
]

/** The start of an object that is printed as JSON, as JSON within a string, or by Go. */
const OBJECT_START = /\{\s*\\*"[^"]*"\s*:|map\[(?!string\])|&?(?:\w+\.)?Secret\{/

/** Values shorter than this are not redacted, because they cannot be distinguished from ordinary text. */
const MIN_VALUE_LENGTH = 4
/** Values shorter than this are redacted only where they form a whole word. */
const MIN_SUBSTRING_LENGTH = 8

/** A line of a PEM file, or of other base64 text. */
const ENCODED_LINE = /-----(BEGIN|END) |^(?=.*[a-z])(?=.*[A-Z])\s*[A-Za-z\d+/]{40}/

/**
 * Whether a Secret's key names must be redacted too. Parsing an env file line by line can turn the lines of a PEM block
 * into key names. If any name looks like such a line, all names are hidden, because the block's short last line cannot
 * be recognized.
 */
export function areKeysSecret(keys: readonly string[]): boolean {
  return keys.some((key) => ENCODED_LINE.test(key))
}

const PRIVATE_KEY_HEADER = /^\s*["']?-----BEGIN [A-Z ]*PRIVATE KEY-----\s*$/
const MAX_HEADER_LENGTH = 100

/**
 * Whether a value is only the BEGIN line of a private key, as text or in base64. Such a value suggests that a PEM block
 * was split into lines, and that its other lines became key names in the Secret.
 *
 * Looking at the key names alone can miss this case, because JSON omits entries whose value is undefined.
 */
export function isPrivateKeyHeader(value: unknown): boolean {
  if (typeof value !== 'string' || value.length > MAX_HEADER_LENGTH) return false
  return PRIVATE_KEY_HEADER.test(value) || PRIVATE_KEY_HEADER.test(decodeBase64(value) ?? '')
}

/** Whether one of a Secret's values is only the first line of a private key. */
export function hasSplitPrivateKey(secret: unknown): boolean {
  const { data, stringData } = Object(secret) as Record<string, unknown>
  return [data, stringData].some((map) => Object.values(map ?? {}).some(isPrivateKeyHeader))
}

/** Returns a function that redacts a Secret's values in response text, or `undefined` if no Secret is involved. */
export function secretRedactor(request: RequestInfo | undefined, body: unknown): Redact | undefined {
  const isForSecrets = request?.group === '' && request.resource === 'secrets'
  const text = isBytes(body) ? textOfBytes(body) : body
  if (!isForSecrets && typeof text === 'string' && !mentionsSecret(text)) return undefined
  const json = jsonOf(text)
  const entries = json ? entriesOfJson(json, isForSecrets) : entriesOfYaml(typeof text === 'string' ? text : '')
  if (!isForSecrets && entries.length === 0) return undefined

  // Keep the Secret's namespace and name in the message, even if one of its values equals them.
  const ownName = request?.name || (Object(json) as { metadata?: { name?: unknown } }).metadata?.name
  const address = [request?.namespace, ownName].filter((name) => typeof name === 'string')
  const keys = entries.map(([key]) => key)
  // Check whether a PEM private key was split across several entries. Skip entries with an empty name, which are the
  // lines of an intact multi-line YAML value.
  const isSplit = entries.some(([key, value]) => key !== '' && isPrivateKeyHeader(value))
  const [hiddenKeys, publicKeys] = isSplit || areKeysSecret(keys) ? [keys, []] : [[], keys]
  const names = new Set([request?.resource, ...address, ...publicKeys])
  const values = [...new Set([...entries.map(([, value]) => value), ...hiddenKeys].flatMap(spellingsOf))]
    .filter((value) => value.length >= MIN_VALUE_LENGTH && !names.has(value))
    .sort((a, b) => b.length - a.length)
  return (message) =>
    values
      .reduce((rest, value) => withoutValue(rest, value, address), withoutQuotations(message))
      .replaceAll(/[A-Za-z\d+/]{6,}={0,2}/g, (word) => (!names.has(word) && isEncodedValue(word) ? REDACTED : word))
}

/** Whether JSON or YAML text may contain a Secret. */
export function mentionsSecret(text: string): boolean {
  return /\bkind["']?\s*:\s*["']?Secret(List)?\b/.test(text)
}

/** Removes the input that a server's or a parser's message quotes. */
export function withoutQuotations(message: string): string {
  const text = QUOTATIONS.reduce((rest, pattern) => rest.replaceAll(pattern, `$1${REDACTED}`), message)
  const start = text.search(OBJECT_START)
  if (start < 0) return text
  // Redact up to the last closing bracket, because values can contain brackets too. If the object is truncated, redact
  // to the end of the text.
  const object = text.slice(start, Math.max(text.lastIndexOf('}'), text.lastIndexOf(']')) + 1)
  const isComplete = object !== '' && object.split(/[[{]/).length <= object.split(/[\]}]/).length
  return text.slice(0, start) + REDACTED + (isComplete ? text.slice(start + object.length) : '')
}

type Entry = readonly [key: string, value: string]

/** The entries of `data` and `stringData`, in a Secret, a patch for one, or a document that contains Secrets. */
function entriesOfJson(json: unknown, isForSecrets: boolean): Entry[] {
  const entries: Entry[] = []
  const seen = new Set<unknown>()
  const pending = [{ key: '', value: json, inSecret: isForSecrets, inData: false }]
  for (const { key, value, inSecret, inData } of pending) {
    if (typeof value !== 'object' || value === null) {
      if (inData) entries.push([key, typeof value === 'string' || typeof value === 'number' ? String(value) : ''])
      continue
    }
    if (seen.has(value)) continue
    seen.add(value)
    const { kind, op, path, value: operand } = value as Record<string, unknown>
    const target = inSecret && op !== undefined && !inData && /^\/(?:data|stringData)(?:\/(.*))?$/.exec(String(path))
    if (target) pending.push({ key: target[1] ?? '', value: operand, inSecret, inData: true })
    const isSecret = inSecret || kind === 'Secret' || kind === 'SecretList'
    for (const [name, member] of Object.entries(value)) {
      const isData = inData || (isSecret && (name === 'data' || name === 'stringData'))
      pending.push({ key: name, value: member, inSecret: isSecret, inData: isData })
    }
  }
  return entries
}

/** Extracts the `data` and `stringData` entries with regular expressions, as the YAML parser loads asynchronously. */
function entriesOfYaml(text: string): Entry[] {
  const blocks = text.matchAll(/^( *)(?:data|stringData):(.*(?:\r?\n(?:\1 .*)?)*)/gm)
  return [...blocks].flatMap(([, , block]) =>
    (/^ *\{/.test(block!) ? block!.split(/[{},\n]/) : block!.split('\n')).map((line): Entry => {
      const [, key = '', value = ''] = /^(?:([\w.-]+): +)?["']?([^]*?)["']?$/.exec(line.trim())!
      return [key, value]
    }),
  )
}

/** Returns the forms in which a message may contain a value: plain, base64-encoded, decoded and JSON-escaped. */
function spellingsOf(value: string): string[] {
  const encoded = base64OfText(value)
  const texts = [value, decodeBase64(value) ?? ''].map((text) => text.trim())
  return [
    ...(value.length >= MIN_VALUE_LENGTH ? [encoded] : []),
    ...texts,
    ...texts.map((text) => JSON.stringify(text).slice(1, -1)),
  ]
}

/** Redacts `value` in the message, except within one of `names`. A short value is also kept within a longer word. */
function withoutValue(message: string, value: string, names: readonly string[]): string {
  const isWordCharacter = (at: number): boolean => /[A-Za-z\d]/.test(message[at] ?? '')
  return message.replaceAll(value, (_, at: number) => {
    const isPartOfWord = isWordCharacter(at - 1) || isWordCharacter(at + value.length)
    const isPartOfName = names.some(
      (name) => name.includes(value) && message.startsWith(name, at - name.indexOf(value)),
    )
    return isPartOfName || (isPartOfWord && value.length < MIN_SUBSTRING_LENGTH) ? value : REDACTED
  })
}

/** Whether a word looks like encoded data. Ordinary words have no base64 padding, and rarely decode to ASCII. */
function isEncodedValue(word: string): boolean {
  if (word.length % 4 !== 0) return false
  const isLongAndMixed = word.length >= 32 && /[A-Z]/.test(word) && /[\d+]/.test(word)
  return (
    (word.endsWith('=') && /[A-Z]/.test(word.slice(1))) || isLongAndMixed || /^[\s!-~]+$/.test(decodeBase64(word) ?? '')
  )
}

/** Returns `undefined` for invalid base64. Invalid UTF-8 becomes U+FFFD. */
export function decodeBase64(text: string): string | undefined {
  try {
    return new TextDecoder().decode(Uint8Array.fromBase64(text))
  } catch {
    return undefined
  }
}
