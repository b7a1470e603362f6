// SLOW_MARK in a title moves a test or a group of a quick file to the slow tier. A vitest tag could not do this,
// because a filter on tags applies to every project of a run.
import fs from 'node:fs'
import { join } from 'node:path'

export const SLOW_MARK = '[slow]'
/** The project that runs the marked tests. */
export const SLOW_CASES = 'slow-cases'

/** Returns the files that match the patterns and have a marked test, so that the slow tier imports no other quick file. */
export function filesWithSlowCases(root: string, patterns: readonly string[]): string[] {
  return fs
    .globSync(patterns, { cwd: root })
    .filter((file) => fs.readFileSync(join(root, file), 'utf8').includes(SLOW_MARK))
}
