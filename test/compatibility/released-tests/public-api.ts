import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { originOf, readModule, type Binding } from './modules.ts'

interface Manifest {
  readonly name: string
  readonly exports: Record<string, { readonly '@freshread/source'?: string | { readonly default: string } }>
}

/** The declarations in a release's sources that its entry points export. */
export class PublicApi {
  /** Import specifiers, such as `@freshread/client/axios`, by source file. */
  readonly entryPoints = new Map<string, string>()
  readonly #byOrigin = new Map<string, Binding>()

  constructor(packageFolders: readonly string[]) {
    for (const folder of packageFolders) {
      const { name, exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest
      for (const [subpath, { '@freshread/source': source }] of Object.entries(exports)) {
        if (source)
          this.#add(join(folder, typeof source === 'string' ? source : source.default), posix.join(name, subpath))
      }
    }
  }

  /** The entry point and name under which users import a binding of a source file. */
  find(binding: Binding): Binding | undefined {
    const entryPoint = this.entryPoints.get(binding.file)
    if (entryPoint !== undefined) return { ...binding, file: entryPoint }
    const found = this.#byOrigin.get(keyOf(originOf(binding)))
    // Some classes are exported only as types.
    return found?.isType && !binding.isType ? undefined : found
  }

  #add(file: string, specifier: string): void {
    this.entryPoints.set(file, specifier)
    for (const [name, origin] of readModule(file).exports) {
      const key = keyOf(origin)
      if (!this.#byOrigin.has(key)) this.#byOrigin.set(key, { file: specifier, name, isType: origin.isType })
    }
  }
}

function keyOf({ file, name }: Binding): string {
  return `${file}#${name}`
}
