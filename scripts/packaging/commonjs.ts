// The CommonJS build in dist/cjs/, for loaders whose require() cannot load an ES module, such as Jest's.
import { isBuiltin } from 'node:module'
import { join } from 'node:path'
import type { Rolldown, UserConfig } from 'tsdown'
import { dataAsText } from '../build/data-as-text.ts'
import { inlinedLicenses } from './inlined.ts'
import { buildEntries } from './manifests.ts'
import { checkWebGlobals } from './web-globals.ts'
import { readManifest } from './workspace.ts'

/**
 * Derives a package's CommonJS build from its ES module build.
 *
 * @param entries the output names to build. Default: all
 */
export function commonJsBuild(directory: string, esm: UserConfig, entries?: readonly string[]): UserConfig {
  const manifest = readManifest(directory)
  const requirable = Object.keys(manifest.dependencies ?? {}).filter(
    (name) => !isEsmOnly(join(directory, 'node_modules', name)),
  )
  const external = new Set([...requirable, ...Object.keys(manifest.peerDependencies ?? {})])
  const isExternal = (specifier: string, importer?: string): boolean =>
    isBuiltin(specifier) || (external.has(packageName(specifier)) && !isInlinedPackage(importer))
  return {
    ...esm,
    entry: Object.fromEntries(
      Object.entries(buildEntries(manifest)).filter(([name]) => entries?.includes(name) ?? true),
    ),
    format: 'cjs',
    platform: 'node',
    outDir: 'dist/cjs',
    dts: false,
    sourcemap: false,
    checks: { legacyCjs: false },
    deps: {
      neverBundle: isExternal,
      alwaysBundle: (specifier, importer) => !isExternal(specifier, importer),
      onlyBundle: false,
    },
    // Jest supports import() only behind a flag.
    outputOptions: { dynamicImportInCjs: false, esModule: true, strict: true, comments: { jsdoc: false } },
    plugins: [jsonAsText, inlinedLicenses, checkWebGlobals],
  }
}

/** The package that a specifier such as `@scope/name/subpath` refers to. */
export function packageName(specifier: string): string {
  return /^(@[^/]+\/)?[^/]*/.exec(specifier)![0]
}

/**
 * Whether the importer is in prom-client. Its imports are inlined with it, even if one is also an optional peer of
 * ours.
 */
export function isInlinedPackage(importer: string | undefined): boolean {
  return /[\\/]node_modules[\\/]prom-client[\\/]/.test(importer ?? '')
}

function isEsmOnly(directory: string): boolean {
  const { type, exports = {} } = readManifest(directory)
  return type === 'module' && !JSON.stringify(exports).includes('"require"')
}

/** The `dataAsText` plugin without its lazy parsing, because lazy parsing works only on ES module output. */
const jsonAsText: Rolldown.Plugin = { name: dataAsText.name, load: dataAsText.load }
