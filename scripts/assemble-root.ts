// Copies the built packages into dist/, the contents of the root package that a git URL installs, and writes its
// llms.txt. npm packs that package in place, so its manual has the repository's links.
import { cpSync, globSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { llmsTxt } from './packaging/llms-txt.ts'
import { packageDirectory, PUBLIC_PACKAGES, readManifest, ROOT } from './packaging/workspace.ts'

/** The `@` of a specifier such as `@freshread/core`, which the root package exports as `freshread/core`. */
const SCOPE_MARK = /(?<=\b(?:from |import |import\(|require\(|resolve\(|declare module )["'])@(?=freshread\/)/g

const dist = join(ROOT, 'dist')
rmSync(dist, { recursive: true, force: true })
for (const name of PUBLIC_PACKAGES) cpSync(join(packageDirectory(name), 'dist'), join(dist, name), { recursive: true })
// The server reads its dashboard from dist/page beside its package.json.
renameSync(join(dist, 'mock-server/page'), join(dist, 'page'))
for (const name of globSync('**/*.{mjs,cjs,mts,cts}', { cwd: dist })) {
  const file = join(dist, name)
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(SCOPE_MARK, ''))
}
writeFileSync(join(ROOT, 'llms.txt'), llmsTxt({ root: ROOT, readme: 'README.md' }, readManifest(ROOT)))
