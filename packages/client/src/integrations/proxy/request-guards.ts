import { limitedBody } from '../../lib/limited-body.ts'
import { describeValue } from '../../lib/validate.ts'
import { Refusal } from './refusal.ts'

const METHODS: readonly string[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE']
/** kube-apiserver's own limit. */
const MAX_BODY_BYTES = 3 * 1024 * 1024

export function checkMethod(method: string, upgrade: unknown): void {
  if (!METHODS.includes(method)) {
    throw new Refusal(405, `The proxy does not accept the method ${describeValue(method)}; use ${METHODS.join(', ')}`)
  }
  if (/websocket/i.test(String(upgrade))) {
    throw new Refusal(400, "The proxy does not accept WebSockets; remove watchTransport: 'websocket' from the client")
  }
}

/**
 * Prevents CSRF. A browser may attach the user's cookies to a request from any site, but reveals the request's origin
 * in Sec-Fetch-Site or Origin.
 */
export function checkSameOrigin({ headers, url }: Request): void {
  const site = headers.get('sec-fetch-site')
  const origin = headers.get('origin')
  const host = headers.get('host')?.toLowerCase() ?? new URL(url).host
  const isOwnHost = origin === null || (URL.canParse(origin) && new URL(origin).host === host)
  // Prefer Sec-Fetch-Site, because a reverse proxy may have changed Host. Over plain HTTP, browsers omit
  // Sec-Fetch-Site, so fall back to comparing Origin with Host.
  if (site ? site !== 'same-origin' : !isOwnHost) {
    throw new Refusal(403, 'The proxy accepts writes only from pages of its own origin')
  }
}

export async function readBody(
  headers: Headers,
  source: AsyncIterable<Uint8Array>,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const tooLarge = (): Refusal => new Refusal(413, `The request body exceeds the limit of ${MAX_BODY_BYTES} bytes`)
  const chunks: Uint8Array[] = []
  try {
    for await (const chunk of limitedBody(headers, source, MAX_BODY_BYTES, tooLarge)) chunks.push(chunk)
  } catch (error) {
    if (error instanceof Refusal) throw error
    throw new Refusal(400, 'The request body is incomplete, or the server has already read it')
  }
  const body = new Blob(chunks as BlobPart[])
  return body.size === 0 ? undefined : new Uint8Array(await body.arrayBuffer())
}
