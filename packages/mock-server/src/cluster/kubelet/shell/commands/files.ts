import type { FileSystem } from '../../runtime/file-system.ts'
import type { Process } from '../../runtime/process.ts'
import { SystemError } from '../../runtime/system-error.ts'
import { DIRECTORY, splitPath, type FileEntry } from '../../runtime/volume.ts'
import {
  UnsupportedError,
  forEachPath,
  ignoreUnlessStrict,
  parseOptions,
  writeLines,
  type Commands,
} from '../command.ts'

const MODE_BITS: Readonly<Record<string, number>> = {
  u: 0o700,
  g: 0o070,
  o: 0o007,
  a: 0o777,
  r: 0o444,
  w: 0o222,
  x: 0o111,
}

export const fileCommands: Commands = {
  ls(process, args) {
    const { fs, stdout } = process
    const { options, operands } = parseOptions(args, '1aAdhl')
    const format = (name: string, entry: FileEntry): string => (options.has('l') ? longFormat(name, entry) : name)
    return forEachPath(process, operands.length > 0 ? operands : ['.'], (path) => {
      const entry = requireEntry(fs, path)
      if (entry.type !== 'directory' || options.has('d')) return writeLines(stdout, [format(path, entry)])
      if (operands.length > 1) stdout.write(`${path === operands[0] ? '' : '\n'}${path}:\n`)
      const names = ['.', '..', ...fs.readdir(path)].slice(options.has('a') ? 0 : 2)
      const shown = names.filter((name) => options.has('a') || options.has('A') || !name.startsWith('.'))
      writeLines(
        stdout,
        shown.map((name) => format(name, fs.lstat(`${path}/${name}`)!)),
      )
    })
  },
  mkdir(process, args) {
    const { options, operands } = parseOptions(args, 'pvm:', { parents: 'p' })
    return forEachPath(process, operands, (path) => {
      if (options.has('p')) return process.fs.mkdir(path)
      if (process.fs.lstat(path)) throw new SystemError('EEXIST', path)
      process.fs.put(path, DIRECTORY)
    })
  },
  rm(process, args) {
    const { options, operands } = parseOptions(args, 'frRv')
    return forEachPath(process, operands, (path) => {
      const entry = process.fs.lstat(path)
      if (entry?.type === 'directory' && !options.has('r') && !options.has('R')) throw new SystemError('EISDIR', path)
      if (entry || !options.has('f')) process.fs.remove(path)
    })
  },
  rmdir: (process, args) =>
    forEachPath(process, parseOptions(args, '').operands, (path) => {
      if (process.fs.readdir(path).length > 0) throw new SystemError('ENOTEMPTY', path)
      process.fs.remove(path)
    }),
  touch: (process, args) =>
    forEachPath(process, parseOptions(args, '').operands, (path) => {
      if (process.fs.stat(path)?.type !== 'directory') process.fs.appendFile(path, '')
    }),
  cp(process, args) {
    const { fs } = process
    const { options, operands } = parseOptions(args, 'afLprRv')
    const isRecursive = ['a', 'r', 'R'].some((letter) => options.has(letter))
    return forEachTransfer(process, operands, (source, target) => {
      if (isRecursive) return copyTree(fs, source, target)
      fs.copyFile(source, target)
    })
  },
  mv: (process, args) =>
    forEachTransfer(process, parseOptions(args, 'fv').operands, (source, target) => {
      const { fs } = process
      if (`${fs.realPath(target)}/`.startsWith(`${fs.realPath(source)}/`))
        throw new Error(`cannot move ${source} to itself`)
      copyTree(fs, source, target)
      fs.remove(source)
    }),
  ln(process, args) {
    const { options, operands } = parseOptions(args, 'sf')
    if (!options.has('s')) throw new UnsupportedError('a hard link')
    return forEachTransfer(process, operands, (target, link) => {
      if (process.fs.lstat(link) && !options.has('f')) throw new SystemError('EEXIST', link)
      process.fs.put(link, { type: 'symlink', mode: 0o777, target })
    })
  },
  chmod(process, args) {
    const { fs } = process
    const [change = '', ...paths] = args.filter((arg) => arg !== '-R')
    return forEachPath(process, paths, (root) => {
      const entries = args.includes('-R') ? fs.walk(root) : [[root, requireEntry(fs, root)] as const]
      for (const [path, { mode }] of entries) fs.chmod(path, changeMode(mode, change))
    })
  },
  stat(process, args) {
    const { options, operands } = parseOptions(args, 'Lc:', { format: 'c' })
    return forEachPath(process, operands, (path) => {
      const entry = requireEntry(process.fs, path)
      const fields: Record<string, string> = { '%n': path, '%s': String(sizeOf(entry)), '%a': entry.mode.toString(8) }
      const text = (options.get('c') ?? '  File: %n\n  Size: %s').replaceAll(/%./g, (field) => {
        if (!fields[field]) ignoreUnlessStrict(process, `format ${field}`)
        return fields[field] ?? '?'
      })
      process.stdout.write(`${text}\n`)
    })
  },
  // File ownership is not simulated, so `chown` only checks that the files exist.
  chown: (process, args) =>
    forEachPath(process, parseOptions(args, 'Rhv').operands.slice(1), (path) => requireEntry(process.fs, path)),
}

function requireEntry(fs: FileSystem, path: string): FileEntry {
  const entry = fs.stat(path)
  if (!entry) throw new SystemError('ENOENT', path)
  return entry
}

/** Calls `transfer` for each source. The last operand is the target file, or the directory that receives all sources. */
function forEachTransfer(
  process: Process,
  operands: readonly string[],
  transfer: (source: string, target: string) => void,
): Promise<number> {
  const target = operands.at(-1) ?? ''
  const isDirectory = process.fs.stat(target)?.type === 'directory'
  if (!isDirectory && operands.length > 2) throw new SystemError('ENOTDIR', target)
  return forEachPath(process, operands.slice(0, -1), (source) =>
    transfer(source, isDirectory ? `${target}/${splitPath(source.replace(/\/$/, ''))[1]}` : target),
  )
}

function copyTree(fs: FileSystem, source: string, target: string): void {
  for (const [path, entry] of fs.walk(source)) fs.put(`${target}/${path.slice(source.length)}`, entry)
}

function changeMode(mode: number, change: string): number {
  if (/^[0-7]{1,4}$/.test(change)) return parseInt(change, 8)
  const [, users, operator, permissions] = /^([ugoa]*)([-+])([rwx]+)$/.exec(change) ?? []
  if (!permissions) throw new UnsupportedError(`mode ${change}`)
  const bitsOf = (letters: string): number => [...letters].reduce((bits, letter) => bits | MODE_BITS[letter]!, 0)
  const changed = bitsOf(users || 'a') & bitsOf(permissions)
  return operator === '+' ? mode | changed : mode & ~changed
}

function sizeOf(entry: FileEntry): number {
  return entry.type === 'file' ? entry.data.length : 0
}

function longFormat(name: string, entry: FileEntry): string {
  const type = { file: '-', directory: 'd', symlink: 'l' }[entry.type]
  const permissions = [...'rwxrwxrwx'].map((letter, index) => (entry.mode & (0o400 >> index) ? letter : '-')).join('')
  const size = String(sizeOf(entry)).padStart(9)
  return `${type}${permissions} 1 root root ${size} Jan  1  1970 ${name}${entry.type === 'symlink' ? ` -> ${entry.target}` : ''}`
}
