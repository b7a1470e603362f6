import { serverBehind, type KubeServer } from '../server/kube-server.ts'

/** The fixtures' report for a failed test: its last requests, and a likely cause. Empty if it has neither. */
export function failureReport(server: KubeServer): string {
  const hints = serverBehind(server)?.missingOptionHints() ?? []
  const outage = serverBehind(server)?.outages.isDown && 'An outage() has not ended. Refused requests are not listed.'
  return [server.journal.format(), ...hints, outage].filter(Boolean).join('\n')
}
