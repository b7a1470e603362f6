// Edits a kubeconfig as text. Parsing and printing it would corrupt other values, turning `12e4567` into `.inf`.
import { decodeText, getBOMEncoding } from '@freshread/core/apiserver'
import { type Document, type Node, type Pair, type YAMLMap, isAlias, isMap, isScalar, isSeq } from 'yaml'
import { parseYamlDocument } from './yaml.ts'

/** Text that every YAML version reads as a string without quotes. */
const PLAIN_STRING = /^(?!(y|n|yes|no|on|off|true|false|null)$)[a-z][\w.-]*$/i

/** Sets a key of the map at `path` to a string, and keeps every other byte. Returns the input if there is no such map. */
export function setValue(bytes: Buffer, path: readonly (string | number)[], key: string, value: string): Buffer {
  const text = decodeText(bytes)
  // Keep CRLF, so that the parser's offsets stay valid.
  const document = parseYamlDocument(text.replaceAll(/\r(?!\n)/g, '\n'))
  const map = path.reduce<unknown>((parent, step) => childOf(parent, step, document), document.contents)
  if (!isMap(map)) return bytes
  const old = findPair(map, key)?.value as Node | null | undefined
  const isQuoted = map.flow || (isScalar(old) && old.type?.startsWith('QUOTE'))
  const literal = !isQuoted && PLAIN_STRING.test(value) ? value : quote(value)
  return encodeLike(bytes, old ? replace(text, old, literal) : append(text, map, key, literal))
}

/** Encodes text with the encoding and the byte order mark of `original`. */
function encodeLike(original: Buffer, text: string): Buffer {
  const marked = getBOMEncoding(original)
  if (!marked) return Buffer.from(text)
  const bytes = Buffer.from(`\ufeff${text}`, marked === 'utf-8' ? 'utf8' : 'utf16le')
  return marked === 'utf-16be' ? bytes.swap16() : bytes
}

/** Returns a YAML node's child by key or index, following aliases and merge keys. */
function childOf(parent: unknown, step: string | number, document: Document): unknown {
  const resolve = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node)
  if (isSeq(parent)) return resolve(parent.items[Number(step)])
  if (!isMap(parent)) return undefined
  const own = findPair(parent, String(step))
  if (own) return resolve(own.value)
  const merged = resolve(findPair(parent, '<<')?.value)
  const sources = isSeq(merged) ? merged.items : [merged]
  return sources.map((source) => childOf(resolve(source), step, document)).find(Boolean)
}

/** Finds a key's entry. If the key is repeated, the last entry wins. */
function findPair(map: YAMLMap, name: string): Pair | undefined {
  return map.items.findLast(({ key }) => isScalar(key) && key.source === name)
}

function replace(text: string, old: Node, literal: string): string {
  const [start, end] = old.range!
  if (start < end) return text.slice(0, start) + literal + text.slice(endOf(text, old))
  // The old value is empty, so add any missing space after the colon and before a trailing comment.
  const [before, after] = [text.slice(0, start), text.slice(start)]
  return `${before}${before.endsWith(' ') ? '' : ' '}${literal}${after.startsWith('#') ? ' ' : ''}${after}`
}

/** Appends a key to the map. It must come last, because Go's YAML parser lets a later merge key (`<<`) override it. */
function append(text: string, map: YAMLMap, key: string, literal: string): string {
  const last = map.items.at(-1)!
  const lastKey = last.key as Node
  // The line break and indentation of the last key.
  const [separator] = /(\r\n|\r|\n)?[ \t]*$/.exec(text.slice(0, lastKey.range![0]))!
  let end = endOf(text, (last.value as Node | null) ?? lastKey)
  if (!map.flow) end += text.slice(end).search(/[\r\n]|$/)
  const entry = map.flow ? `,${separator}${quote(key)}: ${literal}` : `${separator}${key}: ${literal}`
  return text.slice(0, end) + entry + text.slice(end)
}

/** Returns a node's end offset without trailing white space. A block scalar's range includes its final line break. */
function endOf(text: string, node: Node): number {
  let end = node.range![1]
  while (/[ \t\r\n]/.test(text[end - 1]!)) end--
  return end
}

/** Quotes a value as an ASCII string that is valid in both JSON and YAML. */
function quote(value: string): string {
  return JSON.stringify(value).replaceAll(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
