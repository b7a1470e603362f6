import { serve, type ServedKubeServer } from '../hosts/http.ts'
import { makeAdminCertificate, makeCertificate, namesOf, trustedClientCAs } from '../hosts/node/certificate.ts'
import { clusterOption } from '../hosts/node/cluster-option.ts'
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
  const tuning = tuningOption(flags)
  const access = await accessOptions(flags)
  // Clients such as kubectl send their tokens over TLS only.
  const wantedTls = await readTls({ tls: access.tokens !== undefined || flags.clientCertificate === true, ...flags })
  const tls =
    wantedTls === true ? await makeCertificate([...namesOf(flags.bind), ...(flags.hostName ?? [])]) : wantedTls
  const cluster = await readClusterFlags(flags)
  const storage = await connectEtcd(flags)
  const options = {
    ...(featureGates && { featureGates }),
    ...(emulatedVersion !== undefined && { emulatedVersion }),
    ...(coldCaches && { coldCaches }),
    ...(tuning && { tuning }),
    ...(controllers && { controllers }),
    ...clusterOption(cluster, tls),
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
  const client = flags.clientCertificate === true ? await makeAdminCertificate() : undefined
  const trusted = trustedClientCAs(clientCA, client)
  if (trusted !== undefined && tls === false) throw new Error('client certificates require TLS; remove --no-tls')
  const server = createKubeServer({
    ...options,
    ...(storage && { storage }),
    ...(trusted && { clientCA: trusted }),
    journalBodies: flags.control,
  })
  if (flags.cluster) await server.ready()
  await loadFromFlags(server, flags)
  const endAuditLog = flags.auditLogPath === undefined ? undefined : writeAuditLog(server.audit, flags.auditLogPath)
  const served = await serve({
    ...portOptions(flags),
    tls,
    ...(clientCA !== undefined && { clientCA }),
    clientCertificate: client ?? false,
    server,
  })
  const close = async (): Promise<void> => {
    // What waits for an etcd that is gone ends with the connection to it.
    await Promise.all([served.close().then(() => server.close()), storage?.close()])
    await endAuditLog?.()
  }
  return { ...served, close }
}

function switched(names: readonly string[] = [], on: boolean): Readonly<Record<string, boolean>> {
  return Object.fromEntries(names.map((name) => [name, on]))
}
