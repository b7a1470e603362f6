import { isBuiltin } from 'node:module'
import { type Rolldown, defineConfig } from 'tsdown'
import { commonJsBuild, inlinedLicenses, packageName } from '../../scripts/packaging/commonjs.ts'
import { buildEntries } from '../../scripts/packaging/manifests.ts'
import { readManifest } from '../../scripts/packaging/workspace.ts'

const manifest = readManifest(import.meta.dirname)
const installed = new Set(Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }))
const isExternal = (specifier: string): boolean => isBuiltin(specifier) || installed.has(packageName(specifier))

const REQUIRED = '\0required:'

/**
 * ws, socks, cross-spawn and yaml load Node's modules with require(), which fails in an application's ES module bundle.
 * They are therefore inlined, and this turns those calls into imports.
 */
const importBuiltins: Rolldown.Plugin = {
  name: 'import-builtins',
  resolveId: {
    order: 'pre',
    handler: (id, _importer, { kind }) => (kind === 'require-call' && isBuiltin(id) ? REQUIRED + id : null),
  },
  load(id) {
    if (!id.startsWith(REQUIRED)) return null
    const name = id.slice(REQUIRED.length).replace(/^(node:)?/, 'node:')
    return `import builtin from '${name}'\nexport { builtin as 'module.exports' }`
  },
}

const esm = defineConfig({
  entry: buildEntries(manifest),
  root: 'src',
  platform: 'neutral',
  fixedExtension: true,
  dts: true,
  sourcemap: true,
  // Core's manifest reader is bundled from source, so that production installs do not need core.
  deps: {
    neverBundle: (specifier) => specifier.startsWith('node:') || installed.has(packageName(specifier)),
    alwaysBundle: (specifier) => !isExternal(specifier),
    onlyBundle: false,
  },
  // ws would otherwise require() an optional native add-on.
  define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
  plugins: [importBuiltins, inlinedLicenses],
  inputOptions: {
    resolve: { conditionNames: ['@freshread/source', 'import', 'default'], mainFields: ['module', 'main'] },
  },
})

export default [esm, commonJsBuild(import.meta.dirname, esm)]
