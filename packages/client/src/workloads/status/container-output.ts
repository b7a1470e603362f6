// What a container, a hook or a probe has printed can hold a password. A wait that goes on may still succeed, so its
// warnings and progress must not put that output into a log. Only a final error quotes it.
import type { ContainerState, ContainerStatus, Event, Pod } from '../../api/types/objects.generated.ts'

/** The reasons of the kubelet's Events that quote a probe or a hook. */
export const EVENTS_WITH_OUTPUT: readonly string[] = [
  'Unhealthy',
  'ProbeWarning',
  'FailedPostStartHook',
  'FailedPreStopHook',
]
/** With these reasons, the process never ran, so the message is the runtime's. */
const START_ERRORS: readonly unknown[] = ['StartError', 'ContainerCannotRun']

export function podWithoutOutput(pod: Pod): Pod {
  const status = {
    ...pod.status,
    initContainerStatuses: (pod.status?.initContainerStatuses ?? []).map(containerWithoutOutput),
    containerStatuses: (pod.status?.containerStatuses ?? []).map(containerWithoutOutput),
  }
  return { ...pod, status }
}

export function eventWithoutOutput(event: Event): Event {
  return EVENTS_WITH_OUTPUT.includes(event.reason ?? '') ? { ...event, message: '' } : event
}

function containerWithoutOutput(container: ContainerStatus): ContainerStatus {
  return {
    ...container,
    state: stateWithoutOutput(container.state),
    lastState: stateWithoutOutput(container.lastState),
  }
}

function stateWithoutOutput(state: ContainerState | undefined): ContainerState {
  const { waiting, terminated } = state ?? {}
  return {
    ...state,
    ...(waiting?.reason?.endsWith('HookError') && { waiting: { ...waiting, message: '' } }),
    ...(terminated && !START_ERRORS.includes(terminated.reason) && { terminated: { ...terminated, message: '' } }),
  }
}
