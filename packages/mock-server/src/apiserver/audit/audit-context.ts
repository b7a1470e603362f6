import type { Clock, KubeObject, Status } from '@freshread/core'
import { copyJSON } from '@freshread/core/apiserver'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { KubeRequest } from '../wire/message.ts'
import type { MemoryAuditLog } from './audit-log.ts'
import { LEVELS, type AuditEvent, type AuditLevel, type AuditObjectReference, type AuditStage } from './event.ts'
import type { AuditConfig } from './policy.ts'

const MAX_USER_AGENT = 1024

/** The details of a request that are known before it is handled. */
export interface AuditedRequest {
  readonly auditID: string
  readonly request: KubeRequest
  /** Undefined if authentication failed. */
  readonly user: UserInfo | undefined
  readonly attributes: Omit<AuthorizationAttributes, 'user'>
  /** When the request was received, in milliseconds since the epoch. */
  readonly received: number
}

/**
 * Collects the audit data of one request, and logs an event at each stage
 * (`apiserver: pkg/audit: context.go, request.go`).
 */
export class AuditContext {
  readonly #log: MemoryAuditLog
  readonly #config: AuditConfig
  readonly #clock: Clock
  readonly #audited: AuditedRequest
  readonly #objectRef: AuditObjectReference | undefined
  readonly #annotations = new Map<string, string>()
  #impersonated: Pick<AuditEvent, 'impersonatedUser' | 'authenticationMetadata'> = {}
  #status: Partial<Status> | undefined
  #requestObject: unknown
  #responseObject: unknown
  #responseBytes = 0

  constructor(log: MemoryAuditLog, config: AuditConfig, clock: Clock, audited: AuditedRequest) {
    this.#log = log
    this.#config = config
    this.#clock = clock
    this.#audited = audited
    const { path, resource, namespace, name, group, version, subresource } = audited.attributes
    if (path === '') this.#objectRef = { resource, namespace, name, apiGroup: group, apiVersion: version, subresource }
  }

  /** Whether the request was authenticated. */
  get hasUser(): boolean {
    return this.#audited.user !== undefined
  }

  /** Whether the request is audited at this level or a higher one. */
  keeps(level: AuditLevel): boolean {
    return LEVELS.indexOf(this.#config.level) >= LEVELS.indexOf(level)
  }

  /** Adds an audit annotation. If the key is already set, the earlier value is kept. */
  annotate(key: string, value: string): void {
    if (!this.#annotations.has(key)) this.#annotations.set(key, value)
  }

  /** Records the impersonated user and, for a constrained impersonation, the verb that allowed it. */
  impersonated(user: UserInfo, constraint: string): void {
    this.#impersonated = {
      impersonatedUser: user,
      ...(constraint !== '' && { authenticationMetadata: { impersonationConstraint: constraint } }),
    }
  }

  /**
   * Fills the empty fields of `objectRef` from the request's object. Also records the object itself if the audit level
   * includes request bodies.
   *
   * @param show converts the object to the version of the request
   */
  requestObject(object: KubeObject, show: (object: KubeObject) => unknown = (shown) => shown): void {
    const ref = this.#objectRef
    const { metadata = {} } = object as Partial<KubeObject>
    if (ref !== undefined) {
      ref.namespace ||= metadata.namespace ?? ''
      ref.name ||= metadata.name ?? ''
      ref.uid ||= metadata.uid ?? ''
      ref.resourceVersion ||= metadata.resourceVersion ?? ''
    }
    if (this.keeps('Request')) this.#requestObject = this.#shown(copyJSON(show(object)))
  }

  /**
   * Records a patch or DeleteOptions as the request object. The caller must first check that the audit level includes
   * request bodies.
   */
  requestPatch(patch: unknown): void {
    this.#requestObject = patch
  }

  /** Records the response's object for the audit event. `bytes` is the object's encoded size. */
  responseObject(object: unknown, bytes: number): void {
    this.#responseBytes = bytes
    this.#responseObject = this.#shown(object)
  }

  /** Records a response that is a Status. */
  responseStatus({ status, message, reason, details, code }: Status): void {
    this.#status = { metadata: {}, ...(defined({ status, message, reason, details, code }) as Partial<Status>) }
  }

  /** Logs the audit event for a stage, unless the policy omits that stage. `code` is the response's HTTP status. */
  processStage(stage: AuditStage, code?: number): void {
    if (code !== undefined) this.#status = { metadata: {}, ...this.#status, code }
    if (this.#config.omitStages.includes(stage)) return
    const sent = this.#requestObject === undefined ? 0 : (this.#audited.request.body?.length ?? 0)
    this.#log.add(this.#event(stage), sent + this.#responseBytes)
  }

  #event(stage: AuditStage): AuditEvent {
    const { auditID, request, user, attributes, received } = this.#audited
    const { path, query, headers, remoteAddress } = request
    const userAgent = headers['user-agent'] ?? ''
    const sourceIPs = sourcesOf(headers, remoteAddress)
    const ref = defined({ ...this.#objectRef })
    return {
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: this.#config.level,
      auditID,
      stage,
      requestURI: query === '' ? path : `${path}?${query}`,
      verb: attributes.verb,
      user: user ?? {},
      ...this.#impersonated,
      ...(sourceIPs.length > 0 && { sourceIPs }),
      ...(userAgent !== '' && {
        userAgent: userAgent.length > MAX_USER_AGENT ? `${userAgent.slice(0, MAX_USER_AGENT)}...TRUNCATED` : userAgent,
      }),
      ...(this.#objectRef !== undefined && { objectRef: ref }),
      ...(this.#status !== undefined && { responseStatus: this.#status }),
      ...(this.#requestObject !== undefined && { requestObject: this.#requestObject }),
      ...(this.#responseObject !== undefined && { responseObject: this.#responseObject }),
      requestReceivedTimestamp: microTime(received),
      stageTimestamp: microTime(stage === 'RequestReceived' ? received : this.#clock.now()),
      ...(this.#annotations.size > 0 && { annotations: Object.fromEntries(this.#annotations) }),
    }
  }

  /** Removes managedFields if the policy sets `omitManagedFields`. */
  #shown(object: unknown): unknown {
    return this.#config.omitManagedFields ? withoutManagedFields(object) : object
  }
}

function withoutManagedFields(object: unknown): unknown {
  const { metadata, items, rows } = object as {
    readonly metadata?: object
    readonly items?: readonly unknown[]
    readonly rows?: readonly { readonly object?: unknown }[]
  }
  const { managedFields: _managed, ...rest } = (metadata ?? {}) as { readonly managedFields?: unknown }
  return {
    ...(object as object),
    ...(metadata && { metadata: rest }),
    ...(items && { items: items.map(withoutManagedFields) }),
    ...(rows && {
      rows: rows.map((row) => (row.object ? { ...row, object: withoutManagedFields(row.object) } : row)),
    }),
  }
}

/** Drops undefined values and empty strings, like Go's `omitempty`. */
function defined<T extends object>(fields: T): T {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined && value !== '')) as T
}

/**
 * The addresses of the client and of the proxies that a request passed through, client first
 * (`apimachinery: pkg/util/net: SourceIPs`).
 */
function sourcesOf(headers: KubeRequest['headers'], remoteAddress: string | undefined): readonly string[] {
  const sources = (headers['x-forwarded-for'] ?? '')
    .split(',')
    .map((address) => address.trim())
    .filter((address) => address !== '')
  const real = headers['x-real-ip']
  if (real !== undefined && !sources.includes(real)) sources.push(real)
  if (remoteAddress !== undefined && sources.at(-1) !== remoteAddress) sources.push(remoteAddress)
  return sources
}

function microTime(ms: number): string {
  return new Date(ms).toISOString().replace('Z', '000Z')
}
