import { clusterHint } from '../server/idle-workloads.ts'
import { serverBehind, type KubeServer } from '../server/kube-server.ts'

/** The fixtures' report for a failed test: its last requests, and a likely cause. Empty if it sent none. */
export function failureReport(server: KubeServer): string {
  const hasCluster = serverBehind(server)?.cluster.enabled ?? true
  const hint = hasCluster ? undefined : server.journal.entries().map(clusterHint).findLast(Boolean)
  return [server.journal.format(), hint].filter(Boolean).join('\n')
}
