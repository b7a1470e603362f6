// Loads every entry point of the `freshread` package, and writes entry-points.ts for the type checker to do the same.
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'

const require = createRequire(import.meta.url)
const { exports, peerDependencies } = require('freshread/package.json')
const specifiers = Object.keys(exports)
  .filter((subpath) => !subpath.endsWith('.json'))
  .map((subpath) => subpath.replace('.', 'freshread'))

for (const specifier of specifiers) {
  try {
    assert.deepEqual({ ...(await import(specifier)) }, { ...require(specifier) })
  } catch (error) {
    const [, missing] = /^Cannot find package '([^']+)'/.exec(error.message) ?? []
    if (!Object.hasOwn(peerDependencies, missing)) throw error
  }
}
writeFileSync('entry-points.ts', specifiers.map((name, index) => `export * as entry${index} from '${name}'\n`).join(''))
