import { parseLogLine } from './log-cursor.ts'
import { type TailRequest, endsWithRecord } from './log-position.ts'
import { type LogOptions, streamPodLogs } from './pod-logs.ts'
import { startWatchdog } from '../../lib/clock.ts'
import { linkSignals } from '../../lib/interruptible.ts'
import { timeoutError } from '../../lib/timeout-error.ts'
import { type RunAddress, addressOf, runsOf } from './container-runs.ts'
import { type FollowContext, ONE_ATTEMPT } from './follow-context.ts'
import type { FollowedPod } from './followed-pod.ts'

/**
 * After a stream has been silent this long, the client requests the log's last record. This distinguishes a dead
 * connection from a quiet container.
 */
const QUIET_STREAM_MS = 300_000
/**
 * While the kubelet sends a large backlog, it can miss a log rotation, which stalls the stream. A stream that has
 * delivered over `length` characters is therefore checked sooner, after `quietMs` of silence.
 */
const BACKLOG = { length: 2 ** 20, quietMs: 2000 }
/**
 * The initial idle timeout for a log response that is expected to finish. It doubles after each timeout, to allow for a
 * slow node.
 */
const STALLED_RESPONSE_MS = 10_000
const COMPARED_BYTES = 1024

export interface LogQuery {
  readonly previous: boolean
  readonly follow?: boolean
  /** The start time in milliseconds since the epoch, or 0 for the whole log. */
  readonly since: number
  readonly tailLines?: number
  readonly limitBytes?: number
}

interface OpenStream {
  readonly query: LogQuery
  readonly stop: AbortController
  last: string
  length: number
  checks: number
}

/** The abort reason when the client deliberately closes the idle stream of a running container. */
export class IdleStreamClosed extends Error {}

/** Sends the requests for the log of one run of a container, and ends those that stall. */
export class RunLog {
  readonly context: FollowContext
  readonly pod: FollowedPod
  readonly container: string
  readonly #run: number
  #stalledMs = STALLED_RESPONSE_MS

  constructor(context: FollowContext, pod: FollowedPod, container: string, run: number) {
    this.context = context
    this.pod = pod
    this.container = container
    this.#run = run
  }

  get subject(): string {
    return `container "${this.container}" of Pod ${this.context.pods.namespace}/${this.pod.name}`
  }

  /** How to request this run's log, according to the pod's last known status, even if the pod has been deleted. */
  get address(): RunAddress | undefined {
    return addressOf(runsOf(this.pod.object, this.container), this.#run)
  }

  get isGrowing(): boolean {
    return !this.pod.isDeleted && !!this.address?.isRunning
  }

  /** Yields timestamped lines with their newlines. The first batch is empty, and arrives when the stream has opened. */
  async *request(query: LogQuery): AsyncGenerator<string[]> {
    const { previous, follow = false, since, ...range } = query
    // A request for a few records only checks where the log begins or ends.
    const isProbe = !follow && (range.tailLines ?? range.limitBytes) !== undefined
    const { context, pod, container } = this
    const options: LogOptions = {
      ...ONE_ATTEMPT,
      timeoutMs: Infinity,
      container,
      timestamps: true,
      ...(previous && { previous }),
      ...(since > 0 && { sinceTime: new Date(since - (since % 1000)) }),
      ...range,
    }
    const stream: OpenStream = { query, stop: new AbortController(), last: '', length: 0, checks: 0 }
    const { signal, release } = linkSignals(context.signal, stream.stop.signal)
    let unwatch = this.#watchSilence(stream)
    try {
      for await (const lines of streamPodLogs(context.pods, pod.name, options, { follow, signal, isProbe })) {
        // Stop the idle timer while the reader handles the lines.
        unwatch()
        stream.last = lines.at(-1) ?? stream.last
        for (const { length } of lines) stream.length += length
        yield lines
        if (follow && this.isGrowing && pod.workload === 'deleted') return
        unwatch = this.#watchSilence(stream)
      }
    } finally {
      unwatch()
      release()
    }
  }

  tailOf(previous: boolean): TailRequest {
    return (tailLines) => this.request({ previous, since: this.context.since, tailLines })
  }

  /** Whether the log begins with this line. */
  async beginsWith(line: string, previous: boolean): Promise<boolean> {
    const query = { previous, since: this.context.since, limitBytes: COMPARED_BYTES }
    for await (const [first] of this.request(query)) {
      // Ignore a trailing U+FFFD, because `limitBytes` can split a character.
      if (first) return parseLogLine(first).timestamp !== '' && line.startsWith(first.replace(/\ufffd$/, ''))
    }
    return false
  }

  /** Returns the log's last record on the node. If the last line is long, the record is only its final part. */
  async lastRecord(query: LogQuery): Promise<string> {
    let last = ''
    for await (const lines of this.request({ ...query, tailLines: 1 })) last = lines.at(-1) ?? last
    return last
  }

  #watchSilence(stream: OpenStream): () => void {
    const { query, stop } = stream
    const {
      context: { clock },
      pod,
    } = this
    const onIdle = (): void => stop.abort(new IdleStreamClosed())
    const onStalled = (): void => {
      stop.abort(timeoutError(this.#stalledMs, 'the node'))
      this.#stalledMs = Math.min(2 * this.#stalledMs, QUIET_STREAM_MS)
    }
    const check = async (): Promise<void> => {
      stream.checks++
      const record = await this.lastRecord({ ...query, follow: false }).catch(() => undefined)
      if (!pod.observers.has(restart)) return
      if (record === '' || (record && endsWithRecord(stream.last, record))) restart()
      else onIdle()
    }
    let cancelTimer: (() => void) | undefined
    const restart = (): void => {
      cancelTimer?.()
      const quietMs = Math.min(
        QUIET_STREAM_MS,
        stream.length > BACKLOG.length ? BACKLOG.quietMs * 2 ** stream.checks : Infinity,
      )
      if (!query.follow || !this.isGrowing) cancelTimer = startWatchdog(clock, onStalled, this.#stalledMs)
      else if (pod.workload === 'deleted') onIdle()
      else cancelTimer = startWatchdog(clock, () => void check(), quietMs)
    }
    restart()
    pod.observers.add(restart)
    return () => {
      cancelTimer?.()
      pod.observers.delete(restart)
    }
  }
}
