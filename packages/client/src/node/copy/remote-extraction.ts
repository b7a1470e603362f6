/*
 * Extracts an archive in a container, and requires evidence that tar has succeeded.
 *
 * If tar exits before it has read its input, the node resets the connection. For a node before 1.36, the API server may
 * then drop the end of tar's output, and report exit code 0. It does the same if the kubelet dies.
 */
import { messageOf } from '../../lib/platform.ts'
import { type Container, quote } from './container.ts'
import type { LocalArchive } from './local-archive.ts'

const NEWLINE = 0x0a

/** Matches an extracted entry in bsdtar's stderr. bsdtar appends any error to the entry's line. */
const BSD_ENTRY = /^x /gm
const BSD_ENTRY_WITHOUT_ERROR = /^x [^:\n]*\n/gm

/**
 * Matches tar's write errors. The output of `tar -v` does not prove success, because GNU tar also lists files that it
 * failed to write.
 */
const ERROR_MESSAGE = /^tar: .*\b(can't|cannot|write error|short write)/im

export async function extractInContainer(
  container: Container,
  archive: LocalArchive,
  directory: string,
): Promise<void> {
  // Count the entries that `tar -v` lists. Names are not compared, because tar implementations escape them differently.
  let listed = 0
  const onStdout = (chunk: Uint8Array): void => {
    for (const byte of chunk) if (byte === NEWLINE) listed++
  }
  const stdin = archive.chunks(async () => !archive.isSmall && (await isBusyBox(container)))
  const result = await container.tar(['-xmf', '-', '-C', directory, '-v'], { stdin, onStdout })
  listed += result.stderr.match(BSD_ENTRY)?.length ?? 0
  const stderr = result.stderr.replace(BSD_ENTRY_WITHOUT_ERROR, '')
  if (result.exitCode !== 0) throw container.tarFailure({ ...result, stderr })
  if (ERROR_MESSAGE.test(stderr)) throw container.failure(`tar reported ${quote(stderr.trim())}`)
  const hasEvidence = listed >= archive.entryCount || (archive.isSmall && (await isStub(container)))
  if (!archive.isComplete || !hasEvidence) {
    throw container.failure(
      'tar exited before the end of the archive, or the node lost its output; check that the destination is writable, and copy again',
    )
  }
}

/**
 * Whether the container has BusyBox's tar, which needs a dummy entry at the end of the archive. BusyBox lists each file
 * before writing it, so only the listing of a later entry proves that the last file was written. The dummy is a hard
 * link from `.` to itself, which BusyBox ignores but other tars reject.
 */
async function isBusyBox(container: Container): Promise<boolean> {
  try {
    return (await container.tar(['--version'])).stdout.startsWith('tar (busybox)')
  } catch (error) {
    container.signal?.throwIfAborted()
    container.warn(`may miss a failure to write its last file, because "tar --version" has failed: ${messageOf(error)}`)
    return false
  }
}

/** Whether tar is a test stub, which lists no entries. A real tar names its implementation, or rejects `--version`. */
async function isStub(container: Container): Promise<boolean> {
  const { exitCode, stdout, stderr } = await container.tar(['--version'])
  return exitCode === 0 && !/GNU tar|bsdtar|busybox|toybox/i.test(stdout + stderr)
}
