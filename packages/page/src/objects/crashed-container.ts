import type { ContainerStatus, Pod } from '@freshread/client/types'

/** The exit code of a container's last finished run, if it has one. */
export function lastExitCode({ state, lastState }: ContainerStatus): number | undefined {
  return (state?.terminated ?? lastState?.terminated)?.exitCode
}

export function containerStatusesOf({ status }: Pod): ContainerStatus[] {
  return [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
}

/** The name of a container whose last run failed. Containers that are still not ready take precedence. */
export function crashedContainer(pod: Pod): string | undefined {
  const crashed = containerStatusesOf(pod).filter((status) => (lastExitCode(status) ?? 0) !== 0)
  return (crashed.find(({ ready }) => !ready) ?? crashed[0])?.name
}
