import { codedError } from '../../lib/coded-error.ts'
import type { Status } from '../../protocol/kube-types.ts'
import { EXEC_ARGUMENTS } from '../../api/explain/arguments.ts'
import { KubeError } from '../../api/kube-error.ts'
import { requireNamespace } from '../../api/resource/missing-namespace.ts'
import { type ExecOptions, validateExecOptions } from './exec-options.ts'
import { type PodResource, podPath } from '../pod-request.ts'
import { streamProcess } from './process-streams.ts'

export type { ExecOptions }

/** The result of {@link execInPod}. Output is decoded as UTF-8. */
export interface ExecResult {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

/**
 * Runs a command in a container over WebSocket. No shell is involved, and a command that has started is never retried.
 * A non-zero exit code is a result, not an error.
 *
 * @example
 * ```ts
 * const { exitCode, stdout } = await execInPod(pods, 'web', ['wc', '-l'], { stdin: 'a\nb\n' })
 * ```
 * @remarks
 * With `stdin` and a node before 1.36, the API server can report exit code 0 for a command that fails without reading its
 * input, or whose kubelet dies. The cause is protocol v5, which only `stdin` needs. Other commands use v4, and try v5 only
 * if a gateway refuses v4.
 *
 * A standard WebSocket, as in browsers, hides why a handshake failed. After such a failure, the client runs the command
 * `true` up to twice to find out which protocol works. With `connect()` in Node, it never runs an extra command.
 * With a standard WebSocket, a command runs twice if the server starts it without selecting protocol v4.
 *
 * A quiet WebSocket is pinged every 5 s, so that proxies keep it open.
 *
 * @see {@link ExecOptions.tty} for an interactive shell
 * @param command the program and its arguments: `['ls', '-l']`
 * @throws KubeError if the command cannot start; an error with the code `ERR_STREAM_INTERRUPTED` if the connection
 * closes before an exit code arrives
 */
export async function execInPod(
  pods: PodResource,
  name: string,
  command: readonly string[],
  options: ExecOptions = {},
): Promise<ExecResult> {
  if (typeof command === 'string' && Array.isArray(options)) {
    throw new TypeError(`execInPod: the third argument must be the command. ${EXEC_ARGUMENTS}`)
  }
  validateExecOptions('execInPod', options)
  const path = podPath(pods, name, 'exec')
  if (!Array.isArray(command) || !command[0] || command.some((argument) => typeof argument !== 'string')) {
    throw new TypeError("execInPod: command must be an array of strings, such as ['sh', '-c', 'ls | wc -l']")
  }
  const subject = `"${command[0]}" in Pod ${requireNamespace(pods)}/${name}`
  const { status, ...output } = await streamProcess({ owner: 'execInPod', pods, name, path, command, subject }, options)
  return { exitCode: exitCodeOf(status, subject), ...output }
}

function exitCodeOf(status: Status | undefined, subject: string): number {
  if (!status)
    throw codedError(
      'ERR_STREAM_INTERRUPTED',
      `The connection closed before ${subject} reported an exit code; it may still be running`,
    )
  if (status.status === 'Success') return 0
  const exitCode = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message ?? ''
  if (status.reason === 'NonZeroExitCode' && /^-?\d+$/.test(exitCode)) return Number(exitCode)
  throw new KubeError(status.code ?? 500, status)
}
