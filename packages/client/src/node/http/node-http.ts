import type Http from 'node:http'
import nodeModules from 'node:module'

/**
 * Node's `http` module. An `import` would run all its getters, and those for WebSocket load undici, which delays start-up.
 * `process.getBuiltinModule` would avoid that too, but it bypasses `jest.mock()`, and older versions of Bun lack it.
 */
export const http: typeof Http = nodeModules.createRequire(process.execPath)('node:http') as typeof Http
