// Writes a container's archive to local files. The container is not trusted, so three rules keep it inside the destination:
// an entry's path has no `..`, no link is ever created, and no existing link below the destination is followed.
import { randomUUID } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { chmod, lstat, mkdir, realpath, rename, rm, stat, writeFile } from 'node:fs/promises'
import { dirname, join, posix, sep } from 'node:path'
import { codedError } from '../../lib/coded-error.ts'
import type { SkippedEntry } from './container.ts'
import { CopiedNames, ifExists, isUnusableName } from './local-names.ts'
import type { ArchiveEntry } from './remote-archive.ts'

interface Paths {
  /** The container's directory that the archive's names are relative to. */
  readonly directory: string
  /** The name of the source in the archive, or `.`. */
  readonly base: string
  readonly to: string
  /** The name of the copy, if it is created inside `to`. */
  readonly name: string
}

const OUTSIDE = 'outside the destination'

/** The extraction of one archive. */
export class Extraction {
  readonly skipped: SkippedEntry[] = []
  hasCopied = false
  /** The link's target, if the copied path is itself a symbolic link. */
  sourceLink: string | undefined
  readonly #paths: Paths
  readonly #signal: AbortSignal | undefined
  /** The local paths of the extracted files, by their name below the source. Hard links may refer only to these. */
  readonly #files = new Map<string, string>()
  readonly #names: CopiedNames

  constructor(paths: Paths, signal: AbortSignal | undefined) {
    this.#paths = paths
    this.#signal = signal
    this.#names = new CopiedNames(endsWithSeparator(paths.to) ? join(paths.to, paths.name) : paths.to)
  }

  async add(entry: ArchiveEntry): Promise<void> {
    const reason = await this.#extract(entry)
    if (reason) this.skipped.push({ path: posix.join(this.#paths.directory, entry.header.name), reason })
    else this.hasCopied = true
  }

  /** Returns the reason if the entry is skipped. */
  async #extract({ header, body }: ArchiveEntry): Promise<string | undefined> {
    const { type, linkname = '', mode = 0o644 } = header
    const segments = this.#segmentsOf(header.name)
    // If the source is a single file (stored under the key ''), reject any further entry.
    if (!segments || this.#files.has('')) return OUTSIDE
    if (segments.some(isUnusableName)) return 'a name that this system cannot store'
    if (type === 'symlink') {
      if (segments.length === 0) this.sourceLink = linkname
      return 'a symbolic link'
    }
    if (type !== 'file' && type !== 'directory' && type !== 'link') return 'a pipe or device'
    // A file named `.` would replace the destination itself.
    if (type !== 'directory' && segments.length === 0 && this.#paths.base === '.') return OUTSIDE
    const original = type === 'link' ? this.#fileNamed(linkname) : undefined
    if (type === 'link' && !original) return 'a hard link to a file that was not copied'
    if (await this.#names.collides(segments, type === 'directory')) {
      return 'a name that this system cannot distinguish from an earlier one'
    }

    const path = await (type === 'directory' ? this.#createDirectory(segments, mode) : this.#prepareFile(segments))
    if (!path) return 'behind a local symbolic link'
    this.#names.add(segments)
    if (type === 'directory') return undefined
    const existing = await ifExists(lstat(path))
    const keptMode = existing?.isFile() ? modeOfReplacement(existing.mode, mode) : undefined
    await replaceFile(path, async (temporary) => {
      const options = { flag: 'wx', mode: keptMode ?? mode & 0o777, signal: this.#signal }
      await writeFile(temporary, original ? contentOf(original) : body, options)
      // When replacing a file, set the mode explicitly so that the umask does not reduce it.
      if (keptMode !== undefined) await chmod(temporary, keptMode)
      this.#signal?.throwIfAborted()
    })
    this.#files.set(segments.join('/'), path)
    return undefined
  }

  /** Splits an entry's path relative to the copied source. Returns `undefined` if the entry is outside that source. */
  #segmentsOf(name: string): string[] | undefined {
    const segments = name.split('/').filter((segment) => segment !== '' && segment !== '.')
    if (name.startsWith('/') || segments.includes('..')) return undefined
    const { base } = this.#paths
    return base === '.' || segments.shift() === base ? segments : undefined
  }

  #fileNamed(name: string): string | undefined {
    const segments = this.#segmentsOf(name)
    return segments && this.#files.get(segments.join('/'))
  }

  /** Creates a directory and returns its path, or `undefined` if the path crosses a symbolic link below `to`. */
  async #createDirectory(segments: readonly string[], mode = 0o777): Promise<string | undefined> {
    const { to, name } = this.#paths
    const below = endsWithSeparator(to) && name !== '.' ? [name, ...segments] : segments
    const modeAt = (depth: number): number => (depth === below.length ? (mode & 0o777) | 0o700 : 0o777)
    await mkdir(dirname(to), { recursive: true })
    await mkdir(to, { recursive: true, mode: modeAt(0) })
    let path = to
    for (const [index, segment] of below.entries()) {
      path = join(path, segment)
      const existing = await ifExists(lstat(path))
      if (existing?.isSymbolicLink()) return undefined
      if (!existing?.isDirectory()) await mkdir(path, { recursive: true, mode: modeAt(index + 1) })
    }
    return path
  }

  /** Creates a file's parents, and returns its local path. */
  async #prepareFile(segments: readonly string[]): Promise<string | undefined> {
    if (segments.length === 0) return this.#prepareOnlyFile()
    const parent = await this.#createDirectory(segments.slice(0, -1))
    return parent && join(parent, segments.at(-1)!)
  }

  async #prepareOnlyFile(): Promise<string> {
    const { to, name } = this.#paths
    const existing = await ifExists(stat(to))
    if (existing?.isFile()) return realpath(to)
    // Refuse a special file such as /dev/null, because renaming the temporary file onto it would replace it.
    if (existing && !existing.isDirectory()) {
      throw codedError('ERR_COPY_FAILED', `copyFromPod: ${to} is neither a file nor a directory; copy to another path`)
    }
    const path = existing || endsWithSeparator(to) ? join(to, name) : to
    await mkdir(dirname(path), { recursive: true })
    return path
  }
}

/**
 * Returns the mode for an overwritten file, based on its existing mode. An executable source adds execute permission.
 * If the source gives no access to the group or to others, their access is removed.
 */
function modeOfReplacement(existing: number, source: number): number {
  const allowed = 0o700 | (source & 0o070 ? 0o070 : 0) | (source & 0o007 ? 0o007 : 0)
  const executableByReaders = source & ((existing & 0o444) >> 2)
  return (existing | executableByReaders) & allowed
}

/** Writes a temporary file and renames it. This leaves no partial file, and replaces a link instead of following it. */
async function replaceFile(path: string, write: (temporary: string) => Promise<void>): Promise<void> {
  const temporary = join(dirname(path), `.freshread-${randomUUID()}`)
  try {
    await write(temporary)
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  }
}

/** Streams a file, opening it on the first read. It is used instead of `copyFile`, which cannot be aborted. */
async function* contentOf(path: string): AsyncGenerator<Uint8Array> {
  yield* createReadStream(path) as AsyncIterable<Buffer>
}

function endsWithSeparator(path: string): boolean {
  return path.endsWith('/') || path.endsWith(sep)
}
