import { expect, it } from 'vitest'
import { isNetworkFailure } from './network-error.ts'

const coded = (code: string, fields: object = {}): Error => Object.assign(new Error(code), { code, ...fields })
const fetchFailed = (cause: Error): Error => new TypeError('fetch failed', { cause })
const axiosError = (message: string, code: string, fields: object = {}): Error =>
  coded(code, { isAxiosError: true, message, ...fields })

const TRANSIENT = {
  DNS: ['EAI_AGAIN', 'ENOTFOUND'],
  routing: ['EADDRNOTAVAIL', 'EHOSTDOWN', 'EHOSTUNREACH', 'ENETDOWN', 'ENETRESET', 'ENETUNREACH'],
  TCP: ['ECONNABORTED', 'ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'ETIMEDOUT', 'ERR_SOCKET_CONNECTION_TIMEOUT'],
  streams: ['ERR_STREAM_PREMATURE_CLOSE'],
  'HTTP/2': ['GOAWAY_SESSION', 'INVALID_SESSION', 'SESSION_ERROR', 'STREAM_CANCEL', 'STREAM_ERROR'].map(
    (code) => `ERR_HTTP2_${code}`,
  ),
  undici: ['UND_ERR_CONNECT_TIMEOUT', 'UND_ERR_INFO', 'UND_ERR_RES_CONTENT_LENGTH_MISMATCH', 'UND_ERR_SOCKET'],
  Bun: ['ConnectionClosed', 'ConnectionRefused', 'FailedToOpenSocket'],
}

it.each(Object.entries(TRANSIENT))('recognizes the failures of %s', (_, codes) => {
  expect(codes.filter((code) => !isNetworkFailure(fetchFailed(coded(code))))).toEqual([])
})

it.each([
  ['TypeError: Load failed', true],
  ['TypeError: The Internet connection appears to be offline.', true],
  ['TypeError: undefined is not an object', false],
  ['Error: Load failed', false],
])("judges WebKit's error for a service worker by the %s that it wraps", (wrapped, expected) => {
  expect(isNetworkFailure(new TypeError(`FetchEvent.respondWith received an error: ${wrapped}`))).toBe(expected)
})

it.each([
  ["a socket's own error", coded('ECONNRESET')],
  ["a browser's failed fetch", new TypeError('Failed to fetch')],
  [
    "Firefox's failed fetch, with Sentry's host",
    new TypeError('NetworkError when attempting to fetch resource. (h:8443)'),
  ],
  ["Chrome's failed fetch, with Sentry's host", new TypeError('Failed to fetch (h)')],
  ["Safari's failed fetch, with Sentry's host", new TypeError('Load failed (h)')],
  ["Firefox's broken stream", new TypeError('Error in input stream')],
  ["Firefox's truncated body", new TypeError('Content-Length header of network response exceeds response Body.')],
  ["Safari's broken stream, which may have a stack", new TypeError('Load failed')],
  ["axios's network error", axiosError('Network Error', 'ERR_NETWORK')],
  [
    'a reset behind axios and fetch',
    axiosError('Network Error', 'ERR_NETWORK', { cause: fetchFailed(coded('ECONNRESET')) }),
  ],
  ["axios's truncated body", axiosError('stream has been aborted', 'ERR_BAD_RESPONSE')],
])('counts %s', (_, error) => {
  expect(isNetworkFailure(error)).toBe(true)
})

it.each([
  ['an untrusted certificate', fetchFailed(coded('SELF_SIGNED_CERT_IN_CHAIN'))],
  [
    'an untrusted certificate behind axios and fetch',
    axiosError('Network Error', 'ERR_NETWORK', { cause: fetchFailed(coded('SELF_SIGNED_CERT_IN_CHAIN')) }),
  ],
  ['a refused redirect', fetchFailed(new Error('unexpected redirect'))],
  ['a blocked port', fetchFailed(new Error('bad port'))],
  ["axios's timeout", axiosError('timeout of 5ms exceeded', 'ECONNABORTED')],
  [
    "axios's timeout with its own message",
    axiosError('slow', 'ETIMEDOUT', { config: { timeoutErrorMessage: 'slow' } }),
  ],
  ["another library's error with axios's message", new Error('stream has been aborted')],
  ['a bug', new TypeError('x is not a function')],
  ['a thrown undefined', undefined],
])('does not count %s', (_, error) => {
  expect(isNetworkFailure(error)).toBe(false)
})
