import { delay, monotonicNow } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { type CallLimits, abortable, withDeadline } from '../../lib/deadline.ts'
import { messageOf } from '../../lib/platform.ts'
import { logWarning } from '../../lib/warnings.ts'
import { retryWithBackoff } from '../../retry/with-backoff.ts'
import { requireNamespace } from '../resource/missing-namespace.ts'
import { OutagePolicy } from '../transport/outage-policy.ts'
import { retryAfter } from '../transport/transient-errors.ts'
import { bindToClient } from '../transport/transport.ts'
import type { Pod } from '../types/objects.generated.ts'
import { containerStatusOf, hasFinished, isUnstarted } from './container-status.ts'
import { containerNames, defaultContainerOf } from './default-container.ts'
import { Severity, containerProblem, quote } from './pod-problem.ts'
import { type PodResource, readPod } from './pod-request.ts'

const FIRST_POLL_MS = 50
const MAX_POLL_MS = 1000
const WARN_AFTER_FAILURES = 30

/**
 * Resolves when a container has a log. It polls, so that it needs no more permissions than following a log does.
 *
 * @throws an error with the code `ERR_CONTAINER_NOT_STARTED` if the pod finishes first
 */
export function waitForContainer(
  pods: PodResource,
  name: string,
  given: string | undefined,
  limits: CallLimits,
): Promise<void> {
  const { clock, maxWaitMs } = pods.client.session.options
  const subject = `${given ? `container "${given}" of ` : ''}Pod ${requireNamespace(pods)}/${name}`
  const outages = new OutagePolicy(clock)
  // As with the other waits, a server that never responds must cause an error even without a timeout.
  const firstReadEndsAt = limits.timeoutMs === undefined ? monotonicNow(clock) + maxWaitMs : Infinity
  let state: string | undefined
  let failures = 0
  let lastError: unknown
  const delayAfter = (error: unknown, backoffMs: number): number | undefined => {
    lastError = error
    const minimumMs = retryAfter(error, clock.now())
    const delayMs = Math.max(minimumMs ?? 0, Math.min(backoffMs, MAX_POLL_MS))
    const isHopeless = minimumMs === undefined || monotonicNow(clock) + delayMs > firstReadEndsAt
    if (state === undefined && isHopeless) return undefined
    if (++failures === WARN_AFTER_FAILURES)
      logWarning(
        pods.client.session,
        'wait',
        `FreshRead: the wait for ${subject} to start keeps retrying: ${messageOf(error)}`,
      )
    return outages.shouldRetry(error) ? delayMs : undefined
  }
  const poll = async (signal: AbortSignal | undefined, ended: AbortSignal): Promise<void> => {
    for (let delayMs = FIRST_POLL_MS; ; delayMs = Math.min(delayMs * 2, MAX_POLL_MS)) {
      const read = (): Promise<Pod> => abortable(readPod(pods, name, signal), ended)
      const pod = await retryWithBackoff(read, { clock, signal: ended, initialMs: FIRST_POLL_MS, delayAfter })
      outages.recordAttempt()
      lastError = undefined
      const container = given || defaultContainerOf(pod)
      // For an unknown container, the server's error lists the valid names.
      if (!containerNames(pod).includes(container ?? '') || !isUnstarted(pod, container)) return
      state = describeState(pod, container)
      if (hasFinished(pod)) {
        throw codedError('ERR_CONTAINER_NOT_STARTED', `The log of ${subject} will never start (${state})`)
      }
      await delay(clock, delayMs, ended)
    }
  }
  const pollWhileOpen = (signal: AbortSignal | undefined): Promise<void> => {
    const call = bindToClient(pods.client, signal)
    return poll(signal, call.signal).finally(call.release)
  }
  const waitingFor = (): string =>
    `${subject} to start (${state ?? 'not read yet'}${lastError ? `; last error: ${messageOf(lastError)}` : ''})`
  return withDeadline(clock, limits, pollWhileOpen, waitingFor)
}

function describeState(pod: Pod, container: string | undefined): string {
  const { phase, reason, message, conditions } = pod.status ?? {}
  const unscheduled = conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
  const cause = containerStatusOf(pod, container)?.state?.waiting ?? unscheduled
  const initContainerStatuses = pod.status?.initContainerStatuses?.filter(({ name }) => name !== container) ?? []
  const init = containerProblem({ ...pod, status: { ...pod.status, initContainerStatuses, containerStatuses: [] } })
  const blocker = init && init.severity > Severity.starting && init.text
  return [`phase: ${phase}`, quote(reason, message), cause?.reason, cause?.message, blocker].filter(Boolean).join(', ')
}
