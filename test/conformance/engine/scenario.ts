import type { AuditPolicy } from '@freshread/mock-server'

/** A list of steps that are sent to a Kubernetes API server one after the other. */
export interface Scenario {
  readonly name: string
  /** What it checks. */
  readonly about?: string
  /** Feature gates the server must have been started with. */
  readonly gates?: Readonly<Record<string, boolean>>
  /** Admission plugins that are on or off against the recordings' defaults. */
  readonly admissionPlugins?: Readonly<Record<string, boolean>>
  /** How the server decides what is allowed. Default: everything is; then nobody is asked who they are, either. */
  readonly authorization?: 'RBAC'
  /** What the server keeps in its audit log (`audit.k8s.io/v1: Policy`). Default: nothing. */
  readonly auditPolicy?: AuditPolicy
  /** `--allow-privileged`. Default false, as for the bare binary. */
  readonly allowPrivileged?: boolean
  /** The contents of `--client-ca-file`. */
  readonly clientCA?: string
  /** Whether the scenario depends on CRD caches starting cold, as a real server's always do. */
  readonly coldCaches?: boolean
  /** `--service-cluster-ip-range`. Default `10.0.0.0/24`. */
  readonly serviceClusterIPRange?: string
  /** Whether every bookmark counts, not only the one that ends the initial events. */
  readonly keepBookmarks?: boolean
  /** Prefixes of names that the server completes with five random letters. */
  readonly generatedNames?: readonly string[]
  readonly steps: readonly Step[]
}

export type Step = RequestStep | CollectStep | SleepStep | ControlStep | MetricsStep | AuditStep

/**
 * A request. Path, headers and body may hold `${step:path}`, a value of an earlier answer (`|add:N` and `|uri` work on
 * it), and `${repeat:x:N}`, N times the letter x.
 */
export interface RequestStep {
  readonly id: string
  readonly method: string
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  /** Sent as JSON. */
  readonly body?: unknown
  /** Sent as it is. */
  readonly rawBody?: string
  /** Whether the answer is a stream of events, for a later `collect`. */
  readonly watch?: boolean
  /** When to give up, in milliseconds; 30 000 by default. */
  readonly timeoutMs?: number
}

/** Takes what a watch has brought. */
export interface CollectStep {
  /** The step that opened the watch. */
  readonly collect: string
  /** Of its answer; `<collect>-events` by default. */
  readonly id?: string
  /** How many events to wait for; without it, until none has come for `quietMs` (400 by default). */
  readonly count?: number
  readonly quietMs?: number
  /** When to take what is there, in milliseconds; 5 000 by default. */
  readonly timeoutMs?: number
  /** How many events to leave out: an earlier step has them. */
  readonly from?: number
  /** Whether the watch goes on. */
  readonly keepOpen?: boolean
}

export interface SleepStep {
  /** Milliseconds. */
  readonly sleep: number
}

/** Something done to the server from behind: freeze, thaw, lag, compact, restart. */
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
  /** An earlier such step: what has changed since is the answer. */
  readonly since?: string
}

/** Reads what the audit log has of the requests of the scenario. */
export interface AuditStep {
  readonly id: string
  readonly audit: true
}

/** Where a scenario is run. */
export interface Target {
  readonly base: string
  readonly fetch?: typeof fetch
  /** Sent with every request. */
  readonly headers?: Readonly<Record<string, string>>
  readonly control: (name: string, args: Readonly<Record<string, string>>) => Promise<void> | void
  /** All events of the audit log. */
  readonly audit?: () => Promise<readonly unknown[]>
  /** Time to step instead of the machine's. */
  readonly clock?: TargetClock
}

/** Time as a scenario needs it, in milliseconds. */
export interface TargetClock {
  now(): number
  sleep(ms: number): Promise<void>
  setTimeout(callback: () => void, ms: number): unknown
  clearTimeout(handle: unknown): void
}

/** An answer as it came. */
export interface RawAnswer {
  readonly id: string
  /** Why there was none. */
  readonly failed?: string
  readonly status?: number
  readonly headers?: Readonly<Record<string, string>>
  /** Whether the answer had not ended when its time was over. */
  readonly streams?: boolean
  readonly body?: unknown
  readonly elapsedMs?: number
  /** Of a watch. */
  readonly events?: readonly unknown[]
  readonly ended?: boolean
  /** How much each sample of a metric grew. */
  readonly changed?: Readonly<Record<string, number>>
}

/** An answer in a form in which those of two servers can be compared. */
export interface Answer {
  readonly id: string
  readonly failed?: string
  readonly status?: number
  readonly headers?: unknown
  readonly streams?: boolean
  /** How long it took, coarsely. */
  readonly waited?: 'no' | '3s' | 'long'
  readonly body?: unknown
  readonly changed?: Readonly<Record<string, number>>
  readonly events?: readonly unknown[]
  readonly ended?: boolean
}
