/** A request that a case sends. Its body is not streamed. */
export interface SentRequest {
  readonly method: string
  /** The URL path, including the query string. */
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

/** A test case for one part of a request that a client can make arbitrarily large. */
export interface Case {
  readonly name: string
  /** Set-up requests, which are not measured. */
  readonly before?: readonly SentRequest[] | undefined
  /**
   * Builds requests of about `bytes` bytes. The budget applies to each one. A rejected POST skips the remaining
   * requests.
   */
  make(bytes: number): readonly SentRequest[]
}
