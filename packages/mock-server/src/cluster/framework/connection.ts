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
  /**
   * Reports changes directly from the server's storage. If this is omitted, informers send list requests to find out
   * whether they are up to date.
   */
  readonly progress?: StorageProgress | undefined
}

/**
 * Reports the resourceVersions of changes in the server's storage, so that an informer can detect that it is behind.
 * The changed objects still reach the informer only through its watch.
 */
export interface StorageProgress {
  isEmpty(apiVersion: string, resource: string): boolean
  /** Whether the resource has only the objects that the API server created at start-up, all of them unchanged. */
  hasOnlyInitialObjects(apiVersion: string, resource: string): boolean
  /**
   * Calls `listener` synchronously with the resourceVersion of each future change to the resource. Returns a function
   * that unsubscribes.
   */
  subscribe(apiVersion: string, resource: string, listener: (resourceVersion: number) => void): () => void
}
