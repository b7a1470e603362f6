// Applies the changelog's upgrade steps to the files of a release, as its users would.
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

export interface UpgradeStep {
  /** A quotation from the changelog's newest entry that tells users to make this edit. */
  readonly says: string
  /** Glob patterns of the files to edit. */
  readonly files: readonly string[]
  readonly find: string | RegExp
  readonly replace: string
}

/**
 * Edits the project's files, and returns the paths of those that have changed.
 *
 * @throws Error if the changelog's newest entry lacks a step, or if a step changes nothing
 */
export function upgrade(project: string, steps: readonly UpgradeStep[], changelog: string): string[] {
  const entry = singleSpaced(changelog.split(/^## /m)[1] ?? '')
  const changed = steps.flatMap((step) => {
    if (!entry.includes(singleSpaced(step.says))) {
      throw new Error(`The changelog's newest entry lacks the step "${step.says}". Add it, or undo the break`)
    }
    const files = globSync(step.files, { cwd: project }).filter((file) => edit(join(project, file), step))
    if (files.length === 0) throw new Error(`No sample needs the step "${step.says}" (${step.find}). Remove it`)
    return files
  })
  return [...new Set(changed)].sort()
}

function edit(file: string, { find, replace }: UpgradeStep): boolean {
  const before = readFileSync(file, 'utf8')
  const after = before.replaceAll(find, replace)
  writeFileSync(file, after)
  return after !== before
}

function singleSpaced(text: string): string {
  return text.replaceAll(/\s+/g, ' ')
}
