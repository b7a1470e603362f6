import { status, type ServiceError } from '@grpc/grpc-js'
import { KVError, type KVErrorCode } from '../kv.ts'

/** Error codes by etcd message, for errors that the gRPC code does not identify (etcd: `api/v3rpc/rpctypes/error.go`). */
const byText: Readonly<Record<string, KVErrorCode>> = {
  'etcdserver: mvcc: required revision has been compacted': 'compacted',
  'etcdserver: mvcc: required revision is a future revision': 'future-revision',
  'etcdserver: request is too large': 'too-large',
}

const byCode: Readonly<Partial<Record<status, KVErrorCode>>> = {
  [status.UNAVAILABLE]: 'unavailable',
  [status.DEADLINE_EXCEEDED]: 'timeout',
}

type GrpcError = Pick<ServiceError, 'code' | 'details'>

/** A member without a leader returns this error, without processing the request, if the request requires a leader. */
export const noLeader = 'etcdserver: no leader'

const refusals: ReadonlySet<string> = new Set([noLeader, 'etcdserver: rpc not supported for learner'])

/** Whether the request was never sent, or a member rejected it unprocessed. Even a write can then be retried elsewhere. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof KVError)) return false
  if (refusals.has(error.message)) return true
  const { details = '' } = Object(error.cause) as Partial<GrpcError>
  return /^(No connection established|Name resolution failed)/.test(details)
}

/**
 * The errors for a token that predates a member's restart or a role change, or is missing because auth was enabled
 * later.
 */
const staleTokens: ReadonlySet<string> = new Set([
  'etcdserver: user name is empty',
  'etcdserver: invalid auth token',
  'etcdserver: revision of auth store is old',
])

/** Strips gRPC's prefix from the cancel reason of a watch, which leaves etcd's own message. */
export function etcdText(reason: string): string {
  return reason.replace(/^rpc error: code = \w+ desc = /, '')
}

/** Whether etcd rejected only the token, so a retry with a new token may succeed. */
export function isStaleToken(message: string): boolean {
  return staleTokens.has(message)
}

/** Converts a gRPC error to a KVError. An error that came from etcd keeps etcd's message. */
export function toKVError(error: GrpcError): KVError {
  const { code, details } = error
  const kvCode = byText[details] ?? byCode[code] ?? 'other'
  const broken = code === status.UNAVAILABLE && !details.startsWith('etcdserver: ')
  return new KVError(kvCode, broken ? `the connection to etcd broke: ${connectionFault(error)}` : details, {
    cause: error,
  })
}

/** Extracts the underlying connection error from gRPC's message. */
export function connectionFault({ details }: GrpcError): string {
  return /Last error: (?:Error: )?(.*)\. Resolution note: /s.exec(details)?.[1] ?? details
}

export function closedError(): KVError {
  return new KVError('closed', 'the store is closed')
}
