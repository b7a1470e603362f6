/*
 * Checks that a followed log was complete. kube-apiserver ends the stream normally in three cases: the container has
 * stopped, the pod has no node yet, or the node has cut the stream (as in a kubelet restart).
 *
 * The check first uses the pod's status and a second stream to see whether the container has stopped. If so, it
 * compares the received lines with the log on the node.
 */
import { delay, monotonicNow } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { withDeadline } from '../../lib/deadline.ts'
import { messageOf } from '../../lib/platform.ts'
import { logWarning } from '../../lib/warnings.ts'
import { KubeError } from '../../api/kube-error.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { isTransientError } from '../../api/transport/retry/failed-attempt.ts'
import { bindToClient } from '../../api/transport/transport.ts'
import type { ContainerStatus, Pod } from '../../api/types/objects.generated.ts'
import { containerStatusOf, isUnstarted, mayRestart, startTimeOf } from '../status/container-status.ts'
import { defaultContainerOf } from '../default-container.ts'
import { LogPosition, endsWithRecord, positionOf } from './log-position.ts'
import { quote } from '../status/pod-problem.ts'
import { type PodResource, readPod } from '../pod-request.ts'

export interface LogOpening {
  /** When the stream opened, from the response's Date header or else the local clock. */
  readonly wallTime: number
  readonly monotonicTime: number
  /** The response's HTTP status. It is 204 if the pod has no node yet. */
  readonly status: number | undefined
}

interface EndedLog {
  readonly container: string | undefined
  /** Whether the stream began at the start of the log, so that `tailLines` and `sinceSeconds` skipped nothing. */
  readonly isFromStart: boolean
  readonly wasReadLate: boolean
  readonly opened: LogOpening
  readonly received: LogPosition
  readonly signal: AbortSignal
  /** Requests the log again, without `tailLines` and `sinceSeconds`. The lines include their newlines. */
  reopen(
    changes: { tailLines?: number; sinceTime?: Date; previous?: boolean; signal: AbortSignal },
    follow: boolean,
  ): AsyncIterable<string[]>
}

/**
 * The result of comparing the received lines with the log on the node.
 * - `ambiguous`: the node has further lines, but the stream may have skipped them at its start.
 * - `unrelated`: the log has been rotated, or is from another run of the container.
 */
type Comparison = 'complete' | 'cut' | 'ambiguous' | 'unrelated' | 'removed'

type RangeRequest = (range: { tailLines?: number; sinceTime?: Date }) => AsyncIterable<string[]>

/**
 * The delays between polls of the pod's status. The kubelet reports a container's exit some time after its log ends.
 * Polling lasts 5 seconds, or 30 if reopening the log fails.
 */
const POLL_DELAYS_MS = { first: [100, 400, 500, 1000, 1000, 2000], afterFailure: [5000, 10_000, 10_000] }
const COPY_TIMEOUT_MS = 120_000
/** The tolerance for clock skew when comparing a container's start time with the time that the stream opened. */
const CLOCK_SKEW_MS = 10_000

/** Rejects if the log's stream was cut short. Only warns if the container had not started or the log cannot be checked. */
export async function confirmLogEnd(pods: PodResource, name: string, log: EndedLog): Promise<void> {
  const { signal, end } = bindToClient(pods.client, log.signal)
  await new LogEndCheck(pods, name, { ...log, signal }).run().finally(end)
}

class LogEndCheck {
  readonly #pods: PodResource
  readonly #name: string
  readonly #log: EndedLog
  #pod: Pod | undefined
  /** The node's error, if any. When it is set, the check throws unless a second read proves the log complete. */
  #nodeFailure: unknown

  constructor(pods: PodResource, name: string, log: EndedLog) {
    this.#pods = pods
    this.#name = name
    this.#log = log
    this.#nodeFailure = log.received.nodeError
  }

  async run(): Promise<void> {
    this.#pod = await readPodIfPossible(this.#pods, this.#name, this.#log.signal)
    if (this.#endedBeforeStart()) {
      return logWarning(
        this.#pods.client.session,
        'incomplete log',
        `the log of ${this.#subject} is empty because it had not started; pass { waitForStart: true }`,
      )
    }
    let comparison = await this.#compareIfReplaced()
    if (!comparison) {
      if (this.#status?.state?.running && !(await this.#stopsSoon()))
        throw this.#interrupted('while its container is running')
      comparison = await this.#compareWithRuns()
    }
    this.#conclude(comparison)
  }

  #conclude(comparison: Comparison): void {
    if (comparison === 'complete') return
    if (comparison === 'cut') throw this.#interrupted('before its last line')
    if (this.#nodeFailure) throw this.#interrupted('and may be incomplete')
    // Warn that the log could not be checked. It is normal for a log to be removed with its pod, so in that case warn
    // only if the caller was reading slowly and may have missed lines.
    if (comparison === 'unrelated' || (comparison === 'removed' && this.#log.wasReadLate && !this.#pod)) {
      logWarning(
        this.#pods.client.session,
        'incomplete log',
        `cannot confirm that the log of ${this.#subject} is complete, because it could not be read again`,
      )
    }
  }

  get #subject(): string {
    return `Pod ${requireNamespace(this.#pods)}/${this.#name}`
  }

  /** The container's status, or `undefined` if the pod is gone or has been replaced since the stream opened. */
  get #status(): ContainerStatus | undefined {
    const pod = this.#pod
    const status = pod && containerStatusOf(pod, this.#log.container ?? defaultContainerOf(pod))
    const createdAt = Date.parse(pod?.metadata?.creationTimestamp ?? '') || startTimeOf(status) - CLOCK_SKEW_MS
    return createdAt > this.#log.opened.wallTime ? undefined : status
  }

  get #elapsedMs(): number {
    return monotonicNow(this.#pods.client.session.options.clock) - this.#log.opened.monotonicTime
  }

  #endedBeforeStart(): boolean {
    const pod = this.#pod
    if (!pod) return false
    const { container = defaultContainerOf(pod), received, opened } = this.#log
    const hasStartedSince = opened.status === 204 && startTimeOf(containerStatusOf(pod, container)) > opened.wallTime
    return received.lines === 0 && (hasStartedSince || isUnstarted(pod, container))
  }

  /**
   * If the container has restarted since the stream opened, compares the received lines with its previous log.
   * Otherwise, returns `undefined`. A recent start time only suggests a restart, so this method reads the logs to
   * confirm it.
   */
  async #compareIfReplaced(): Promise<Comparison | undefined> {
    const status = this.#status
    const isRecent =
      startTimeOf(status) > this.#log.opened.wallTime || (status?.restartCount && this.#elapsedMs < CLOCK_SKEW_MS)
    if (!status?.state?.running || !isRecent) return undefined
    const previous = status.restartCount ? await this.#compare({ previous: true }) : undefined
    if (previous === 'complete' || previous === 'removed') return previous
    return (await this.#compare({})) === 'unrelated' ? (previous ?? 'unrelated') : undefined
  }

  /**
   * Compares the received lines with the container's current log, and then with its previous log. The container may
   * have restarted even if its status does not show that yet.
   */
  async #compareWithRuns(): Promise<Comparison> {
    const current = await this.#compare({})
    const status = this.#status
    if (current === 'complete' || !status || !(status.restartCount || mayRestart(this.#pod!, status.name)))
      return current
    const previous = await this.#compare({ previous: true })
    return previous === 'complete' || (previous === 'cut' && current !== 'ambiguous') ? previous : current
  }

  async #stopsSoon(): Promise<boolean> {
    const { client } = this.#pods
    const { signal, end } = bindToClient(client, this.#log.signal)
    const { restartCount } = this.#status!
    const stopsWithin = async (delaysMs: readonly number[]): Promise<boolean> => {
      for (const delayMs of delaysMs) {
        await delay(client.session.options.clock, delayMs, signal)
        this.#pod = await readPodIfPossible(this.#pods, this.#name, signal)
        if (!this.#status?.state?.running || this.#status.restartCount !== restartCount) return true
      }
      return false
    }
    let hasSecondStreamFailed = false
    const stops = async (): Promise<boolean> =>
      (await stopsWithin(POLL_DELAYS_MS.first)) || (hasSecondStreamFailed && stopsWithin(POLL_DELAYS_MS.afterFailure))
    const hasStopped = stops()
    // Follow the log again: the stream ends at once if the container has stopped, and stays open if it is running.
    const hasEndedAgain = positionOf(this.#log.reopen({ tailLines: 0, signal }, true)).then(
      ({ nodeError }) => !nodeError || hasStopped,
      (error: unknown) => {
        hasSecondStreamFailed = true
        if (isTransientError(error)) this.#nodeFailure ??= error
        return hasStopped
      },
    )
    return Promise.race([hasStopped, hasEndedAgain]).finally(end)
  }

  async #compare(run: { previous?: boolean }): Promise<Comparison> {
    const { received, isFromStart, signal } = this.#log
    const status = this.#status
    // The kubelet cannot find the log of a container that has no ID.
    if (!status || !(status.containerID || this.#nodeFailure)) return 'removed'
    const { clock } = this.#pods.client.session.options
    try {
      return await withDeadline(clock, { signal, timeoutMs: COPY_TIMEOUT_MS }, (limited) => {
        const request: RangeRequest = (range) => this.#log.reopen({ ...run, ...range, signal: limited! }, false)
        return compareWithNode(received, request, isFromStart)
      })
    } catch (error) {
      signal.throwIfAborted()
      if (error instanceof KubeError && error.status && error.code >= 500) this.#nodeFailure ??= error
      return isTransientError(error) ? 'unrelated' : 'removed'
    }
  }

  #interrupted(when: string): Error {
    const failure = this.#nodeFailure
    const detail = failure
      ? `its node has failed (${quote(messageOf(failure))})`
      : 'the node or a proxy has closed the stream'
    return codedError(
      'ERR_STREAM_INTERRUPTED',
      `The log of ${this.#subject} ended ${when}; ${detail}. followLogs() resumes a log`,
    )
  }
}

/** Checks the received log against the node's last records. If they are inconclusive, downloads the rest of the log. */
async function compareWithNode(
  received: LogPosition,
  request: RangeRequest,
  isFromStart: boolean,
): Promise<Comparison> {
  if (await received.confirmEnd((tailLines) => request({ tailLines }))) return 'complete'
  const { lines, last, wholeLast, timestamp, count, isPartial } = received
  // Start a second earlier, because neighbouring records can be slightly out of order.
  const since = timestamp ? { sinceTime: new Date(Date.parse(timestamp) - 1000) } : {}
  // Ignore a trailing U+FFFD, because the stream may have been cut within a character.
  const start = last.replace(/\ufffd$/, '')
  const copy = new LogPosition()
  let hasLast = false
  for await (const batch of request(lines === 0 ? { tailLines: 1 } : since)) {
    for (const line of batch) copy.add(line)
    hasLast ||= batch.some((line) => line.startsWith(start))
  }
  const isOwnOutput = wholeLast !== last && wholeLast === copy.wholeLast
  if (copy.nodeError && !isOwnOutput) return 'removed'
  if (copy.lines === 0) return lines === 0 ? 'complete' : 'removed'
  if (lines === 0) return isFromStart ? 'cut' : 'ambiguous'
  // The last lines also match if one is a suffix of the other. With `tailLines` or after a log rotation, a response can
  // start in the middle of a long line.
  const hasSameEnd =
    last === copy.last ||
    (isPartial && lines === 1 && endsWithRecord(copy.last, last)) ||
    (copy.lines === 1 && endsWithRecord(last, copy.last))
  if (hasSameEnd) return copy.count <= count ? 'complete' : isPartial ? 'ambiguous' : 'cut'
  return hasLast ? 'cut' : 'unrelated'
}

/** Returns `undefined` if the pod is gone, or if the user can read its log but not the pod itself. */
async function readPodIfPossible(
  pods: PodResource,
  name: string,
  signal: AbortSignal | undefined,
): Promise<Pod | undefined> {
  try {
    return await readPod(pods, name, { signal })
  } catch (error) {
    const code = error instanceof KubeError ? error.code : 0
    if (signal?.aborted || isTransientError(error) || code === 401) throw error
    if (code === 403) {
      logWarning(
        pods.client.session,
        'incomplete log',
        `cannot confirm that the log of Pod ${name} is complete; allow "get" on pods`,
      )
    }
    return undefined
  }
}
