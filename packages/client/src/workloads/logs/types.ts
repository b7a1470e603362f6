import type { CallLimits } from '../../lib/deadline.ts'

/**
 * Options of {@link followLogs}. `timeoutMs` covers the whole loop, and the client's default timeout does not apply.
 * After a timeout, finding its cause for the error message can take two more seconds.
 *
 * These losses of lines leave no trace, so they cause neither a warning nor a call of `onLinesLost`:
 *
 * - A log is rotated before its first line has been read, or twice before the stream has reached the new file.
 * - A run's log was removed before the call.
 * - A pod that does not belong to a Job is created and deleted during an outage.
 * - A container writes lines after the deletion of the Job or workload that you follow.
 * - A stream is cut just before its pod's deletion completes, or twice at the same byte.
 * - A stream is cut among more than 16 lines that share the log's last timestamp, after a line that equals the last one.
 */
export interface FollowLogsOptions extends CallLimits {
  /** Follows only the containers of this name. Default: all, including init containers and sidecars. */
  readonly container?: string | undefined
  /**
   * Ends the loop when `container` cannot run again, even if a sidecar keeps its pod running. It applies only to a pod, and
   * needs `container`. With `restartPolicy: Always`, a container can always run again.
   *
   * @default false
   */
  readonly endWithContainer?: boolean | undefined
  /**
   * Called when lines may have been lost, in place of the warning. The loop awaits the returned promise before it ends,
   * and throws if the callback fails. If a Job's pod was deleted before `followLogs` saw it, `pod` is `undefined` and
   * `container` is the value of the `container` option.
   *
   * A container that crashes at once, or twice without output, can cause a call although nothing was lost.
   */
  readonly onLinesLost?:
    | ((log: { readonly pod: string | undefined; readonly container: string | undefined }) => unknown)
    | undefined
  /**
   * Begins this many lines from the end of each existing log. A long line counts as one line for every 16 KiB.
   * Containers that start later are read from their start.
   */
  readonly tailLines?: number | undefined
  /** Skips the lines before this time, by the node's clock. A Date or an RFC 3339 timestamp. */
  readonly sinceTime?: Date | string | undefined
  /**
   * The number of logs that are read at once. Further containers wait for their turn, which causes a warning if all open
   * streams belong to running containers.
   *
   * @default 50
   */
  readonly maxStreams?: number | undefined
}

/** A line from {@link followLogs}. */
export interface LogLine {
  /** The pod's name. */
  readonly pod: string
  readonly container: string
  /** The node's RFC 3339 timestamp, with nanoseconds. */
  readonly timestamp: string
  /** The text, without its newline. */
  readonly line: string
}
