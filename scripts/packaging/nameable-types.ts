// With `declaration: true`, TypeScript writes an import for the inferred type of `export const kube = connect()`. It
// searches only the entry points that the program has loaded. If none exports the type, TypeScript fails with TS2742,
// or imports a chunk whose name changes with each release. To prevent that, each entry point's declarations import the
// entry points that export its types.
import { posix } from 'node:path'
import type { Rolldown } from 'tsdown'

/**
 * Makes the declarations of every entry point load the package's main entry point.
 *
 * @param entries the names of the build's entries, such as `hosts/http`
 * @param further maps an entry to additional entries to load, which must not require an additional peer dependency
 */
export function nameableTypes(
  entries: readonly string[],
  further: Readonly<Record<string, readonly string[]>>,
): Rolldown.Plugin {
  return {
    name: 'nameable-types',
    generateBundle(_options, bundle) {
      for (const entry of entries) {
        const file = bundle[`${entry}.d.mts`]
        if (file?.type !== 'chunk') continue
        for (const other of ['index', ...(further[entry] ?? [])].filter((name) => name !== entry)) {
          const path = posix.relative(posix.dirname(entry), other)
          file.code += `\nimport "${path.startsWith('.') ? '' : './'}${path}.mjs";`
        }
      }
    },
  }
}
