// Builds the page: into the build of mock-server, which serves it, or with `site` as a static site, whose server runs in
// the visitor's browser (`--out` says where it goes). With `--if-changed` only when its sources are newer than what is built.
import { mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { build, type InlineConfig, type Plugin } from 'vite'
import { readOptions } from '../../scripts/options.ts'

const root = import.meta.dirname

/** Where `freshread serve` looks for the page. */
export const SERVED: string = join(root, '../mock-server/dist/page')

/** The page as a part of mock-server. */
export async function buildServed(): Promise<void> {
  await build(configOf('served', SERVED))
}

/** The playground: a static site whose server runs in the browser. */
export async function buildSite(outDir: string): Promise<void> {
  await build(configOf('site', outDir))
}

/** Does nothing when the page is as new as its sources. */
export async function buildIfChanged(): Promise<void> {
  const built = changedAt(join(SERVED, 'index.html'))
  const sources = ['package.json', 'build.ts', 'index.html', ...filesOf('src')]
  if (!sources.some((file) => changedAt(join(root, file)) > built)) return
  // Test files build in parallel, and one must not delete or truncate a file that another is serving.
  mkdirSync(join(SERVED, 'assets'), { recursive: true })
  const staging = mkdtempSync(join(dirname(SERVED), 'page-'))
  try {
    await build(configOf('served', staging))
    const assets = readdirSync(join(staging, 'assets')).map((file) => join('assets', file))
    // The index comes last, because it marks the build as complete.
    for (const file of [...assets, 'licenses.md', 'index.html']) renameSync(join(staging, file), join(SERVED, file))
  } finally {
    rmSync(staging, { recursive: true })
  }
}

function configOf(mode: 'served' | 'site', outDir: string): InlineConfig {
  return {
    root,
    mode,
    configFile: false,
    // Wherever it is put.
    base: './',
    logLevel: 'warn',
    plugins: [workerAsChunk(), mode === 'served' && withoutUnusedServerParts()],
    resolve: {
      conditions: ['@freshread/source', 'browser', 'module', 'import', 'default'],
      // client-node's index brings processes, sockets and files. Its generated classes need only what browsers have, too.
      alias: [
        { find: /^@kubernetes\/client-node$/, replacement: '@kubernetes/client-node/dist/gen/index.js' },
        // The rest of this entry point connects from Node.
        {
          find: '@freshread/client/client-node',
          replacement: join(root, '../client/src/adapters/client-node/http-library.ts'),
        },
        { find: /^(undici|url)$/, replacement: join(root, 'src/lab/node-modules.ts') },
      ],
    },
    build: {
      outDir,
      // What is loaded when it is asked for may be large: client-node, and a whole API server.
      chunkSizeWarningLimit: 2500,
      emptyOutDir: true,
      cssCodeSplit: false,
      target: 'es2022',
      // Preloading needs a document, which the lab's worker lacks.
      modulePreload: false,
      reportCompressedSize: false,
      // The client loads its YAML parser on demand, and the editor needs it at once.
      rolldownOptions: { checks: { ineffectiveDynamicImport: false } },
      // What is built in is copied with it, and wants its notice to be.
      license: { fileName: 'licenses.md' },
    },
  }
}

/**
 * Builds `./file.ts?worker&url` as an entry point of the page's own bundle. Vite would build a second bundle, which would
 * repeat the client's code and whose libraries would be missing from licenses.md.
 */
function workerAsChunk(): Plugin {
  const PREFIX = '\0worker-url:'
  return {
    name: 'worker-as-chunk',
    enforce: 'pre',
    resolveId(source, importer) {
      const [, file] = /^(.*)\.ts\?worker&url$/.exec(source) ?? []
      return file === undefined ? undefined : PREFIX + resolve(dirname(importer!), file)
    },
    load(id) {
      if (!id.startsWith(PREFIX)) return undefined
      const reference = this.emitFile({ type: 'chunk', id: `${id.slice(PREFIX.length)}.ts` })
      return `export default import.meta.ROLLUP_FILE_URL_${reference}`
    },
  }
}

/** Leaves out two large parts that a server loads on demand. Only the playground's server needs them. */
function withoutUnusedServerParts(): Plugin {
  const unused = /mock-server\/(src\/cluster\/index\.ts|src\/.*\/openapi-documents\.ts|data\/openapi\.json)$/
  const code = `throw new Error("The lab's server has no simulated cluster and no OpenAPI documents")`
  return {
    name: 'without-unused-server-parts',
    enforce: 'pre',
    load: (id) => (unused.test(id) ? { code, moduleType: 'js' } : undefined),
  }
}

function filesOf(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => join(folder, file))
}

/** 0 for what is not there. */
function changedAt(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0
}

if (import.meta.main) {
  const { values, positionals } = readOptions({
    options: { 'if-changed': { type: 'boolean' }, out: { type: 'string' } },
    allowPositionals: true,
  })
  if (positionals[0] === 'site') await buildSite(resolve(values.out ?? join(root, 'dist')))
  else if (values['if-changed'] === true) await buildIfChanged()
  else await buildServed()
}
