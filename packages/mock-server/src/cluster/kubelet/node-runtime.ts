import { newBadRequest, newInternalError } from '@freshread/core/apiserver'
import type { ContainerRef, NodeRuntime, PodRef } from '../../apiserver/node-runtime.ts'
import type { PodRestarts } from '../pod-restarts.ts'
import type { ContainerStatus } from './container-types.ts'
import type { Kubelet } from './kubelet.ts'
import type { PodWorker } from './pod-worker.ts'
import type { ContainerInstance } from './runtime/container-instance.ts'
import { LogBuffer } from './runtime/log-buffer.ts'

const WAITING_EXPLANATIONS = new Map([
  ['ErrImagePull', "image can't be pulled"],
  ['ImagePullBackOff', 'trying and failing to pull image'],
])

/** The kubelet's side of logs, exec, attach and port forwarding. */
export function nodeRuntime(kubelet: Kubelet, restarts: PodRestarts): NodeRuntime {
  const podOf = ({ namespace, name, uid }: PodRef): PodWorker | undefined => {
    const worker = kubelet.podWorker(namespace, name)
    return worker?.sandbox.pod.metadata.uid === uid ? worker : undefined
  }
  const instanceOf = (ref: ContainerRef): ContainerInstance => {
    const instance = podOf(ref)?.container(ref.container)?.instance
    if (!instance) throw newInternalError(`unable to upgrade connection: container not found ("${ref.container}")`)
    return instance
  }
  return {
    logs(ref, options) {
      const container = podOf(ref)?.container(ref.container)
      if (!container) throw waitingToStart(ref, 'ContainerCreating')
      // A container that exited before a restore or load has no stored log, so return an empty log for it.
      const log = container.logOf(selectInstance(ref, container.status(), options.previous))
      return log ? log.read(options) : new LogBuffer().read({ ...options, follow: false })
    },
    isRunning: (ref) => podOf(ref)?.container(ref.container)?.instance !== undefined,
    async exec(ref, command, streams) {
      await podOf(ref)?.prepareExec()
      return instanceOf(ref).exec(command, streams)
    },
    attach: async (ref, streams) => instanceOf(ref).attach(streams),
    port: (ref, port) => podOf(ref)?.sandbox.ports.get(port),
    nextFailure: kubelet.nextFailure,
    restartPod: (ref, resourceVersion) => restarts.request(ref, resourceVersion),
  }
}

/** Returns the ID of the container instance whose log to read, like upstream's `validateContainerLogStatus`. */
function selectInstance(
  ref: ContainerRef,
  { state, lastState, containerID }: ContainerStatus,
  previous: boolean,
): string | undefined {
  const last = lastState?.terminated
  if (previous && !last)
    throw newBadRequest(`previous terminated container "${ref.container}" in pod "${ref.name}" not found`)
  if (state?.waiting && !last) throw waitingToStart(ref, state.waiting.reason ?? '')
  return previous ? last?.containerID : containerID
}

function waitingToStart({ container, name }: ContainerRef, reason: string): Error {
  return newBadRequest(
    `container "${container}" in pod "${name}" is waiting to start: ${WAITING_EXPLANATIONS.get(reason) ?? reason}`,
  )
}
