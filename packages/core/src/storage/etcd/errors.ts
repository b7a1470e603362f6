import { status, type ServiceError } from '@grpc/grpc-js'
import { KVError, type KVErrorCode } from '../kv.ts'

/**
 * Maps etcd's error messages to KV error codes, for errors whose gRPC status code is not specific enough (etcd:
 * `api/v3rpc/rpctypes/error.go`).
 */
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

/**
 * The error message from an etcd member that has no Raft leader. The member rejected the request without processing it.
 */
export const noLeader = 'etcdserver: no leader'

const refusals: ReadonlySet<string> = new Set([noLeader, 'etcdserver: rpc not supported for learner'])

/**
 * Whether the request was never sent, or a member rejected it without processing it. In both cases, even a write is
 * safe to retry on another member.
 */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof KVError)) return false
  if (refusals.has(error.message)) return true
  const { details = '' } = Object(error.cause) as Partial<GrpcError>
  return /^(No connection established|Name resolution failed)/.test(details)
}

/**
 * etcd's error messages that mean that the client needs a new auth token. A token becomes invalid when a member
 * restarts or a role changes. A token is missing if authentication was enabled after the client connected.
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

/** Whether the message means that the auth token is stale or missing, so that a retry with a new token may succeed. */
export function isStaleToken(message: string): boolean {
  return staleTokens.has(message)
}

/** Converts a gRPC error to a KVError. If etcd itself returned the error, the KVError has etcd's message. */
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
