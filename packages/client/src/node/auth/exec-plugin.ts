import { isatty } from 'node:tty'
import { messageOf } from '../../lib/platform.ts'
import { readPem } from '../kubeconfig/read.ts'
import type { Cluster, ExecConfig, ResolvedContext } from '../kubeconfig/types.ts'
import { parseYaml } from '../kubeconfig/yaml.ts'
import type { Credential, Warn } from './credential-cache.ts'
import { runPlugin } from './run-plugin.ts'

interface ExecStatus {
  readonly token?: string
  readonly clientCertificateData?: string
  readonly clientKeyData?: string
  readonly expirationTimestamp?: string
}

const GROUP = 'client.authentication.k8s.io'

/** Runs a client-go credential plugin. */
export async function execCredential(
  exec: ExecConfig,
  { cluster, user }: ResolvedContext,
  warn: Warn,
): Promise<Credential> {
  const { command, args = [] } = exec
  if (!command || !Array.isArray(args)) {
    throw new Error(`Invalid "exec" of user "${user.name}" in ${user.file}; set "command", and write "args" as a list`)
  }
  const plugin = `The credential plugin "${command}" of user "${user.name}"`
  const interactive = exec.interactiveMode !== 'Never' && isatty(0)
  try {
    const env = environment(exec, cluster, interactive)
    const status = parseStatus(await runPlugin(String(command), args.map(String), { env, interactive }))
    const { token, clientCertificateData: cert, clientKeyData: key, expirationTimestamp } = status
    if (!token && !cert) warn(`FreshRead: ${plugin} returned no token or certificate; log in again`)
    return { token, cert, key, expiresAt: expirationTimestamp ? Date.parse(expirationTimestamp) : undefined }
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException
    throw Object.assign(new Error(`${plugin} ${describeFailure(cause, exec, interactive)}`, { cause }), { code })
  }
}

function describeFailure(error: unknown, { installHint, interactiveMode }: ExecConfig, interactive: boolean): string {
  const { code, syscall } = error as NodeJS.ErrnoException
  if (code === 'ENOENT' && syscall) {
    const hint = installHint ? `\n${installHint.replaceAll(/(?!\s)\p{Cc}/gu, '')}` : ''
    return `was not found; install it or add it to PATH${hint}`
  }
  const needsTerminal = interactiveMode === 'Always' && !interactive
  return `failed (${messageOf(error)}); ${needsTerminal ? 'it needs a terminal as standard input' : 'log in again, or run it yourself to see why'}`
}

function environment(exec: ExecConfig, cluster: Cluster, interactive: boolean): NodeJS.ProcessEnv {
  const { apiVersion, provideClusterInfo, env = [] } = exec
  const spec = { ...(provideClusterInfo === true && { cluster: clusterInfo(cluster) }), interactive }
  // Plugins reject a request of a version that they do not know, but work without one.
  const isCurrent = apiVersion === `${GROUP}/v1` || apiVersion === `${GROUP}/v1beta1`
  return {
    ...process.env,
    ...Object.fromEntries(env.map(({ name, value = '' }) => [name, String(value)])),
    ...(isCurrent && { KUBERNETES_EXEC_INFO: JSON.stringify({ kind: 'ExecCredential', apiVersion, spec }) }),
  }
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
    const { status } = parseYaml(output) as { status?: ExecStatus }
    if (status) return status
  } catch {
    // Reported below, without the output, which may hold a credential.
  }
  throw new Error('its output is not an ExecCredential with a "status"')
}
