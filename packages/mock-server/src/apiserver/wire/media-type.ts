import { trimRight } from '../../lib/go/text.ts'
import { memoize } from '../../lib/memoize.ts'

/** One clause of an Accept header. */
export interface AcceptClause {
  readonly type: string
  readonly subType: string
  readonly q: number
  readonly params: Readonly<Record<string, string>>
}

const trimSpaces = (text: string): string => (text.includes(' ') ? trimRight(text.replace(/^ +/, ''), ' ') : text)

function less(a: AcceptClause, b: AcceptClause): boolean {
  return a.q > b.q || (a.type !== '*' && b.type === '*') || (a.subType !== '*' && b.subType === '*')
}

/**
 * Parses an Accept header into clauses, most preferred first (`github.com/munnerz/goautoneg: ParseAccept`). Upstream
 * ranks a clause without wildcards above one with wildcards, regardless of q-values. That comparison is not a total
 * order, so the result depends on the sort algorithm. This function therefore uses the same insertion sort as upstream.
 */
export const parseAccept: (header: string) => readonly AcceptClause[] = memoize(readAccept, {
  most: 100,
  longest: 500,
})

function readAccept(header: string): readonly AcceptClause[] {
  const clauses: AcceptClause[] = []
  for (const raw of header.split(',')) {
    const [media = '', ...rest] = trimSpaces(raw).split(';')
    const slash = media.split('/')
    const type = trimSpaces(slash[0]!)
    let subType = trimSpaces(slash[1] ?? '')
    if (slash.length === 1 || slash[1] === '') {
      if (type !== '*') continue
      subType = '*'
    } else if (slash.length > 2 && slash.slice(2).join('/') !== '') continue
    let q = 1
    const params: Record<string, string> = {}
    for (const param of rest) {
      const [name = '', value = '', ...more] = param.split('=')
      if (value === '' || more.join('=') !== '') continue
      if (trimSpaces(name) === 'q') q = Number.isNaN(Number(value)) ? 0 : Number(value)
      else params[trimSpaces(name)] = trimSpaces(value)
    }
    const clause = { type, subType, q, params }
    let at = clauses.length
    while (at > 0 && less(clause, clauses[at - 1]!)) at--
    clauses.splice(at, 0, clause)
  }
  return clauses
}

const TOKEN = /^[!#$%&'*+\-.^_`|~0-9A-Za-z]+$/

/**
 * The media type of a Content-Type header, in lower case and without parameters (Go's
 * `mime.ParseMediaType`); `undefined` when the header is malformed.
 */
export const parseMediaType: (header: string) => string | undefined = memoize(readMediaType, {
  most: 100,
  longest: 200,
})

function readMediaType(header: string): string | undefined {
  const [base = '', ...params] = header.split(';')
  const mediaType = base.trim().toLowerCase()
  const [type = '', subType, ...more] = mediaType.split('/')
  if (!TOKEN.test(type) || more.length > 0 || (subType !== undefined && !TOKEN.test(subType))) return undefined
  const seen = new Set<string>()
  for (const [index, param] of params.entries()) {
    // Skip an empty last parameter, because Go allows one trailing semicolon.
    if (param.trim() === '' && index === params.length - 1) continue
    const match = /^\s*([^=\s]+)\s*=\s*("(?:[^"\\]|\\.)*"|[^"\s]+)\s*$/.exec(param)
    if (!match || !TOKEN.test(match[1]!)) return undefined
    const name = match[1]!.toLowerCase()
    if (seen.has(name)) return undefined
    seen.add(name)
  }
  return mediaType
}

/**
 * Whether an Accept header allows one of the media types that a route produces (`go-restful: Route.matchesAccept`).
 * Parameters and q-values are ignored, and a subtype wildcard such as `application/*` matches nothing.
 */
export function routeAccepts(header: string, produces: readonly string[]): boolean {
  if (header === '' || produces.includes(header)) return true
  for (const clause of header.split(',')) {
    const mediaType = trimSpaces(clause.split(';')[0]!)
    if (mediaType === '*/*' || produces.includes(mediaType) || produces.includes('*/*')) return true
  }
  return false
}

/**
 * Whether a route accepts a request's Content-Type (`go-restful: Route.matchesContentType`). A missing header counts as
 * `application/octet-stream`.
 */
export function routeConsumes(header: string, consumes: readonly string[]): boolean {
  for (const part of (header === '' ? 'application/octet-stream' : header).split(',')) {
    const mediaType = trimSpaces(part.split(';')[0]!)
    if (consumes.includes(mediaType)) return true
  }
  return false
}
