// npm builds a git dependency through `prepare`. This is JavaScript because it runs in the user's Node, which may be 20.
import { execSync } from 'node:child_process'

const { npm_config_user_agent: userAgent = '', INIT_CWD, _PACOTE_NO_PREPARE_ } = process.env

// pnpm runs `prepare` on every install in a checkout, which needs no build. It builds git dependencies through `prepack`.
const isNpm = userAgent.startsWith('npm/')
// npm runs `prepare` twice: when it installs the clone's dependencies, and again when it packs the clone.
const isFirstPass = _PACOTE_NO_PREPARE_ !== undefined && INIT_CWD === process.cwd()

if (isNpm && !isFirstPass) {
  // Flags of the user's command apply to their project, not to this build.
  const projectSetting = /^(NODE_ENV|npm_config_(call|dry_run|global|location|omit|package|production|workspaces?))$/i
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !projectSetting.test(name)))
  for (const command of ['install --frozen-lockfile', 'run prepack']) {
    // CI lets pnpm replace npm's node_modules without a prompt.
    execSync(`npx -y pnpm@12.21.0 ${command}`, { env: { ...env, CI: 'true' }, stdio: ['ignore', 2, 2] })
  }
}
