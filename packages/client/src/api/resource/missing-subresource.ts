import { warnOnce } from '../../lib/warnings.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import { KubeError, isNotFound } from '../kube-error.ts'
import type { CallOptions } from '../transport/kube-request.ts'
import { Discovery } from './discovery.ts'
import { explanationLimits } from './explanation-limits.ts'
import { groupOf } from './object-type.ts'
import type { Collection } from './observe-listing.ts'
import { isNoSuchRoute } from './wrong-address.ts'

/** The only subresources that a CRD can enable, and whose fields can otherwise be written through the object. */
const EXPLAINED: readonly string[] = ['status', 'scale']

const explainedErrors = new WeakSet<KubeError>()

/**
 * Explains a 404 if the CRD does not enable the subresource. The server sends the same 404 for a missing object, so
 * this checks discovery.
 *
 * The error stays a 404, because programs rely on that status. A warning is logged too, because programs may ignore a
 * 404.
 */
export async function explainMissingSubresource(
  error: unknown,
  { client, apiVersion, name }: Collection,
  subresource: string,
  options: CallOptions,
): Promise<unknown> {
  if (!EXPLAINED.includes(subresource) || !(error instanceof KubeError && isNotFound(error))) return error
  const { details } = error.status ?? {}
  const mayBeCustom = groupOf({ apiVersion })?.includes('.')
  // Ask discovery only if the 404 looks like the API server's. Any other 404 may come from a test stub, which expects
  // no further request.
  const isAmbiguous = details?.name ? mayBeCustom && details.kind !== 'namespaces' : isNoSuchRoute(error)
  if (!isAmbiguous) return error
  const limits = explanationLimits(client, options, error)
  if (!(await Discovery.of(client).lacksSubresource(apiVersion, name, subresource, limits))) return error

  const enable = mayBeCustom ? `add "subresources.${subresource}" to that version of the CRD, or ` : ''
  const problem = `${name} of ${apiVersion} has no ${subresource} subresource; ${enable}use get(), patch() or update() on the object itself`
  const { session } = client
  warnOnce(session, 'missing subresource', problem, `${clusterKey(client)} ${problem}`)
  const message = `${details?.name ? `${name}/${subresource} "${details.name}"` : `${name}/${subresource}`} not found: ${problem}`
  const explained = new KubeError(error.code, { ...error.status, message }, error.response, error.request)
  explainedErrors.add(explained)
  return explained
}

/** Whether {@link explainMissingSubresource} has found that this 404 is about the subresource. */
export function isSubresourceMissing(error: KubeError): boolean {
  return explainedErrors.has(error)
}
