/**
 * Maps the letter of a backslash escape, such as the `n` of `\n`, to its character. Go, CEL, JSONPath and YAML share
 * these escapes.
 */
export const LETTER_ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}
