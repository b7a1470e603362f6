/** Captures the server and the path. `/api/` must be followed by a version, because applications use that prefix too. */
const DISCOVERY_URL =
  /^([^?#]*?)(\/(?:version|api(?:\/v\d\w*)?|apis(?:\/[^/?#]+){0,2}|openapi\/v[23](?:\/[^/?#]+){0,3}))\/?(?:[?#]|$)/

/** Splits the URL of a GET that may be for discovery, OpenAPI or `/version`. Other software can have such a URL too. */
export function discoveryPathOf(method: string, url: string): { prefix: string; path: string } | undefined {
  const [, prefix = '', path] = (/^GET$/i.test(method) && DISCOVERY_URL.exec(url)) || []
  return path ? { prefix, path } : undefined
}
