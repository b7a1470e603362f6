import type { Rule } from './session.ts'

/** The server URL and temporary folder to mask in kubectl's output, and further normalization options. */
export interface NormaliseOptions {
  readonly server: string
  readonly dir: string
  /** Additional replacements that the session defines. */
  readonly rules: readonly Rule[]
  /** Whether to sort the lines, because their order varies. */
  readonly sort: boolean
  /** Whether to mask ages even without an AGE header, as in the output of `--no-headers`. */
  readonly timed: boolean
}

/** Replaces the values in kubectl's output that vary between runs with placeholders. */
export function normalise(text: string, { server, dir, rules, sort, timed }: NormaliseOptions): string {
  const { host } = new URL(server)
  let out = text.replaceAll(server, '<server>').replaceAll(host, '<host>').replaceAll(dir, '<tmp>')
  for (const [from, to] of [...rules, ...RULES]) out = out.replace(from, to)
  out = tables(out, timed)
  return sort ? out.split('\n').sort().join('\n') : out
}

const RULES: readonly Rule[] = [
  [/\b[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}\b/g, '<uid>'],
  [/\beyJ[\w-]+\.[\w-]+\.[\w-]+/g, '<jwt>'],
  [/^[EWI]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ reflector\.go:.*\n/gm, ''], // client-go's log, when a wait times out
  [/\b([EWI])\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ (\S+?):\d+\]/g, '$1<klog> $2]'],
  [/(["']?(?:resourceVersion|Resource Version)["']?: *["']?)\d+/g, '$1<rv>'],
  [/\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)/g, '<time>'],
  [/\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun), \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, '<time>'],
  [/^(\s*(?:Age|AGE):?\s+)(?:\d+[smhdy])+/gm, '$1<age>'],
  [/\b10\.0\.0\.\d{1,3}\b/g, '<ip>'],
  [/(nodePort["']?: *|NodePort: +\S+ +|\b\d+:)3[0-2]\d{3}\b/g, '$1<nodeport>'],
  [/\.1[0-9a-f]{15}\b/g, '.<hex>'],
  [/dial tcp \S+: connect: connection refused/g, 'dial tcp <addr>: connect: connection refused'],
]

const TIMED = /\b(AGE|LAST SEEN|FIRST SEEN|DURATION|AGO)\b/
const DURATION = /(?<![\w.<-])(\d+y\d+d|\d+d\d+h|\d+h\d+m|\d+m\d+s|\d+(?:ms|[smhdy]))(?![\w.])/g

/** Masks the ages in tables that have an age column, and normalizes the gaps between columns to three spaces. */
function tables(text: string, always: boolean): string {
  let timed = always
  return text
    .split('\n')
    .map((line) => {
      if (TIMED.test(line) && line === line.toUpperCase()) timed = true
      else if (/^\s*Type\s+Reason\s+Age\s+From/.test(line)) timed = true
      else if (line.trim() === '') timed = always
      const [, indent, rest] = /^(\s*)(.*)$/s.exec(timed ? line.replace(DURATION, '<age>') : line)!
      return indent! + rest!.replace(/ {2,}/g, '   ').trimEnd()
    })
    .join('\n')
}
