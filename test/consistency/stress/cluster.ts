import type { Clock, KV } from '@freshread/core'

/** The faults that can be injected into a replica or its storage. */
export const FAULTS = [
  'freeze',
  'lag',
  'restart caches',
  'kill server',
  'pause server',
  'kill storage',
  'pause storage',
] as const

export type Fault = (typeof FAULTS)[number]

/** Mock server replicas that share one storage. */
export interface Cluster extends AsyncDisposable {
  readonly clock: Clock
  /**
   * The time in milliseconds, excluding waits for a CPU. Deadlines use it, so that a busy machine does not fail the
   * test.
   */
  readonly nowWithoutCpuWaits: () => number
  readonly replicas: number
  /** Returns a direct connection to the storage, which bypasses the servers. */
  storage(): KV
  /** Sends a request to a replica. Rejects if no response arrives. */
  fetch(replica: number, path: string, init: RequestInit): Promise<Response>
  /** Injects a fault. A freeze or a pause ends after `ms`. A lag delays events by `ms` until {@link heal} is called. */
  disturb(fault: Fault, replica: number, ms: number): Promise<void>
  /** Ends all faults, and resolves when every replica is ready. */
  heal(): Promise<void>
  /** Backs up the storage. No client may write during the backup. */
  backUp(): Promise<void>
  /** Restores the backup, restarts every server, and returns the restored revision. Does nothing without a backup. */
  restore(): Promise<number | undefined>
  /** Lets the clock advance until `work` has settled. */
  until<T>(work: Promise<T>): Promise<T>
}
