import { podWithoutOutput } from './container-output.ts'
import { hasFinished } from './container-status.ts'
import { podProblem } from './pod-problem.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { findCause, isPods } from './cause/find-cause.ts'
import { jobEndOf } from '../../api/apply/job-end.ts'
import { describeState } from './object-state.ts'

/** The conditions that Kubernetes itself sets. Custom conditions can still change after an object has finished. */
const POD_CONDITIONS = /^(Ready|ContainersReady|Initialized|PodReadyToStartContainers|PodScheduled)$/i
const JOB_CONDITIONS = /^(Complete|SuccessCriteriaMet|Failed|FailureTarget)$/i

/** Whether the condition can no longer change, unless someone replaces the object. */
export function isFinal(resource: ResourceClient, object: KubeObject, type: string): boolean {
  const { deletionTimestamp, ownerReferences } = object.metadata ?? {}
  // A terminating object or a StatefulSet's pod is likely to be recreated under the same name.
  if (deletionTimestamp || ownerReferences?.some(({ kind }) => kind === 'StatefulSet')) return false
  if (isPods(resource)) return POD_CONDITIONS.test(type) && hasFinished(object as Pod)
  return isJobs(resource) && JOB_CONDITIONS.test(type) && !!jobEndOf(object)
}

export function isJobs({ apiVersion, name }: ResourceClient): boolean {
  return apiVersion === 'batch/v1' && name === 'jobs'
}

/** Describes how a pod or Job ended, and suggests a wait function that handles this outcome. Never rejects. */
export async function describeFinalState(
  resource: ResourceClient,
  object: KubeObject,
  signal: AbortSignal,
): Promise<string> {
  if (isPods(resource)) {
    const pod = podWithoutOutput(object as Pod)
    return `(phase: ${pod.status?.phase}; ${podProblem(pod).text}). Use waitFor() with a predicate that also accepts a finished pod`
  }
  const { text } = await findCause(resource, object, signal, { seeks: 'obstacle' })
  return [`(${describeState(object)})`, text, 'Use waitForJob(), which ends with either result']
    .filter(Boolean)
    .join('. ')
}
