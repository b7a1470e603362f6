import { isIP } from 'node:net'
import { corsHeaders } from './cors.ts'
import { isLoopbackName, nameOf } from './loopback.ts'

/** Whom a server on a port lets in, besides programs that reach it and pages of this machine. */
export interface Guests {
  /** Origins whose pages may use the API: `https://app.example`, or `*` for all, which come without credentials. */
  readonly cors: readonly string[] | boolean
  /** Names that the server goes by, besides `localhost` and every address. */
  readonly hostNames: readonly string[]
}

/** What a request says of where it goes to and comes from. */
interface Letterhead {
  readonly host?: string | undefined
  readonly origin?: string | undefined
  readonly 'access-control-request-headers'?: string | undefined
}

const ORIGIN = /^[a-z][a-z\d+.-]*:\/\/([^/?#\s]+)$/

/** Whether a text is an origin as browsers write it: scheme, host, and a port that is not the scheme's own. */
export function isOrigin(text: string): boolean {
  return ORIGIN.test(text) && (!/^https?:/.test(text) || (URL.canParse(text) && new URL(text).origin === text))
}

/**
 * Why a request may not come in; `undefined` when it may.
 *
 * The API asks nobody for a password, and a web page can send requests to any server that its reader reaches. So a page
 * must be of this server or of this machine, or be let in by name. And as a page can have its own name resolve to the
 * address of this server, which makes it a page of the same origin, the server answers to names that it knows only.
 */
export function refusalOf({ cors, hostNames }: Guests, { host, origin }: Letterhead): string | undefined {
  if (host !== undefined && !isKnown(nameOf(host), hostNames)) {
    return `this server does not go by the name ${JSON.stringify(nameOf(host))}: give it with --host-name (option hostNames)`
  }
  if (origin === undefined || isOfThisMachine(origin, host) || allows(cors, origin) || allows(cors, '*')) {
    return undefined
  }
  return `pages of ${JSON.stringify(origin)} may not use this server: let them with --cors (option cors)`
}

/** What lets a page that may come in read the answer; nothing for who is no page. */
export function corsHeadersFor({ cors }: Guests, headers: Letterhead): Record<string, string> {
  const { host, origin, 'access-control-request-headers': requested } = headers
  if (origin === undefined || cors === false) return {}
  const isNamed = isOfThisMachine(origin, host) || allows(cors, origin)
  return corsHeaders(isNamed ? origin : '*', requested)
}

/** The deprecated `cors: true` names every origin, and `cors: false` none. */
function allows(cors: readonly string[] | boolean, origin: string): boolean {
  return typeof cors === 'boolean' ? cors : cors.includes(origin)
}

/** An address cannot be made to lead elsewhere, so every one is the server's own, behind a container's port too. */
function isKnown(name: string, hostNames: readonly string[]): boolean {
  return isIP(name.replace(/^\[|\]$/g, '')) !== 0 || isLoopbackName(name) || hostNames.includes(name)
}

function isOfThisMachine(origin: string, host: string | undefined): boolean {
  const authority = URL.parse(origin)?.host
  return authority !== undefined && (authority === host?.toLowerCase() || isLoopbackName(nameOf(authority)))
}
