import { join, relative, sep } from 'node:path'

const root = join(import.meta.dirname, '..')

/** Links have forward slashes on Windows too. So do TypeDoc's file names and patterns, where a backslash is an escape. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, '/')
}

/** Returns a file's path in the repository, with forward slashes. */
export function repositoryPath(file: string): string {
  return withSlashes(relative(root, file))
}
