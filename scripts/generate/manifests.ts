// Usage: pnpm generate manifests, or pnpm check manifests to fail instead of writing
// Derives each package's `publishConfig`, and the root package's exports and dependencies, from
// packages/*/package.json.
import { writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { readOptions } from '../options.ts'
import { assertInstallable, publishConfig, rootFields } from '../packaging/manifests.ts'
import { packageDirectory, PUBLIC_PACKAGES, readManifest, ROOT } from '../packaging/workspace.ts'

const { check } = readOptions({ options: { check: { type: 'boolean', default: false } } }).values

function update(directory: string, fields: object): void {
  const current = readManifest(directory)
  const expected = { ...current, ...fields }
  if (isDeepStrictEqual(current, expected)) return
  const file = join(directory, 'package.json')
  if (check) {
    console.error(`${relative(ROOT, file)} is out of date: run pnpm generate manifests`)
    process.exitCode = 1
  } else {
    writeFileSync(file, `${JSON.stringify(expected, undefined, 2)}\n`)
  }
}

const directories = PUBLIC_PACKAGES.map(packageDirectory)
for (const directory of directories) {
  const manifest = readManifest(directory)
  assertInstallable(manifest)
  update(directory, { publishConfig: publishConfig(manifest) })
}
update(ROOT, rootFields(directories.map(readManifest)))
