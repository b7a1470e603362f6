import { serverBehind, type KubeServer } from '../server/kube-server.ts'

/** The report that the fixtures print for a failed test: its last requests and any likely causes. May be empty. */
export function failureReport(server: KubeServer): string {
  const hints = serverBehind(server)?.missingOptionHints() ?? []
  const outage = serverBehind(server)?.outages.isDown && 'An outage() has not ended. Refused requests are not listed.'
  return [server.journal.format(), ...hints, outage].filter(Boolean).join('\n')
}
