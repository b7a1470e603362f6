// Runs the tests of examples/backend with client-node 1, which replaces version 2 in the example and in the adapter.
import { registerHooks } from 'node:module'
import { expect, test } from 'vitest'

const parentURL = new URL('../../packages/client/package.json', import.meta.url).href
registerHooks({
  resolve: (specifier, context, next) =>
    specifier === '@kubernetes/client-node'
      ? next('client-node-1', { ...context, parentURL })
      : next(specifier, context),
})

const { majorVersion } = await import('../../packages/client/src/adapters/client-node/version.ts')
const { makeKubeConfig } = await import('../../packages/client/src/client-node.ts')

test('the adapter has loaded client-node 1', () => {
  expect(majorVersion(makeKubeConfig(fetch))).toBe(1)
})

await import('../../examples/backend/explore.test.ts')
await import('../../examples/backend/races.test.ts')
await import('../../examples/backend/apps.test.ts')
