// Makes the bundled declarations compile in a program that has only the ES2020 library, and not the types of Node.
import type { Rolldown } from 'tsdown'

/**
 * When the bundler removes an unused type, it keeps its module as `import "node:tls"`. These imports fail without Node's
 * types, or with msw 2. The others stay, because programs may rely on the globals that they load.
 */
const LEFTOVER_IMPORT = /^import "(?:node:[^"]+|msw\/experimental|@mswjs\/interceptors)";\n/gm

/** Skips doc comments. */
const USES_AGGREGATE_ERROR = /^(?! *\/?\*).*\bAggregateError\b/m

/**
 * The bundler drops a `reference lib` in the source, so it is added here. A library changes the user's whole program, so
 * prefer a type that needs none. For example, `es2022.error` would break a subclass of `Error` that declares `cause`
 * under `noImplicitOverride`.
 */
const AGGREGATE_ERROR_LIBRARY = '/// <reference lib="es2021.promise" />\n'

export const portableDeclarations: Rolldown.Plugin = {
  name: 'portable-declarations',
  generateBundle(_options, bundle) {
    for (const file of Object.values(bundle)) {
      if (file.type !== 'chunk' || !file.fileName.endsWith('.d.mts')) continue
      const reference = USES_AGGREGATE_ERROR.test(file.code) ? AGGREGATE_ERROR_LIBRARY : ''
      file.code = reference + file.code.replaceAll(LEFTOVER_IMPORT, '')
    }
  },
}
