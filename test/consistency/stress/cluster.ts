import type { Clock, KV } from '@freshread/core'

/** What can befall a replica or its storage. */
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

/** Replicas of the server over one storage. */
export interface Cluster extends AsyncDisposable {
  readonly clock: Clock
  /** Milliseconds since any moment in which the cluster could do its work: what it may take too long for is counted in these. */
  readonly calmNow: () => number
  readonly replicas: number
  /** A way to the storage that no server has part in. */
  storage(): KV
  /** Sends a request to a replica; rejects when no answer comes. */
  fetch(replica: number, path: string, init: RequestInit): Promise<Response>
  /** Lets something happen. What is frozen or paused goes on after `ms` milliseconds; a lag is that long, and stays. */
  disturb(fault: Fault, replica: number, ms: number): Promise<void>
  /** Ends what still holds; resolves when every replica is ready. */
  heal(): Promise<void>
  /** Keeps a copy of the storage; nobody may write meanwhile. */
  backUp(): Promise<void>
  /** Takes the storage back to the copy, if there is one, and starts every server anew; answers its revision. */
  restore(): Promise<number | undefined>
  /** Lets time pass until some work is done. */
  until<T>(work: Promise<T>): Promise<T>
}
