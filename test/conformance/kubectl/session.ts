/** Command lines of kubectl that are run one after the other against one server, in a namespace of their own. */
export interface Session {
  /** What it is about. */
  readonly topic: string
  /** Files in the folder it runs in. */
  readonly files?: Readonly<Record<string, string>>
  readonly env?: Readonly<Record<string, string>>
  /** What else differs from run to run in what kubectl prints, and what stands for it. */
  readonly normalise?: readonly Rule[]
  readonly steps: readonly (string | SessionStep)[]
}

/** A pattern and what it is replaced by. */
export type Rule = readonly [RegExp, string]

export interface SessionStep {
  /** A line of bash. */
  readonly run: string
  readonly stdin?: string
  /** Must succeed and is not compared. */
  readonly quiet?: boolean
  /** Whether the lines come in no fixed order. */
  readonly sort?: boolean
  readonly sortStderr?: boolean
  /** When to kill it, in milliseconds; 30 000 by default. */
  readonly timeoutMs?: number
}

/** What a step printed and returned, without what differs from run to run. */
export interface SessionAnswer {
  readonly run: string
  /** Its exit code; `killed` when its time was over. */
  readonly code: number | string
  readonly stdout: string
  readonly stderr: string
}
