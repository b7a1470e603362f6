import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { stringify } from 'yaml'
import { type Case, type Observation, type Setup, kubeconfigOf } from './case.ts'

/** How soon a process must exit after it prints its result. It is below all idle timeouts, to detect leaked sockets. */
const EXIT_TIMEOUT_MS = 3500
const RUN_TIMEOUT_MS = 60_000

export function runClient(runtime: string, setup: Setup, testCase: Case): Promise<Observation> {
  const flags = runtime.endsWith('deno')
    ? ['run', '--allow-all', '--no-lock', '--no-config', '--node-modules-dir=manual']
    : []
  const options = JSON.stringify({ ...testCase.options, action: testCase.action ?? 'request' })
  return run(setup, testCase, runtime, [...flags, join(import.meta.dirname, 'probe.mjs'), options])
}

export function runKubectl(kubectl: string, setup: Setup, testCase: Case): Promise<Observation> {
  const flags = Object.entries(testCase.options ?? {}).map(([name, value]) => `--${name}=${value}`)
  // Use `create configmap`, which needs no discovery. Unlike `get --raw`, it uses the namespace and the path prefix.
  return run(setup, testCase, kubectl, [...flags, 'create', 'configmap', 'a', '--output=jsonpath={.data.request}'])
}

/** Runs a command in a new home directory, with none of the developer's environment except PATH. */
async function run(setup: Setup, testCase: Case, command: string, args: readonly string[]): Promise<Observation> {
  const home = createHome({ config: stringify(kubeconfigOf(setup, testCase)), ...testCase.files })
  const read = (name: string): string => (existsSync(join(home, name)) ? readFileSync(join(home, name), 'utf8') : '')
  const env = {
    PATH: process.env['PATH'],
    HOME: home,
    KUBECONFIG: join(home, '.kube/config'),
    // Without a cluster, kubectl would otherwise try localhost:8080.
    KUBERNETES_MASTER: `http://127.0.0.1:${setup.ports.resetting}`,
    DENO_NO_UPDATE_CHECK: '1',
    ...testCase.env,
  }
  const stderr = openSync(join(home, 'stderr'), 'w')
  try {
    const child = spawn(command, args, { cwd: home, env, stdio: ['ignore', 'pipe', stderr], timeout: RUN_TIMEOUT_MS })
    child.stdout!.once('readable', () => setTimeout(() => child.kill(), EXIT_TIMEOUT_MS).unref())
    const [output, [code]] = await Promise.all([text(child.stdout!), once(child, 'exit')])
    if (child.killed) return { didNotExit: output }
    if (code !== 0) return { error: read('stderr'), exitCode: code }
    const execInfo: unknown = read('exec-info') ? JSON.parse(read('exec-info')) : undefined
    return { ...JSON.parse(output || '{}'), execInfo, stderr: read('stderr'), kubeconfig: read('.kube/config') }
  } finally {
    closeSync(stderr)
    rmSync(home, { recursive: true })
  }
}

function createHome(files: NonNullable<Case['files']>): string {
  const home = mkdtempSync(join(tmpdir(), 'freshread-home-'))
  for (const [name, content] of Object.entries(files)) {
    const file = join(home, '.kube', name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, content, { mode: 0o700 })
  }
  return home
}
