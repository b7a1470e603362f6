/** Reusable connections that share one set of certificates. */
export interface Pool {
  send(url: string, request: PoolRequest): Promise<Response>
  /** Closes each connection once its requests have finished. */
  close(): void
}

export interface PoolRequest {
  readonly method: string
  readonly headers: Readonly<Record<string, string>>
  readonly body: string | undefined
  readonly signal: AbortSignal | undefined
}
