import { status, type ServiceError } from '@grpc/grpc-js'
import { KVError, type KVErrorCode } from '../kv.ts'

/** What etcd's texts mean, where the gRPC code alone does not say it (etcd: `api/v3rpc/rpctypes/error.go`). */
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

/** A member without a leader says so of requests that are marked to need one, before it has looked at them. */
export const noLeader = 'etcdserver: no leader'

const refusals: ReadonlySet<string> = new Set([noLeader, 'etcdserver: rpc not supported for learner'])

/** Whether a member refused for what it is, or was never asked: any request may then go to another. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof KVError)) return false
  if (refusals.has(error.message)) return true
  const { details = '' } = Object(error.cause) as Partial<GrpcError>
  return /^(No connection established|Name resolution failed)/.test(details)
}

/** The token predates a member's restart or a change of roles, or is missing because auth was enabled later. */
const staleTokens: ReadonlySet<string> = new Set([
  'etcdserver: user name is empty',
  'etcdserver: invalid auth token',
  'etcdserver: revision of auth store is old',
])

/** etcd's text out of a Go error that gRPC has wrapped, as a canceled watch has it for its reason. */
export function etcdText(reason: string): string {
  return reason.replace(/^rpc error: code = \w+ desc = /, '')
}

/** Whether etcd refused for the token alone, and a new one may do better. */
export function isStaleToken(message: string): boolean {
  return staleTokens.has(message)
}

/** The KV's error for what gRPC reports: with etcd's text where etcd has said it. */
export function toKVError(error: GrpcError): KVError {
  const { code, details } = error
  const kvCode = byText[details] ?? byCode[code] ?? 'other'
  const broken = code === status.UNAVAILABLE && !details.startsWith('etcdserver: ')
  return new KVError(kvCode, broken ? `the connection to etcd broke: ${connectionFault(error)}` : details, {
    cause: error,
  })
}

/** What is wrong with a connection, out of what gRPC tells of it. */
export function connectionFault({ details }: GrpcError): string {
  return /Last error: (?:Error: )?(.*)\. Resolution note: /s.exec(details)?.[1] ?? details
}

export function closedError(): KVError {
  return new KVError('closed', 'the store is closed')
}
