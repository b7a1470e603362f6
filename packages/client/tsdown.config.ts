import { defineConfig } from 'tsdown'
import { buildEntries } from '../../scripts/packaging/manifests.ts'
import { readManifest } from '../../scripts/packaging/workspace.ts'

export default defineConfig({
  entry: buildEntries(readManifest(import.meta.dirname)),
  root: 'src',
  platform: 'neutral',
  fixedExtension: true,
  dts: true,
  sourcemap: true,
  deps: { neverBundle: [/^[a-z@]/] },
})
