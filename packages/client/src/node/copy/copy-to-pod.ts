import { stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { KubeError } from '../../api/kube-error.ts'
import type { ExecResult } from '../../api/pods/pod-exec.ts'
import type { PodResource } from '../../api/pods/pod-request.ts'
import { type Container, type CopyOptions, type CopyResult, quote, runCopy, splitRemotePath } from './container.ts'
import { LocalArchive } from './local-archive.ts'

const DIAGNOSIS_MS = 2000

/**
 * Copies a local file or directory into a container, as `kubectl cp` does. The data is streamed, and the container must
 * have `tar`. A failed copy may leave incomplete files in the container.
 *
 * If `from` is a symbolic link, it is followed. Links inside a directory are copied as links. Sockets, pipes,
 * devices and names that are not UTF-8 are skipped. Files keep their permissions, and belong to the container's user. As
 * with kubectl, a directory that is not empty gets the container's default permissions.
 *
 * A file that is removed during the copy is skipped. A file that changes causes a warning, and keeps the size that it had
 * when the copy reached it. A file that shrinks fails the copy, because its size has already been sent.
 *
 * Before Kubernetes 1.30, BusyBox's tar waits for an end of input that the server cannot send, so set `timeoutMs` there.
 *
 * @param from a local path, without wildcards. `dir/.` copies the directory's contents
 * @param to the path of the copy, or an existing directory to copy into. Its parent must exist
 * @throws Error with the code `ERR_COPY_FAILED` if tar fails, or `ERR_STREAM_INTERRUPTED` if the connection is lost
 * @example
 * ```ts
 * await copyToPod(pods, 'web', './site', '/srv/site')
 * ```
 */
export function copyToPod(
  pods: PodResource,
  name: string,
  from: string,
  to: string,
  options: CopyOptions = {},
): Promise<CopyResult> {
  return runCopy('copyToPod', { pods, name, from, to, options }, async (container) => {
    const stats = await stat(from)
    if (!stats.isFile() && !stats.isDirectory()) throw container.failure('it is neither a file nor a directory')
    const { directory, base } = (await isDirectory(container, to))
      ? { directory: to, base: splitRemotePath(basename(from)).base }
      : splitRemotePath(to)
    const archive = new LocalArchive(from, stats, base)
    const result = await extract(container, directory, archive)
    if (result.exitCode !== 0) throw container.tarFailure(result)
    if (!archive.isComplete) throw container.failure('tar exited before the end of the archive')
    const [changed, ...others] = archive.changed
    if (changed) {
      const more = others.length > 0 ? ` and ${others.length} more` : ''
      container.warn(`may be inexact, because ${quote(changed)}${more} changed while being read`)
    }
    return archive.skipped
  })
}

/**
 * If tar exits before it has read its input, the node resets the connection, and the API server may drop tar's result. A
 * second tar, which has no input and changes no file, then shows whether it can enter the directory.
 */
async function extract(container: Container, directory: string, archive: LocalArchive): Promise<ExecResult> {
  try {
    return await container.tar(['-xmf', '-', '-C', directory], { stdin: archive.chunks() })
  } catch (error) {
    if ((error as { code?: unknown } | undefined)?.code !== 'ERR_STREAM_INTERRUPTED') throw error
    const limits = { timeoutMs: DIAGNOSIS_MS, waitForServerMs: 0 }
    const result = await container.tar(['-cf', '-', '-C', directory, '/dev/null'], limits).catch(() => undefined)
    if (result?.exitCode && !result.stderr.includes('dev/null')) return result
    throw error
  }
}

async function isDirectory(container: Container, path: string): Promise<boolean> {
  if (splitRemotePath(path).base === '.') return true
  try {
    const { exitCode } = await container.exec(['test', '-d', path.startsWith('/') ? path : `./${path}`])
    return exitCode === 0
  } catch (error) {
    // An image may have tar but no `test`.
    if (error instanceof KubeError && /executable file .*not found/.test(error.message)) return false
    throw error
  }
}
