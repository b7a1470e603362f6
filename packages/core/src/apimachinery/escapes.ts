/** Characters that are written as a letter behind a backslash in Go, CEL, JSONPath and YAML, as in C. */
export const LETTER_ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}
