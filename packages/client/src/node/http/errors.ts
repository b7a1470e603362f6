import { isBlocked } from '../../adapters/network-error.ts'
import { ownError } from '../../lib/caller-stack.ts'
import { messageOf } from '../../lib/platform.ts'
import type { Route } from './types.ts'

/** The TLS settings whose content can be invalid. */
export type TlsSetting = 'ca' | 'keyPair'

type Diagnosis = readonly [code: RegExp, remedy: string, suspects: readonly TlsSetting[]]

/** Remedies by error code, with the settings that can cause the error. The first match applies. */
const DIAGNOSES: readonly Diagnosis[] = [
  [/PROXY_AUTH/, "put the proxy's user name and password in its URL", []],
  [/ALTNAME/, 'use a name from the server\'s certificate as "server" or "tls-server-name" in the kubeconfig', []],
  [/ALERT.*(CERTIFICATE|UNKNOWN_CA)/, 'the server requires a valid client certificate, so log in again', ['keyPair']],
  [/CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/, "check this machine's clock, or renew the server's certificate", []],
  [
    /CERT|UNABLE_TO_VERIFY|INVALID_CA/,
    'set "certificate-authority" in the kubeconfig to the CA of this server, or pass "ca" with "server"',
    ['ca'],
  ],
  // `keyPair` is listed as a possible cause, because a server that rejects the client certificate can cause EPROTO too.
  [/WRONG_VERSION|PACKET_LENGTH|EPROTO/, 'check the port, and use http:// if it does not serve TLS', ['keyPair']],
  [
    /OSSL|BORINGSSL/,
    'check that the client certificate and key are in PEM format and belong together',
    ['ca', 'keyPair'],
  ],
  [/INVALID_CHAR|HEADER_VALUE/, 'remove line breaks from the token and the "as" fields in the kubeconfig', []],
  [/HEADERS_TOO_LARGE/, 'send fewer groups, or a shorter token or selector', []],
]

/** Returns the TLS settings that may have caused a connection error, or all of them if the error is unknown. */
export function suspectSettings(error: unknown): readonly TlsSetting[] {
  return diagnose(error)?.[2] ?? ['ca', 'keyPair']
}

function diagnose(error: unknown): Diagnosis | undefined {
  const { code = '' } = Object(error) as { code?: string }
  // Bun uses the same code for an invalid CA, certificate or key, so only the message identifies a CA error.
  const kind = code === 'ERR_BORINGSSL' && messageOf(error).includes('Invalid CA') ? 'INVALID_CA' : code
  return DIAGNOSES.find(([pattern]) => pattern.test(kind))
}

/** Wraps a socket's error in a TypeError, as fetch does. The message names the server, the cause and the remedy. */
export function connectionError(cause: unknown, { origin, proxy }: Route): TypeError {
  // The mock server's guard has its own remedy.
  if (isBlocked(cause)) return cause
  const { code, reason, errors } = Object(cause) as { code?: string; reason?: string; errors?: unknown[] }
  // List each address's error for an AggregateError. For OpenSSL, use `reason`, because its `message` is unreadable.
  const problem = errors?.map(messageOf).join(', ') ?? reason ?? messageOf(cause)
  const via = proxy ? ` through the proxy ${proxy.protocol}//${proxy.host}` : ''
  const remedy = diagnose(cause)?.[1] ?? networkRemedy(proxy)
  const message = `The connection to ${origin.origin}${via} failed: ${problem.split('; ')[0]!.trim()}; ${remedy}`
  return Object.assign(ownError(new TypeError(message, { cause })), { code })
}

function networkRemedy(proxy: URL | undefined): string {
  return proxy
    ? 'check "proxy-url" in the kubeconfig, or HTTPS_PROXY, HTTP_PROXY and NO_PROXY'
    : 'check that the server is running, that its address in the kubeconfig is right, and any VPN or firewall'
}
