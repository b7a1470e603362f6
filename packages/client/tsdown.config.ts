import { defineConfig } from 'tsdown'
import { commonJsBuild } from '../../scripts/packaging/commonjs.ts'
import { buildEntries } from '../../scripts/packaging/manifests.ts'
import { readManifest } from '../../scripts/packaging/workspace.ts'

const esm = defineConfig({
  entry: buildEntries(readManifest(import.meta.dirname)),
  root: 'src',
  platform: 'neutral',
  fixedExtension: true,
  dts: true,
  sourcemap: true,
  // Core's manifest reader is bundled from source, so that production installs do not need core.
  deps: { neverBundle: [/^(?!@freshread\/core)[a-z@]/] },
  inputOptions: { resolve: { conditionNames: ['@freshread/source', 'import', 'default'] } },
})

export default [esm, commonJsBuild(import.meta.dirname, esm)]
