type HeaderValue = string | number | readonly string[]

/** The parts of a response of `node:http`, Express and similar servers that the middleware uses. */
export interface NodeResponse {
  writeHead(...args: never[]): unknown
  getHeader(name: string): HeaderValue | undefined
  setHeader(name: string, value: string | readonly string[]): unknown
}

/** Calls `listener` just before the headers are sent. The application cannot overwrite headers that `listener` sets. */
export function beforeHeaders(response: NodeResponse, listener: () => void): void {
  const { writeHead } = response
  // Node also calls writeHead implicitly, before the first byte of the body.
  response.writeHead = (status: unknown, ...rest: unknown[]) => {
    response.writeHead = writeHead
    const headers = rest.find((argument) => typeof argument === 'object' && argument !== null)
    const statusMessage = rest.filter((argument) => typeof argument === 'string')
    if (headers) applyHeaders(response, headers)
    listener()
    return Reflect.apply(writeHead, response, [status, ...statusMessage]) as unknown
  }
}

export function appendHeader(response: NodeResponse, name: string, value: HeaderValue): void {
  response.setHeader(name, [response.getHeader(name) ?? [], value].flat().map(String))
}

/** Sets headers as writeHead does. Each replaces an existing header, but a name repeated in `headers` is appended. */
function applyHeaders(response: NodeResponse, headers: object): void {
  const seen = new Set<string>()
  for (const [name, value] of headerEntries(headers)) {
    if (seen.has(name.toLowerCase())) appendHeader(response, name, value)
    else response.setHeader(name, value)
    seen.add(name.toLowerCase())
  }
}

/** writeHead accepts a record, an array of pairs, or a flat array of names and values. */
function headerEntries(headers: object): [name: string, value: string | string[]][] {
  if (!Array.isArray(headers)) return Object.entries(headers)
  if (Array.isArray(headers[0])) return headers
  return headers.flatMap((name, index) => (index % 2 === 0 ? [[name, headers[index + 1]]] : []))
}
