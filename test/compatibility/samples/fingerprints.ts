// Releases share many examples and samples. On the same tarballs, those with equal fingerprints need to run only once.
import { hash } from 'node:crypto'
import { existsSync, globSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { transformSync } from 'esbuild'
import type { Sample } from '../../../scripts/samples.ts'

export const SAMPLE_RUNNER = 'scripts/readme.test.ts'

/** Every test depends on these. The lockfile has the version of each library, and the checksums of the tarballs. */
const ENVIRONMENT = ['pnpm-lock.yaml', 'tsconfig.base.json', 'vitest.config.ts']
/** The lockfile covers node_modules, and the command line replaces the release's reporters. */
const IGNORED = /node_modules|^scripts\/\w+-reporter\.ts$/
/** A quoted relative path, such as that of an import, a set-up file or a fixture. */
const RELATIVE_PATH = /(?<=['"`])(?:\.\.?\/)+\w[\w./-]*/g

/** Returns the fingerprint of each example, by its folder. */
export function exampleFingerprints(project: string): Map<string, string> {
  const folders = globSync('examples/*/', { cwd: project }).sort()
  return new Map(folders.map((folder) => [`${folder}/`, fingerprint(project, folder)]))
}

/** Returns the fingerprint of each documentation sample, by the title that its test has if the sample is a program. */
export async function sampleFingerprints(project: string): Promise<Map<string, string>> {
  // Use the release's own parser, which decides what a sample consists of. Releases before 0.5.0 do not export one.
  const parser = join(project, 'scripts/samples.ts')
  if (!existsSync(parser)) return new Map()
  const { samplesOf } = (await import(pathToFileURL(parser).href)) as { samplesOf: (page: string) => Sample[] }
  const runner = fingerprint(project, SAMPLE_RUNNER)
  const pages = ['README.md', 'packages/*/README.md', 'docs/*.md', 'docs/{guides,client,testing,reference}/*.md']
  const samples = globSync(pages, { cwd: project })
    .flatMap(samplesOf)
    .filter(({ code }) => !code.match(RELATIVE_PATH))
  return new Map(samples.map(({ page, line, code }) => [`run: ${page}, line ${line}`, hash('sha256', runner + code)]))
}

/** Hashes a file or folder, the environment, and every file that they name by a relative path, however indirectly. */
function fingerprint(project: string, root: string): string {
  const paths = new Set([root, ...ENVIRONMENT])
  const files: string[] = []
  for (const path of paths) {
    const file = join(project, path)
    if (IGNORED.test(path) || !existsSync(file)) continue
    if (statSync(file).isDirectory()) {
      for (const name of readdirSync(file)) paths.add(join(path, name))
      continue
    }
    // The helpers' comments and types cannot change a result. An example's can, because a test may read its source.
    const isHelper = path.endsWith('.ts') && !/^examples|\.test\.ts$/.test(path)
    const source = readFileSync(file)
    const content = isHelper ? transformSync(source, { loader: 'ts', minifyWhitespace: true }).code : source
    files.push(`${path} ${hash('sha256', content)}`)
    if (path.endsWith('.md')) continue
    for (const [named] of String(content).matchAll(RELATIVE_PATH)) paths.add(join(dirname(path), named))
  }
  return hash('sha256', [root, ...files.sort()].join('\n'))
}
