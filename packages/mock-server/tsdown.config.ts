import { defineConfig } from 'tsdown'
import { dataAsText } from '../../scripts/data-as-text.ts'
import { buildEntries } from '../../scripts/packaging/manifests.ts'
import { readManifest } from '../../scripts/packaging/workspace.ts'

export default defineConfig({
  entry: buildEntries(readManifest(import.meta.dirname)),
  root: 'src',
  platform: 'neutral',
  dts: true,
  sourcemap: true,
  // Node keeps a program in half of the memory when it is all ASCII, and reads it faster.
  minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
  outputOptions: { comments: { jsdoc: false } },
  // package.json promises .mjs, whatever its type says.
  fixedExtension: true,
  deps: { neverBundle: [/^[a-z@]/] },
  plugins: [dataAsText],
})
