// The `gcp` and `azure` auth providers. kubectl 1.26 removed them, but client-node still accepts them.
import { codedError } from '../../lib/coded-error.ts'
import { jsonOf, messageOf } from '../../lib/platform.ts'
import type { ProviderConfig } from '../kubeconfig/types.ts'
import type { Credential } from './credential-cache.ts'
import { type PluginControls, runPlugin } from './run-plugin.ts'

/** Returns the stored access token, or runs `cmd-path` if that has expired. */
export async function cloudCredential(
  userName: string,
  config: ProviderConfig,
  controls?: PluginControls,
): Promise<Credential> {
  const { 'access-token': stored, expiry, 'expires-on': expiresOn, 'cmd-path': command, 'cmd-args': args = '' } = config
  const expiresAt = (expiry ? Date.parse(expiry) : Number(expiresOn) * 1000) || Infinity
  if (stored && Date.now() < expiresAt) return { token: stored, expiresAt }
  try {
    if (!command) throw new Error('it has expired, and there is no "cmd-path"')
    // Copy `process.env` now, because it could change before the command starts. The token's cache key includes the
    // current environment, so the command must run with the same values.
    const output = jsonOf(
      await runPlugin(commandLine(command, args), [], { shell: true, env: { ...process.env }, ...controls }),
    )
    const token = select(output, config['token-key'] ?? '{.access_token}')
    if (!token) throw new Error(`the output of "cmd-path" has no value at "token-key"`)
    return { token, expiresAt: Date.parse(select(output, config['expiry-key'] ?? '{.token_expiry}')) || undefined }
  } catch (cause) {
    throw codedError(
      'ERR_TOKEN_REFRESH',
      `Cannot refresh the access token of user "${userName}" (${messageOf(cause)}); log in again`,
      {
        cause,
      },
    )
  }
}

/**
 * Ending a shell does not end its child, so the program replaces the shell where possible. `exec` cannot run a builtin,
 * and would skip any further commands in `args`.
 */
function commandLine(command: string, args: string): string {
  const canExec = process.platform !== 'win32' && command.includes('/') && !/[;&|\n]/.test(args)
  return `${canExec ? 'exec ' : ''}"${command}" ${args}`
}

/** Evaluates a path of field names and indexes, such as `{.credential.access_token}`. */
function select(document: unknown, path: string): string {
  let value = document
  for (const name of path.match(/[^{}.[\]'"]+/g) ?? []) value = Reflect.get(Object(value) as object, name)
  return String(value ?? '')
}
