import { join } from 'node:path'
import type { Plugin } from 'vitest/config'

const SUBSTITUTES = join(import.meta.dirname, '../../scripts/packaging/node-20.ts')

/**
 * Replaces Map.groupBy and Promise.withResolvers in the mock server's source, as its build does for Node 20. Global
 * polyfills would hide an accidental use in the client.
 */
export const node20Plugin: Plugin = {
  name: 'node-20',
  enforce: 'pre',
  transform(code, id) {
    if (!id.includes('/mock-server/src/')) return undefined
    const replaced = code.replaceAll(/\b(Map(?=\.groupBy\b)|Promise(?=\.withResolvers\b))/g, 'node20')
    return replaced === code ? undefined : `${replaced}\nimport * as node20 from ${JSON.stringify(SUBSTITUTES)}`
  },
}
