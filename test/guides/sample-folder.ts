import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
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

/** Returns the only code block of a page that contains `text`. */
export function sampleWith(page: string, text: string): string {
  const blocks = readFileSync(join(ROOT, page), 'utf8').matchAll(/^```\S*\n(.*?)^```$/gms)
  const found = [...blocks].map(([, code]) => code!).filter((code) => code.includes(text))
  if (found.length !== 1) throw new Error(`Expected one sample with "${text}" in ${page}, found ${found.length}`)
  return found[0]!
}

/** Runs code from the manual as a module, and returns its exports. Stub a global for each name that it declares. */
export function importSample<T>(code: string, extension = 'ts'): Promise<T> {
  const file = join(sampleFolder(), `sample.${extension}`)
  writeFileSync(file, code)
  return import(pathToFileURL(file).href) as Promise<T>
}
