import { Lexer, type ScalarTag, stringify } from 'yaml'

/**
 * The numbers that Go's YAML parser accepts after removing underscores. Some, such as `0X1F`, are not standard YAML.
 */
const GO_NUMBER = /^[-+]?(0x[\da-f]+|0o[0-7]+|0b[-+]?[01]+|(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?)$/i

/** Characters that JSON does not escape, but that Go's YAML parser rejects or reads as line breaks. */
const NEEDS_ESCAPE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g

/**
 * Strings that a block scalar would corrupt. The YAML library drops the spaces of a blank string, and Go reads a
 * leading tab as indentation.
 */
const UNSAFE_IN_BLOCK = /^[ \n]*(\t|$)/

/** Strings that the YAML library quotes by itself, because they have a control character or a blank last line. */
const UNFIT_FOR_BLOCK = /[^\P{Cc}\t\n]|\n[\t ]+$/u

/** Quotes the strings that Kubernetes would misread if the YAML library printed them in its default style. */
const QUOTED_STRING: ScalarTag = {
  tag: 'tag:yaml.org,2002:str',
  default: true,
  identify: (value) => typeof value === 'string' && needsQuotes(value),
  resolve: (text) => text,
  stringify: ({ value }) => quote(value as string),
}

/**
 * Converts JSON text to YAML that Kubernetes reads as the same value. The input is text, so that large integers keep
 * their exact digits.
 */
export function jsonToYaml(json: string, { sortKeys }: { readonly sortKeys: boolean }): string {
  const object = parseExactly(json) as Map<string, unknown>
  // A `toJSON` method may have returned something other than an object.
  const items = json.startsWith('{') && object.get('items')
  if (!Array.isArray(items) || items.length === 0) return print(object, sortKeys)
  // Print a List's items one at a time to save memory, because the YAML library builds a large tree of its input.
  const printed = items.map((item) => print(new Map([['items', [item]]]), sortKeys).slice('items:\n'.length))
  const rest = print(object.set('items', []), sortKeys)
  return rest.replace(/^items: \[]\n/m, () => `items:\n${printed.join('')}`)
}

function print(value: unknown, sortKeys: boolean): string {
  return stringify(value, {
    // Freshly parsed JSON never has the same object twice, so searching for duplicates would only cost memory.
    aliasDuplicateObjects: false,
    // Quote strings such as "on", which Kubernetes reads as booleans because it uses YAML 1.1.
    compat: 'yaml-1.1',
    customTags: (tags) => [QUOTED_STRING, ...tags],
    sortMapEntries: sortKeys,
    indentSeq: false,
    lineWidth: 0,
    singleQuote: false,
  })
}

/**
 * Parses valid JSON, with integers as bigints and objects as Maps. The library's parser can do that too, but its syntax
 * trees take dozens of times the memory of the text.
 */
function parseExactly(json: string): unknown {
  // A stack with the members of each unclosed array or object. An object's members alternate between keys and values.
  const open: unknown[][] = [[]]
  for (const token of new Lexer().lex(json)) {
    if (token === '{' || token === '[') open.push([])
    else if (token === '}' || token === ']') {
      const members = open.pop()!
      open.at(-1)!.push(token === '}' ? toMap(members) : members)
    } else if (/^["\w-]/.test(token)) open.at(-1)!.push(/^-?\d+$/.test(token) ? BigInt(token) : JSON.parse(token))
  }
  return open[0]![0]
}

function toMap(members: readonly unknown[]): Map<unknown, unknown> {
  const map = new Map<unknown, unknown>()
  for (let index = 0; index < members.length; index += 2) map.set(members[index], members[index + 1])
  return map
}

function needsQuotes(text: string): boolean {
  return (
    UNSAFE_IN_BLOCK.test(text) ||
    // When the YAML library quotes a multi-line string itself, it corrupts any line that is a single space.
    (text.includes('\n \n') && UNFIT_FOR_BLOCK.test(text)) ||
    GO_NUMBER.test(text.replaceAll('_', '')) ||
    text.search(NEEDS_ESCAPE) >= 0 ||
    /\p{Surrogate}/u.test(text)
  )
}

function quote(text: string): string {
  // YAML cannot express a lone surrogate, so replace it with U+FFFD, as the API server does.
  const json = JSON.stringify(text.replace(/\p{Surrogate}/gu, '\ufffd'))
  return json.replace(NEEDS_ESCAPE, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
