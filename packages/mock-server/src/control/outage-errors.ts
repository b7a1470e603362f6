/*
 * The network errors of an outage, in the shapes that Node gives them. A client treats a refused connection as proof
 * that its write was not sent, so only a request that the server has not begun to handle may get one.
 */
import type { KubeResponse } from '../apiserver/wire/message.ts'
import { LOST_RESPONSE } from './lost-response.ts'

/**
 * These two responses are recognized by identity. A host that does not check for them just breaks the connection, which
 * is safe: the client then cannot assume that its write was not sent.
 */
export const REFUSED_RESPONSE: KubeResponse = { ...LOST_RESPONSE }
export const RESET_RESPONSE: KubeResponse = { ...LOST_RESPONSE }

interface SocketError extends Error {
  readonly errno: number
  readonly code: string
  readonly syscall: string
}

/** The error of `fetch`. It has no cause in a browser, which never reveals why a request failed. */
export type OutageError = TypeError & { readonly cause?: SocketError }

const errors = new WeakSet<object>()

export function isOutageError(error: unknown): error is OutageError {
  return errors.has(error as object)
}

/** Throws the error of `fetch` if an outage has refused or reset the request for `url`. */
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
