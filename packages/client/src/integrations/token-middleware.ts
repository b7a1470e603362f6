import { FreshReadSession } from '../session/fresh-read-session.ts'

/** Options of {@link freshReadToken}. */
export interface TokenOptions {
  /** Makes the session of a request. Default: `new FreshReadSession()`. */
  readonly session?: () => FreshReadSession
  /** Name of the header that carries the token between services. Default `freshread-token`. */
  readonly header?: string
  /** Name of the cookie that carries it with a browser's next page. Default `freshread`. */
  readonly cookie?: string
}

/** What is needed of a request of Node's HTTP server, of Express, … */
export interface NodeRequest {
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>
}

/** What is needed of its response. */
export interface NodeResponse {
  writeHead(...args: never[]): unknown
  getHeader(name: string): string | number | readonly string[] | undefined
  setHeader(name: string, value: string | readonly string[]): unknown
}

/** Middleware of either kind. */
export interface TokenMiddleware {
  /** Express, Connect and all else on Node's HTTP server: the session is `request.freshRead`. */
  (request: NodeRequest, response: NodeResponse, next: (error?: unknown) => void): void
  /** Servers that speak fetch: `answer` is given the session. */
  (request: Request, answer: (session: FreshReadSession) => Response | Promise<Response>): Promise<Response>
}

declare global {
  // oxlint-disable-next-line typescript/no-namespace -- where Express has its middleware add to its types
  namespace Express {
    interface Request {
      /** Reads what was written before this request, wherever that was. Set by `freshReadToken()`. */
      freshRead: FreshReadSession
    }
  }
}

/** A browser sends it back with whatever comes next; caches have caught up long before it ends. */
const COOKIE = 'Path=/; HttpOnly; SameSite=Lax; Max-Age=300'
/** The token of a session that knows nothing. */
const NOTHING = btoa('{}')

/**
 * Has the server that renders the page after a write read it, whichever process it is: each request gets a session that
 * knows what the token it came with tells, and its answer carries on what that session knows. A token that cannot be
 * read is ignored: it comes from outside.
 */
export function freshReadToken(options: TokenOptions = {}): TokenMiddleware {
  const { session: make = () => new FreshReadSession(), header = 'freshread-token', cookie = 'freshread' } = options

  const begin = (read: (name: string) => string | null | undefined): { session: FreshReadSession; given: string } => {
    const session = make()
    const cookies = (read('cookie') ?? '').split(/;\s*/)
    const given = read(header) ?? cookies.find((one) => one.startsWith(`${cookie}=`))?.slice(cookie.length + 1) ?? ''
    try {
      if (given) session.fromToken(given)
    } catch {
      // As if there were none.
    }
    return { session, given }
  }
  /** The headers that carry on what a session knows; none when that is no more than it was given. */
  const end = (session: FreshReadSession, given: string): [name: string, value: string][] => {
    const token = session.toToken()
    if (token === (given || NOTHING)) return []
    // Answers to what only read may overtake one to a write, whose cookie has to stay.
    const { write, rewind } = session.stats()
    const cookies = write || rewind ? [`${cookie}=${token}; ${COOKIE}`] : []
    return [[header, token], ...cookies.map((one): [string, string] => ['set-cookie', one])]
  }

  async function onFetch(
    request: Request,
    answer: (session: FreshReadSession) => Response | Promise<Response>,
  ): Promise<Response> {
    const { session, given } = begin((name) => request.headers.get(name))
    const answered = await answer(session)
    const added = end(session, given)
    if (!added.length) return answered
    // The headers of some, as of redirects, cannot be changed.
    const response = new Response(answered.body, answered)
    for (const [name, value] of added) response.headers.append(name, value)
    return response
  }

  function onNode(request: NodeRequest, response: NodeResponse, next: () => void): void {
    const { session, given } = begin((name) => request.headers[name]?.toString())
    Object.assign(request, { freshRead: session })
    const { writeHead } = response
    // Node calls it for whatever is sent, before the first byte.
    response.writeHead = (...args) => {
      response.writeHead = writeHead
      for (const [name, value] of end(session, given)) {
        response.setHeader(name, [response.getHeader(name) ?? [], value].flat().map(String))
      }
      return writeHead.apply(response, args)
    }
    next()
  }

  return ((request: Request & NodeRequest, ...rest: [never, never]) =>
    typeof request.headers.get === 'function' ? onFetch(request, rest[0]) : onNode(request, ...rest)) as TokenMiddleware
}
