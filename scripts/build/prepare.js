// Builds a git dependency under npm. This is JavaScript, because Node does not run TypeScript below node_modules.
import { execSync } from 'node:child_process'

const { npm_execpath: packageManager = '', INIT_CWD, _PACOTE_NO_PREPARE_ } = process.env

// Build only under npm. pnpm runs `prepare` on every install in a checkout, and builds git dependencies with `prepack`.
const isNpm = /\bnp[mx]-cli\.js$/.test(packageManager)
// npm runs `prepare` twice: when it installs the clone's dependencies, and again when it packs the clone.
const isFirstPass = _PACOTE_NO_PREPARE_ !== undefined && INIT_CWD === process.cwd()

if (isNpm && !isFirstPass) {
  // Drop the settings of the user's npm command, because they are meant for the user's project and not for this build.
  const projectSetting = /^(NODE_ENV|npm_config_(call|dry_run|global|location|omit|package|production|workspaces?))$/i
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !projectSetting.test(name))),
    // Lets pnpm replace npm's node_modules without a prompt.
    CI: 'true',
    // Keeps `pnpm run` from installing the rest of the workspace.
    pnpm_config_verify_deps_before_run: 'false',
  }
  for (const command of ['install --frozen-lockfile --filter freshread --filter "./packages/*"', 'run prepack']) {
    // Send the build's output to stderr, so that it does not corrupt npm's stdout, as in `npm pack --json`.
    execSync(`npx -y pnpm@12.32.0 ${command}`, { env, stdio: ['ignore', process.stderr, process.stderr] })
  }
}
