import { createHash } from 'node:crypto'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isTest } from '../check/import-rules.ts'

/** A short hash of the paths and contents of a directory's source files. It is the same on every platform. */
export function sourceHash(directory: string): string {
  const files = globSync('**/*.ts', { cwd: directory }).map((file) => file.replaceAll('\\', '/'))
  const sources = files
    .filter((file) => !isTest(file))
    .sort()
    .map((file) => [file, readFileSync(join(directory, file), 'utf8').replaceAll('\r\n', '\n')])
  return createHash('sha256').update(JSON.stringify(sources)).digest('hex').slice(0, 12)
}
