// Runs hand-written read-modify-write loops on one counter, through one client, on a fake clock.
import { FreshReadSession } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { createKubeServer } from '@freshread/mock-server'
import * as fc from 'fast-check'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import type { Send } from '../../../packages/client/test/support/http-clients.ts'
import { sample } from '../../support/sample.ts'
import { runUntilSettled } from '../stalls/servers.ts'
import type { Wiring } from '../wiring/senders.ts'
import { Network } from './network.ts'

const COUNTER = '/api/v1/namespaces/default/configmaps/counter'
const TRIES = 5
const MEAN_PAUSE_MS = 1000
export const UPDATES = 90

interface Counter {
  readonly data: { readonly count: string }
}

export interface Arrivals {
  /** The time before each call. */
  readonly pausesMs: readonly number[]
  /** Requests cycle through these one-way latencies. */
  readonly latenciesMs: readonly number[]
}

/** Calls arrive independently of each other, on average every two and a half round trips. An attempt takes two. */
export function arrivalsOf(seed: number): Arrivals {
  const pauseMs = fc
    .integer({ min: 1, max: 1000 })
    .map((permille) => Math.round(-MEAN_PAUSE_MS * Math.log(permille / 1000)))
  const arrivals = fc.record({
    pausesMs: fc.array(pauseMs, { minLength: UPDATES, maxLength: UPDATES }),
    latenciesMs: fc.array(fc.integer({ min: 180, max: 220 }), { minLength: 7, maxLength: 7 }),
  })
  return sample(arrivals, { seed, numRuns: 1, unbiased: true })[0]!
}

/** Returns the number of calls that had a conflict in every attempt, and the counter's final value. */
export async function playLoops(
  createSender: (wiring: Wiring) => Send,
  { pausesMs, latenciesMs }: Arrivals,
): Promise<{ failed: number; count: number }> {
  const clock = new FakeClock(0)
  const server = createKubeServer({ clock })
  await using _ = { [Symbol.asyncDispose]: () => server.close() }
  await server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'counter' }, data: { count: '0' } })
  const { fetch } = new Network(clock, { latenciesMs, faults: [], retryAfterSeconds: 1 }, server.fetch)
  const session = new FreshReadSession({ clock, random: () => 0.5 })
  const send = createSender({ baseURL: 'http://kube.test', clock, fetch, session })
  const read = async (): Promise<Counter> =>
    JSON.parse(await (await send({ method: 'GET', path: COUNTER })).text()) as Counter

  const increment = async (): Promise<boolean> => {
    for (let attempt = 0; attempt < TRIES; attempt++) {
      const stored = await read()
      const body = { ...stored, data: { count: String(Number(stored.data.count) + 1) } }
      const { status } = await send({ method: 'PUT', path: COUNTER, body })
      if (status === 200) return true
      if (status !== 409) throw new Error(`An update of the counter got ${status}`)
    }
    return false
  }
  const run = async (): Promise<{ failed: number; count: number }> => {
    const calls: Promise<boolean>[] = []
    for (const pauseMs of pausesMs) {
      await delay(clock, pauseMs)
      calls.push(increment())
    }
    const failed = (await Promise.all(calls)).filter((hasSucceeded) => !hasSucceeded).length
    return { failed, count: Number((await read()).data.count) }
  }
  return await runUntilSettled(clock, run())
}
