// Compiles a library with `declaration: true` for each entry point. Each is a program of its own, because the import of
// one entry point could make the types of another nameable.
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { PUBLIC_PACKAGES, packageDirectory, readManifest } from '../../../scripts/packaging/workspace.ts'

const FLAGS = '--strict --skipLibCheck --module nodenext --declaration --emitDeclarationOnly --outDir declarations'

/**
 * Members that the check skips. The first four have internal types, which are not worth exporting permanently. The type
 * of `queryKey` contains unique symbols of TanStack Query.
 */
const SKIPPED_MEMBERS = "'queueFor' | 'watchCache' | 'ready' | 'oldestEvent' | 'queryKey'"

/**
 * Source code that exports inferred types, four levels deep. Each `use()` returns the types of a value's properties,
 * and the result types of its methods and constructors.
 */
const INFERRED_EXPORTS = `
type Known<T> = unknown extends T ? never : T
type Content<T> = T extends PromiseLike<infer V> | AsyncIterable<infer V> | readonly (infer V)[] ? T | Known<V> : T
type Result<T> = T extends abstract new (...args: any) => infer R ? R : T extends (...args: any) => infer R ? R : T
type Members<T> = { [K in keyof T]-?: Content<Known<Result<Known<T[K]>>>> }[Exclude<keyof T, ${SKIPPED_MEMBERS}>]
declare function use<T>(value: T): T extends Promise<unknown> | readonly unknown[] ? never : T extends object ? Members<T> : never
export const first = use(current)
export const second = use(first)
export const third = use(second)
export const fourth = use(third)
`

const FIXTURE_SAMPLE = `
  export const test = entry.test.extend<{ size: number }>({ size: 1 })
  export const fixtures = use({} as entry.KubeFixture)`

const HANDLERS_SAMPLE = `
  export const handlers = entry.kubeHandlers(null!)
  export const combined = [...handlers, ...entry.kubeHandlers(null!)]`

/** Extra source code by entry point. It covers the types that depend on an argument or an overload. */
const SAMPLES: Readonly<Record<string, string>> = {
  '@freshread/client': `
    declare const kube: entry.KubeClient
    export const pods = kube.resource('v1', 'pods')
    export const view = new entry.KubeCache().of(pods)
    export const informer = new entry.Informer(pods).on('add', () => {})`,
  '@freshread/client/node': `
    export const kube = entry.connect()
    export const deployments = kube.resource('apps/v1', 'deployments')
    export const get = () => deployments.get('web')
    export const list = () => deployments.list()
    export const resourceOf = <Plural extends string>(plural: Plural) => kube.resource('v1', plural)
    export const apply = kube.apply.bind(kube)
    export const resource = kube.resource.bind(kube)
    export const kind = kube.kind.bind(kube)
    export const patch = deployments.patch.bind(deployments)
    export const metrics = kube.resource('metrics.k8s.io/v1beta1', 'pods')`,
  '@freshread/client/extension': `
    import { z } from 'zod'
    const spec = z.object({ size: z.number(), template: entry.builtIn(z, 'PodTemplateSpec') })
    export const App = entry.defineResource({
      group: 'example.com', kind: 'App', plural: 'apps', storage: 'v2',
      versions: {
        v1: { spec, convert: { toStorage: (app, kept) => app, fromStorage: (app, kept: entry.Kept) => app } },
        v2: { spec, status: z.object({ ready: z.boolean() }) },
      },
    })
    export const { crd, versions, conversionWebhook } = App
    export const apps = App.client(null!)
    export const get = () => apps.get('web')`,
  '@freshread/mock-server': 'export const control = { ...entry.createKubeServer().control }',
  '@freshread/mock-server/msw': HANDLERS_SAMPLE,
  '@freshread/mock-server/browser': HANDLERS_SAMPLE,
  '@freshread/mock-server/vitest': FIXTURE_SAMPLE,
  '@freshread/mock-server/playwright': FIXTURE_SAMPLE,
}

/** Matches errors about types that a peer dependency does not export. The check ignores them. */
const PEER_INTERNAL = /error TS(?:2742|2883|4023):(?!.*'(?:handlers|combined)').*\/node_modules\/(?:msw|playwright)\//
const CHUNK_IMPORT = /import\("[^"]*freshread[^"]*\/dist\/[^"]*"\)/g

/**
 * Throws unless each library compiles, as an ES module and as CommonJS, to declarations that import only entry points.
 *
 * @param project has the three packages installed
 * @param tsc the path of the compiler's script
 */
export function verifyLibraries(project: string, tsc: string): void {
  for (const name of PUBLIC_PACKAGES) linkPeers(project, name)
  const problems = PUBLIC_PACKAGES.map(packageDirectory).flatMap((directory) => {
    const installed = join(project, 'node_modules', readManifest(directory).name)
    const { name, exports } = readManifest(installed)
    return Object.keys(exports)
      .filter((subpath) => !subpath.endsWith('.json'))
      .flatMap((subpath) => compile(project, tsc, posix.join(name, subpath)))
  })
  if (problems.length > 0) throw new Error(`Libraries cannot name these types:\n${problems.join('\n')}`)
}

/**
 * Links a package's peer dependencies into the project. This is faster than an install, and uses the locked versions.
 */
function linkPeers(project: string, name: string): void {
  const directory = packageDirectory(name)
  for (const peer of [...Object.keys(readManifest(directory).peerDependencies ?? {}), 'zod']) {
    const [target, link] = [join(directory, 'node_modules', peer), join(project, 'node_modules', peer)]
    if (existsSync(link) || !existsSync(target)) continue
    mkdirSync(dirname(link), { recursive: true })
    symlinkSync(realpathSync(target), link, 'junction')
  }
}

/** Returns the compiler's errors, and the imports of chunks in its output. */
function compile(project: string, tsc: string, specifier: string): string[] {
  const stem = specifier.replaceAll(/\W/g, '-').slice(1)
  const source = [
    `import * as entry from '${specifier}'`,
    `declare const current: Omit<typeof entry, 'default'>`,
    INFERRED_EXPORTS,
    SAMPLES[specifier] ?? '',
  ]
  const files = [`${stem}.mts`, `${stem}.cts`]
  for (const file of files) writeFileSync(join(project, file), source.join('\n'))
  const args = [tsc, ...FLAGS.split(' '), ...files]
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8' })
  if (status !== 0) {
    const errors = stdout.split(/\n(?! )/).filter((error) => error !== '')
    if (errors.length === 0) throw new Error(`TypeScript failed on ${specifier}:\n${stderr}`)
    return errors.filter((error) => !PEER_INTERNAL.test(error))
  }
  const output = ['mts', 'cts'].map((type) => readFileSync(join(project, `declarations/${stem}.d.${type}`), 'utf8'))
  return [...new Set(output.join().match(CHUNK_IMPORT))].map((chunk) => `${specifier}: emits ${chunk}`)
}
