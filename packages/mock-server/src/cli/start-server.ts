import { serve, type ServedKubeServer } from '../hosts/http.ts'
import { optionsBehindPort, securePort } from '../hosts/node/port-security.ts'
import { createKubeServer } from '../server/kube-server.ts'
import { accessOptions, readClientCa, writeAuditLog } from './access-flags.ts'
import { readClusterFlags } from './cluster-flags.ts'
import { connectEtcd } from './etcd-flags.ts'
import { loadFromFlags } from './load-flags.ts'
import { portOptions, tuningOption, type ServerFlags } from './server-flags.ts'
import { readTls } from './tls-flags.ts'

/** Starts the server described by the flags. The port opens after all objects are loaded. */
export async function startServer(flags: ServerFlags): Promise<ServedKubeServer> {
  const { featureGates, emulatedVersion, coldCaches, controllers, minRequestTimeout: minRequestTimeoutSeconds } = flags
  const { preset, bind: host, hostName: hostNames = [], clientCertificate } = flags
  const tuning = tuningOption(flags)
  const access = await accessOptions(flags)
  // Default to TLS if the server checks credentials, because clients such as kubectl send them only over TLS.
  const needsTls = access.tokens !== undefined || clientCertificate === true || preset !== undefined
  const tls = await readTls({ tls: needsTls, ...flags })
  const cluster = await readClusterFlags(flags)
  const storage = await connectEtcd(flags)
  const options = {
    ...(featureGates && { featureGates }),
    ...(emulatedVersion !== undefined && { emulatedVersion }),
    ...(coldCaches && { coldCaches }),
    ...(flags.customKind && { customKinds: flags.customKind }),
    ...(flags.seed !== undefined && { seed: flags.seed }),
    ...(tuning && { tuning }),
    ...(controllers && { controllers }),
    ...(preset && { preset }),
    ...(cluster && { cluster }),
    admissionPlugins: {
      ...switched(flags.enableAdmissionPlugins, true),
      ...switched(flags.disableAdmissionPlugins, false),
    },
    ...((flags.callWebhooks === true || flags.webhookService) && { webhooks: flags.webhookService ?? {} }),
    ...(minRequestTimeoutSeconds !== undefined && { minRequestTimeoutSeconds }),
    ...(flags.serviceClusterIpRange !== undefined && { serviceClusterIPRange: flags.serviceClusterIpRange }),
    allowPrivileged: flags.allowPrivileged ?? true,
    allowForeignReset: flags.allowForeignReset ?? false,
    ...access,
  }
  const clientCA = await readClientCa(flags)
  const security = await securePort({ preset, host, hostNames, tls, clientCA, clientCertificate })
  if (security.trusted !== undefined && tls === false)
    throw new Error('client certificates require TLS; remove --no-tls')
  const serverOptions = optionsBehindPort(
    { ...options, ...(storage && { storage }), journalBodies: flags.control },
    security,
  )
  const server = createKubeServer(serverOptions)
  if (serverOptions.cluster) await server.ready()
  await loadFromFlags(server, flags)
  const endAuditLog = flags.auditLogPath === undefined ? undefined : writeAuditLog(server.audit, flags.auditLogPath)
  const served = await serve({
    ...portOptions(flags),
    tls: security.certificate ?? false,
    ...(clientCA !== undefined && { clientCA }),
    clientCertificate: security.client ?? false,
    server,
  })
  const close = async (): Promise<void> => {
    // Close the etcd connection at the same time as the server, instead of afterwards. Closing the connection cancels
    // requests that are waiting for an unreachable etcd, which would otherwise block the shutdown.
    await Promise.all([served.close().then(() => server.close()), storage?.close()])
    await endAuditLog?.()
  }
  return { ...served, close }
}

function switched(names: readonly string[] = [], on: boolean): Readonly<Record<string, boolean>> {
  return Object.fromEntries(names.map((name) => [name, on]))
}
