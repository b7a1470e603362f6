import { delay } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { type CallLimits, abortable, withDeadline } from '../../lib/deadline.ts'
import { requireNamespace } from '../resource/missing-namespace.ts'
import { bindToClient } from '../transport/transport.ts'
import type { Pod } from '../types/objects.generated.ts'
import { containerStatusOf, isUnstarted } from './container-status.ts'
import { containerNames, defaultContainerOf } from './default-container.ts'
import { type PodResource, readPod } from './pod-request.ts'

const FIRST_POLL_MS = 50
const MAX_POLL_MS = 1000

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
  const { clock } = pods.client.session.options
  const subject = `${given ? `container "${given}" of ` : ''}Pod ${requireNamespace(pods)}/${name}`
  let state = 'not read yet'
  const poll = async (signal: AbortSignal | undefined, ended: AbortSignal): Promise<void> => {
    for (let delayMs = FIRST_POLL_MS; ; delayMs = Math.min(delayMs * 2, MAX_POLL_MS)) {
      const pod = await abortable(readPod(pods, name, signal), ended)
      const container = given || defaultContainerOf(pod)
      // For an unknown container, the server's error lists the valid names.
      if (!containerNames(pod).includes(container ?? '') || !isUnstarted(pod, container)) return
      state = describeState(pod, container)
      if (pod.status?.phase === 'Failed' || pod.status?.phase === 'Succeeded') {
        throw codedError('ERR_CONTAINER_NOT_STARTED', `The log of ${subject} will never start (${state})`)
      }
      await delay(clock, delayMs, ended)
    }
  }
  const pollWhileOpen = (signal: AbortSignal | undefined): Promise<void> => {
    const call = bindToClient(pods.client, signal)
    return poll(signal, call.signal).finally(call.release)
  }
  return withDeadline(clock, limits, pollWhileOpen, () => `${subject} to start (${state})`)
}

function describeState(pod: Pod, container: string | undefined): string {
  const { phase, reason, conditions } = pod.status ?? {}
  const unscheduled = conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
  const cause = containerStatusOf(pod, container)?.state?.waiting ?? unscheduled
  return [`phase: ${phase}`, reason, cause?.reason, cause?.message].filter(Boolean).join(', ')
}
