import { serverBehind, type KubeServer } from '../server/kube-server.ts'

/**
 * Returns the report that the fixtures print when a test fails: the server's last requests, and hints at likely causes.
 * The report may be empty.
 */
export function failureReport(server: KubeServer): string {
  const hints = serverBehind(server)?.missingOptionHints() ?? []
  const outage = serverBehind(server)?.outages.isDown && 'An outage() has not ended. Refused requests are not listed.'
  return [server.journal.format(), ...hints, outage].filter(Boolean).join('\n')
}
