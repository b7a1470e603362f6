import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { binFolder, goModule, kubernetesVersion, repository } from './files.ts'

/** Maps each program to its Go package in `server/`. */
const PACKAGES = {
  'kube-apiserver': 'apiserver',
  lagproxy: 'lagproxy',
  facts: 'facts',
  bench: 'bench',
  informerbench: 'informerbench',
  'kube-controller-manager': 'controllers',
  'kube-scheduler': 'scheduler',
  'stand-in-node': 'node',
} as const

export type Program = keyof typeof PACKAGES

/**
 * Builds a program unless it is up to date, and returns its path. The first build compiles Kubernetes, which takes
 * minutes.
 *
 * @throws if Go is missing or the build fails. Go's output is printed
 */
export function build(program: Program): string {
  mkdirSync(binFolder, { recursive: true })
  const path = join(binFolder, program)
  const [major, minor] = kubernetesVersion.slice(1).split('.')
  const versions = { gitVersion: kubernetesVersion, gitMajor: major, gitMinor: minor }
  const set = Object.entries(versions).map(([name, value]) => `-X k8s.io/component-base/version.${name}=${value}`)
  execFileSync('go', ['build', '-ldflags', `-s -w ${set.join(' ')}`, '-o', path, `./${PACKAGES[program]}`], {
    cwd: goModule,
    stdio: ['ignore', 'inherit', 'inherit'],
  })
  return path
}

/**
 * Returns the path of a program's binary.
 *
 * @throws when it has not been built
 */
export function built(program: Program): string {
  const path = join(binFolder, program)
  if (!existsSync(path)) throw new Error(`no ${path}: build it by pnpm oracle build`)
  return path
}

/**
 * Returns the absolute path of a binary that the user named. Servers run in their own folders, where a relative path
 * would not work.
 *
 * @throws when there is no such file
 */
export function existingBinary(given: string): string {
  const path = resolve(given)
  if (statSync(path, { throwIfNoEntry: false })?.isFile()) return path
  throw new Error(`${path} is not a file: pass the path of a kube-apiserver binary`)
}

/** Returns the path of the etcd binary that the tests use, and builds it if it is missing. */
export function etcd(): string {
  const installer = join(repository, '.ci', 'install-etcd')
  return execFileSync(installer, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] }).trim()
}
