import { attachFreshRead, FreshReadSession } from '@freshread/client/axios'
import { type Clock, delay } from '@freshread/core'
import type { KubeServer } from '@freshread/mock-server'
import axios, { AxiosError, type AxiosInstance } from 'axios'
import type { Timeline } from './timeline.ts'

/** Longer than the three seconds for which the server waits for its cache. */
export const STALL_MS = 4300

/** The server on which a scene runs, and its output. */
export interface Stage {
  readonly control: KubeServer['control']
  readonly baseURL: string
  readonly clock: Clock
  readonly timeline: Timeline
}

export interface Clients {
  /** Two axios instances that differ only in the session, by their names in the output. */
  readonly clients: readonly (readonly [name: string, http: AxiosInstance])[]
  readonly session: FreshReadSession
}

export function createClients({ baseURL, clock }: Stage): Clients {
  const session = new FreshReadSession({ clock })
  const [plain, fresh] = [axios.create({ baseURL }), axios.create({ baseURL })]
  attachFreshRead(fresh, session)
  return { clients: Object.entries({ axios: plain, FreshRead: fresh }), session }
}

/** Prints each of the session's waits, and the request that follows it. */
export function printRetries(session: FreshReadSession, timeline: Timeline): void {
  session.on('response', ({ status, url }) => {
    if (status >= 400) timeline.note(`FreshRead: ${status} for ${queryOf(url)}`)
  })
  session.on('wait', ({ queue, delayMs }) =>
    timeline.note(
      queue ? `FreshRead: waits in the ${queue} queue` : `FreshRead: retrying in ${Math.round(delayMs)} ms`,
    ),
  )
  session.on('retry', ({ url }) => timeline.note(`FreshRead: sends ${queryOf(url)}`))
}

function queryOf(url: string): string {
  return new URL(url).search || 'a request without a version'
}

/** Freezes the watch caches until `work` has finished, but for at most `STALL_MS`. */
export async function duringStall({ control, clock }: Stage, work: () => Promise<unknown>): Promise<void> {
  const finished = new AbortController()
  control.freeze()
  const thaw = (): void => control.thaw()
  const thawed = delay(clock, STALL_MS, finished.signal).then(thaw, thaw)
  await work().finally(() => finished.abort())
  await thawed
}

/** Rethrows an axios error as a one-line summary. */
export function throwSummary(error: unknown): never {
  if (!(error instanceof AxiosError) || error.response === undefined) throw error
  const { status, headers, data } = error.response
  const retryAfter = headers['retry-after'] === undefined ? '' : ` (Retry-After: ${String(headers['retry-after'])})`
  throw new Error(`${status} ${(data as { message?: string }).message ?? ''}${retryAfter}`)
}
