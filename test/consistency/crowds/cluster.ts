import { setImmediate } from 'node:timers/promises'
import type { KubeClientOptions } from '@freshread/client'
import type { Clock } from '@freshread/core'

/** The part of a mock or real API server that a crowd needs. */
export interface Cluster {
  readonly clock: Clock
  /** The options with which a `KubeClient` reaches the server. */
  readonly connection: Pick<KubeClientOptions, 'baseURL' | 'fetch'>
  freeze(): Promise<void>
  lag(ms: number): Promise<void>
  /** The time of each list of ConfigMaps that has reached etcd. */
  etcdLists(): Promise<readonly number[]>
  /** Lets time pass until `work` has settled. */
  run<T>(work: () => Promise<T>): Promise<T>
  close(): Promise<void>
}

export function sleep(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.setTimeout(resolve, ms))
}

/** Starts `count` calls at even intervals within `withinMs`. */
export function startEvenly<T>(
  clock: Clock,
  count: number,
  withinMs: number,
  call: (index: number) => Promise<T>,
): Promise<T>[] {
  return Array.from({ length: count }, (_, index) => sleep(clock, (index * withinMs) / count).then(() => call(index)))
}

/** The most of the sorted `times` that fall within one second. */
export function peakPerSecond(times: readonly number[]): number {
  let first = 0
  return times.reduce((peak, time, last) => {
    while (times[first]! <= time - 1000) first++
    return Math.max(peak, last - first + 1)
  }, 0)
}

/** Resolves once several turns of the event loop have left `progress` unchanged. */
export async function untilIdle(progress: () => number): Promise<void> {
  for (let idleTurns = 0; idleTurns < 3;) {
    const before = progress()
    await setImmediate()
    idleTurns = progress() === before ? idleTurns + 1 : 0
  }
}
