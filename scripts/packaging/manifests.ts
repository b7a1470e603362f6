// Derives what is built and published from each package's `exports` and dependencies.
import { posix } from 'node:path'
import { type ExportTarget, type Manifest, STAGING_DIRECTORY } from './workspace.ts'

const SCOPE = '@freshread/'

interface EntryPoint {
  readonly subpath: string
  /** The built ES module. */
  readonly file: string
  readonly browserFile: string | undefined
}

type Fields = Readonly<Record<string, unknown>>

/** The source files that a package's build starts from, by output name. */
export function buildEntries(manifest: Manifest): Record<string, string> {
  const modules = entryPoints(manifest).flatMap(({ file, browserFile }) => [file, browserFile ?? file])
  const files = [...modules, ...Object.values(manifest.bin ?? {})]
  const names = files.map((file) => file.slice('./dist/'.length, -'.mjs'.length))
  // Without `./` the path matches `neverBundle`, and the declarations lose their directory.
  return Object.fromEntries(names.map((name) => [name, `./src/${name}.ts`]))
}

/** The directory that pnpm packs, and the fields that it replaces when it does. */
export function publishConfig(manifest: Manifest): Fields {
  const entries = entryPoints(manifest)
  return {
    directory: STAGING_DIRECTORY,
    // The workspace's packages still import each other's sources.
    linkDirectory: false,
    main: './dist/index.cjs',
    types: './dist/index.d.cts',
    exports: publishedExports(entries),
    access: 'public',
  }
}

/** The fields of the root package, `freshread`, which contains every public package and is what a git URL installs. */
export function rootFields(manifests: readonly Manifest[]): Fields {
  const entries = manifests.flatMap((manifest) =>
    entryPoints(manifest).map(({ subpath, file, browserFile }) => ({
      subpath: `./${posix.join(unscopedName(manifest), subpath)}`,
      file: pathInRoot(manifest, file),
      browserFile: browserFile && pathInRoot(manifest, browserFile),
    })),
  )
  const commands = manifests.flatMap((manifest) =>
    Object.entries(manifest.bin ?? {}).map(([command, file]) => [command, pathInRoot(manifest, file)]),
  )
  const manifestExports = manifests.map((manifest) => [`./${unscopedName(manifest)}/package.json`, './package.json'])
  const dependencies = mergeRanges(manifests, 'dependencies')
  const peers = [...mergeRanges(manifests, 'peerDependencies')].filter(([name]) => !dependencies.has(name))
  return {
    // The public packages share one version.
    version: manifests[0]?.version,
    bin: Object.fromEntries(commands),
    exports: { ...publishedExports(entries), ...Object.fromEntries(manifestExports) },
    dependencies: Object.fromEntries(dependencies),
    peerDependencies: Object.fromEntries(peers),
    peerDependenciesMeta: Object.fromEntries(peers.map(([name]) => [name, { optional: true }])),
  }
}

/** Throws if a package declares a dependency in a way that can make an installation fail. */
export function assertInstallable(manifest: Manifest): void {
  const sibling = Object.keys(manifest.dependencies ?? {}).find((name) => name.startsWith(SCOPE))
  if (sibling !== undefined) {
    throw new Error(
      `${manifest.name}: move ${sibling} from dependencies to peerDependencies and devDependencies. ` +
        'pnpm resolves a dependency from the registry even when its tarball is installed.',
    )
  }
  for (const [name, range] of Object.entries(manifest.peerDependencies ?? {})) {
    if (name.startsWith(SCOPE) || (range === '*' && manifest.peerDependenciesMeta?.[name]?.optional === true)) continue
    throw new Error(
      `${manifest.name}: make the peer ${name} optional with the range "*", and check its version where it is used. ` +
        'npm refuses to install beside a peer that is out of range, even an optional one.',
    )
  }
}

function entryPoints({ name, exports }: Manifest): EntryPoint[] {
  return Object.entries(exports).flatMap(([subpath, target]) => {
    if (subpath === './package.json') return []
    const { default: file, browser: browserFile } = typeof target === 'string' ? {} : target
    if (typeof file !== 'string' || typeof browserFile === 'object') {
      throw new TypeError(
        `${name}: write exports["${subpath}"] as { "@freshread/source": "./src/NAME.ts", "default": "./dist/NAME.mjs" }`,
      )
    }
    return [{ subpath, file, browserFile }]
  })
}

function publishedExports(entries: readonly EntryPoint[]): Record<string, ExportTarget> {
  const targets = entries.map(({ subpath, file, browserFile }): [string, ExportTarget] => {
    const wrapper = file.replace(/mjs$/, 'cjs')
    const browser =
      browserFile === undefined ? {} : { browser: { module: browserFile, require: wrapper, default: browserFile } }
    // Give bundlers the ES module through the `module` condition. With the .cjs wrapper, they would include both
    // builds.
    return [subpath, { ...browser, module: file, 'module-sync': file, require: wrapper, default: file }]
  })
  return { ...Object.fromEntries(targets), './package.json': './package.json' }
}

function mergeRanges(manifests: readonly Manifest[], field: 'dependencies' | 'peerDependencies'): Map<string, string> {
  const ranges = new Map<string, string>()
  for (const [name, range] of manifests.flatMap((manifest) => Object.entries(manifest[field] ?? {}))) {
    if (name.startsWith(SCOPE)) continue
    const other = ranges.get(name) ?? range
    if (other !== range) throw new Error(`The packages require ${name} as both ${other} and ${range}: use one range`)
    ranges.set(name, range)
  }
  return ranges
}

function unscopedName(manifest: Manifest): string {
  return manifest.name.slice(SCOPE.length)
}

function pathInRoot(manifest: Manifest, file: string): string {
  return file.replace('./dist/', `./dist/${unscopedName(manifest)}/`)
}
