// @ts-check
// Usage: node scripts/node/setup.js
// Creates or updates node_modules/.bin/node. This folder is JavaScript because it runs in the host's Node, which may be 20.
import { join } from 'node:path'
import { FALLBACK_BUILDS } from './builds.js'
import { linkNode } from './link.js'

try {
  await linkNode(join(import.meta.dirname, '../..'), FALLBACK_BUILDS)
} catch (error) {
  console.error(/** @type {Error} */ (error).message)
  process.exitCode = 1
}
