/*
 * The network errors of an outage, with the same fields as Node's. A client treats a refused connection as proof that
 * its write was not applied. So a request may be refused only if the server has not begun to handle it.
 */
import type { KubeResponse } from '../../apiserver/wire/message.ts'
import { LOST_RESPONSE } from './lost-response.ts'

/**
 * Marker responses for a refused and a reset connection. A host (HTTP server, MSW or `fetch`) recognizes them by object
 * identity. A host that does not check for them just breaks the connection. That is safe, because the client must then
 * assume that its write may have been applied.
 */
export const REFUSED_RESPONSE: KubeResponse = { ...LOST_RESPONSE }
export const RESET_RESPONSE: KubeResponse = { ...LOST_RESPONSE }

interface SocketError extends Error {
  readonly errno: number
  readonly code: string
  readonly syscall: string
}

/**
 * The error that `fetch` throws during an outage. In a browser the error has no `cause`, because browsers hide the
 * reason.
 */
export type OutageError = TypeError & { readonly cause?: SocketError }

const errors = new WeakSet<object>()

export function isOutageError(error: unknown): error is OutageError {
  return errors.has(error as object)
}

/** Returns the response, unless it marks a refused or reset connection. In that case, throws the error that `fetch` would. */
export function unlessOutage(response: KubeResponse, url: string): KubeResponse {
  if (response === REFUSED_RESPONSE) throw fetchError('fetch failed', connectionRefused(new URL(url)))
  if (response === RESET_RESPONSE) throw fetchError('fetch failed', connectionReset())
  return response
}

/** The error of a response body whose connection is reset. */
export function bodyTerminated(): OutageError {
  return fetchError('terminated', connectionReset())
}

export function connectionReset(): SocketError {
  return socketError('read', 'ECONNRESET')
}

function connectionRefused(url: URL): SocketError {
  const address = url.hostname.replace(/^\[|\]$/g, '')
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80))
  return Object.assign(socketError('connect', 'ECONNREFUSED', ` ${address}:${port}`), { address, port })
}

function socketError(syscall: string, code: 'ECONNREFUSED' | 'ECONNRESET', peer = ''): SocketError {
  const errno = -(globalThis.process?.getBuiltinModule?.('node:os').constants.errno[code] ?? 1)
  return Object.assign(new Error(`${syscall} ${code}${peer}`), { errno, code, syscall })
}

function fetchError(message: string, cause: SocketError): OutageError {
  const isNode = globalThis.process?.versions?.node !== undefined
  const error = isNode ? new TypeError(message, { cause }) : new TypeError('Failed to fetch')
  errors.add(error)
  return error as OutageError
}
