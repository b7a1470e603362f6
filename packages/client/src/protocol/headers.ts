/** Looks up a header by its lower-case name. `Headers`, `AxiosHeaders` and `Map` fit. */
export type HeaderLookup = {
  get(name: string): unknown
}

/** The uid of the FlowSchema that the API server has assigned to a request. */
export const FLOW_SCHEMA_HEADER = 'x-kubernetes-pf-flowschema-uid'

/** A header's value, with repeated headers joined by commas; empty if it is absent. */
export function headerValue(headers: HeaderLookup, name: string): string {
  const value = headers.get(name)
  // axios marks a removed header with `false`.
  return value === false ? '' : String(value ?? '')
}

/** Removes the headers that describe a request's body, so that a GET can reuse a write's credentials. */
export function withoutBodyHeaders<T>(headers: Iterable<readonly [string, T]>): Record<string, T> {
  return Object.fromEntries([...headers].filter(([name]) => !/^(content-|transfer-encoding$|expect$)/i.test(name)))
}

const DOCUMENT_TYPE = /^application\/(json|yaml|cbor|vnd\.kubernetes\.protobuf)\s*($|;(?!.*stream=))/i
const STREAM_TYPE = /event-stream|ndjson|jsonl|-seq\b|stream=/i
/** The default content type of `new Response(string)`, which test doubles commonly use for JSON. */
const DEFAULT_STRING_TYPE = 'text/plain;charset=UTF-8'

/** Whether a body is safe to read to its end. Other software under `/api/v1/` may stream indefinitely. */
export function hasFiniteBody({ status, headers }: { status: number; headers: HeaderLookup }): boolean {
  const type = headerValue(headers, 'content-type')
  if (status >= 400) return !STREAM_TYPE.test(type)
  return !type || type === DEFAULT_STRING_TYPE || DOCUMENT_TYPE.test(type)
}

const WARNING = /(?:^|,)\s*(\d{3}) [^\s,]+ "((?:[^"\\]|\\.)*)"/g

/** The messages in `Warning` headers (RFC 7234). Kubernetes uses code 299; other codes come from HTTP caches. */
export function parseWarnings(headers: HeaderLookup): string[] {
  const value = headerValue(headers, 'warning')
  if (!value) return []
  return [...value.matchAll(WARNING)].flatMap(([, code, text]) =>
    code === '299' && text ? [decodeUtf8(text.replace(/\\(.)/g, '$1'))] : [],
  )
}

/** Decodes a header value again as UTF-8. The API server sends UTF-8, but HTTP clients decode headers as Latin-1. */
function decodeUtf8(text: string): string {
  try {
    return decodeURIComponent(text.replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`))
  } catch {
    return text
  }
}
