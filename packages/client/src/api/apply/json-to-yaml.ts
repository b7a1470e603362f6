import { type ScalarTag, parse, stringify } from 'yaml'

/** Go accepts more spellings than either version of YAML, such as `0X1F` and `-0o17`. It ignores underscores in them. */
const GO_NUMBER = /^[-+]?(0x[\da-f]+|0o[0-7]+|0b[-+]?[01]+|(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?)$/i

/** JSON leaves these as they are, but Go's parser rejects them or reads them as line breaks. */
const NEEDS_ESCAPE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g

/** In a block scalar, the library loses the spaces of a blank string, and Go takes a leading tab for indentation. */
const UNSAFE_IN_BLOCK = /^[ \n]*(\t|$)/

/** The library quotes a string that has a control character, or whose last line is blank. */
const UNFIT_FOR_BLOCK = /[^\P{Cc}\t\n]|\n[\t ]+$/u

/** Prints the strings that Kubernetes would misread in the library's own style. */
const QUOTED_STRING: ScalarTag = {
  tag: 'tag:yaml.org,2002:str',
  default: true,
  identify: (value) => typeof value === 'string' && needsQuotes(value),
  resolve: (text) => text,
  stringify: ({ value }) => quote(value as string),
}

/** Prints YAML that Kubernetes reads as the same value. It starts from JSON text, which has the exact digits of large integers. */
export function jsonToYaml(json: string, { sortKeys }: { readonly sortKeys: boolean }): string {
  // The check for duplicate keys takes quadratic time.
  const value: unknown = parse(json, { intAsBigInt: true, uniqueKeys: false, mapAsMap: true })
  return stringify(value, {
    // Like Kubernetes, YAML 1.1 quotes strings such as "on".
    compat: 'yaml-1.1',
    customTags: (tags) => [QUOTED_STRING, ...tags],
    sortMapEntries: sortKeys,
    indentSeq: false,
    lineWidth: 0,
    singleQuote: false,
  })
}

function needsQuotes(text: string): boolean {
  return (
    UNSAFE_IN_BLOCK.test(text) ||
    // The library corrupts a line of one space when it breaks a quoted string into lines.
    (text.includes('\n \n') && UNFIT_FOR_BLOCK.test(text)) ||
    GO_NUMBER.test(text.replaceAll('_', '')) ||
    text.search(NEEDS_ESCAPE) >= 0 ||
    /\p{Surrogate}/u.test(text)
  )
}

function quote(text: string): string {
  // YAML cannot express half of a surrogate pair. The API server stores U+FFFD for one.
  const json = JSON.stringify(text.replace(/\p{Surrogate}/gu, '\ufffd'))
  return json.replace(NEEDS_ESCAPE, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
