import type { Rule } from './session.ts'

/** Where a session ran, and what else is special about a text. */
export interface Place {
  readonly server: string
  readonly dir: string
  /** The session's own. */
  readonly rules: readonly Rule[]
  /** Whether lines come in no fixed order. */
  readonly sort: boolean
  /** Whether lines hold ages without a header that says so. */
  readonly timed: boolean
}

/** Replaces what differs from run to run in kubectl's output by placeholders. */
export function normalise(text: string, { server, dir, rules, sort, timed }: Place): string {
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

/** Ages in lines below a header that has a column of ages; runs of blanks become three. */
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
