import type { Status } from '@freshread/core'
import type { UserInfo } from '../../resources/strategy.ts'

/** How much an audit log keeps of a request; each level keeps what the one before it does. */
export type AuditLevel = 'None' | 'Metadata' | 'Request' | 'RequestResponse'

/** When an event is written: `ResponseStarted` only for requests that last, such as watches. */
export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic'

export const LEVELS: readonly AuditLevel[] = ['None', 'Metadata', 'Request', 'RequestResponse']
export const STAGES: readonly AuditStage[] = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic']

/** What a request is about. */
export interface AuditObjectReference {
  resource?: string
  namespace?: string
  name?: string
  uid?: string
  apiGroup?: string
  apiVersion?: string
  resourceVersion?: string
  subresource?: string
}

/** An entry of the audit log, as kube-apiserver writes it (`audit.k8s.io/v1: Event`). */
export interface AuditEvent {
  readonly kind: 'Event'
  readonly apiVersion: 'audit.k8s.io/v1'
  readonly level: AuditLevel
  readonly auditID: string
  readonly stage: AuditStage
  /** Path and query as they were sent. */
  readonly requestURI: string
  readonly verb: string
  readonly user: Partial<UserInfo>
  readonly impersonatedUser?: UserInfo
  readonly authenticationMetadata?: { readonly impersonationConstraint: string }
  readonly sourceIPs?: readonly string[]
  readonly userAgent?: string
  readonly objectRef?: Readonly<AuditObjectReference>
  readonly responseStatus?: Partial<Status>
  readonly requestObject?: unknown
  readonly responseObject?: unknown
  readonly requestReceivedTimestamp: string
  readonly stageTimestamp: string
  /** What authorization and admission have to say. */
  readonly annotations?: Readonly<Record<string, string>>
}
