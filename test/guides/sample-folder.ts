import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { onTestFinished } from 'vitest'
import { ROOT } from '../../scripts/packaging/workspace.ts'

/** Returns a folder for the current test. It is in examples/, because only that can import the packages by name. */
export function sampleFolder(): string {
  const folder = mkdtempSync(join(ROOT, 'examples', '.readme-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** Runs code from the manual as a module, and returns its exports. */
export function importSample<T>(code: string): Promise<T> {
  const file = join(sampleFolder(), 'sample.ts')
  writeFileSync(file, code)
  return import(pathToFileURL(file).href) as Promise<T>
}
