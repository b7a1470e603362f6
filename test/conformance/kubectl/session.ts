/** A sequence of kubectl commands that runs against one server, in its own namespace. */
export interface Session {
  /** Describes the behaviour that the session tests. */
  readonly topic: string
  /** The files to create in the working directory, by name. */
  readonly files?: Readonly<Record<string, string>>
  readonly env?: Readonly<Record<string, string>>
  /** Additional replacements for output that varies between runs. */
  readonly normalise?: readonly Rule[]
  readonly steps: readonly (string | SessionStep)[]
}

/** A pattern and its replacement. */
export type Rule = readonly [RegExp, string]

export interface SessionStep {
  /** A line of bash. */
  readonly run: string
  readonly stdin?: string
  /** Marks a set-up step, which must succeed but whose output is not compared. */
  readonly quiet?: boolean
  /** Whether to sort the lines of stdout, because their order varies. */
  readonly sort?: boolean
  readonly sortStderr?: boolean
  /** The command is killed after this many milliseconds. Default: 30,000. */
  readonly timeoutMs?: number
}

/** A step's exit code and normalized output. */
export interface SessionAnswer {
  readonly run: string
  /** The exit code, or `killed` if the command timed out. */
  readonly code: number | string
  readonly stdout: string
  readonly stderr: string
}
