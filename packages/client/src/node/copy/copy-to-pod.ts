import { stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { KubeError } from '../../api/kube-error.ts'
import type { PodResource } from '../../workloads/pod-request.ts'
import { type Container, type CopyOptions, type CopyResult, quote, runCopy, splitRemotePath } from './container.ts'
import { LocalArchive, SMALL_FILE_BYTES } from './local-archive.ts'
import { extractInContainer } from './remote-extraction.ts'

/**
 * Copies a local file or directory into a container, as `kubectl cp` does. The data is streamed, and the container must
 * have `tar`. A copy succeeds only if tar has listed every entry. A failed copy may leave incomplete files in the container.
 *
 * If `from` is a symbolic link, it is followed. Links inside a directory are copied as links. Sockets, pipes,
 * devices and names that are not UTF-8 are skipped. Files keep their permissions, and belong to the container's user. As
 * with kubectl, a directory that is not empty gets the container's default permissions. An empty directory from Windows
 * gets mode 0755.
 *
 * A file that is removed during the copy is skipped. A file that changes causes a warning, and keeps the size that it had
 * when the copy reached it. A file that shrinks fails the copy, because its size has already been sent.
 *
 * Before Kubernetes 1.30, BusyBox's tar waits for an end of input that the server cannot send, so set `timeoutMs` there.
 * Before 1.36, the copy can seem to succeed if the kubelet dies during the last file.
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
    const namesDirectory = splitRemotePath(to).base === '.'
    const isExistingDirectory = !namesDirectory && (await isDirectory(container, to))
    const { directory, base } =
      namesDirectory || isExistingDirectory
        ? { directory: to, base: splitRemotePath(basename(from)).base }
        : splitRemotePath(to)
    if (!isExistingDirectory && (stats.isDirectory() || stats.size > SMALL_FILE_BYTES))
      await checkDirectory(container, directory)
    const archive = new LocalArchive(from, stats, base)
    await extractInContainer(container, archive, directory)
    const [changed, ...others] = archive.changed
    if (changed) {
      const more = others.length > 0 ? ` and ${others.length} more` : ''
      container.warn(`may be inexact, because ${quote(changed)}${more} changed while being read`)
    }
    return archive.skipped
  })
}

/**
 * Throws tar's error if the destination directory is missing. This is checked before the upload, because the node can
 * lose tar's error if tar exits with unread input.
 */
async function checkDirectory(container: Container, directory: string): Promise<void> {
  if (await isDirectory(container, directory)) return
  const result = await container.tar(['-cf', '-', '-C', directory, '/dev/null'])
  if (result.exitCode !== 0 && !result.stderr.includes('dev/null')) throw container.tarFailure(result)
}

async function isDirectory(container: Container, path: string): Promise<boolean> {
  try {
    const { exitCode } = await container.exec(['test', '-d', path.startsWith('/') ? path : `./${path}`])
    return exitCode === 0
  } catch (error) {
    // An image may have tar but no `test`.
    if (error instanceof KubeError && /executable file .*not found/.test(error.message)) return false
    throw error
  }
}
