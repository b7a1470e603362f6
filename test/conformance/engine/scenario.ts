import type { AuditPolicy } from '@freshread/mock-server'

/** A list of steps that are sent to a Kubernetes API server one after the other. */
export interface Scenario {
  readonly name: string
  /** Describes the behaviour that the scenario checks. */
  readonly about?: string
  /** The last version that can run the scenario, if the oracle has locked one of `gates`. It is recorded only there. */
  readonly emulatedVersion?: string
  /** Feature gates the server must have been started with. */
  readonly gates?: Readonly<Record<string, boolean>>
  /** Admission plugins to enable or disable, overriding the recordings' defaults. */
  readonly admissionPlugins?: Readonly<Record<string, boolean>>
  /** The authorization mode. By default, every request is allowed and needs no credentials. */
  readonly authorization?: 'RBAC'
  /** The audit policy (`audit.k8s.io/v1`). By default, nothing is audited. */
  readonly auditPolicy?: AuditPolicy
  /** The value of `--allow-privileged`. Default: false, as in kube-apiserver. */
  readonly allowPrivileged?: boolean
  /** The contents of `--client-ca-file`. */
  readonly clientCA?: string
  /** Whether the scenario depends on CRD caches starting cold, as a real server's always do. */
  readonly coldCaches?: boolean
  /** `--service-cluster-ip-range`. Default `10.0.0.0/24`. */
  readonly serviceClusterIPRange?: string
  /** Whether to compare every bookmark. By default, only the bookmark that ends the initial events is compared. */
  readonly keepBookmarks?: boolean
  /** The `generateName` prefixes that the scenario uses, so that their random suffixes can be masked. */
  readonly generatedNames?: readonly string[]
  readonly steps: readonly Step[]
}

export type Step = RequestStep | CollectStep | SleepStep | ControlStep | MetricsStep | AuditStep

/**
 * A step that sends a request. Its path, headers and body may contain these templates:
 * - `${step:path}` inserts a value from an earlier step's response. It supports the filters `|add:N` and `|uri`.
 * - `${repeat:x:N}` inserts the character x, N times.
 */
export interface RequestStep {
  readonly id: string
  readonly method: string
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  /** A body that is serialized as JSON. */
  readonly body?: unknown
  /** A body that is sent without serialization. */
  readonly rawBody?: string
  /** Whether the request opens a watch, whose events a later `collect` step reads. */
  readonly watch?: boolean
  /** The request timeout, in milliseconds. Default: 30,000. */
  readonly timeoutMs?: number
}

/** A step that collects the events of an open watch. */
export interface CollectStep {
  /** The step that opened the watch. */
  readonly collect: string
  /** The ID of this step's result. Default: `<collect>-events`. */
  readonly id?: string
  /** How many events to wait for. If unset, the step waits until no event has arrived for `quietMs` (default: 400). */
  readonly count?: number
  readonly quietMs?: number
  /** How long to wait before returning the events received so far, in milliseconds. Default: 5,000. */
  readonly timeoutMs?: number
  /** How many events to skip, because an earlier step has collected them. */
  readonly from?: number
  /** Whether the watch stays open after this step. */
  readonly keepOpen?: boolean
}

export interface SleepStep {
  /** How long to wait, in milliseconds. */
  readonly sleep: number
}

/** A step that controls the server outside the Kubernetes API: freeze, thaw, lag, compact or restart. */
export interface ControlStep {
  readonly control: string
  readonly args?: Readonly<Record<string, string | number>>
}

/** Reads `/metrics`. */
export interface MetricsStep {
  readonly id: string
  /** Names of the metrics. */
  readonly metrics: readonly string[]
  /** Labels that a sample must have. */
  readonly where?: Readonly<Record<string, string>>
  /** The ID of an earlier metrics step. This step's result is the change in each sample since then. */
  readonly since?: string
}

/** A step that reads the audit events of the scenario's requests. */
export interface AuditStep {
  readonly id: string
  readonly audit: true
}

/** The real or mock server that a scenario runs against. */
export interface Target {
  readonly base: string
  readonly fetch?: typeof fetch
  /** Sent with every request. */
  readonly headers?: Readonly<Record<string, string>>
  readonly control: (name: string, args: Readonly<Record<string, string>>) => Promise<void> | void
  /** All events of the audit log. */
  readonly audit?: () => Promise<readonly unknown[]>
  /** A fake clock to use instead of real time. */
  readonly clock?: TargetClock
}

/** The clock functions that a scenario uses. All times are in milliseconds. */
export interface TargetClock {
  now(): number
  sleep(ms: number): Promise<void>
  setTimeout(callback: () => void, ms: number): unknown
  clearTimeout(handle: unknown): void
}

/** A step's result before normalization. */
export interface RawAnswer {
  readonly id: string
  /** Why the request received no response. */
  readonly failed?: string
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  /** Whether the response body was still streaming when the step timed out. */
  readonly streams?: boolean
  readonly body?: unknown
  readonly elapsedMs?: number
  /** The events that a watch received. */
  readonly events?: readonly unknown[]
  readonly ended?: boolean
  /** How much each sample of a metric grew. */
  readonly changed?: Readonly<Record<string, number>>
}

/** A step's result, normalized so that it can be compared between servers. */
export interface Answer {
  readonly id: string
  readonly failed?: string
  readonly status?: number
  readonly headers?: unknown
  readonly streams?: boolean
  /** Whether the response was immediate, waited for the watch cache's three-second timeout, or took longer. */
  readonly waited?: 'no' | '3s' | 'long'
  readonly body?: unknown
  readonly changed?: Readonly<Record<string, number>>
  readonly events?: readonly unknown[]
  readonly ended?: boolean
}
