import { defineConfig } from 'tsdown'
import { dataAsText } from '../../scripts/build/data-as-text.ts'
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
  dts: true,
  sourcemap: true,
  // Node keeps a program in half of the memory when it is all ASCII, and reads it faster.
  minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
  outputOptions: { comments: { jsdoc: false } },
  // package.json promises .mjs, whatever its type says.
  fixedExtension: true,
  // Inlining re2js, protobuf and the hashes would save a test file only about 30 ms, and users could not update them.
  // Matches package names and `node:` modules, but not a Windows path such as `c:\src`.
  deps: { neverBundle: [/^[a-z@][^:]/] },
  plugins: [
    dataAsText,
    inlinedLicenses,
    checkWebGlobals,
    portableDeclarations,
    nameableTypes(Object.keys(entry), {
      'hosts/playwright': ['hosts/http', 'hosts/matchers'],
      'hosts/vitest': ['hosts/msw', 'hosts/matchers'],
      'hosts/vitest-browser': ['hosts/browser', 'hosts/matchers'],
    }),
  ],
})

// The other entry points need msw, vitest or Playwright, and run where ES modules load.
export default [
  { ...esm, copy: [{ from: 'src/hosts/test-kubeconfig.yaml', to: 'dist/hosts' }] },
  commonJsBuild(import.meta.dirname, esm, ['index', 'hosts/http', 'hosts/matchers', 'explore/explore']),
]
