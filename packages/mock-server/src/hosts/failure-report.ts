import { serverBehind, type KubeServer } from '../server/kube-server.ts'

/**
 * Returns the report that the fixtures print when a test fails: the server's last requests, and hints at likely causes.
 * The report may be empty.
 */
export function failureReport(server: KubeServer): string {
  const hints = serverBehind(server)?.missingOptionHints() ?? []
  const outage = serverBehind(server)?.outages.isDown && 'An outage() has not ended. Refused requests are not listed.'
  const earlier = serverBehind(server)?.journal.beforeReset
  const requests = server.journal.format() || (earlier && `Before the last reset():\n${earlier}`)
  return [requests, ...hints, outage].filter(Boolean).join('\n')
}
