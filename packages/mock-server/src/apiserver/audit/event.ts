import type { Status } from '@freshread/core'
import type { UserInfo } from '../../lib/auth/users.ts'

/** How much of a request is logged. Each level includes the previous one. */
export type AuditLevel = 'None' | 'Metadata' | 'Request' | 'RequestResponse'

/**
 * The stage of a request at which an event is logged. `ResponseStarted` applies only to long-running requests, such as
 * watches, and to requests that fail authentication.
 */
export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic'

export const LEVELS: readonly AuditLevel[] = ['None', 'Metadata', 'Request', 'RequestResponse']
export const STAGES: readonly AuditStage[] = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic']

/** The target of an audited request. */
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
  /** Annotations from authorization and admission. */
  readonly annotations?: Readonly<Record<string, string>>
}
