// Loads both versions of client-node with working WebSockets.
import { registerHooks } from 'node:module'

// vitest turns the condition `import` on for require() too, and client-node's require('ws') then does not return the class.
const hooks = registerHooks({
  resolve: (specifier, context, next) =>
    context.parentURL?.includes('/isomorphic-ws/')
      ? next(specifier, { ...context, conditions: ['node', 'require'] })
      : next(specifier, context),
})
export const { clientNodeVersions } = await import('../../../packages/client/test/support/client-node-versions.ts')
hooks.deregister()
