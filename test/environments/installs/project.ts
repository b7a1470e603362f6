import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'

const COMMAND_TIMEOUT_MS = 15 * 60_000

/** Variables that a package manager sets for its scripts, and that a user's shell does not have. */
const SCRIPT_VARIABLE =
  /^(INIT_CWD$|NODE_PATH$|pnpm_config_verify|npm_(?!config_)|npm_config_(allow_scripts|local_prefix|user_agent|yes)$)/

/** A new project outside the checkout, with the programs of project/ in it. */
export class Project {
  readonly directory: string
  readonly #path: string
  /** Keeps the programs away from the developer's cluster and from /var/run/secrets. */
  readonly #isolation: Readonly<Record<string, string>>

  /** @param nodeDirectory contains the `node` that runs every command */
  constructor(parent: string, nodeDirectory: string) {
    this.directory = mkdtempSync(join(parent, 'project-'))
    cpSync(join(import.meta.dirname, 'project'), this.directory, { recursive: true })
    writeFileSync(join(this.directory, 'package.json'), JSON.stringify({ private: true, type: 'module' }))
    this.#isolation = {
      KUBECONFIG: join(this.directory, 'kubeconfig'),
      KUBERNETES_SERVICE_HOST: '',
    }
    // Remove node_modules from PATH, so that the checkout's tools cannot hide a missing dependency.
    const systemPath = (process.env['PATH'] ?? '').split(delimiter).filter((entry) => !entry.includes('node_modules'))
    this.#path = [nodeDirectory, join(this.directory, 'node_modules/.bin'), ...systemPath].join(delimiter)
  }

  /** Runs a command in the project and returns its output. Throws with the output if it fails. */
  run(command: string, ...args: readonly string[]): string {
    return this.#spawn(command, args).stdout.trim()
  }

  /** Runs `npm install`. Throws on an engine warning. */
  installWithNpm(...args: readonly string[]): void {
    const { stderr } = this.#spawn('npm', ['install', '--loglevel=warn', ...args])
    if (stderr.includes('EBADENGINE')) throw new Error(`Unexpected engine warning:\n${stderr}`)
  }

  #spawn(command: string, args: readonly string[]): { stdout: string; stderr: string } {
    const line = [command, ...args].join(' ')
    console.log(`  $ ${line}`)
    const inherited = Object.entries(process.env).filter(([name]) => !SCRIPT_VARIABLE.test(name))
    // Set prefer_online, because cached registry metadata can lack a version that a newly published package requires.
    const env = {
      ...Object.fromEntries(inherited),
      PATH: this.#path,
      npm_config_prefer_online: 'true',
      ...this.#isolation,
    }
    const result = spawnSync(command, args, { cwd: this.directory, env, encoding: 'utf8', timeout: COMMAND_TIMEOUT_MS })
    if (result.status === 0) return result
    throw new Error(`Command failed: ${line}\n${result.error ?? ''}${result.stderr ?? ''}\n${result.stdout ?? ''}`)
  }
}
