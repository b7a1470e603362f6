import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { packageDirectory, PUBLIC_PACKAGES } from './workspace.ts'

/** The `@` of a specifier such as `@freshread/core`, which the root package exports as `freshread/core`. */
const SCOPE_MARK = /(?<=\b(?:from |import |import\(|require\(|resolve\(|declare module )["'])@(?=freshread\/)/g

/** Replaces a directory with the root package's dist/, which contains the built packages. */
export function writeRootDist(dist: string): void {
  rmSync(dist, { recursive: true, force: true })
  for (const name of PUBLIC_PACKAGES)
    cpSync(join(packageDirectory(name), 'dist'), join(dist, name), { recursive: true })
  // The server reads its dashboard from dist/page beside its package.json.
  renameSync(join(dist, 'mock-server/page'), join(dist, 'page'))
  for (const name of globSync('**/*.{mjs,cjs,mts,cts}', { cwd: dist })) {
    const file = join(dist, name)
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(SCOPE_MARK, ''))
  }
}
