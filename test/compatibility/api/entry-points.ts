import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** One subpath of a package's `exports`. */
export interface EntryPoint {
  /** The import path without the scope, such as `core/testing`. */
  readonly name: string
  readonly packageFolder: string
  /** The built declaration file. */
  readonly declarations: string
}

/** Compiler options for reading the built declarations, as tsconfig.json spells them. */
export const compilerOptions = {
  strict: true,
  skipLibCheck: true,
  module: 'nodenext',
  target: 'esnext',
  types: ['node'],
}

/** Lists the entry points of a built checkout. */
export function entryPoints(checkout: string): EntryPoint[] {
  return ['core', 'mock-server', 'client'].flatMap((name) => {
    const packageFolder = join(checkout, 'packages', name)
    const manifest = JSON.parse(readFileSync(join(packageFolder, 'package.json'), 'utf8')) as {
      exports: Record<string, string | { default: string }>
    }
    return Object.entries(manifest.exports).flatMap(([subpath, target]) => {
      if (typeof target === 'string') return []
      const declarations = join(packageFolder, target.default.replace(/\.(m?)js$/, '.d.$1ts'))
      if (!existsSync(declarations)) throw new Error(`${declarations} is missing: run pnpm build first`)
      return { name: name + subpath.slice(1), packageFolder, declarations }
    })
  })
}
