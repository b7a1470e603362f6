import { SystemError } from './system-error.ts'

export type FileEntry =
  | {
      readonly type: 'file'
      readonly mode: number
      readonly data: Uint8Array
      /**
       * True for an image's `files`, which declare no mode. Such a file can be run as a script without the usual
       * checks, such as for execute permission.
       */
      readonly isModeUnknown?: boolean
      /** The user that owns a file of a ConfigMap, Secret, downward API or projected volume. */
      readonly ownerId?: number
    }
  | { readonly type: 'directory'; readonly mode: number }
  | { readonly type: 'symlink'; readonly mode: number; readonly target: string }

export const DIRECTORY: FileEntry = { type: 'directory', mode: 0o755 }
export const MAX_VOLUME_BYTES: number = 256 * 2 ** 20
/** The overhead that each entry adds to a volume's size, so that the number of empty files is limited too. */
const ENTRY_BYTES = 1024

/** A bounded tree of files in memory. Paths are normalized, such as `/a/b`, and the root is `''`. */
export class Volume {
  readonly #entries = new Map<string, FileEntry>()
  readonly #children = new Map<string, Set<string>>()
  #usedBytes = 0

  get(path: string): FileEntry | undefined {
    return path === '' ? DIRECTORY : this.#entries.get(path)
  }

  childNames(path: string): string[] {
    return [...(this.#children.get(path) ?? [])]
  }

  /** Stores an entry, and creates any missing parent directories. */
  set(path: string, entry: FileEntry): void {
    if (path === '') return
    const growth = sizeOf(entry) - sizeOf(this.#entries.get(path))
    if (this.#usedBytes + growth > MAX_VOLUME_BYTES) throw new SystemError('ENOSPC', path)
    const [parent, name] = splitPath(path)
    if (!this.get(parent)) this.set(parent, DIRECTORY)
    this.#usedBytes += growth
    this.#entries.set(path, entry)
    this.#children.getOrInsertComputed(parent, () => new Set<string>()).add(name)
  }

  /** Deletes an entry and everything below it. */
  delete(path: string): void {
    for (const child of this.childNames(path)) this.delete(`${path}/${child}`)
    const [parent, name] = splitPath(path)
    this.#usedBytes -= sizeOf(this.#entries.get(path))
    this.#entries.delete(path)
    this.#children.delete(path)
    this.#children.get(parent)?.delete(name)
  }

  clone(): Volume {
    const copy = new Volume()
    for (const [path, entry] of this.#entries) copy.set(path, entry)
    return copy
  }
}

/** Resolves `.` and `..` without going above the root. The result has the form that {@link Volume} uses. */
export function normalizePath(path: string): string {
  const segments: string[] = []
  for (const segment of path.split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '' && segment !== '.') segments.push(`/${segment}`)
  }
  return segments.join('')
}

export function splitPath(path: string): [parent: string, name: string] {
  const slash = path.lastIndexOf('/')
  return [path.slice(0, Math.max(0, slash)), path.slice(slash + 1)]
}

function sizeOf(entry: FileEntry | undefined): number {
  if (!entry) return 0
  return ENTRY_BYTES + (entry.type === 'file' ? entry.data.length : 0)
}
