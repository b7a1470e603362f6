// Reads a private member of @mswjs/interceptors, because the public API joins repeated headers into one value. This
// code is separate from node/interceptors-internals.ts, because it must also load in browsers. Browsers never repeat a
// header, so an empty result is correct there.

/** The headers that MSW has recorded in Node, as alternating names and values. */
export function rawHeaders({ headers }: Request | Response): readonly string[] {
  const key = Object.getOwnPropertySymbols(headers).find(({ description }) => description === 'kRawHeaders')
  return key ? (Reflect.get(headers, key) as string[][]).flat() : []
}
