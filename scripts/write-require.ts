// Run in a package after its build: gives each of its modules in dist/ a twin for `require`. The twin loads the module
// itself, so that there is one copy of everything; its types are the module's.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

interface PackageJson {
  readonly name: string
  readonly publishConfig: { readonly exports: Readonly<Record<string, string | { readonly require?: string }>> }
}

const { name, publishConfig } = JSON.parse(readFileSync('package.json', 'utf8')) as PackageJson

for (const [path, target] of Object.entries(publishConfig.exports)) {
  if (typeof target === 'object' && target.require !== undefined)
    writeFileSync(target.require, twin(path, target.require))
}
for (const file of readdirSync('dist', { recursive: true, encoding: 'utf8' })) {
  if (!file.endsWith('.d.mts')) continue
  const types = readFileSync(join('dist', file), 'utf8')
  writeFileSync(
    join('dist', file.replace(/mts$/, 'cts')),
    types.replaceAll(/(["']\.{1,2}\/[^"']+\.)mjs(["'])/g, '$1cjs$2'),
  )
}

function twin(path: string, file: string): string {
  const specifier = join(name, path)
  return `'use strict'
try {
  module.exports = require('./${basename(file, '.cjs')}.mjs')
} catch (cause) {
  if (cause.code !== 'ERR_REQUIRE_ESM' && !/ES Module|import statement|'export'/.test(cause.message)) throw cause
  throw new Error(
    '${specifier} is an ES module, which require() cannot load here. Use Node 22.12 or later, or run jest with ES ' +
      'modules: https://github.com/freshread/freshread/blob/main/docs/environments.md#jest',
    { cause },
  )
}
`
}
