// Bundles small programs from the built client with esbuild, which drops less unused code than size-limit's bundler.
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'

interface Program {
  readonly entry: 'index' | 'node' | 'extension'
  readonly imports: string
  /** The size limit of the minified and gzipped bundle, including the code that is loaded on demand. */
  readonly limitKb: number
}

const programs: readonly Program[] = [
  { entry: 'index', imports: 'isNotFound', limitKb: 0.7 },
  { entry: 'index', imports: 'parseQuantity', limitKb: 1.5 },
  { entry: 'index', imports: 'mergeEdit', limitKb: 5.6 },
  { entry: 'index', imports: 'FreshReadSession', limitKb: 58.3 },
  { entry: 'index', imports: 'KubeClient', limitKb: 140.1 },
  { entry: 'index', imports: 'KubeClient, KubeCache', limitKb: 175.4 },
  { entry: 'index', imports: 'KubeClient, KubeCache, Controller', limitKb: 185.1 },
  { entry: 'node', imports: 'connect', limitKb: 235.8 },
  { entry: 'extension', imports: 'defineResource', limitKb: 52.9 },
]

/** Strings that no bundle may contain. They come from functions that none of the programs imports. */
const UNUSED = [
  'restartRollout',
  'copyToPod',
  'copyFromPod',
  'listContexts',
  'execInPod',
  'attachToPod',
  'runOperator',
  'runAction',
  'the server would reject',
  'No newline at end of file',
]

const resolveDir = join(import.meta.dirname, '../../packages/client/dist')
for (const { entry, imports, limitKb } of programs) {
  const { outputFiles } = await build({
    stdin: { contents: `export { ${imports} } from './${entry}.mjs'`, resolveDir },
    platform: entry === 'node' ? 'node' : 'browser',
    format: 'esm',
    bundle: true,
    minify: true,
    write: false,
  })
  const { contents, text } = outputFiles[0]!
  const sizeKb = gzipSync(contents).length / 1000
  const problems = UNUSED.filter((name) => text.includes(name)).map((name) => `contains the unused ${name}`)
  if (sizeKb > limitKb) problems.push(`exceeds ${limitKb} kB`)
  console.log([`${imports}: ${sizeKb.toFixed(1)} kB`, ...problems].join('; '))
  if (problems.length > 0) process.exitCode = 1
}
