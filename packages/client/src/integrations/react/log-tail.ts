import { containerNames, defaultContainerOf } from '../../workloads/default-container.ts'
import { containerStatusOf, hasStarted } from '../../workloads/status/container-status.ts'
import { LogCursor, parseLogLine } from '../../workloads/logs/log-cursor.ts'
import { streamPodLogs } from '../../workloads/logs/pod-logs.ts'
import type { PodResource } from '../../workloads/pod-request.ts'
import type { Pod } from '../../api/types/objects.generated.ts'
import { startTimer } from '../../lib/clock.ts'
import { withoutNewline } from '../../protocol/json-lines.ts'
import type { Backoff } from '../../failures/backoff.ts'
import { retryAfterOf } from '../../failures/classify.ts'
import { SINGLE_ATTEMPT } from '../../session/internal.ts'
import { subscribePerFrame } from '../live/frames.ts'
import { type AnyView, backoffOf, clockOf, findObject } from '../live/view.ts'

/** The latest lines of a container's log, and the state of its stream. */
export interface LogSnapshot {
  /** The log's lines without their newlines, oldest first. */
  readonly lines: readonly string[]
  /** `waiting` until the container first starts. If the container restarts, `ended` changes back to `live`. */
  readonly state: 'waiting' | 'live' | 'reconnecting' | 'ended'
  /** Why the log or its pod cannot be read at the moment. */
  readonly error: unknown
}

interface LogTarget {
  readonly pods: PodResource
  readonly name: string
  readonly container: string | undefined
  readonly maxLines: number
}

/** The latest run of a container that has started. */
interface ContainerRun {
  readonly container: string
  readonly restartCount: number
  readonly isRunning: boolean
}

export const EMPTY_LOG: LogSnapshot = { lines: [], state: 'waiting', error: undefined }

/** A stream that has not failed for this long counts as open, even if the container has logged nothing. */
const SILENT_STREAM_MS = 2000

/** Follows a container's log for one subscriber, across lost connections and restarts. A view supplies the pod. */
export class LogTail {
  readonly #view: AnyView
  readonly #target: LogTarget
  #listener: (() => void) | undefined
  #snapshot: LogSnapshot | undefined = EMPTY_LOG
  #status: Omit<LogSnapshot, 'lines'> = EMPTY_LOG
  #lines: string[] = []
  #cursor: LogCursor
  #podUid: string | undefined
  /** The restart count of the last run that has been read to its end. */
  #finishedRun: number | undefined
  #stream: AbortController | undefined
  #retry: { readonly cancel: () => void; readonly conditions: string; readonly isRequired: boolean } | undefined
  #wasReconnecting = false
  readonly #backoff: Backoff

  constructor(view: AnyView, target: LogTarget) {
    this.#view = view
    this.#target = target
    this.#backoff = backoffOf(view)
    this.#cursor = new LogCursor(target.maxLines)
  }

  subscribe(listener: () => void): () => void {
    this.#listener = listener
    const unsubscribe = subscribePerFrame(clockOf(this.#view), this.#view, () => this.#reconcile())
    // Deferred, so that StrictMode's trial subscription sends no request.
    queueMicrotask(() => this.#reconcile())
    return () => {
      this.#listener = undefined
      unsubscribe()
      this.#disconnect()
    }
  }

  readonly getSnapshot = (): LogSnapshot =>
    (this.#snapshot ??= { ...this.#status, lines: this.#lines.slice(-this.#target.maxLines) })

  /** Opens a stream if the container has output that has not been read. */
  #reconcile(): void {
    if (!this.#listener) return
    const { pods, name, container } = this.#target
    const { items, connection, error } = this.#view.getSnapshot()
    const pod = items && (findObject(items, pods.namespace, name) as Pod | undefined)
    if (pod && pod.metadata?.uid !== this.#podUid) this.#startOver(pod)
    // Reopen the log once the watch has reconnected, because the outage may have left the log stream open but dead.
    if (this.#wasReconnecting && connection === 'live' && !this.#retry?.isRequired) this.#disconnect()
    this.#wasReconnecting = connection === 'reconnecting'
    const run = pod && latestRun(pod, container ?? defaultContainerOf(pod))
    // Retry early if the container or the connection has changed, unless the server sent Retry-After.
    const conditions = JSON.stringify([run, connection])
    if (this.#stream || this.#retry?.isRequired || this.#retry?.conditions === conditions) return
    this.#disconnect()
    if (run && (run.isRunning || run.restartCount !== this.#finishedRun)) return void this.#follow(run, conditions)
    const state = this.#status.state === 'waiting' ? 'waiting' : 'ended'
    this.#report(state, pod ? unknownContainer(pod, container) : error)
  }

  async #follow({ container, restartCount, isRunning }: ContainerRun, conditions: string): Promise<void> {
    const { pods, name } = this.#target
    const clock = clockOf(this.#view)
    const { signal } = (this.#stream = new AbortController())
    if (this.#status.state !== 'reconnecting') this.#report('live')
    const cancelTimer = startTimer(clock, () => this.#report('live'), SILENT_STREAM_MS)
    let failure: unknown
    try {
      // Disable the session's retries. While it retried, a failing request would look like an open log with no output.
      const options = { ...this.#cursor.resume(), ...SINGLE_ATTEMPT, container }
      for await (const lines of streamPodLogs(pods, name, options, { follow: true, signal })) {
        for (const line of lines) {
          signal.throwIfAborted()
          this.#append(withoutNewline(line))
        }
      }
      // Mark the log as fully read only if the container had stopped. If it was running, a proxy may have closed the
      // stream early.
      if (!isRunning && !signal.aborted) this.#finishedRun = restartCount
    } catch (error) {
      failure = error
      if (!signal.aborted) this.#report('reconnecting', error)
    }
    cancelTimer()
    if (signal.aborted) return
    this.#stream = undefined
    if (isRunning || this.#finishedRun !== restartCount) this.#scheduleRetry(conditions, failure)
    this.#reconcile()
  }

  #scheduleRetry(conditions: string, failure: unknown): void {
    const retry = (): void => {
      this.#retry = undefined
      this.#reconcile()
    }
    const clock = clockOf(this.#view)
    const cancel = startTimer(clock, retry, this.#backoff.next(failure))
    this.#retry = { conditions, cancel, isRequired: retryAfterOf(failure, clock.now()) > 0 }
  }

  #append(line: string): void {
    this.#report('live')
    // The kubelet's own messages have no timestamp.
    const text = parseLogLine(line).timestamp ? this.#cursor.read(line)?.text : line
    if (text === undefined) return
    this.#backoff.reset()
    const { maxLines } = this.#target
    // Trim only at twice the limit, so that a full buffer is not copied for each line.
    if (this.#lines.push(text) >= 2 * maxLines) this.#lines = this.#lines.slice(-maxLines)
    this.#notify()
  }

  /** Clears the log when a new pod appears under the same name. */
  #startOver(pod: Pod): void {
    this.#disconnect()
    this.#podUid = pod.metadata?.uid
    this.#finishedRun = undefined
    this.#cursor = new LogCursor(this.#target.maxLines)
    this.#lines = []
    this.#report('waiting')
  }

  #disconnect(): void {
    this.#stream?.abort()
    this.#retry?.cancel()
    this.#stream = this.#retry = undefined
  }

  #report(state: LogSnapshot['state'], error?: unknown): void {
    if (state === this.#status.state && String(error) === String(this.#status.error)) return
    this.#status = { state, error }
    this.#notify()
  }

  #notify(): void {
    this.#snapshot = undefined
    this.#listener?.()
  }
}

function latestRun(pod: Pod, container: string | undefined): ContainerRun | undefined {
  const found = containerStatusOf(pod, container)
  if (!found || !hasStarted(found)) return undefined
  return { container: found.name, restartCount: found.restartCount, isRunning: !!found.state?.running }
}

function unknownContainer(pod: Pod, container: string | undefined): Error | undefined {
  const names = containerNames(pod)
  if (container === undefined || names.includes(container)) return undefined
  return new Error(`Pod ${pod.metadata?.name} has no container "${container}"; choose one of ${names.join(', ')}`)
}
