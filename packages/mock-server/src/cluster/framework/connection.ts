import type { Clock } from '@freshread/core'

interface FetchResponse extends Pick<Response, 'status' | 'ok' | 'body' | 'text'> {
  readonly headers: Pick<Headers, 'get'>
}

/** The connection from the components to an API server, which may be the mock or a real one. */
export interface Connection {
  readonly baseURL: string
  readonly fetch: (url: string, init: RequestInit) => Promise<FetchResponse>
  readonly clock: Clock
  /** Returns a number from 0 to 1 to jitter retries and watch timeouts. Default: random. */
  readonly jitter?: (() => number) | undefined
  /** Reports the storage's changes. Without it, informers send list requests to find out whether they are up to date. */
  readonly progress?: StorageProgress | undefined
}

/** Reports how far the storage has advanced for each resource. The objects themselves arrive only through watches. */
export interface StorageProgress {
  isEmpty(apiVersion: string, resource: string): boolean
  /** Whether the resource has only the objects that the API server created at start-up, all of them unchanged. */
  hasOnlyInitialObjects(apiVersion: string, resource: string): boolean
  /** Reports the resourceVersion of each later change, synchronously. Returns a function that unsubscribes. */
  subscribe(apiVersion: string, resource: string, listener: (resourceVersion: number) => void): () => void
}
