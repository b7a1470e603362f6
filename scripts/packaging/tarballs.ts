import { hash } from 'node:crypto'
import { cpSync, existsSync, globSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { runCommand } from '../run-command.ts'
import { packageDirectory, PUBLIC_PACKAGES, readManifest } from './workspace.ts'

/** Packs the built packages into a directory. Returns the absolute path of each tarball by package name. */
export function packTarballs(destination: string): Record<string, string> {
  const tarballs: Record<string, string> = {}
  for (const name of PUBLIC_PACKAGES) {
    const directory = packageDirectory(name)
    // Omit the version from the name, so that each build overwrites the last and `*.tgz` never matches an old one.
    const file = resolve(destination, `freshread-${name}.tgz`)
    packOnce(directory, file)
    tarballs[readManifest(directory).name] = file
  }
  return tarballs
}

/**
 * Packs a package, unless an earlier task of the same run has packed the same build. `.ci/run` and each set of tasks
 * name an empty folder in FRESHREAD_PACK_CACHE, and delete it when they end.
 */
export function packOnce(directory: string, file: string): void {
  const cache = process.env['FRESHREAD_PACK_CACHE']
  const cached = cache && join(cache, buildId(directory))
  if (cached && existsSync(cached)) return cpSync(cached, file)
  runCommand('pnpm', ['pack', '--out', file], { cwd: directory, env: { ...process.env, FRESHREAD_TARBALLS: '1' } })
  if (cached) cpSync(file, cached)
}

/** Includes the directory, because the checkout in which a check builds an earlier release inherits the variable. */
function buildId(directory: string): string {
  const files = globSync(['package.json', 'dist/**'], { cwd: directory }).sort()
  return hash(
    'sha256',
    JSON.stringify([directory, files.map((file) => [file, statSync(join(directory, file)).mtimeMs])]),
  )
}
