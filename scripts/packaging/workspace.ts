import { readFileSync } from 'node:fs'
import { join } from 'node:path'

export const ROOT: string = join(import.meta.dirname, '../..')

/** The directories under packages/ that users install. */
export const PUBLIC_PACKAGES: readonly string[] = ['core', 'client', 'mock-server']

/** The directory in each public package that pnpm packs. The dot hides it from other tools. */
export const STAGING_DIRECTORY = '.package'

/** A value in `exports`: a path, or targets by condition. */
export type ExportTarget = string | { readonly [condition: string]: ExportTarget }

/** The fields of package.json that packaging reads. */
export interface Manifest {
  readonly name: string
  readonly version?: string
  readonly description?: string
  readonly license?: string
  readonly repository?: { readonly url: string }
  readonly files?: readonly string[]
  readonly scripts?: Readonly<Record<string, string>>
  readonly publishConfig?: Readonly<Record<string, unknown>>
  readonly type?: string
  readonly exports: Readonly<Record<string, ExportTarget>>
  readonly bin?: Readonly<Record<string, string>>
  readonly dependencies?: Readonly<Record<string, string>>
  readonly peerDependencies?: Readonly<Record<string, string>>
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>
}

export function packageDirectory(name: string): string {
  return join(ROOT, 'packages', name)
}

export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest
}
