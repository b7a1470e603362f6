import { resolve } from 'node:path'
import { isLoopbackAddress } from '../hosts/node/loopback.ts'
import { printError, printOutput } from '../lib/terminal.ts'
import { writeKubeconfig } from './kubeconfig-file.ts'
import { quoteArgument } from './quote-argument.ts'
import type { ServerFlags } from './server-flags.ts'
import { startServerThread } from './server-thread.ts'

/** The flags of `freshread serve`. */
export interface ServeFlags extends ServerFlags {
  readonly kubeconfig?: string
  readonly json?: boolean
}

/**
 * If shutdown takes longer than this after a stop signal, the process exits with code 1. The limit is well below a
 * pod's default grace period of 30 seconds.
 */
const GRACE_MS = 10_000

/** Runs the server until the process receives a stop signal. */
export async function serveCommand(flags: ServeFlags, entry: URL): Promise<void> {
  const served = await startServerThread(entry, flags)
  const { url, port, ca } = served
  const kubeconfig = flags.kubeconfig && resolve(flags.kubeconfig)
  const removeKubeconfig = kubeconfig && (await writeKubeconfig(kubeconfig, served.kubeconfig))
  let stopping = false
  const stop = (): void => {
    if (stopping) process.exit(130)
    stopping = true
    const forceExit = setTimeout(() => process.exit(1), GRACE_MS)
    void Promise.all([removeKubeconfig && removeKubeconfig(), served.close()])
      .finally(() => clearTimeout(forceExit))
      .then(() => process.exit(0))
  }
  // Handle SIGHUP too, so that closing the terminal also shuts the server down cleanly.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, stop)
  if (flags.json === true) printOutput(JSON.stringify({ url, port, pid: process.pid, kubeconfig, ca }))
  else {
    printOutput(`Kubernetes API at ${url}  (${kubectlHint(flags, url, kubeconfig)})`)
    if (flags.control) {
      printOutput(`Dashboard at ${url}/_freshread/`)
      if (url.startsWith('https:') && flags.tlsCertFile === undefined) printError(certificateNotice(flags))
    }
  }
  const warning = exposureWarning(flags)
  if (warning !== undefined) printError(warning)
}

/** Returns a kubectl command that works with this server, or the flag that such a command needs. */
export function kubectlHint(flags: ServerFlags, url: string, kubeconfig: string | undefined): string {
  const hasTls = url.startsWith('https:')
  if (!hasTls && needsCredentials(flags)) return 'kubectl sends credentials only over TLS, so use --tls for it'
  if (kubeconfig !== undefined) return `kubectl --kubeconfig ${quoteArgument(kubeconfig)} get namespaces`
  // Over TLS, kubectl asks for a user name if it has no credentials, even if the server needs none.
  return hasTls ? 'add --kubeconfig FILE to get credentials' : `kubectl --server ${quoteArgument(url)} get namespaces`
}

/** Whether the server denies most requests without credentials. */
function needsCredentials(flags: ServerFlags): boolean {
  const authenticates = flags.preset
    ? flags.tls !== false || flags.tlsCertFile !== undefined
    : flags.tokenAuthFile !== undefined || flags.clientCaFile !== undefined
  const limitsAnonymous = flags.authorizationMode === 'RBAC' || flags.anonymousAuth === undefined
  return flags.anonymousAuth === false || (authenticates && limitsAnonymous)
}

/** Returns a notice that the browser's certificate warning is expected, because the server generated the certificate. */
function certificateNotice({ tokenAuthFile, clientCaFile, clientCertificate }: ServerFlags): string {
  // Do not suggest --no-tls if authentication needs TLS. Client certificates require TLS, and kubectl sends tokens only
  // over TLS.
  const needsTls = tokenAuthFile !== undefined || clientCaFile !== undefined || clientCertificate === true
  return (
    "Your browser will warn about the dashboard's certificate, because this server generated it.\n" +
    `On the warning page, choose Advanced and proceed${needsTls ? '' : ', or restart with --no-tls'}.`
  )
}

/** Returns a warning about the access that other machines or web pages have, or `undefined` if no warning is needed. */
export function exposureWarning(flags: ServerFlags): string | undefined {
  const { bind, control, controlFrom, etcd, cors = [], corsAllowedOrigins = [] } = flags
  const origins = [...cors, ...corsAllowedOrigins.map((pattern) => `origins that match ${pattern}`)]
  const pages =
    origins.length === 0
      ? []
      : [`Web pages from ${cors.includes('*') ? 'any origin' : origins.join(', ')} can use the API.`]
  if (isLoopbackAddress(bind) || bind === 'localhost') return pages[0]
  const what = etcd === undefined ? 'all objects' : `all objects in ${etcd}`
  const who = control && controlFrom === 'anyone' ? 'any machine' : 'this machine only'
  const lines = [
    ...(needsCredentials(flags)
      ? []
      : [`Anyone who can reach ${bind} can read and write ${what} without credentials.`]),
    ...(control ? [`The control routes are reachable from ${who}.`] : []),
    ...pages,
  ]
  return lines.length === 0 ? undefined : lines.join('\n')
}
