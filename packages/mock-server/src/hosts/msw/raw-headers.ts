// Reads a private member of @mswjs/interceptors, whose public API joins repeated headers. Unlike
// node/interceptors-internals.ts, this file also loads in browsers, which never repeat a header.

/** The headers of a request that MSW intercepted in Node, as alternating names and values. */
export function rawHeaders({ headers }: Request): readonly string[] {
  const key = Object.getOwnPropertySymbols(headers).find(({ description }) => description === 'kRawHeaders')
  return key ? (Reflect.get(headers, key) as string[][]).flat() : []
}
