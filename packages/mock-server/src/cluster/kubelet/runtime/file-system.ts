import type { ContainerFileSystem } from '../container-api.ts'
import { toBytes, toText } from './bytes.ts'
import { SystemError } from './system-error.ts'
import { DIRECTORY, normalizePath, splitPath, type FileEntry, type Volume } from './volume.ts'

/** Mounts the `subPath` of a volume at `path`. Both paths are normalized. */
export interface Mount {
  readonly path: string
  readonly volume: Volume
  readonly subPath: string
  readonly readOnly: boolean
  /**
   * The group that owns the files of a ConfigMap, Secret, downward API or projected volume. For other mounts this is
   * `undefined`, because file ownership is not simulated there.
   */
  readonly groupId?: number | undefined
  /**
   * Returns true if the real image is assumed to contain the missing directory `path`. The directory is then created
   * when a process enters it or writes to it.
   */
  readonly assumesDirectory?: ((path: string) => boolean) | undefined
}

const MAX_SYMLINKS = 40
const MAX_PATH_LENGTH = 4096

/** A process's view of its container's mounts. All files are in memory, and the host's files are not accessible. */
export class FileSystem implements ContainerFileSystem {
  readonly cwd: string
  readonly #mounts: readonly Mount[]

  /** @param mounts sorted by path length, so that the root comes first and nested mounts follow their parents */
  constructor(mounts: readonly Mount[], cwd: string) {
    this.#mounts = mounts
    this.cwd = cwd
  }

  /** Returns a view of the same files with another working directory. */
  at(directory: string): FileSystem {
    this.#createIfAssumed(this.#resolve(directory))
    return new FileSystem(this.#mounts, this.#directory(directory) || '/')
  }

  stat(path: string): FileEntry | undefined {
    return path === '' ? undefined : this.#entry(this.#resolve(path))
  }

  /** Like `stat`, but does not follow a symbolic link in the last path segment. */
  lstat(path: string): FileEntry | undefined {
    return path === '' ? undefined : this.#entry(this.#resolveParent(path))
  }

  realPath(path: string): string {
    return this.#resolve(path)
  }

  exists(path: string): boolean {
    return this.stat(path) !== undefined
  }

  /** Returns the {@link Mount.groupId} of the mount that contains `path`. */
  groupOf(path: string): number | undefined {
    return this.#locate(this.#resolve(path))[0].groupId
  }

  readFile(path: string): Uint8Array {
    const entry = this.stat(path)
    if (entry?.type !== 'file') throw new SystemError(entry ? 'EISDIR' : 'ENOENT', path)
    return entry.data.slice()
  }

  readText(path: string): string {
    return toText(this.readFile(path))
  }

  writeFile(path: string, data: string | Uint8Array): void {
    this.#set(this.#resolve(path), { mode: 0o644, ...this.stat(path), type: 'file', data: toBytes(data) }, path)
  }

  appendFile(path: string, data: string | Uint8Array): void {
    const entry = this.stat(path)
    if (entry?.type !== 'file') return this.writeFile(path, data)
    this.#set(this.#resolve(path), { ...entry, data: append(entry.data, toBytes(data)) }, path)
  }

  /** Creates or replaces an entry of any type. */
  put(path: string, entry: FileEntry): void {
    if (entry.type === 'directory' && this.stat(path)?.type === 'directory') return
    this.#set(this.#resolveParent(path), entry.type === 'file' ? { ...entry, data: entry.data.slice() } : entry, path)
  }

  /** Copies the contents and the mode, following symbolic links. */
  copyFile(source: string, target: string): void {
    const data = this.readFile(source)
    this.#set(this.#resolve(target), { ...this.stat(source)!, type: 'file', data }, target)
  }

  chmod(path: string, mode: number): void {
    const entry = this.stat(path)
    if (!entry) throw new SystemError('ENOENT', path)
    this.#set(this.#resolve(path), { ...entry, mode, ...(entry.type === 'file' && { isModeUnknown: false }) }, path)
  }

  readdir(path: string): string[] {
    const directory = this.#directory(path)
    const [{ volume }, inner] = this.#locate(directory)
    const mountPoints = this.#mountsBelow(directory).map((mount) => mount.path.slice(directory.length).split('/')[1]!)
    return [...new Set([...volume.childNames(inner), ...mountPoints])].sort()
  }

  mkdir(path: string): void {
    let directory = ''
    for (const name of this.#resolve(path).split('/').slice(1)) {
      directory += `/${name}`
      if (this.#entry(directory)?.type !== 'directory') this.#set(directory, DIRECTORY, path)
    }
  }

  remove(path: string): void {
    if (!this.lstat(path)) throw new SystemError('ENOENT', path)
    const resolved = this.#resolveParent(path)
    const [mount, inner] = this.#locate(resolved)
    if (mount.readOnly) throw new SystemError('EROFS', path)
    if (mount.path === resolved || this.#mountsBelow(resolved).length > 0) throw new SystemError('EBUSY', path)
    mount.volume.delete(inner)
  }

  /** Lists `path` and everything below it, parents first. Symbolic links are not followed. */
  walk(path: string): [path: string, entry: FileEntry][] {
    const entry = this.lstat(path)
    if (!entry) throw new SystemError('ENOENT', path)
    const children = entry.type === 'directory' ? this.readdir(path) : []
    return [[path, entry], ...children.flatMap((name) => this.walk(`${path.replace(/\/$/, '')}/${name}`))]
  }

  #set(resolved: string, entry: FileEntry, path: string): void {
    if (resolved === '/dev/null') return
    const [directory] = splitPath(resolved)
    this.#createIfAssumed(directory)
    const parent = this.#entry(directory)
    if (parent?.type !== 'directory') throw new SystemError(parent ? 'ENOTDIR' : 'ENOENT', path)
    const existing = this.#entry(resolved)
    if (existing && (existing.type === 'directory') !== (entry.type === 'directory')) {
      throw new SystemError(existing.type === 'directory' ? 'EISDIR' : 'EEXIST', path)
    }
    const [{ volume, readOnly }, inner] = this.#locate(resolved)
    if (readOnly) throw new SystemError('EROFS', path)
    volume.set(inner, entry)
  }

  /**
   * Creates a missing directory if the real image is assumed to contain it. This works even on a read-only mount,
   * because the directory would already exist in a real container.
   */
  #createIfAssumed(directory: string): void {
    const [{ volume, assumesDirectory }, inner] = this.#locate(directory)
    if (this.#entry(directory) || !assumesDirectory?.(directory)) return
    const [parent] = splitPath(directory)
    this.#createIfAssumed(parent)
    if (this.#entry(parent)?.type === 'directory') volume.set(inner, DIRECTORY)
  }

  #directory(path: string): string {
    const entry = this.stat(path)
    if (entry?.type !== 'directory') throw new SystemError(entry ? 'ENOTDIR' : 'ENOENT', path)
    return this.#resolve(path)
  }

  #entry(resolved: string): FileEntry | undefined {
    const [{ volume }, inner] = this.#locate(resolved)
    return volume.get(inner) ?? (this.#mountsBelow(resolved).length > 0 ? DIRECTORY : undefined)
  }

  #locate(resolved: string): [mount: Mount, inner: string] {
    const mount = this.#mounts.findLast(({ path }) => resolved === path || resolved.startsWith(`${path}/`))!
    return [mount, mount.subPath + resolved.slice(mount.path.length)]
  }

  #mountsBelow(directory: string): Mount[] {
    return this.#mounts.filter(({ path }) => path.startsWith(`${directory}/`))
  }

  #resolveParent(path: string): string {
    const [parent, name] = splitPath(absolutePath(this.cwd, path))
    return name === '' ? '' : `${this.#resolve(parent || '/')}/${name}`
  }

  /** The normalized path with all symbolic links followed. */
  #resolve(path: string, links = 0): string {
    if (links > MAX_SYMLINKS) throw new SystemError('ELOOP', path)
    const absolute = absolutePath(this.cwd, path)
    let parent = ''
    for (const name of absolute.split('/').slice(1)) {
      const current = `${parent}/${name}`
      const entry = this.#entry(current)
      if (entry?.type === 'symlink') {
        return this.#resolve(`${absolutePath(parent, entry.target)}/${absolute.slice(current.length)}`, links + 1)
      }
      parent = current
    }
    return absolute
  }
}

function absolutePath(cwd: string, path: string): string {
  const absolute = normalizePath(path.startsWith('/') ? path : `${cwd}/${path}`)
  if (absolute.length > MAX_PATH_LENGTH) throw new SystemError('ENAMETOOLONG', path)
  return absolute
}

/**
 * Returns `data` followed by `added`. The underlying buffer grows by doubling, so that many small appends take linear
 * time.
 */
function append(data: Uint8Array, added: Uint8Array): Uint8Array {
  const length = data.length + added.length
  const hasRoom = length <= data.buffer.byteLength
  const result = new Uint8Array(hasRoom ? data.buffer : new ArrayBuffer(2 * length), 0, length)
  if (!hasRoom) result.set(data)
  result.set(added, data.length)
  return result
}
