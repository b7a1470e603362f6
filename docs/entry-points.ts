import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** What a package exports under one name. */
export interface EntryPoint {
  /** As it is imported, such as `@freshread/core/testing`. */
  readonly name: string
  /** Such as `@freshread/core`. */
  readonly packageName: string
  /** Its source, an absolute path. */
  readonly source: string
}

type Target = string | { readonly default: string }

/** Only the packages themselves import these, so the manual omits them. */
const INTERNAL = ['@freshread/core/apiserver']

/** The public entry points of the published packages, as their `exports` say. The main product comes first. */
export const entryPoints: readonly EntryPoint[] = ['client', 'mock-server', 'core'].flatMap((folder) => {
  const root = join(import.meta.dirname, '../packages', folder)
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
    name: string
    exports: Record<string, string | { '@freshread/source': Target }>
  }
  return Object.entries(manifest.exports).flatMap(([path, target]) => {
    if (typeof target === 'string' || INTERNAL.includes(manifest.name + path.slice(1))) return []
    const source = target['@freshread/source']
    return {
      name: manifest.name + path.slice(1),
      packageName: manifest.name,
      source: join(root, typeof source === 'string' ? source : source.default),
    }
  })
})

/** The entry points of each package, in the same order. */
export const entryPointsByPackage: ReadonlyMap<string, readonly EntryPoint[]> = Map.groupBy(
  entryPoints,
  ({ packageName }) => packageName,
)
