import { resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { serve, type ServedKubeServer } from '../hosts/http.ts'
import { createKubeServer } from '../server/kube-server.ts'
import { accessOptions, readClientCa, writeAuditLog } from './access-flags.ts'
import { connectEtcd } from './etcd-flags.ts'
import { progressOn } from './progress.ts'
import { portOptions, tuningOption, type ServerFlags } from './server-flags.ts'
import { readTls } from './tls-flags.ts'

/** Starts the server described by the flags. The port opens after all objects are loaded. */
export async function startServer(flags: ServerFlags): Promise<ServedKubeServer> {
  const { featureGates, emulatedVersion, coldCaches, controllers, minRequestTimeout: minRequestTimeoutSeconds } = flags
  const tuning = tuningOption(flags)
  const access = await accessOptions(flags)
  // Clients such as kubectl send their tokens over TLS only.
  const tls = await readTls({ tls: access.tokens !== undefined, ...flags })
  const storage = await connectEtcd(flags)
  const options = {
    ...(featureGates && { featureGates }),
    ...(emulatedVersion !== undefined && { emulatedVersion }),
    ...(coldCaches && { coldCaches }),
    ...(tuning && { tuning }),
    ...(controllers && { controllers }),
    admissionPlugins: {
      ...switched(flags.enableAdmissionPlugins, true),
      ...switched(flags.disableAdmissionPlugins, false),
    },
    ...((flags.callWebhooks === true || flags.webhookService) && { webhooks: flags.webhookService ?? {} }),
    ...(minRequestTimeoutSeconds !== undefined && { minRequestTimeoutSeconds }),
    ...(flags.serviceClusterIpRange !== undefined && { serviceClusterIPRange: flags.serviceClusterIpRange }),
    ...access,
  }
  const server = createKubeServer({ ...options, ...(storage && { storage }), journalBodies: flags.control })
  const files = (flags.load ?? []).map((file) => pathToFileURL(resolve(file)))
  await server.load(files, { onProgress: progressOn(process.stderr) })
  const endAuditLog = flags.auditLogPath === undefined ? undefined : writeAuditLog(server.audit, flags.auditLogPath)
  const clientCA = await readClientCa(flags)
  const served = await serve({ ...portOptions(flags), tls, ...(clientCA !== undefined && { clientCA }), server })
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
