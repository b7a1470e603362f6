// kube-apiserver ends a followed log normally in three cases: the container has stopped, the pod has no node yet, or the
// node has cut the stream, as it does after hours of silence. The pod's status and a second stream tell them apart.
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { delay } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { onAbort } from '../../lib/signal.ts'
import { containerStatusOf, isUnstarted } from './container-status.ts'
import { defaultContainerOf } from './default-container.ts'
import { KubeError } from '../kube-error.ts'
import { requireNamespace } from '../resource/missing-namespace.ts'
import { type PodResource, readPod } from './pod-request.ts'
import { bindToClient } from '../transport/transport.ts'
import type { Pod } from '../types/objects.generated.ts'

interface EndedLog {
  readonly container: string | undefined
  /** The wall-clock time at which the stream opened. */
  readonly openedAt: number
  readonly isEmpty: boolean
  readonly signal: AbortSignal | undefined
  /** Follows the log again, from its end. */
  reopen(signal: AbortSignal): AsyncIterator<string>
}

/**
 * The kubelet reports a stop some time after the log has ended. The status gets 5 seconds, or 30 if the second stream
 * fails and so shows nothing.
 */
const POLL_DELAYS_MS = { first: [100, 400, 500, 1000, 1000, 2000], afterFailure: [5000, 10_000, 10_000] }
/** A node's clock may differ from ours by this much. */
const CLOCK_SKEW_MS = 10_000

/** Resolves if the log is complete, or with a warning if it had not begun. Rejects if the stream was cut. */
export async function confirmLogEnd(pods: PodResource, name: string, log: EndedLog): Promise<void> {
  const { clock, warn } = pods.client.session.options
  const subject = `Pod ${requireNamespace(pods)}/${name}`
  const wasBrief = clock.now() - log.openedAt < CLOCK_SKEW_MS
  const pod = await readPodIfPossible(pods, name, log.signal)
  if (pod && log.isEmpty && endedBeforeStart(pod, log)) {
    return warn(`FreshRead: the log of ${subject} is empty because it had not started; pass { waitForStart: true }`)
  }
  if (!isStillRunning(pod, log, wasBrief)) return

  const check = new AbortController()
  const { signal, release } = bindToClient(pods.client, log.signal)
  onAbort(signal, () => check.abort(signal.reason))
  const stopsWithin = async (delaysMs: readonly number[]): Promise<boolean> => {
    for (const delayMs of delaysMs) {
      await delay(clock, delayMs, check.signal)
      if (!isStillRunning(await readPodIfPossible(pods, name, check.signal), log, wasBrief)) return true
    }
    return false
  }
  let hasSecondStreamFailed = false
  const stops = async (): Promise<boolean> =>
    (await stopsWithin(POLL_DELAYS_MS.first)) || (hasSecondStreamFailed && stopsWithin(POLL_DELAYS_MS.afterFailure))
  try {
    const hasStopped = stops()
    // The log of a stopped container ends again at once, whereas that of a running one stays open.
    const hasEndedAgain = readToEnd(log.reopen(check.signal)).then(
      () => true,
      () => {
        hasSecondStreamFailed = true
        return hasStopped
      },
    )
    if (await Promise.race([hasStopped, hasEndedAgain])) return
  } finally {
    release()
    check.abort()
  }
  throw codedError(
    'ERR_STREAM_INTERRUPTED',
    `The log of ${subject} ended while its container is running; the node or a proxy has closed the stream. Follow it again with "sinceTime"`,
  )
}

function endedBeforeStart(pod: Pod, { container = defaultContainerOf(pod), openedAt }: EndedLog): boolean {
  if (isUnstarted(pod, container)) return true
  const status = containerStatusOf(pod, container)
  const run = status?.state?.running ?? status?.state?.terminated
  return status?.restartCount === 0 && Date.parse(run?.startedAt ?? '') > openedAt
}

function isStillRunning(pod: Pod | undefined, { container, openedAt }: EndedLog, wasBrief: boolean): boolean {
  const status = pod && containerStatusOf(pod, container ?? defaultContainerOf(pod))
  if (!status?.state?.running) return false
  // A restarted or recreated container has a log of its own.
  const mayBeSuccessor = wasBrief && status.restartCount > 0
  return !mayBeSuccessor && !(Date.parse(status.state.running.startedAt ?? '') > openedAt)
}

async function readToEnd(lines: AsyncIterator<string>): Promise<void> {
  while (!(await lines.next()).done);
}

/** Returns `undefined` if the pod is gone, or if the server offers this user nothing but its log. */
async function readPodIfPossible(
  pods: PodResource,
  name: string,
  signal: AbortSignal | undefined,
): Promise<Pod | undefined> {
  try {
    return await readPod(pods, name, signal)
  } catch (error) {
    const code = error instanceof KubeError ? error.code : 0
    if (signal?.aborted || isNetworkFailure(error) || code >= 500 || code === 429 || code === 401) throw error
    if (code === 403) {
      pods.client.session.options.warn(
        `FreshRead: cannot confirm that the log of Pod ${name} is complete; allow "get" on pods`,
      )
    }
    return undefined
  }
}
