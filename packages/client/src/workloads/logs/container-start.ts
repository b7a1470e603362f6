import { delay } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { type CallLimits, abortable, withDeadline } from '../../lib/deadline.ts'
import { messageOf } from '../../lib/platform.ts'
import { logWarning } from '../../lib/warnings.ts'
import { type Schedule, doubled } from '../../failures/backoff.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { ENDLESS, retryOperation, timeOfWait } from '../../api/transport/retry/retry-operation.ts'
import { onLastingOutage } from './lasting-outage.ts'
import { objectPath } from '../../api/transport/request/paths.ts'
import { bindToClient } from '../../api/transport/transport.ts'
import type { Pod } from '../../api/types/objects.generated.ts'
import { containerStatusOf, hasFinished, isUnstarted } from '../status/container-status.ts'
import { containerNames, defaultContainerOf } from '../default-container.ts'
import { Severity, containerProblem, quote } from '../status/pod-problem.ts'
import { type PodResource, readPod } from '../pod-request.ts'

const POLLS: Schedule = { initialMs: 50, maxMs: 1000 }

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
  const { client } = pods
  const { clock } = client.session.options
  const subject = `${given ? `container "${given}" of ` : ''}Pod ${requireNamespace(pods)}/${name}`
  const path = objectPath(pods, requireNamespace(pods), name)
  let state: string | undefined
  const warn = (error: unknown): void =>
    logWarning(client.session, 'wait', `the wait for ${subject} to start keeps retrying: ${messageOf(error)}`)
  const poll = async (signal: AbortSignal | undefined, ended: AbortSignal): Promise<void> => {
    for (let polls = 0; ; polls++) {
      const rules = polls === 0 ? { forMs: timeOfWait(client, limits.timeoutMs) } : { ...ENDLESS, wasAllowed: true }
      const operation = { ...rules, path, signal, onDelay: onLastingOutage(clock, warn) }
      const pod = await retryOperation(client, operation, (call) => abortable(readPod(pods, name, call), ended))
      const container = given || defaultContainerOf(pod)
      // Do not wait for an unknown container. The log request then fails with an error that lists the valid names.
      if (!containerNames(pod).includes(container ?? '') || !isUnstarted(pod, container)) return
      state = describeState(pod, container)
      if (hasFinished(pod)) {
        throw codedError('ERR_CONTAINER_NOT_STARTED', `The log of ${subject} will never start (${state})`)
      }
      await delay(clock, doubled(POLLS, polls), ended)
    }
  }
  const pollWhileOpen = (signal: AbortSignal | undefined): Promise<void> => {
    const call = bindToClient(pods.client, signal)
    return poll(signal, call.signal).finally(call.release)
  }
  const waitingFor = (): string => `${subject} to start (${state ?? 'not read yet'})`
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
