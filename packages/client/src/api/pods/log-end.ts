// kube-apiserver ends a followed log normally even if the node has cut it, as a node does when the stream is idle for
// hours. Only the pod's status shows whether the container has stopped.
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { delay } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { defaultContainerOf } from './default-container.ts'
import { KubeError } from '../kube-error.ts'
import { requireNamespace } from '../resource/missing-namespace.ts'
import { objectPath } from '../transport/paths.ts'
import type { PodResource } from './pod-request.ts'
import type { Pod } from '../types/objects.generated.ts'

type ContainerStatus = NonNullable<NonNullable<Pod['status']>['containerStatuses']>[number]

interface EndedLog {
  readonly container: string | undefined
  /** The wall-clock time at which the stream opened. */
  readonly openedAt: number
  readonly signal: AbortSignal | undefined
  /** Follows the log again, from its end. */
  reopen(signal: AbortSignal): AsyncIterator<string>
}

/** The kubelet reports a stop some time after the log has ended. Together, these delays are 30 seconds. */
const POLL_DELAYS_MS = { first: [100, 400, 500, 1000], whileReopened: [1000, 2000], last: [5000, 10_000, 10_000] }
/** A node's clock may differ from ours by this much. */
const CLOCK_SKEW_MS = 10_000

/** Resolves when the container whose log has ended is known to have stopped. Rejects if it keeps running. */
export async function confirmLogEnd(pods: PodResource, name: string, log: EndedLog): Promise<void> {
  const { clock } = pods.client.session.options
  const wasBrief = clock.now() - log.openedAt < CLOCK_SKEW_MS
  const isStillRunning = async (): Promise<boolean> => {
    const pod = await readPod(pods, name, log.signal)
    const status = pod && containerStatusOf(pod, log.container ?? defaultContainerOf(pod))
    if (!status?.state?.running) return false
    // A restarted or recreated container has a log of its own.
    const mayBeSuccessor = wasBrief && status.restartCount > 0
    return !mayBeSuccessor && !(Date.parse(status.state.running.startedAt ?? '') > log.openedAt)
  }
  const stopsWithin = async (delaysMs: readonly number[]): Promise<boolean> => {
    for (const delayMs of delaysMs) {
      await delay(clock, delayMs, log.signal)
      if (!(await isStillRunning())) return true
    }
    return false
  }
  if (!(await isStillRunning()) || (await stopsWithin(POLL_DELAYS_MS.first))) return
  // The log of a stopped container ends again at once. Only then is a late status worth a longer wait.
  const reopened = new AbortController()
  let hasEndedAgain = false
  log
    .reopen(reopened.signal)
    .next()
    .then(
      ({ done = false }) => (hasEndedAgain = done),
      () => (hasEndedAgain = true),
    )
  try {
    if (await stopsWithin(POLL_DELAYS_MS.whileReopened)) return
    if (hasEndedAgain && (await stopsWithin(POLL_DELAYS_MS.last))) return
  } finally {
    reopened.abort()
  }
  throw codedError(
    'ERR_STREAM_INTERRUPTED',
    `The log of Pod ${requireNamespace(pods)}/${name} ended while its container is running; the node or a proxy has closed the stream. Follow it again with "sinceTime"`,
  )
}

export function containerStatusOf({ status = {} }: Pod, container: string | undefined): ContainerStatus | undefined {
  return [status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses]
    .flat()
    .find((candidate) => candidate?.name === container)
}

/** Returns `undefined` if the pod is gone, or if the server offers this user nothing but its log. */
async function readPod(pods: PodResource, name: string, signal: AbortSignal | undefined): Promise<Pod | undefined> {
  const path = objectPath(pods, requireNamespace(pods), name)
  try {
    return await pods.client.request<Pod>({ method: 'GET', path }, { signal, consistent: true })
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
