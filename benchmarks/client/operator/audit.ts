/** The fields that we read of an event in kube-apiserver's audit log. */
export interface AuditEvent {
  readonly stage: string
  readonly responseStatus?: { readonly reason?: string }
}

export interface RequestCounts {
  /** All requests, including discovery, watches and leader election. */
  readonly requests: number
  /** Updates that were rejected because they carried a stale resourceVersion. */
  readonly conflicts: number
  /** Creates of a child that already existed. */
  readonly duplicates: number
}

/** An audit policy that records only the requests of one user. */
export function auditPolicyFor(username: string): object {
  return { rules: [{ level: 'Metadata', users: [username] }] }
}

export function countRequests(events: readonly AuditEvent[]): RequestCounts {
  const count = (matches: (event: AuditEvent) => boolean): number => events.filter(matches).length
  return {
    requests: count(({ stage }) => stage === 'RequestReceived'),
    conflicts: count(({ responseStatus }) => responseStatus?.reason === 'Conflict'),
    duplicates: count(({ responseStatus }) => responseStatus?.reason === 'AlreadyExists'),
  }
}
