import type { ContainerStatus, Pod } from '@freshread/client/types'
import { defaultContainerOf } from '../../../client/src/workloads/default-container.ts'
import { containerStatusOf } from '../../../client/src/workloads/status/container-status.ts'
import { containerProblem } from '../../../client/src/workloads/status/pod-problem.ts'

/** The container that the pod's problem names, or else the one that kubectl would choose. */
export function suspectContainer(pod: Pod): string | undefined {
  const problem = containerProblem(pod)
  return (problem?.severity && /container (\S+)/.exec(problem.text)?.[1]) || defaultContainerOf(pod)
}

/** The exit code of a container's last finished run, if it has one. */
export function lastExitCode(pod: Pod, container: string | undefined): number | undefined {
  const { state, lastState }: Partial<ContainerStatus> = containerStatusOf(pod, container) ?? {}
  return (state?.terminated ?? lastState?.terminated)?.exitCode
}
