import { RE2JS } from 're2js'
import { compileRegexp } from '../../../lib/go/regexp.ts'
import type { FileSystem } from '../runtime/file-system.ts'
import { UnsupportedError } from './command.ts'

/**
 * Compiles a regular expression with RE2, which matches in linear time, so no pattern in a manifest can block the
 * server.
 */
export function compile(source: string): RE2JS {
  const result = compileRegexp(source)
  if ('error' in result) throw new Error(result.error)
  return result.pattern
}

/** Converts a POSIX basic regular expression, in which `(){}|+?` are operators only after a backslash, to RE2 syntax. */
export function fromBasicRegexp(source: string): string {
  return source.replaceAll(
    /\\([(){}|+?])|\\.|([(){}|+?])/gs,
    (match: string, operator?: string, literal?: string) => operator ?? (literal ? `\\${literal}` : match),
  )
}

export function escapeGlob(text: string): string {
  return text.replaceAll(/[-*?[(\\]/g, '\\$&')
}

/** @param star the regular expression for `*`; pass `.*?` for the shortest match */
export function globToRegexp(glob: string, star = '.*'): string {
  if (/\[[^\]]{0,99}\[[=.]/.test(glob)) throw new UnsupportedError('a collating element')
  const source = glob.replaceAll(
    /\\(.)|\[([!^]?(?:\]|(?!\]))(?:\[:\w+:\]|\\.|\[(?=\])|[^[\]\\])*)\]|./gsu,
    (match: string, escaped?: string, set?: string) => {
      if (set) return `[${set.replace(/^!/, '^')}]`
      if (match === '*') return star
      return match === '?' ? '.' : RE2JS.quote(escaped ?? match)
    },
  )
  return `(?s:${source})`
}

export function matchesGlob(glob: string, text: string): boolean {
  return compile(globToRegexp(glob)).matches(text)
}

/** Returns the existing paths that match the glob, sorted by name. */
export function expandGlob(fs: FileSystem, glob: string): string[] {
  let prefixes = ['']
  for (const segment of glob.split('/')) {
    const namesIn = (directory: string): string[] => {
      if (!/[*?[\\]/.test(segment)) return [segment]
      if (fs.stat(directory)?.type !== 'directory') return []
      return fs
        .readdir(directory)
        .filter((name) => (segment[0] === '.' || name[0] !== '.') && matchesGlob(segment, name))
    }
    prefixes = prefixes.flatMap((prefix) => namesIn(prefix || '.').map((name) => `${prefix}${name}/`))
    checkWordCount(prefixes.length)
  }
  return prefixes.map((prefix) => prefix.slice(0, -1)).filter((path) => fs.lstat(path))
}

const MAX_WORDS = 100_000

export function checkWordCount(count: number): void {
  if (count > MAX_WORDS) throw new Error('argument list too long')
}
