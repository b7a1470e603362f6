import { defineConfig } from 'tsdown'
import { commonJsBuild } from '../../scripts/packaging/commonjs.ts'
import { inlinedLicenses } from '../../scripts/packaging/inlined.ts'
import { buildEntries } from '../../scripts/packaging/manifests.ts'
import { nameableTypes } from '../../scripts/packaging/nameable-types.ts'
import { portableDeclarations } from '../../scripts/packaging/portable-declarations.ts'
import { checkWebGlobals } from '../../scripts/packaging/web-globals.ts'
import { readManifest } from '../../scripts/packaging/workspace.ts'

const entry = buildEntries(readManifest(import.meta.dirname))

const esm = defineConfig({
  entry,
  root: 'src',
  platform: 'neutral',
  fixedExtension: true,
  dts: true,
  sourcemap: true,
  // Matches package names and `node:` modules, but not a Windows path such as `c:\src`. One package is inlined, because
  // core needs only a few lines of it.
  deps: { neverBundle: [/^(?!@exodus\/)[a-z@][^:]/], onlyBundle: false },
  plugins: [
    inlinedLicenses,
    checkWebGlobals,
    portableDeclarations,
    nameableTypes(Object.keys(entry), { index: ['apiserver'] }),
  ],
})

// `contract` needs vitest, which is an ES module.
export default [esm, commonJsBuild(import.meta.dirname, esm, ['index', 'apiserver', 'testing', 'etcd'])]
