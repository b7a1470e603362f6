// Compares a followed log with the node's copy, because a stream that the node has cut also ends normally.
import { splitNodeError } from './node-error.ts'

const COMPARED_LENGTH = 4096

/** The options that choose where a log begins. */
export interface LogRange {
  readonly tailLines?: number | undefined
  readonly sinceSeconds?: number | undefined
  readonly sinceTime?: Date | string | undefined
}

/** The size and the end of a log. */
export class LogSummary {
  lines = 0
  length = 0
  /** The message that the kubelet appended. The other members do not include it. */
  nodeError: string | undefined
  #end = ''

  /** @param line includes its newline, if it has one */
  add(line: string): void {
    const { output, nodeError } = splitNodeError(line)
    this.nodeError = nodeError
    this.lines++
    this.length += output.length
    this.#end += output
    if (this.#end.length > 2 * COMPARED_LENGTH) this.#end = this.#end.slice(-COMPARED_LENGTH)
  }

  /**
   * Whether this log, which was followed with `range`, has every line of `copy`. After a rotation, the copy is shorter.
   * If the log began at a tail, the copy can also have a line from before it.
   */
  covers(copy: LogSummary, { tailLines }: LogRange): boolean {
    if (copy.length > this.length && !(tailLines && this.length > 0)) return false
    // If the copy begins within a long line, that part has a timestamp of its own.
    const end = copy.#end.replace(/^\d{4}-\d\d-\d\dT\S+ /, '')
    return this.#end.endsWith(end) || copy.#end.endsWith(this.#end)
  }
}

/**
 * The range of a copy that is at most one line longer than the log that was received. Its times are relative, so it
 * does not depend on the node's clock. Returns `undefined` if no line can be shown to be missing.
 */
export function rangeOfCopy(range: LogRange, received: LogSummary, elapsedMs: number): LogRange | undefined {
  const seconds = Math.max(Math.ceil(elapsedMs / 1000) - 1, 0)
  const tailLines = received.lines + 1
  if (range.tailLines !== 0)
    return { tailLines, sinceSeconds: range.sinceSeconds && Number(range.sinceSeconds) + seconds }
  return seconds > 0 ? { tailLines, sinceSeconds: seconds, sinceTime: undefined } : undefined
}
