/** Formats a URL or a request target for a message. It omits the query and the fragment, which can hold a token. */
export function withoutQuery(url: URL | string): string {
  return String(url).replace(/[?#].*/s, '')
}
