// Turns errors into text that the doctor may print. A gateway or a webhook can echo the request's credentials in any
// text, and the doctor cannot redact them, because only the client knows them. So it quotes only known messages.
import { type KubeError, isKubeError } from '@freshread/client'
import { messageOf } from '@freshread/core/apiserver'

/** The parts of Kubernetes' own messages that explain a failed read. */
const KNOWN_MESSAGES: readonly RegExp[] = [
  /^(\S+ ("[^"]*" )?is )?forbidden: User "[^"]*" cannot \w+ (path "[^"]*"|resource "[^"]*" in API group "[^"]*" (in the namespace "[^"]*"|at the cluster scope))/,
  /^conversion webhook for \S+, Kind=\w+ failed/,
  /RBAC: \[?(cluster)?role\.rbac\.authorization\.k8s\.io "[^"]*" not found/,
  /x509: certificate (has expired or is not yet valid|signed by unknown authority)/,
  /unable to transform key|^Timeout: request did not complete within the allotted timeout/,
  /etcdserver: (request timed out|leader changed|no leader|too many requests)/,
  /storage is \(re\)initializing|context deadline exceeded/,
  /^(Unauthorized|the server (could not find the requested resource|is currently unable to handle the request))/,
]

/** The client's remedies name the options of `connect()`, which the doctor's user cannot pass. */
const REWORDINGS: readonly (readonly [RegExp | string, string])[] = [
  [/^connect: /, ''],
  ['set the "context" option to one of', 'pass --context with one of'],
  ['pass the "kubeconfig" option', 'pass --kubeconfig'],
  [/^option "kubeconfig" must be a path; .*/, '--kubeconfig must be a path; pass a file or a pipe'],
  ['KubeClient.with: impersonate: option "user"', '--as'],
  ['KubeClient.with: impersonate: option "groups"', '--as-group'],
  ["pass a kubeconfig's content", 'check the command that writes it'],
  [', or pass a path as "kubeconfig"', ''],
  [', or pass "ca" with "server"', ''],
  // The rest of this message is the body.
  [/check baseURL and any proxy[^]*/, 'check the "server" in the kubeconfig, and any proxy'],
]

export function describeError(error: unknown): string {
  return isKubeError(error) ? describeResponse(error) : reword(messageOf(error))
}

/** Rewords one of the client's errors or warnings for the command line. */
export function reword(message: string): string {
  return REWORDINGS.reduce((text, [old, replacement]) => text.replace(old, replacement), message)
}

function describeResponse({ code, status }: KubeError): string {
  const known = KNOWN_MESSAGES.flatMap((pattern) => pattern.exec(status?.message ?? '')?.[0] ?? [])
  if (known.length > 0) return known.join(': ')
  return `the response has the status ${code}${status?.message ? ', and "kubectl get" shows its message' : ''}`
}
