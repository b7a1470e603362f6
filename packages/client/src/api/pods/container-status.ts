import type { ContainerStatus, Pod } from '../types/objects.generated.ts'

export function containerStatusOf({ status = {} }: Pod, container: string | undefined): ContainerStatus | undefined {
  return [status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses]
    .flat()
    .find((candidate) => candidate?.name === container)
}

/** Whether the container has a log. In CrashLoopBackOff, the kubelet serves that of the last run. */
export function hasStarted({ state, lastState }: ContainerStatus): boolean {
  return Boolean(state?.running ?? state?.terminated ?? lastState?.terminated)
}

/** Whether the pod shows that the container has never run. */
export function isUnstarted(pod: Pod, container: string | undefined): boolean {
  const status = containerStatusOf(pod, container)
  if (status) return !hasStarted(status)
  // The kubelet has not seen the container yet, or has rejected the pod.
  const isEphemeral = pod.spec?.ephemeralContainers?.some(({ name }) => name === container) ?? false
  return isEphemeral || pod.status?.phase === 'Pending' || pod.status?.phase === 'Failed'
}
