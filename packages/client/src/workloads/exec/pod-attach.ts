import { codedError } from '../../lib/coded-error.ts'
import { KubeError } from '../../api/kube-error.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { type ExecOptions, validateExecOptions } from './exec-options.ts'
import { type PodResource, podPath } from '../pod-request.ts'
import { streamProcess } from './process-streams.ts'

/**
 * Connects to the main process of a running container, as `kubectl attach` does, and returns its output from then on.
 * The protocol has no exit code for that process, so read it from the pod's status.
 *
 * `stdin` needs `stdin: true` in the container's spec, and `tty` must match the container's. The end of the input
 * closes the stdin of the process if the container has `stdinOnce: true`. Otherwise it only ends the session.
 *
 * @throws KubeError if the container is not running; an error with the code `ERR_STREAM_INTERRUPTED` if the connection
 * is lost
 * @example
 * const { stdout } = await attachToPod(pods, 'calculator', { stdin: '1 + 1\n' })
 */
export async function attachToPod(
  pods: PodResource,
  name: string,
  options: ExecOptions = {},
): Promise<{ readonly stdout: string; readonly stderr: string }> {
  if (Array.isArray(options))
    throw new TypeError('attachToPod: expected options, got an array; execInPod() runs a command')
  validateExecOptions('attachToPod', options)
  const path = podPath(pods, name, 'attach')
  const subject = `the main process of Pod ${requireNamespace(pods)}/${name}`
  const remote = { owner: 'attachToPod', pods, name, path, command: [], subject }
  const { status, ...output } = await streamProcess(remote, options)
  if (!status)
    throw codedError('ERR_STREAM_INTERRUPTED', `The connection to ${subject} was lost; it may still be running`)
  if (status.status !== 'Success') throw new KubeError(status.code ?? 500, status)
  return output
}
