/** Captures a URL's origin, host and path, and the query or fragment that follows. */
const URL_PARTS = /^((?:[a-z][a-z\d+.-]*:)?\/\/([^/?#]*))?([^?#]*)(.*)$/is

export interface ProxyAddress {
  /** The request's path up to `/proxy`. */
  readonly prefix: string
  readonly podHost: string
  /** The request's `Host` header. */
  readonly serverHost: string | undefined
}

/**
 * Rewrites a pod's `Location` as kube-apiserver does. Only an absolute path on the same host gets the proxy's prefix. A
 * relative path stays as it is, and `..` is resolved after the prefix is added, so both can lead out of the proxy.
 */
export function rewriteLocation(location: string, { prefix, podHost, serverHost }: ProxyAddress): string {
  const [, origin = '', host, path = '', rest = ''] = URL_PARTS.exec(location)!
  if ((host && host !== podHost && host !== serverHost) || !path.startsWith('/')) return location
  const kept = host && host === serverHost ? origin : ''
  const proxy = prefix.replaceAll(/%3A/gi, ':')
  if (path.startsWith(proxy)) return kept + path + rest
  // The URL parser resolves dot segments, also escaped ones, but keeps empty segments and escaped slashes.
  const joined = (proxy + path).replaceAll(/(\/|%2F)+/gi, '/')
  return kept + new URL(joined, 'http://server').pathname + rest
}
