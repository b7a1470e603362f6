import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../api/types/objects.generated.ts'

export function containerStatusOf({ status = {} }: Pod, container: string | undefined): ContainerStatus | undefined {
  return [status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses]
    .flat()
    .find((candidate) => candidate?.name === container)
}

/** Whether the container has a log. In CrashLoopBackOff, the kubelet serves the log of the last run. */
export function hasStarted({ state, lastState }: ContainerStatus): boolean {
  return Boolean(state?.running) || isRealExit(state?.terminated) || isRealExit(lastState?.terminated)
}

/** Whether the container really ran and exited. The kubelet also reports an exit for one that was never created. */
export function isRealExit(exit: ContainerStateTerminated | undefined): boolean {
  return !!exit && (exit.reason !== 'ContainerStatusUnknown' || !!exit.containerID)
}

export function hasFinished({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed'
}

export function isSidecar({ spec }: Pod, container: string): boolean {
  return (
    spec?.initContainers?.some(({ name, restartPolicy }) => name === container && restartPolicy === 'Always') ?? false
  )
}

/** Whether the pod shows that the container has never run. */
export function isUnstarted(pod: Pod, container: string | undefined): boolean {
  const status = containerStatusOf(pod, container)
  if (status) return !hasStarted(status)
  // The container has no status if the kubelet has not seen it yet, or has rejected the pod.
  const isEphemeral = pod.spec?.ephemeralContainers?.some(({ name }) => name === container) ?? false
  return isEphemeral || pod.status?.phase === 'Pending' || pod.status?.phase === 'Failed'
}

export function mayRestart(pod: Pod, container: string): boolean {
  const { restartPolicy = 'Never', containers = [], initContainers = [] } = pod.spec ?? {}
  const hasOwnPolicy = [...containers, ...initContainers].some((each) => each.name === container && each.restartPolicy)
  return !hasFinished(pod) && (restartPolicy !== 'Never' || hasOwnPolicy)
}

/** Whether the kubelet will not start the container again, although its pod may still be running. */
export function cannotRunAgain(pod: Pod, container: string): boolean {
  if (hasFinished(pod)) return true
  const exit = containerStatusOf(pod, container)?.state?.terminated
  if (!exit || !isRealExit(exit)) return false
  const { restartPolicy = 'Always', containers = [], initContainers = [] } = pod.spec ?? {}
  const all = [...containers, ...initContainers]
  const own = all.find(({ name }) => name === container)
  // A container in neither list is ephemeral, and ephemeral containers never restart.
  if (!own) return true
  const rules = all.flatMap(({ restartPolicyRules = [] }) => restartPolicyRules)
  if (rules.some(({ action }) => action === 'RestartAllContainers')) return false
  const hasRestartRule = own.restartPolicyRules?.some(
    ({ exitCodes }) => !!exitCodes?.values?.includes(exit.exitCode) === (exitCodes?.operator === 'In'),
  )
  if (hasRestartRule) return false
  const isInit = initContainers.includes(own)
  const policy = own.restartPolicy ?? (isInit && restartPolicy === 'Always' ? 'OnFailure' : restartPolicy)
  return policy === 'Never' || (policy === 'OnFailure' && exit.exitCode === 0)
}

/** When the current run started, by the node's clock, or NaN. */
export function startTimeOf(status: ContainerStatus | undefined): number {
  return Date.parse((status?.state?.running ?? status?.state?.terminated)?.startedAt ?? '')
}
