// Runs in a package after its build, and writes a .cjs wrapper and declarations for each entry point. The wrapper loads
// the ES module if it can, so that import and require() share one copy. Otherwise it loads the CommonJS build.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, posix } from 'node:path'
import { writeCommonJsDeclarations } from '../packaging/commonjs-declarations.ts'

interface PackageJson {
  readonly name: string
  readonly publishConfig: { readonly exports: Readonly<Record<string, string | { readonly require?: string }>> }
}

const { name, publishConfig } = JSON.parse(readFileSync('package.json', 'utf8')) as PackageJson

for (const [path, target] of Object.entries(publishConfig.exports)) {
  if (typeof target === 'object' && target.require !== undefined)
    writeFileSync(target.require, loader(path, target.require))
}
writeCommonJsDeclarations('dist')

function loader(path: string, file: string): string {
  return `'use strict'
try {
  module.exports = require('./${basename(file, '.cjs')}.mjs')
} catch (cause) {
  if (cause.code !== 'ERR_REQUIRE_ESM' && !/ES Module|import statement|'export'/.test(cause.message)) throw cause
  ${fallback(path, file)}
}
`
}

function fallback(path: string, file: string): string {
  const commonJs = file.replace('./dist/', './dist/cjs/')
  if (existsSync(commonJs)) return `module.exports = require('./${posix.relative(posix.dirname(file), commonJs)}')`
  return `throw new Error(
    '${posix.join(name, path)} is an ES module, which require() cannot load here. Use serve() instead, or run Jest ' +
      'with ES modules; see docs/testing/setup.md#jest in the FreshRead repository',
    { cause },
  )`
}
