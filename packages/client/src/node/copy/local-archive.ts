import { type Stats, constants } from 'node:fs'
import { type FileHandle, lstat, open, readdir, readlink } from 'node:fs/promises'
import { sep } from 'node:path'
import type { TarHeader, TarPackController } from 'modern-tar'
import { codedError } from '../../lib/coded-error.ts'
import type { SkippedEntry } from './container.ts'

/**
 * Archives are padded to a multiple of this size. GNU tar waits for a full record or the end of stdin, and the client
 * cannot close stdin before Kubernetes 1.30.
 */
const RECORD_BYTES = 10_240

const HEADER_BYTES = 512
/**
 * If tar exits with unread input, the node can lose tar's error. Uploads above this size run extra commands to detect
 * such a failure. Smaller uploads skip those commands, because they are rarely affected.
 */
export const SMALL_FILE_BYTES = 16_384

const CLOSING_ENTRY: TarHeader = { name: '.', type: 'link', linkname: '.', size: 0 }

/** A tar archive of a local file or directory, which is read as it is consumed. */
export class LocalArchive {
  readonly skipped: SkippedEntry[] = []
  /** The files that changed while they were read. */
  readonly changed: string[] = []
  /** Whether the consumer has received the end marker. */
  isComplete = false
  entryCount = 0
  #bytes = 0
  readonly #path: string
  readonly #stats: Stats
  readonly #name: string

  /** @param name the name of `path` in the archive */
  constructor(path: string, stats: Stats, name: string) {
    this.#path = path
    this.#stats = stats
    this.#name = name
  }

  /** Whether the entries so far are no larger than one small file. */
  get isSmall(): boolean {
    return this.#bytes <= HEADER_BYTES + SMALL_FILE_BYTES
  }

  /**
   * Yields the archive's bytes.
   *
   * @param needsClosingEntry decides whether to append a dummy entry, which is needed for BusyBox (see `isBusyBox`)
   */
  async *chunks(needsClosingEntry: () => Promise<boolean>): AsyncGenerator<Uint8Array> {
    const { createTarPacker } = await import('modern-tar')
    const { readable, controller } = createTarPacker()
    this.#add(controller, this.#path, this.#stats, this.#name)
      .then(async () => {
        if (await needsClosingEntry()) await this.#startEntry(controller, CLOSING_ENTRY).close()
        controller.finalize()
      })
      .catch((error: unknown) => controller.error(error))
    let length = 0
    for await (const chunk of readable as unknown as AsyncIterable<Uint8Array>) {
      length += chunk.length
      yield chunk
    }
    this.isComplete = true
    yield new Uint8Array((RECORD_BYTES - (length % RECORD_BYTES)) % RECORD_BYTES)
  }

  /** Returns false if the entry is skipped. */
  async #add(tar: TarPackController, path: string, stats: Stats, name: string): Promise<boolean> {
    const header: TarHeader = { name, mode: stats.mode & 0o777, size: 0 }
    if (stats.isFile()) {
      await this.#addFile(tar, path, header)
    } else if (stats.isSymbolicLink()) {
      await this.#startEntry(tar, {
        ...header,
        type: 'symlink',
        linkname: (await readlink(path)).replaceAll(sep, '/'),
      }).close()
    } else if (stats.isDirectory()) {
      // As in kubectl, write a directory entry only if the directory is empty. tar runs chmod for each directory entry,
      // and chmod fails on a mount point.
      const hasEntries = await this.#addChildren(tar, path, name)
      // Windows reports no execute permission, without which the container could not enter the directory.
      if (process.platform === 'win32') header.mode = 0o755
      if (!hasEntries && name !== '.')
        await this.#startEntry(tar, { ...header, type: 'directory', name: `${name}/` }).close()
    } else {
      this.skipped.push({ path, reason: 'a socket, pipe or device' })
      return false
    }
    return true
  }

  #startEntry(tar: TarPackController, header: TarHeader): WritableStream<Uint8Array> {
    this.entryCount++
    this.#bytes += HEADER_BYTES + header.size
    return tar.add(header)
  }

  async #addChildren(tar: TarPackController, directory: string, name: string): Promise<boolean> {
    let hasEntries = false
    for (const child of (await readdir(directory)).sort()) {
      const path = directory.endsWith(sep) ? directory + child : directory + sep + child
      // Node decodes invalid UTF-8 in a name as U+FFFD, and then cannot find the file.
      if (child.includes('\ufffd')) this.skipped.push({ path, reason: 'a name that is not UTF-8' })
      else if (await this.#addIfPresent(tar, path, `${name}/${child}`)) hasEntries = true
    }
    return hasEntries
  }

  /**
   * Adds a path to the archive, or skips it if it has been removed. Skipping leaves no partial entry, because a file is
   * opened before its header is sent.
   */
  async #addIfPresent(tar: TarPackController, path: string, name: string): Promise<boolean> {
    try {
      return await this.#add(tar, path, await lstat(path), name)
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
      this.skipped.push({ path, reason: 'removed during the copy' })
      return false
    }
  }

  async #addFile(tar: TarPackController, path: string, header: TarHeader): Promise<void> {
    // Open without blocking. If the file has been replaced by a named pipe, `open` would wait for a writer.
    const file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK)
    try {
      const { size, mtimeMs } = await file.stat()
      await writeContent(this.#startEntry(tar, { ...header, type: 'file', size }), file, { path, size })
      const after = await file.stat()
      if (after.size !== size || after.mtimeMs !== mtimeMs) this.changed.push(path)
    } finally {
      await file.close()
    }
  }
}

/** Writes exactly the `size` bytes that the entry's header declares, even if the file has grown since. */
async function writeContent(
  entry: WritableStream<Uint8Array>,
  file: FileHandle,
  { path, size }: { readonly path: string; readonly size: number },
): Promise<void> {
  const writer = entry.getWriter()
  let length = 0
  for await (const chunk of size > 0
    ? (file.createReadStream({ end: size - 1, autoClose: false }) as AsyncIterable<Buffer>)
    : []) {
    length += chunk.length
    await writer.write(chunk)
  }
  if (length < size) throw codedError('ERR_COPY_FAILED', `${path} shrank while it was being copied; copy it again`)
  await writer.close()
}
