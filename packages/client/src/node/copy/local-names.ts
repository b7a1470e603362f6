// A container's file names may be invalid on the local file system, or several of them may refer to one local file.
import { lstat } from 'node:fs/promises'
import { join } from 'node:path'

/** Matches names that Windows treats specially: with a reserved character, a trailing dot or space, or a device name. */
// oxlint-disable-next-line no-control-regex -- Windows reserves the control characters.
const UNSAFE_ON_WINDOWS = /[\\:*?"<>|\x01-\x1f]|[. ]$|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i

/** Whether a name is unsafe to store. Invalid UTF-8 is decoded as U+FFFD, so different names could collide. */
export function isUnusableName(name: string): boolean {
  return /[\0\ufffd]/.test(name) || (process.platform === 'win32' && UNSAFE_ON_WINDOWS.test(name))
}

/**
 * Detects entries that collide because the file system ignores case or Unicode normalization. That depends on the volume
 * rather than the platform, so similar names collide only if they have the same inode.
 */
export class CopiedNames {
  readonly #root: string
  readonly #pathsByFoldedPath = new Map<string, string>()

  constructor(root: string) {
    this.#root = root
  }

  add(segments: readonly string[]): void {
    const path = join(this.#root, ...segments)
    this.#pathsByFoldedPath.set(fold(path), path)
  }

  /** Whether an entry or one of its parents would replace an earlier entry. Two directories merge, which loses nothing. */
  async collides(segments: readonly string[], isDirectory: boolean): Promise<boolean> {
    let path = this.#root
    for (const [index, segment] of segments.entries()) {
      // The extraction skips an entry behind a link, so descend only into a directory.
      if (index > 0 && !(await ifExists(lstat(path)))?.isDirectory()) return false
      path = join(path, segment)
      const earlierPath = this.#pathsByFoldedPath.get(fold(path))
      if (earlierPath === undefined || earlierPath === path) continue
      const earlier = await ifExists(lstat(earlierPath, { bigint: true }))
      const needsDirectory = isDirectory || index < segments.length - 1
      if (!earlier || (earlier.isDirectory() && needsDirectory)) continue
      if ((await ifExists(lstat(path, { bigint: true })))?.ino === earlier.ino) return true
    }
    return false
  }
}

function fold(path: string): string {
  return path.normalize().toLowerCase().toUpperCase()
}

export function ifExists<T>(stats: Promise<T>): Promise<T | undefined> {
  return stats.catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error
    return undefined
  })
}
