import { existsSync } from 'node:fs'
import { isatty } from 'node:tty'
import { codedError } from '../../lib/coded-error.ts'
import { jsonOf, messageOf } from '../../lib/platform.ts'
import { describeProblem } from '../kubeconfig/problems.ts'
import { readPem } from '../kubeconfig/read.ts'
import type { Cluster, ExecConfig, ResolvedContext } from '../kubeconfig/types.ts'
import { parseYaml } from '../kubeconfig/yaml.ts'
import type { Credential, Warn } from './credential-cache.ts'
import { environmentWith, variableOf } from './environment.ts'
import { findCommand } from './find-command.ts'
import { type PluginControls, runPlugin } from './run-plugin.ts'
import { tildeRemedy } from '../kubeconfig/tilde.ts'

interface ExecStatus {
  readonly token?: string
  readonly clientCertificateData?: string
  readonly clientKeyData?: string
  readonly expirationTimestamp?: string
}

interface LocatedPlugin {
  readonly path: string | undefined
  readonly program: string
  /** The command was not found, and seems to include arguments. */
  readonly hasArguments: boolean
  /** The subject of a message about the plugin. */
  readonly plugin: string
}

const GROUP = 'client.authentication.k8s.io'

/** The longest plugin output that is parsed as YAML. The parser needs hundreds of times the text's size in memory. */
const MAX_YAML_LENGTH = 128 * 2 ** 10

/** Go prints this for an unset time, and client-go reads it as "never". */
const ZERO_TIME = Date.parse('0001-01-01T00:00:00Z')

/** Runs a client-go credential plugin. */
export async function execCredential(
  exec: ExecConfig,
  { cluster, user }: ResolvedContext,
  warn: Warn,
  controls: PluginControls,
): Promise<Credential> {
  const { command, args = [], env: variables = [] } = exec
  if (!command || !Array.isArray(args) || !Array.isArray(variables)) {
    const problem = '"exec" needs a "command", and its "args" and "env" must be lists'
    throw codedError('ERR_KUBECONFIG_INVALID', describeProblem('user', user, problem))
  }
  const interactive = exec.interactiveMode !== 'Never' && isatty(0)
  const env = environment(exec, cluster, interactive)
  const { path, program, hasArguments, plugin } = locate(String(command), env, user.name)
  if (!path)
    throw codedError('ENOENT', `${plugin} was not found; ${tildeRemedy(program) ?? installRemedy(exec, hasArguments)}`)
  try {
    const status = parseStatus(await runPlugin(path, args.map(String), { env, interactive, ...controls }))
    return credentialOf(status, (problem) => warn(`${plugin} returned ${problem}`))
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    let remedy = 'see what it printed on stderr, or log in again'
    if (code) remedy = 'check its permissions, its "#!" line, "args" and "env"'
    else if (exec.interactiveMode === 'Always' && !interactive) remedy = 'it needs a terminal as standard input'
    throw codedError(code ?? 'ERR_CREDENTIAL_PLUGIN', `${plugin} failed (${messageOf(cause)}); ${remedy}`, { cause })
  }
}

/** Names a plugin as its errors do. */
export function describePlugin(exec: ExecConfig, userName: string): string {
  return locate(String(exec.command), environmentWith(variablesOf(exec)), userName).plugin
}

function locate(command: string, env: NodeJS.ProcessEnv, userName: string): LocatedPlugin {
  const path = findCommand(command, variableOf(env, 'PATH'))
  const program = path ? command : programOf(command)
  const hasArguments = program !== command
  const plugin = `The credential plugin "${program}${hasArguments ? ' …' : ''}" of user "${userName}"`
  return { path, program, hasArguments, plugin }
}

/**
 * Extracts the program's name from a `command` for an error message. It omits arguments and variables, which may be
 * secret.
 */
function programOf(command: string): string {
  const line = command.trimStart().replace(/^(?:\w+=(?:"[^"]*"|'[^']*'|[^\s"'])*\s+)+/, '')
  // Skip past the directories that exist, so that a space in their names is not mistaken for the start of arguments.
  let start = 0
  for (const { index } of line.matchAll(/[/\\]/g)) if (existsSync(line.slice(0, index + 1))) start = index + 1
  // Also cut at a comma, in case `command` was a list that has been converted to a string.
  return line.slice(0, start) + line.slice(start).split(/[\s=,;\p{Cc}]/u, 1)[0]!
}

function installRemedy({ installHint }: ExecConfig, hasArguments: boolean): string {
  const hint = installHint ? `\n${String(installHint).replaceAll(/(?!\s)\p{Cc}/gu, '')}` : ''
  if (hasArguments) return `install it, or move its arguments from "command" to "args"${hint}`
  return `install it, or add its directory to PATH as an absolute path${hint}`
}

function credentialOf(status: ExecStatus, warn: Warn): Credential {
  const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = status
  if (!token && !cert) warn('no token or certificate; log in again')
  const expiry = expirationTimestamp ? Date.parse(expirationTimestamp) : ZERO_TIME
  if (Number.isNaN(expiry)) warn('an "expirationTimestamp" that is not RFC 3339, so its credential is used until a 401')
  return { token, tokenSource: 'the plugin\'s "token"', cert, key, expiresAt: expiry > ZERO_TIME ? expiry : undefined }
}

function environment(exec: ExecConfig, cluster: Cluster, interactive: boolean): NodeJS.ProcessEnv {
  const { apiVersion, provideClusterInfo } = exec
  const spec = { ...(provideClusterInfo === true && { cluster: clusterInfo(cluster) }), interactive }
  // Set KUBERNETES_EXEC_INFO only for current API versions. Plugins reject an unknown version, but work without it.
  const isCurrent = apiVersion === `${GROUP}/v1` || apiVersion === `${GROUP}/v1beta1`
  const variables = variablesOf(exec)
  if (isCurrent) variables.push(['KUBERNETES_EXEC_INFO', JSON.stringify({ kind: 'ExecCredential', apiVersion, spec })])
  return environmentWith(variables)
}

function variablesOf({ env = [] }: ExecConfig): [string, string][] {
  return env.map(({ name, value = '' }) => [String(name), String(value)])
}

function clusterInfo(cluster: Cluster): object {
  const ca = readPem(cluster, 'certificate-authority')
  return {
    server: cluster.server,
    'tls-server-name': cluster['tls-server-name'] || undefined,
    'insecure-skip-tls-verify': cluster['insecure-skip-tls-verify'] === true || undefined,
    'certificate-authority-data': ca && Buffer.from(ca).toString('base64'),
    'proxy-url': cluster['proxy-url'] || undefined,
    'disable-compression': cluster['disable-compression'] === true || undefined,
    config: cluster.extensions?.find(({ name }) => name === `${GROUP}/exec`)?.extension ?? null,
  }
}

function parseStatus(output: string): ExecStatus {
  try {
    const document = jsonOf(output) ?? (output.length <= MAX_YAML_LENGTH && parseYaml(output))
    const { status } = document as { status?: ExecStatus }
    if (status) return status
  } catch {
    // The error below omits the plugin's output, which may hold a credential.
  }
  throw new Error('its output is not an ExecCredential with a "status"')
}
