import { clusterHint } from '../server/idle-workloads.ts'
import { serverBehind, type KubeServer } from '../server/kube-server.ts'

/** The fixtures' report for a failed test: its last requests, and a likely cause. Empty if it has neither. */
export function failureReport(server: KubeServer): string {
  const hasCluster = serverBehind(server)?.cluster.enabled ?? true
  const hint = hasCluster ? undefined : server.journal.entries().map(clusterHint).findLast(Boolean)
  const outage = serverBehind(server)?.outages.isDown && 'An outage() has not ended. Refused requests are not listed.'
  return [server.journal.format(), hint, outage].filter(Boolean).join('\n')
}
