// An axios error holds its request's headers and body, its agent with the TLS key, and whatever part of the response has
// arrived. Loggers print all of that.

const REDACTED = 'REDACTED'
/** Any other header may be a gateway's credential. */
const SAFE_HEADER = /^(accept|content-type|content-length|user-agent)$/i
/** Bounds the search through errors that wrap others, which may form a cycle. */
const MAX_DEPTH = 4

type Fields = Readonly<Record<string, unknown>>

/**
 * Returns an error that is safe to log. If it is an axios error or wraps one, the result is a copy with the same class,
 * code and message. Its `config`, `request` and `response` keep only what describes the failure.
 */
export function withoutCredentials(error: unknown, depth: number = MAX_DEPTH): unknown {
  if (typeof error !== 'object' || error === null || depth === 0) return error
  const properties: Record<string, PropertyDescriptor> = Object.getOwnPropertyDescriptors(error)
  const isAxiosError = (error as Fields)['isAxiosError'] === true
  let isChanged = false
  for (const [name, property] of Object.entries(properties)) {
    const value: unknown = property.value
    const summarize = isAxiosError && Object.hasOwn(SUMMARIES, name) ? SUMMARIES[name] : undefined
    const safe = summarize && value ? summarize(value as Fields) : inner(value, depth - 1)
    if (Object.is(safe, value)) continue
    property.value = safe
    isChanged = true
  }
  if (!isChanged) return error
  // Some engines keep the stack behind an accessor that works only on the original.
  properties['stack'] = { value: (error as Error).stack, configurable: true, writable: true }
  return Object.defineProperties(Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error) as object), properties)
}

/** A `cause`, an interceptor's own name for it, or the `errors` of an AggregateError. */
function inner(value: unknown, depth: number): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item) => (isError(item) ? withoutCredentials(item, depth) : item))
    return items.every((item, index) => Object.is(item, value[index])) ? value : items
  }
  return isError(value) ? withoutCredentials(value, depth) : value
}

/** `instanceof` misses the errors of other realms. */
function isError(value: unknown): boolean {
  return typeof (value as Fields | undefined)?.['message'] === 'string'
}

const SUMMARIES: Readonly<Record<string, (value: Fields) => Fields>> = {
  config: ({ method, baseURL, url, timeout, timeoutErrorMessage, headers, data }) => ({
    method,
    baseURL: withoutPassword(baseURL),
    url: withoutPassword(url),
    timeout,
    timeoutErrorMessage,
    headers: Object.fromEntries(
      Object.entries(headers ?? {}).map(([name, value]) => [name, SAFE_HEADER.test(name) ? value : REDACTED]),
    ),
    data: data && REDACTED,
  }),
  request: ({ method, path }) => ({ method, path }),
  response: ({ status, statusText }) => ({ status, statusText }),
}

function withoutPassword(url: unknown): unknown {
  return typeof url === 'string' ? url.replace(/^(\w+:\/\/)[^/?#]*@/, `$1${REDACTED}@`) : undefined
}
