import { posix } from 'node:path'
import type { ExecResult } from '../../workloads/exec/pod-exec.ts'
import type { PodResource } from '../../workloads/pod-request.ts'
import { messageOf } from '../../lib/platform.ts'
import { onAbort } from '../../lib/signal.ts'
import { type Container, type CopyOptions, type CopyResult, quote, runCopy, splitRemotePath } from './container.ts'
import { Extraction } from './extraction.ts'
import { RemoteArchive } from './remote-archive.ts'

const MAX_LINKS = 8

/** The lines that GNU and BusyBox tar print for a file that grows, shrinks or is removed. */
const CHANGE_MESSAGE =
  /: (file changed as we read it|File shrank by \d+ bytes?; padding with zeros|(File|Directory) removed before we read it|No such file or directory)$/
/** Matches tar messages that can be ignored: a skipped socket, and the closing summary of earlier errors. */
const OTHER_MESSAGE = /: (socket ignored|(error exit delayed from|Exiting with failure status due to) previous errors)$/

/**
 * Copies a file or directory from a container, as `kubectl cp` does. The data is streamed, and the container must have
 * `tar`. A file appears only once all of it has arrived. After a failure, the files that had arrived whole remain.
 *
 * The container cannot write outside `to`. Symbolic links inside a directory are skipped, as are pipes, devices, names
 * that are not UTF-8, and entries that would be written through a local link. Hard links become separate files. If `from`
 * itself is a symbolic link, as a mounted ConfigMap's files are, it is followed. The size of a copy is not limited.
 *
 * Within a directory, names that Windows forbids are skipped there. If the local file system ignores case, the second of
 * the files `A` and `a` is skipped. That needs a file system whose inode numbers identify its files.
 *
 * A new file gets the permissions of its source, within the umask. An existing file keeps its own, but becomes private or
 * executable if its source is.
 *
 * A socket causes a warning with tar's message, and so does a file that changes or is removed during the copy. Neither
 * is listed in `skipped`.
 *
 * Each file is copied at the size that it had when tar reached it. If the file then shrinks, GNU tar pads it with
 * zeros, and BusyBox's tar fails. BusyBox's tar does not notice a file that grows.
 *
 * @param from a path in the container, without wildcards
 * @param to the local destination, whose parent directories are created. If `to` is an existing directory, the source
 * file or the source directory's contents go into it. If `to` ends with a slash, the source is copied into it by name
 * @throws Error with the code `ERR_COPY_FAILED` if tar fails or the archive is incomplete, or `ERR_STREAM_INTERRUPTED` if
 * the connection is lost; the file system's error if a local file cannot be written
 * @example
 * ```ts
 * const { skipped } = await copyFromPod(pods, 'web', '/var/log/app', './logs')
 * ```
 */
export function copyFromPod(
  pods: PodResource,
  name: string,
  from: string,
  to: string,
  options: CopyOptions = {},
): Promise<CopyResult> {
  return runCopy('copyFromPod', { pods, name, from, to, options }, async (container) => {
    let path = from
    for (let links = 0; links <= MAX_LINKS; links++) {
      const { directory, base } = splitRemotePath(path)
      const extraction = new Extraction(
        { directory, base, to, name: splitRemotePath(posix.basename(from)).base },
        container.signal,
      )
      // The `./` prefix stops tar from reading a name that starts with a dash as an option.
      await download(container, ['cf', '-', '-C', directory, base === '.' ? base : `./${base}`], extraction)
      const { hasCopied, sourceLink, skipped } = extraction
      if (hasCopied) return skipped
      if (!sourceLink) throw container.failure(`nothing was copied (${skipped[0]?.reason ?? 'the archive is empty'})`)
      path = sourceLink.startsWith('/') ? sourceLink : `${directory}/${sourceLink}`
    }
    throw container.failure(`it leads through more than ${MAX_LINKS} symbolic links`)
  })
}

/** Runs tar and extracts its output. It settles only after the extraction has stopped, so no file is written later. */
async function download(container: Container, args: readonly string[], extraction: Extraction): Promise<void> {
  const { createTarDecoder } = await import('modern-tar')
  const archive = new RemoteArchive(createTarDecoder({ strict: true }))
  // If extraction fails, abort the remote tar. If tar fails, let extraction finish the files that have arrived.
  const stopped = new AbortController()
  const stop = (error: unknown): void => {
    stopped.abort(error)
    archive.cancel(error)
  }
  let damage: Error | undefined
  archive.decoded.catch((cause: unknown) => {
    damage = container.failure(`the archive is incomplete or damaged (${messageOf(cause)})`, { cause })
    stop(damage)
  })
  const extract = async (): Promise<void> => {
    for await (const entry of archive.entries()) await extraction.add(entry)
  }
  const removeAbortListener = onAbort(container.signal, () => stop(container.signal?.reason))
  const command = container.tar(args, { onStdout: (chunk) => archive.write(chunk), signal: stopped.signal })
  await Promise.allSettled([command.finally(() => archive.end()), extract().catch(stop)])
  removeAbortListener()

  container.signal?.throwIfAborted()
  if (stopped.signal.reason !== damage) throw stopped.signal.reason
  // Check the command's result first. If the connection or tar failed, an incomplete archive is only a symptom.
  const result = await command
  const isComplete = !damage && extraction.hasCopied
  if (result.exitCode !== 0 && !(isComplete && (await reportsOnlyChanges(container, result)))) {
    throw container.tarFailure(result)
  }
  if (damage) throw damage
  const messages = result.stderr.trim()
  if (messages) container.warn(`may be inexact or incomplete, because tar reported ${quote(messages)}`)
}

/**
 * Whether tar failed only because files changed while it read them. This checks tar's messages first. GNU tar may print
 * them in another language, so its exit code 1 ("files changed") is accepted too.
 */
async function reportsOnlyChanges(container: Container, { exitCode, stderr }: ExecResult): Promise<boolean> {
  const lines = stderr
    .trim()
    .split('\n')
    .filter((line) => !OTHER_MESSAGE.test(line))
  if (exitCode <= 2 && lines.length > 0 && lines.every((line) => CHANGE_MESSAGE.test(line))) return true
  return exitCode === 1 && (await container.tar(['--version'])).stdout.startsWith('tar (GNU tar)')
}
