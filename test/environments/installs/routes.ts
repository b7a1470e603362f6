// The installation routes of docs/guides/install.md.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { runEtcd } from '../../support/real-server/run-etcd.ts'
import { requireBrowser } from '../../support/browser/index.ts'
import { externalTool } from '../../support/external-tool.ts'
import { followGuide } from '../../../scripts/docs/follow-guide.ts'
import { ROOT } from '../../../scripts/packaging/workspace.ts'
import { samplesOf } from '../../../scripts/docs/samples.ts'
import { verifyLibraries } from './libraries.ts'
import type { Project } from './project.ts'

export interface Sources {
  readonly gitUrl: string
  readonly tarballs: readonly string[]
}

interface Route {
  readonly name: string
  /** Runs on Node 26.0 instead of the repository's Node. */
  readonly oldestNode?: boolean
  readonly verify: (project: Project, sources: Sources) => void | Promise<void>
}

const PNPM_ADD = ['-y', 'pnpm@12.32.0', 'add']
const TSC = join(ROOT, 'node_modules/typescript/bin/tsc')
const TSC_FLAGS = ['--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext']

/** Arguments of `freshread` that start a server and run stale-read.js against it. */
function staleRead(scope: '@freshread' | 'freshread', ...flags: readonly string[]): string[] {
  return ['run', ...flags, '--', 'node', 'stale-read.js', scope]
}

/** Generates types from a CRD and compiles a program that depends on them, as ESM and as CommonJS. */
function verifyInference(project: Project, scope: '@freshread' | 'freshread'): void {
  const program = readFileSync(join(project.directory, 'inference.ts'), 'utf8').replaceAll('@freshread', scope)
  for (const extension of ['mts', 'cts']) {
    writeFileSync(join(project.directory, `inference.${extension}`), program)
    project.run('freshread', 'types', join(ROOT, 'examples/controller/website.yaml'), '-o', `crds.${extension}`)
    project.run('node', TSC, ...TSC_FLAGS, `crds.${extension}`, `inference.${extension}`)
  }
}

function verifyRootPackage(project: Project): void {
  project.run('freshread', ...staleRead('freshread'))
  project.run('node', 'entry-points.js')
  project.run('node', '--no-experimental-require-module', '--require=freshread/mock-server/http', '--eval=0')
  project.run('node', TSC, ...TSC_FLAGS, 'entry-points.ts', 'types.ts')
  verifyInference(project, 'freshread')
}

/** The error output of a command that must fail. */
function failureOf({ directory }: Project, command: string, ...args: string[]): string {
  const { status, stderr } = spawnSync(command, args, { cwd: directory, encoding: 'utf8' })
  assert.notEqual(status, 0)
  return stderr
}

async function verifyEtcd(project: Project): Promise<void> {
  const remedy = /npm install (@grpc\S+) (@grpc\S+)/
  const connect = "require('@freshread/core/etcd').EtcdKV.connect({ endpoints: 'http://127.0.0.1:1' })"
  const [, ...packages] = remedy.exec(failureOf(project, 'node', '--eval', connect)) ?? assert.fail('No remedy')
  assert.match(failureOf(project, 'node', '--no-experimental-require-module', '--eval', connect), remedy)
  assert.match(failureOf(project, 'npx', 'freshread', 'serve', '--etcd', 'http://127.0.0.1:1'), remedy)
  project.run('npm', 'install', ...packages)
  const binary = externalTool('etcd')
  if (binary === undefined) return
  const etcd = await runEtcd(binary)
  try {
    project.run('freshread', ...staleRead('@freshread', '--etcd', etcd.endpoint))
  } finally {
    await etcd.stop()
  }
}

/** Runs connect.js against a server with TLS. */
function verifyConnect(project: Project, ...runtime: readonly string[]): void {
  project.run('freshread', 'run', '--', ...runtime, 'connect.js')
}

/** Each program exits with 0 only if it gets the advice to upgrade. */
function verifyOldBun(project: Project, { tarballs }: Sources): void {
  project.run('npm', 'install', ...tarballs, 'bun@1.3')
  const prefix =
    "const check = (text) => process.exit(/needs Bun 1.4/.test(text) ? 0 : 1); import { serve } from '@freshread/mock-server/http';"
  const connecting = `import { connect } from '@freshread/client/node'
    const { kubeconfig } = await serve({ port: 0, tls: true })
    await connect({ config: kubeconfig }).version().then(check, check)`
  const serving = `console.warn = check
    await fetch((await serve({ port: 0 })).url, { signal: AbortSignal.timeout(10_000) }).then(check, check)`
  for (const program of [connecting, serving]) project.run('bun', '--eval', prefix + program)
}

/** Runs the samples of the test set-up page, except those of the fixture, which need vitest. */
function verifyGettingStarted(project: Project): void {
  const sections = readFileSync(join(ROOT, 'docs/testing/setup.md'), 'utf8').split(/^#+ /m)
  const text = sections.filter((section) => !section.includes('@freshread/mock-server/vitest')).join('')
  for (const [, sample] of text.matchAll(/^```[jt]s\n(.*?)^```$/gms)) {
    writeFileSync(join(project.directory, 'sample.js'), sample!)
    project.run('freshread', 'run', '--', 'node', 'sample.js')
  }
}

/** Saves a page's first program, and runs it with that page's `freshread run` command. Returns its output. */
function runAsDocumented(project: Project, page: string): string {
  const command = /^npx (freshread run .*)$/m.exec(readFileSync(join(ROOT, page), 'utf8'))![1]!
  const [program, ...args] = command.split(' ')
  const sample = samplesOf(page).find(({ code }) => code.includes('connect(') && code.includes('console.log('))!
  writeFileSync(join(project.directory, args.at(-1)!), sample.code)
  return project.run(program!, ...args)
}

/** Tests examples/service with ts-jest, then with babel-jest, which also runs commonjs.jest.cjs. */
function verifyJest(project: Project, { tarballs }: Sources): void {
  const path = (name: string): string => join(project.directory, name)
  followGuide('service.md', project.directory)
  project.run('npm', 'install', ...tarballs, '@babel/preset-typescript@7', '@babel/plugin-transform-modules-commonjs@7')
  project.run('jest')

  const babel = { presets: ['@babel/preset-typescript'], plugins: ['@babel/plugin-transform-modules-commonjs'] }
  writeFileSync(path('babel.config.json'), JSON.stringify(babel))
  cpSync(path('commonjs.jest.cjs'), path('src/commonjs.spec.js'))
  project.run('npm', 'pkg', 'delete', 'jest.preset')
  project.run('jest')
  project.run('npm', 'run', 'build')
}

/** Installs the packages that the README names in an empty project, and runs its test and the quick start's. */
function verifyReadmeTest(project: Project, { tarballs }: Sources): void {
  const names = /^npm install (.*)$/m.exec(readFileSync(join(ROOT, 'README.md'), 'utf8'))![1]!.split(' ')
  const packages = names.map((name) => tarballs.find((file) => basename(file) === basename(name)) ?? name)
  removeFiles(project)
  writeFileSync(join(project.directory, 'package.json'), '{}')
  // The reader has a cluster, which the fixture must hide. It would keep a KUBECONFIG whose file is missing.
  const kubeconfig = {
    'current-context': 'own',
    contexts: [{ name: 'own', context: { cluster: 'own' } }],
    clusters: [{ name: 'own', cluster: { server: 'https://127.0.0.1:1' } }],
  }
  writeFileSync(join(project.directory, 'kubeconfig'), JSON.stringify(kubeconfig))
  followGuide('../../README.md', project.directory)
  project.run('npm', 'install', ...packages)
  project.run('vitest', 'run')
  assert.equal(project.run('freshread', 'run', '--', 'node', 'app.mjs').trim(), '1')

  followGuide('../quick-start.md', project.directory)
  project.run('npm', 'pkg', 'set', 'type=module')
  project.run('vitest', 'run', 'settings')
}

function removeFiles({ directory }: Project): void {
  for (const name of readdirSync(directory)) rmSync(join(directory, name))
}

/** Tests examples/axios-msw in Node and in Chromium. Each of `versions`, such as `msw=2`, replaces a dev dependency. */
async function verifyAxiosMsw(project: Project, { tarballs }: Sources, ...versions: readonly string[]): Promise<void> {
  process.env['CHROMIUM'] = (await requireBrowser()).executablePath
  removeFiles(project)
  cpSync(join(ROOT, 'examples/axios-msw'), project.directory, { recursive: true })
  for (const version of versions) project.run('npm', 'pkg', 'set', `devDependencies.${version}`)
  project.run('npm', 'install', ...tarballs)
  project.run('npm', 'test', '--', '--testTimeout=60000')
  project.run('npm', 'run', 'test:browser', '--', '--testTimeout=60000')
}

/** Follows the CronJob guide as far as it goes without a cluster. */
function verifyCronJobGuide(project: Project, { tarballs }: Sources): void {
  // The guide starts in an empty folder.
  removeFiles(project)
  followGuide('cronjob.md', project.directory)
  project.run('npm', 'install', ...tarballs)
  project.run('npm', 'test')
  project.run('npm', 'run', 'build')
  assert.match(project.run('freshread', 'manifests', 'manifests.ts'), /^kind: ValidatingWebhookConfiguration$/m)
}

/** Runs bundled.js from each bundler's output, with no option beyond the platform and the format. */
function verifyBundlers(project: Project, { tarballs }: Sources): void {
  project.run('npm', 'install', ...tarballs, 'esbuild', 'vite')
  const esbuild = (...args: string[]): string => project.run('esbuild', '--bundle', '--platform=node', ...args)
  const banner = "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);"
  esbuild('bundled.js', '--format=esm', '--outfile=out/esm.mjs')
  esbuild('bundled.js', '--format=esm', '--outfile=out/banner.mjs', `--banner:js=${banner}`)
  esbuild('bundled.js', '--format=cjs', '--outfile=out/commonjs.cjs')
  project.run('vite', 'build', '--ssr', 'bundled.js', '--outDir', 'out/vite')
  for (const file of ['esm.mjs', 'banner.mjs', 'commonjs.cjs', 'vite/bundled.js']) {
    project.run('freshread', 'run', '--', 'node', `out/${file}`)
  }
  esbuild('@freshread/client', '--format=esm', '--outfile=copy.mjs')
  project.run('node', 'two-copies.js')
}

/** Returns npm's registry URL to pass to Yarn, which does not read npm's configuration. */
function registry(project: Project): string {
  return project.run('npm', 'config', 'get', 'registry')
}

function besidePeers(peers: readonly string[], check: readonly [command: string, ...args: string[]]): Route {
  return {
    name: `peers: ${peers.join(', ')}`,
    verify(project, { tarballs }) {
      project.run('npm', 'install', '--save-exact', '--ignore-scripts', ...peers)
      project.run('npm', 'install', ...tarballs)
      project.run('freshread', ...staleRead('@freshread'))
      project.run(...check)
    },
  }
}

export const routes: readonly Route[] = [
  {
    name: 'tarballs with npm',
    oldestNode: true,
    async verify(project, { tarballs }) {
      project.installWithNpm(...tarballs)
      project.run('freshread', ...staleRead('@freshread'))
      verifyInference(project, '@freshread')
      verifyConnect(project, 'node')
      verifyConnect(project, 'node', '--no-experimental-require-module')
      verifyGettingStarted(project)
      await verifyEtcd(project)
      verifyLibraries(project.directory, TSC)
      project.run('npm', 'install', 'zod')
      assert.match(runAsDocumented(project, 'docs/everyday-tasks.md'), /There is no license/)
    },
  },
  {
    name: 'tarballs with --legacy-peer-deps',
    verify(project, { tarballs }) {
      project.run('npm', 'install', '--legacy-peer-deps', ...tarballs)
      verifyConnect(project, 'node')
    },
  },
  {
    name: 'tarballs with Yarn 1',
    verify(project, { tarballs }) {
      project.run('npx', '-y', 'yarn@1', 'add', '--cache-folder=.cache', `--registry=${registry(project)}`, ...tarballs)
      verifyConnect(project, 'node')
    },
  },
  {
    name: "tarballs with Yarn 4 and Plug'n'Play",
    verify(project, { tarballs }) {
      const yarn = (...args: string[]): string => project.run('npx', '-y', '-p', '@yarnpkg/cli-dist@4', 'yarn', ...args)
      const settings = { npmRegistryServer: registry(project), enableGlobalCache: false, enableTelemetry: false }
      writeFileSync(join(project.directory, '.yarnrc.yml'), JSON.stringify(settings))
      yarn('add', ...tarballs)
      yarn('freshread', 'run', '--', 'node', 'connect.js')
    },
  },
  { name: 'bundlers: esbuild, Vite SSR and two copies', verify: verifyBundlers },
  { name: 'axios-msw in the README', oldestNode: true, verify: verifyReadmeTest },
  { name: 'axios-msw with msw 3', oldestNode: true, verify: verifyAxiosMsw },
  {
    name: 'axios-msw with msw 2',
    verify: (project, sources) => verifyAxiosMsw(project, sources, 'msw=2', 'vitest=4', '@vitest/browser-playwright=4'),
  },
  { name: 'Jest', verify: verifyJest },
  { name: 'the CronJob guide', oldestNode: true, verify: verifyCronJobGuide },
  {
    name: 'connect() on Node 26.0, the latest Node 26, Bun and Deno',
    oldestNode: true,
    verify(project, { tarballs }) {
      const oldest = project.run('node', '-p', 'process.execPath')
      project.run('npm', 'install', ...tarballs, 'node@26', 'bun@1', 'deno@2')
      verifyConnect(project, 'bun')
      verifyConnect(project, 'deno', 'run', '--allow-all')
      const others = ['.bin/node', '.bin/bun', 'deno/deno'].map((path) => join(project.directory, 'node_modules', path))
      const runtimes = [oldest, ...others].map((path) => `--runtime=${path}`)
      console.log(project.run(process.execPath, join(ROOT, 'packages/client/test/kubeconfig/main.ts'), ...runtimes))
    },
  },
  { name: 'the messages of Bun 1.3', oldestNode: true, verify: verifyOldBun },
  {
    name: 'tarballs with pnpm',
    verify(project, { tarballs }) {
      project.run('npx', ...PNPM_ADD, ...tarballs)
      verifyInference(project, '@freshread')
      project.run('freshread', ...staleRead('@freshread'))
      verifyLibraries(project.directory, TSC)
    },
  },
  {
    name: 'libraries with TypeScript 5',
    verify(project, { tarballs }) {
      project.run('npm', 'install', ...tarballs, 'typescript@5')
      verifyLibraries(project.directory, join(project.directory, 'node_modules/typescript/bin/tsc'))
    },
  },
  {
    name: 'git with npm',
    oldestNode: true,
    verify(project, { gitUrl }) {
      project.installWithNpm(gitUrl)
      verifyRootPackage(project)
    },
  },
  {
    name: 'git with pnpm',
    verify(project, { gitUrl }) {
      project.run('npx', ...PNPM_ADD, `--allow-build=freshread@${gitUrl}`, gitUrl)
      verifyRootPackage(project)
    },
  },
  {
    name: 'git with npx',
    oldestNode: true,
    verify(project, { gitUrl, tarballs }) {
      // Only the client is installed, so the server can only come from the git URL.
      project.installWithNpm(...tarballs.filter((file) => file.endsWith('client.tgz')))
      project.run('npx', '-y', gitUrl, ...staleRead('@freshread'))
    },
  },
  besidePeers(['@kubernetes/client-node@1.4.0', 'axios@0.27.2', 'msw@2.15.0'], ['node', 'msw-2.js']),
  besidePeers(
    ['@kubernetes/client-node@1.0.0', '@tanstack/query-core@4.36.1', 'msw@2.14.7', 'vitest@4.0'],
    ['vitest', 'run'],
  ),
]
