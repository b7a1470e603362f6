import type { JournalEntry } from '@freshread/mock-server'
import type { Cluster } from '../cluster.ts'

/** A request that the lab has sent. */
export interface JournaledRequest {
  readonly method: string
  /** The whole path, with the query. */
  readonly url: string
  /** Whether the request went to the second API server. */
  readonly isReplica: boolean
  status?: number
  /** Whether the response lacked an earlier write. */
  isStale?: boolean
}

/** Sets `isStale` from the servers' journals, because a response does not show that it is stale. */
export async function markStale(cluster: Cluster, requests: readonly JournaledRequest[]): Promise<void> {
  const journals = new Map<string, JournalEntry[]>()
  // A journal also has the requests of earlier runs, so pair equal requests from the newest back.
  for (const request of requests.toReversed()) {
    const { method, url, status, isReplica } = request
    if (method !== 'GET' || status === undefined) continue
    const filter = new URLSearchParams({ method, url, status: String(status) })
    const route = `${isReplica ? 'replica/_freshread/' : ''}journal?${filter}`
    if (!journals.has(route)) journals.set(route, await cluster.ask(route))
    request.isStale = journals.get(route)!.pop()?.stale === true
  }
}
