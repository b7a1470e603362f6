import { posix } from 'node:path'
import type { PodResource } from '../../api/pods/pod-request.ts'
import { messageOf } from '../../lib/platform.ts'
import { type Container, type CopyOptions, type CopyResult, runCopy, splitRemotePath } from './container.ts'
import { Extraction } from './extraction.ts'

const MAX_LINKS = 8

/**
 * Copies a file or directory from a container, as `kubectl cp` does. The data is streamed, and the container must have
 * `tar`. A file appears only once all of it has arrived. After a failure, the files that had arrived remain.
 *
 * The container cannot write outside `to`. Symbolic links inside a directory are skipped, as are pipes, devices, names
 * that are not UTF-8, and entries that would be written through a local link. Hard links become separate files. If `from`
 * itself is a symbolic link, as a mounted ConfigMap's files are, it is followed. Files keep their permissions, within the
 * umask. The size of a copy is not limited.
 *
 * @param from a path in the container, without wildcards
 * @param to the path of the copy, whose parents are created. If it is an existing directory, it receives the file, or the
 * directory's contents. If it ends with a slash, the copy is created inside it under its own name
 * @throws Error with the code `ERR_COPY_FAILED` if tar fails (as GNU tar does if a file changes meanwhile) or the archive
 * is incomplete, or `ERR_STREAM_INTERRUPTED` if the connection is lost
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
      const extraction = new Extraction({ directory, base, to, name: splitRemotePath(posix.basename(from)).base })
      // The prefix keeps a name from being read as an option.
      await download(container, ['cf', '-', '-C', directory, base === '.' ? base : `./${base}`], extraction)
      const { hasCopied, sourceLink, skipped } = extraction
      if (hasCopied) return skipped
      if (!sourceLink) throw container.failure(`nothing was copied (${skipped[0]?.reason ?? 'the archive is empty'})`)
      path = sourceLink.startsWith('/') ? sourceLink : `${directory}/${sourceLink}`
    }
    throw container.failure(`it leads through more than ${MAX_LINKS} symbolic links`)
  })
}

/** Settles only after the extraction has stopped, so that no file is written afterwards. */
async function download(container: Container, args: readonly string[], extraction: Extraction): Promise<void> {
  const { createTarDecoder } = await import('modern-tar')
  const { readable, writable } = createTarDecoder({ strict: true })
  const [reader, writer] = [readable.getReader(), writable.getWriter()]
  // The first failure ends the other side, which then fails too.
  const failed = new AbortController()
  const fail = (error: unknown): void => {
    failed.abort(error)
    writer.abort(error).catch(() => {})
  }
  const failToDecode = (cause: unknown): void =>
    fail(container.failure(`the archive is incomplete or damaged (${messageOf(cause)})`, { cause }))
  reader.closed.catch(failToDecode)

  const receive = async (): Promise<void> => {
    await container.tar(args, { onStdout: (chunk) => writer.write(chunk), signal: failed.signal })
    await writer.close()
  }
  const extract = async (): Promise<void> => {
    for (let next = await reader.read(); !next.done; next = await reader.read()) {
      await extraction.add(next.value)
    }
  }
  await Promise.all([receive().catch(fail), extract().catch(fail)])
  failed.signal.throwIfAborted()
}
