// The command line that the recorders share: RELEASE BUILT_CHECKOUT, and any further arguments.
import { mkdirSync, writeFileSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { releaseFile } from '../releases.ts'

const [release = '', checkout = '', ...rest] = process.argv.slice(2)
if (!checkout) throw new Error(`Usage: node ${relative('.', process.argv[1]!)} RELEASE BUILT_CHECKOUT`)

export const furtherArguments: readonly string[] = rest

/** Imports an entry point of the release's own build. */
export function importReleased<Module>(name: 'client' | 'mock-server', entry = 'index'): Promise<Module> {
  return import(pathToFileURL(resolve(checkout, 'packages', name, `dist/${entry}.mjs`)).href) as Promise<Module>
}

/** Writes a file of the release, with one line of JSON for each record. */
export function writeRecords(name: string, records: readonly unknown[]): void {
  mkdirSync(releaseFile(release, '.'), { recursive: true })
  writeFileSync(releaseFile(release, name), records.map((record) => `${JSON.stringify(record)}\n`).join(''))
}
