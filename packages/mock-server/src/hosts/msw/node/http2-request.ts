import type { ClientHttp2Stream, OutgoingHttpHeaders } from 'node:http2'
import { defaultsOfSession } from './node-internals.ts'

/** The message of Node's diagnostics channel `http2.client.stream.created`. */
export interface StreamCreated {
  readonly stream: ClientHttp2Stream
  /** Node 22.17 and 24.1 report the caller's own argument, which can be missing, or a flat list of names and values. */
  readonly headers: OutgoingHttpHeaders | readonly unknown[] | undefined
}

/** Returns the headers of a new HTTP/2 request by lower-case name. It always has `:method` and `:path`. */
export function headersOf({ stream, headers }: StreamCreated): ReadonlyMap<string, string> {
  // `sentHeaders` includes Node's defaults, but those versions do not set it for a list.
  const sent: NonNullable<StreamCreated['headers']> = stream.sentHeaders ?? headers ?? {}
  const entries = Array.isArray(sent)
    ? sent.flatMap((name, index) => (index % 2 === 0 ? [[name, sent[index + 1]]] : []))
    : Object.entries(sent)
  return new Map([
    [':method', 'GET'],
    [':path', '/'],
    ...entries.flatMap(([name, value]) => {
      // If a list has an undefined `:authority`, Node adds its default and reports both values.
      const first: unknown = [value].flat().find((each) => each !== undefined)
      const text = String(String(name).startsWith(':') ? first : value)
      return first === undefined ? [] : [[String(name).toLowerCase(), text] as const]
    }),
  ])
}

/** Returns the URL that a request's headers name. If they name no host, it is that of the session. */
export function namedUrlOf({ session }: ClientHttp2Stream, headers: ReadonlyMap<string, string>): URL | null {
  const defaults = session && defaultsOfSession(session)
  const scheme = headers.get(':scheme') ?? defaults?.scheme
  const authority = headers.get(':authority') ?? headers.get('host') ?? defaults?.authority
  return URL.parse(`${scheme}://${authority}${headers.get(':path')}`)
}
