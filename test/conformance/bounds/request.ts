/** A request of a case, sent in one piece. */
export interface SentRequest {
  readonly method: string
  /** With the query. */
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

/** Something that a client may make as large as it likes. */
export interface Case {
  readonly name: string
  /** What must be there before; not measured. */
  readonly before?: readonly SentRequest[] | undefined
  /** Requests of about so many bytes. Each is held to the budget by itself; one that is refused ends the row. */
  make(bytes: number): readonly SentRequest[]
}
